package screen

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/conclusions"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func (f *fakeActions) Conclusion(string, meeting.ItemID) conclusions.View { return f.concluding }

func (f *fakeActions) RecordConclusion(_ string, item meeting.ItemID, text string) string {
	if f.code == "" {
		is := &f.concluding.Item.Conclusion
		*is = agenda.Conclusion{Number: is.Number + 1, Text: text, By: "Đỗ Thị Lan", At: monday}
	}
	return f.recordCommand("conclude %s: %s", item, text)
}

func (f *fakeActions) ApproveConclusion(_ string, item meeting.ItemID, number int) string {
	return f.recordCommand("approve %d of %s", number, item)
}

func (f *fakeActions) ShowConclusion(_ string, on bool) string {
	return f.recordCommand("show conclusion %t", on)
}

const sampleConclusion = "Ủy ban nhân dân thống nhất nội dung Tờ trình 112 về kế hoạch đầu tư công năm 2027, với tổng mức 1.250 tỷ đồng.\n" +
	"Giao Sở Tài chính chủ trì, phối hợp các sở, ngành tiếp thu ý kiến tại phiên họp, hoàn thiện hồ sơ trình Hội đồng nhân dân trước ngày 10/12/2026."

// fakeWithConclusion returns a fake whose running item has the given conclusion text and material to insert into it.
func fakeWithConclusion(text string) *fakeActions {
	f := fakeTakingMinutes()
	row := f.meeting.Items[1]
	row.Votes = []agenda.ItemVote{{VoteRef: agenda.VoteRef{Meeting: "m", Item: row.ID, Vote: "v"}, Announced: true,
		Question: "Thông qua nội dung trình Hội đồng nhân dân về kế hoạch đầu tư công", Sentence: poll.Literal("Có 17/19 thành viên tán thành, đạt quá nửa tổng số thành viên Ủy ban nhân dân")}}
	if text != "" {
		row.Conclusion = agenda.Conclusion{Number: 2, Text: text, By: "Đỗ Thị Lan", At: monday}
	}
	f.concluding = conclusions.View{Visible: true, CanWrite: true, Item: row, Speakers: []device.PersonRow{
		{ID: "an", Name: "Trần Thị An", Position: "Giám đốc Sở Tài chính"}, {ID: "binh", Name: "Lê Quốc Bình", Position: "Giám đốc Sở Xây dựng"}}}
	return f
}

// A tap inserts a decision at the cursor. The draft survives a restart and a concurrent edit.
func TestConclusionEditorInsertsSnippetsAndKeepsDraft(t *testing.T) {
	f := fakeWithConclusion("")
	s := newHarness(t, f, viOptions(1), tablet)
	s.openConclusion("m", "i2")
	page, ok := s.top().(*conclusionEditor)
	if !ok || s.window.Canvas().Focused() != page.text.Focusable() {
		t.Fatal("one cannot write at once")
	}
	s.typeText("Thống nhất.")
	s.tap("Có 17/19 thành viên tán thành, đạt quá nửa tổng số thành viên Ủy ban nhân dân")
	s.typeText(" Giao ")
	s.tap("Trần Thị An")
	want := "Thống nhất.\n" + i18n.T("conclusion.vote", f.concluding.Item.Votes[0].Question, f.concluding.Item.Votes[0].Sentence.Render(i18n.T)) +
		" Giao Trần Thị An, Giám đốc Sở Tài chính"
	if got := page.text.Text(); got != want {
		t.Errorf("%q, want %q", got, want)
	}
	f.concluding.Item.Conclusion = agenda.Conclusion{Number: 1, Text: "Của người khác", By: "Vũ Thu Hà", At: monday}
	s.Update()
	if !s.shows(i18n.T("conclusion.newer", "Vũ Thu Hà", i18n.Clock(monday.Local()))) || page.text.Text() != want {
		t.Error("another secretary's text is not told of, or takes the place of this one")
	}
	s = newHarness(t, f, viOptions(1), tablet) // simulate a restart
	s.openConclusion("m", "i2")
	s.tap(i18n.T("conclusion.go_on"))
	page = s.top().(*conclusionEditor)
	if got := page.text.Text(); got != want {
		t.Fatalf("after a new start %q", got)
	}
	f.code = "storage_full"
	s.tap(i18n.T("conclusion.record"))
	if s.top() != view(page) || len(f.Texts) == 0 {
		t.Error("what could not be taken is gone")
	}
	f.code, f.commands = "", nil
	s.tap(i18n.T("conclusion.record"))
	s.expectCommands("conclude i2: " + want)
	if len(f.Texts) != 0 || !s.shows(i18n.T("conclusion.open")) {
		t.Errorf("it was saved, and the device keeps %v", f.Texts)
	}
}

