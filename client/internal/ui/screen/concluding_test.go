package screen

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/concluding"
	"phonghop/client/internal/device"
	"phonghop/client/internal/running"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

func (f *fake) Conclusion(string, meeting.ItemID) concluding.View { return f.concluding }

func (f *fake) RecordConclusion(_ string, item meeting.ItemID, text string) string {
	if f.code == "" {
		is := &f.concluding.Item.Conclusion
		*is = agenda.Conclusion{Number: is.Number + 1, Text: text, By: "Đỗ Thị Lan", At: monday}
	}
	return f.wish("conclude %s: %s", item, text)
}

func (f *fake) ApproveConclusion(_ string, item meeting.ItemID, number int) string {
	return f.wish("approve %d of %s", number, item)
}

func (f *fake) ShowConclusion(_ string, on bool) string { return f.wish("show conclusion %t", on) }

const concludedText = "Ủy ban nhân dân thống nhất nội dung Tờ trình 112 về kế hoạch đầu tư công năm 2027, với tổng mức 1.250 tỷ đồng.\n" +
	"Giao Sở Tài chính chủ trì, phối hợp các sở, ngành tiếp thu ý kiến tại phiên họp, hoàn thiện hồ sơ trình Hội đồng nhân dân trước ngày 10/12/2026."

// concluded is an item in the middle of which its conclusion is written, with what the room has said and decided.
func concluded(text string) *fake {
	f := minuted()
	row := f.meeting.Items[1]
	row.Votes = []agenda.ItemVote{{VoteRef: agenda.VoteRef{Meeting: "m", Item: row.ID, Vote: "v"}, Announced: true,
		Question: "Thông qua nội dung trình Hội đồng nhân dân về kế hoạch đầu tư công", Sentence: poll.Literal("Có 17/19 thành viên tán thành, đạt quá nửa tổng số thành viên Ủy ban nhân dân")}}
	if text != "" {
		row.Conclusion = agenda.Conclusion{Number: 2, Text: text, By: "Đỗ Thị Lan", At: monday}
	}
	f.concluding = concluding.View{Visible: true, CanWrite: true, Item: row, Speakers: []device.PersonRow{
		{ID: "an", Name: "Trần Thị An", Position: "Giám đốc Sở Tài chính"}, {ID: "binh", Name: "Lê Quốc Bình", Position: "Giám đốc Sở Xây dựng"}}}
	return f
}

// What was decided is put into the text by one tap, where the cursor is, and what is written outlives the program and another's text.
func TestAConclusionIsWrittenWhilePeopleTalk(t *testing.T) {
	f := concluded("")
	s := newStand(t, f, vi(1), tablet)
	s.openConclusion("m", "i2")
	page, ok := s.top().(*concludingPage)
	if !ok || s.window.Canvas().Focused() != page.text.Focusable() {
		t.Fatal("one cannot write at once")
	}
	s.types("Thống nhất.")
	s.press("Có 17/19 thành viên tán thành, đạt quá nửa tổng số thành viên Ủy ban nhân dân")
	s.types(" Giao ")
	s.press("Trần Thị An")
	want := "Thống nhất.\n" + words.T("conclusion.vote", f.concluding.Item.Votes[0].Question, f.concluding.Item.Votes[0].Sentence.Render(words.T)) +
		" Giao Trần Thị An, Giám đốc Sở Tài chính"
	if got := page.text.Text(); got != want {
		t.Errorf("%q, want %q", got, want)
	}
	f.concluding.Item.Conclusion = agenda.Conclusion{Number: 1, Text: "Của người khác", By: "Vũ Thu Hà", At: monday}
	s.Update()
	if !s.shows(words.T("conclusion.newer", "Vũ Thu Hà", words.Clock(monday.Local()))) || page.text.Text() != want {
		t.Error("another secretary's text is not told of, or takes the place of this one")
	}
	s = newStand(t, f, vi(1), tablet) // the program was killed
	s.openConclusion("m", "i2")
	s.press(words.T("conclusion.go_on"))
	page = s.top().(*concludingPage)
	if got := page.text.Text(); got != want {
		t.Fatalf("after a new start %q", got)
	}
	f.code = "storage_full"
	s.press(words.T("conclusion.record"))
	if s.top() != view(page) || len(f.Texts) == 0 {
		t.Error("what could not be taken is gone")
	}
	f.code, f.did = "", nil
	s.press(words.T("conclusion.record"))
	s.wants("conclude i2: " + want)
	if len(f.Texts) != 0 || !s.shows(words.T("conclusion.open")) {
		t.Errorf("it was saved, and the device keeps %v", f.Texts)
	}
}

