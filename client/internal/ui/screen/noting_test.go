package screen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/noting"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

func (f *fake) NotesTaken(_ string, of meeting.ItemID, most int) noting.View {
	out := f.noting
	out.Total = len(out.Rows)
	out.Rows = slices.Clone(out.Rows[:min(most, len(out.Rows))])
	if of != "" {
		out.On = f.NoteTargets("")[0]
	}
	return out
}

func (f *fake) NoteTargets(string) []noting.NoteTarget {
	return []noting.NoteTarget{{ID: "i1", Number: "1", Title: "Báo cáo tình hình kinh tế - xã hội tháng 11", Notes: 2}, {ID: "i2", Number: "2", Title: "Kế hoạch đầu tư công năm 2027", Running: true, Notes: 14}}
}

func (f *fake) UpdateNoteDraft(_ string, of meeting.ItemID, text string) {
	f.note("writing %q %s", of, text)
}

func (f *fake) TakeNote(_ string, of meeting.ItemID, text string) string {
	if f.code == "" {
		f.noting.Rows = slices.Insert(f.noting.Rows, 0, noting.Row{ID: "new", Item: "i2", Number: "2", Text: text, At: time.Date(2026, 11, 23, 9, 41, 0, 0, time.Local)})
	}
	return f.wish("take %q %s", of, text)
}
func (f *fake) EditNote(_ string, r noting.Row, text string) string {
	return f.wish("mend %s %s", r.ID, text)
}
func (f *fake) RemoveNote(_ string, r noting.Row) string  { return f.wish("remove %s", r.ID) }
func (f *fake) RestoreNote(_ string, r noting.Row) string { return f.wish("restore %s", r.ID) }

// minuted is a secretary in the middle of an item.
func minuted() *fake {
	f := inside()
	f.meeting.Phase, f.meeting.IsSecretary, f.meeting.IsChair = meeting.Open, true, false
	at := func(m int) time.Time { return time.Date(2026, 11, 23, 9, m, 0, 0, time.Local) }
	f.noting = noting.View{CanTake: true, On: f.NoteTargets("")[1], Speaker: "Trần Thị An", Rows: []noting.Row{
		{ID: "d", Item: "i2", Number: "2", At: at(40), Speaker: "Trần Thị An", Text: "Đề nghị rà soát danh mục dự án chậm tiến độ trước ngày 10/12"},
		{ID: "c", Item: "i2", Number: "2", At: at(38), Speaker: "Trần Thị An", Text: "Thống nhất tổng mức đầu tư", Mended: true},
		{ID: "b", Item: "i2", Number: "2", At: at(33), Speaker: "Lê Quốc Bình", By: "Vũ Thu Hà", Text: "Giải trình: vướng mặt bằng tại 3 dự án giao thông, đã có văn bản gửi các xã, phường"},
		{ID: "a", Item: "i1", Number: "1", At: at(12), Text: "Phát tài liệu bổ sung tại phòng họp"},
	}}
	return f
}

// A line and Enter, a line and Enter: what is under way stays whatever happens meanwhile.
func TestASecretaryWritesLineByLine(t *testing.T) {
	f := minuted()
	s := newStand(t, f, vi(1), tablet)
	s.push(newAgenda(s.Shell, "m"))
	s.press(words.T("noting.title"))
	page := s.top().(*notingPage)
	if s.window.Canvas().Focused() != page.field.Focusable() {
		t.Fatal("one cannot write at once")
	}
	f.did = nil
	for _, r := range "Đồng ý" {
		s.window.Canvas().Focused().TypedRune(r)
		f.noting.Speaker += "." // somebody else speaks: the head changes
		s.Update()
	}
	if s.window.Canvas().Focused() != page.field.Focusable() || page.field.Text() != "Đồng ý" {
		t.Errorf("under way: %q", page.field.Text())
	}
	f.did = nil
	f.code = "storage_full"
	page.field.OnSubmitted("")
	if page.field.Text() != "Đồng ý" {
		t.Error("what could not be taken is gone")
	}
	f.code = ""
	page.field.OnSubmitted("")
	if !slices.Contains(f.did, `take "" Đồng ý`) || page.field.Text() != "" || !s.shows("Đồng ý") {
		t.Errorf("%v, in the field %q", f.did, page.field.Text())
	}
	f.calls = called(true).calls // somebody needs something meanwhile
	s.Update()
	if !s.shows(words.N("call.waiting", 2)) {
		t.Error("who writes does not see who calls")
	}
	s.press(words.T("noting.all"))
	s.press("Báo cáo tình hình kinh tế - xã hội tháng 11")
	page.field.SetText("Bổ sung")
	page.field.OnSubmitted("")
	if !slices.Contains(f.did, `take "i1" Bổ sung`) {
		t.Errorf("on the chosen item: %v", f.did)
	}
}

func TestANoteIsCorrectedAndBroughtBack(t *testing.T) {
	f := minuted()
	s := newStand(t, f, vi(1), tablet)
	s.openNoting("m")
	f.did = nil
	s.press("Thống nhất tổng mức đầu tư")
	mending := s.top().(*noteMending)
	mending.text.SetText("Thống nhất tổng mức đầu tư 1.250 tỷ đồng")
	s.press(words.T("common.save"))
	s.press("Phát tài liệu bổ sung tại phòng họp")
	s.press(words.T("noting.remove"))
	s.press(words.T("noting.restore"))
	did := slices.DeleteFunc(f.did, func(d string) bool { return len(d) > 7 && d[:7] == "writing" })
	if want := []string{"mend c Thống nhất tổng mức đầu tư 1.250 tỷ đồng", "remove a", "restore a"}; !slices.Equal(did, want) {
		t.Errorf("%q", did)
	}
}

func TestPicturesOfNoting(t *testing.T) {
	uitest.SkipUnderRace(t)
	english := Options{Preferences: Preferences{Language: words.English, Mode: theme.Dark, Scale: 1}, Consoles: bothConsoles}
	for name, c := range map[string]struct {
		size  fyne.Size
		look  Options
		write string
	}{
		"noting":         {tablet, vi(1), ""},
		"noting-writing": {fyne.NewSize(800, 1280), vi(1), "Đồng ý chủ trương, giao Sở Tài chính"},
		"noting-dark":    {tablet, english, ""},
		"noting-phone":   {phone, vi(1), ""},
		"noting-200":     {phone, vi(2), ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := minuted()
			s := newStand(t, f, c.look, c.size)
			s.openNoting("m")
			if c.write != "" {
				f.noting.Begun = time.Date(2026, 11, 23, 9, 41, 0, 0, time.Local)
				s.top().(*notingPage).field.SetTextAndMoveToEnd(c.write)
				s.Update()
			}
			s.window.Canvas().Unfocus() // the cursor blinks
			s.looksLike(name)
		})
	}
}