func TestTheChairShowsAndApproves(t *testing.T) {
	f := fakeWithConclusion(sampleConclusion)
	f.concluding.CanWrite, f.concluding.CanApprove, f.concluding.CanShow = false, true, true
	s := newHarness(t, f, viOptions(1), tablet)
	s.openConclusion("m", "i2")
	s.tap(i18n.T("conclusion.show"))
	s.expectCommands("show conclusion true")
	s.tap(i18n.T("conclusion.approve"))
	s.expectCommands("approve 2 of i2")
	f.concluding.OnProjector = true
	s.Update()
	s.tap(i18n.T("conclusion.hide"))
	s.expectCommands("show conclusion false")
}

// Everybody who can see an item can read its conclusion.
func TestDelegatesReadTheConclusion(t *testing.T) {
	f := fakeWithConclusion(sampleConclusion)
	f.meeting.IsSecretary, f.concluding.CanWrite = false, false
	f.meeting.Items[1] = f.concluding.Item
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	s.tap(i18n.T("conclusion.title"))
	if !s.shows("Giao Sở Tài chính chủ trì, phối hợp các sở, ngành tiếp thu ý kiến") && !s.shows(sampleConclusion) {
		t.Error("not all of it is there")
	}
}

func TestConclusionScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	dark := Options{Preferences: Preferences{Language: i18n.Vietnamese, Mode: theme.Dark, Scale: 1}, Consoles: stubConsoles}
	approved := func(f *fakeActions) {
		is := &f.concluding.Item.Conclusion
		is.Approved, is.ApprovedBy, is.Correction = monday.Add(4*time.Minute), "Nguyễn Văn Minh", true
		f.concluding.CanWrite = false
		f.concluding.Earlier = []agenda.Conclusion{{Number: 1, Text: "Thống nhất nội dung Tờ trình 112.", By: "Đỗ Thị Lan", At: monday.Add(-time.Hour)}}
	}
	chairs := func(f *fakeActions) { f.concluding.CanApprove, f.concluding.CanShow = true, true }
	for name, c := range map[string]struct {
		size  fyne.Size
		look  Options
		write bool
		is    func(*fakeActions)
	}{
		"conclusion":             {tablet, viOptions(1), false, chairs},
		"conclusion-approved":    {fyne.NewSize(800, 1280), viOptions(1), false, approved},
		"conclusion-dark":        {tablet, dark, false, chairs},
		"conclusion-phone":       {phone, viOptions(1), false, chairs},
		"conclusion-200":         {phone, viOptions(2), false, chairs},
		"conclusion-write":       {tablet, viOptions(1), true, nil},
		"conclusion-write-phone": {phone, viOptions(1), true, nil},
		"conclusion-write-200":   {phone, viOptions(2), true, nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := fakeWithConclusion(sampleConclusion)
			if c.is != nil {
				c.is(f)
			}
			s := newHarness(t, f, c.look, c.size)
			s.openConclusion("m", "i2")
			if c.write {
				s.top().(*conclusionPage).openEditor()
				s.window.Canvas().Unfocus() // a blinking cursor would change the screenshot
			}
			s.assertScreenshot(name)
		})
	}
}

func TestProjectorShowsFullConclusion(t *testing.T) {
	f := signedInFake()
	f.projector.Mode, f.projector.Item.Conclusion = meeting.ProjectorConclusion, agenda.Conclusion{Number: 1, Text: sampleConclusion}
	see := func(change func(*chair.ProjectorView)) string {
		change(&f.projector)
		s := newHarness(t, f, Options{Preferences: viOptions(1).Preferences, Projector: true}, projectorSizes[0])
		var out []string
		for _, x := range uitest.VisibleElements(s.window.Canvas()) {
			out = append(out, x.Text)
		}
		return strings.Join(out, " ")
	}
	if got := see(func(*chair.ProjectorView) {}); !strings.Contains(got, "10/12/2026") || !strings.Contains(got, i18n.T("conclusion.open")) {
		t.Errorf("%s", got)
	}
	if got := see(func(v *chair.ProjectorView) { v.Item.Conclusion.Approved = monday }); !strings.Contains(got, i18n.T("conclusion.approved")) {
		t.Errorf("approved: %s", got)
	}
	if got := see(func(v *chair.ProjectorView) { v.RestrictedNow = true }); strings.Contains(got, "10/12/2026") {
		t.Errorf("restricted: %s", got)
	}
}