func TestTheChairShowsAndApproves(t *testing.T) {
	f := concluded(concludedText)
	f.concluding.CanWrite, f.concluding.CanApprove, f.concluding.CanShow = false, true, true
	s := newStand(t, f, vi(1), tablet)
	s.openConclusion("m", "i2")
	s.press(words.T("conclusion.show"))
	s.wants("show conclusion true")
	s.press(words.T("conclusion.approve"))
	s.wants("approve 2 of i2")
	f.concluding.OnProjector = true
	s.Update()
	s.press(words.T("conclusion.hide"))
	s.wants("show conclusion false")
}

// Everybody who sees the item reads what it came to below it.
func TestDelegatesReadTheConclusion(t *testing.T) {
	f := concluded(concludedText)
	f.meeting.IsSecretary, f.concluding.CanWrite = false, false
	f.meeting.Items[1] = f.concluding.Item
	s := newStand(t, f, vi(1), tablet)
	s.push(newAgenda(s.Shell, "m"))
	s.press(words.T("conclusion.title"))
	if !s.shows("Giao Sở Tài chính chủ trì, phối hợp các sở, ngành tiếp thu ý kiến") && !s.shows(concludedText) {
		t.Error("not all of it is there")
	}
}

func TestPicturesOfConclusions(t *testing.T) {
	uitest.SkipUnderRace(t)
	dark := Options{Preferences: Preferences{Language: words.Vietnamese, Mode: theme.Dark, Scale: 1}, Consoles: bothConsoles}
	approved := func(f *fake) {
		is := &f.concluding.Item.Conclusion
		is.Approved, is.ApprovedBy, is.Correction = monday.Add(4*time.Minute), "Nguyễn Văn Minh", true
		f.concluding.CanWrite = false
		f.concluding.Earlier = []agenda.Conclusion{{Number: 1, Text: "Thống nhất nội dung Tờ trình 112.", By: "Đỗ Thị Lan", At: monday.Add(-time.Hour)}}
	}
	chairs := func(f *fake) { f.concluding.CanApprove, f.concluding.CanShow = true, true }
	for name, c := range map[string]struct {
		size  fyne.Size
		look  Options
		write bool
		is    func(*fake)
	}{
		"conclusion":             {tablet, vi(1), false, chairs},
		"conclusion-approved":    {fyne.NewSize(800, 1280), vi(1), false, approved},
		"conclusion-dark":        {tablet, dark, false, chairs},
		"conclusion-phone":       {phone, vi(1), false, chairs},
		"conclusion-200":         {phone, vi(2), false, chairs},
		"conclusion-write":       {tablet, vi(1), true, nil},
		"conclusion-write-phone": {phone, vi(1), true, nil},
		"conclusion-write-200":   {phone, vi(2), true, nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := concluded(concludedText)
			if c.is != nil {
				c.is(f)
			}
			s := newStand(t, f, c.look, c.size)
			s.openConclusion("m", "i2")
			if c.write {
				s.top().(*conclusionPage).write()
				s.window.Canvas().Unfocus() // the cursor blinks
			}
			s.looksLike(name)
		})
	}
}

// The room reads every word of a conclusion, however long it is.
func TestTheWallShowsTheConclusion(t *testing.T) {
	f := inside()
	f.projector.Mode, f.projector.Item.Conclusion = meeting.ProjectorConclusion, agenda.Conclusion{Number: 1, Text: concludedText}
	see := func(change func(*running.ProjectorView)) string {
		change(&f.projector)
		s := newStand(t, f, Options{Preferences: vi(1).Preferences, Projector: true}, wallSizes[0])
		var out []string
		for _, x := range uitest.VisibleElements(s.window.Canvas()) {
			out = append(out, x.Text)
		}
		return strings.Join(out, " ")
	}
	if got := see(func(*running.ProjectorView) {}); !strings.Contains(got, "10/12/2026") || !strings.Contains(got, words.T("conclusion.open")) {
		t.Errorf("%s", got)
	}
	if got := see(func(v *running.ProjectorView) { v.Item.Conclusion.Approved = monday }); !strings.Contains(got, words.T("conclusion.approved")) {
		t.Errorf("approved: %s", got)
	}
	if got := see(func(v *running.ProjectorView) { v.RestrictedNow = true }); strings.Contains(got, "10/12/2026") {
		t.Errorf("restricted: %s", got)
	}
}
