package screen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/minutes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func (f *fakeActions) NotesTaken(_ string, of meeting.ItemID, limit int) minutes.View {
	out := f.noting
	out.Total = len(out.Rows)
	out.Rows = slices.Clone(out.Rows[:min(limit, len(out.Rows))])
	if of != "" {
		out.On = f.NoteTargets("")[0]
	}
	return out
}

func (f *fakeActions) NoteTargets(string) []minutes.NoteTarget {
	return []minutes.NoteTarget{{ID: "i1", Number: "1", Title: "Báo cáo tình hình kinh tế - xã hội tháng 11", Notes: 2}, {ID: "i2", Number: "2", Title: "Kế hoạch đầu tư công năm 2027", Running: true, Notes: 14}}
}

func (f *fakeActions) UpdateNoteDraft(_ string, of meeting.ItemID, text string) {
	f.record("writing %q %s", of, text)
}

func (f *fakeActions) TakeNote(_ string, of meeting.ItemID, text string) string {
	if f.code == "" {
		f.noting.Rows = slices.Insert(f.noting.Rows, 0, minutes.Row{ID: "new", Item: "i2", Number: "2", Text: text, At: time.Date(2026, 11, 23, 9, 41, 0, 0, time.Local)})
	}
	return f.recordCommand("take %q %s", of, text)
}
func (f *fakeActions) EditNote(_ string, r minutes.Row, text string) string {
	return f.recordCommand("mend %s %s", r.ID, text)
}
func (f *fakeActions) RemoveNote(_ string, r minutes.Row) string {
	return f.recordCommand("remove %s", r.ID)
}
func (f *fakeActions) RestoreNote(_ string, r minutes.Row) string {
	return f.recordCommand("restore %s", r.ID)
}

// fakeTakingMinutes returns a fake whose user is a secretary taking notes on a running item.
func fakeTakingMinutes() *fakeActions {
	f := signedInFake()
	f.meeting.Phase, f.meeting.IsSecretary, f.meeting.IsChair = meeting.Open, true, false
	at := func(m int) time.Time { return time.Date(2026, 11, 23, 9, m, 0, 0, time.Local) }
	f.noting = minutes.View{CanTake: true, On: f.NoteTargets("")[1], Speaker: "Trần Thị An", Rows: []minutes.Row{
		{ID: "d", Item: "i2", Number: "2", At: at(40), Speaker: "Trần Thị An", Text: "Đề nghị rà soát danh mục dự án chậm tiến độ trước ngày 10/12"},
		{ID: "c", Item: "i2", Number: "2", At: at(38), Speaker: "Trần Thị An", Text: "Thống nhất tổng mức đầu tư", Mended: true},
		{ID: "b", Item: "i2", Number: "2", At: at(33), Speaker: "Lê Quốc Bình", By: "Vũ Thu Hà", Text: "Giải trình: vướng mặt bằng tại 3 dự án giao thông, đã có văn bản gửi các xã, phường"},
		{ID: "a", Item: "i1", Number: "1", At: at(12), Text: "Phát tài liệu bổ sung tại phòng họp"},
	}}
	return f
}

// The line being typed survives all updates of the screen.
func TestMinutesAreWrittenLineByLine(t *testing.T) {
	f := fakeTakingMinutes()
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	s.tap(i18n.T("noting.title"))
	page := s.top().(*minutesPage)
	if s.window.Canvas().Focused() != page.field.Focusable() {
		t.Fatal("one cannot write at once")
	}
	f.commands = nil
	for _, r := range "Đồng ý" {
		s.window.Canvas().Focused().TypedRune(r)
		f.noting.Speaker += "." // a new speaker changes the header
		s.Update()
	}
	if s.window.Canvas().Focused() != page.field.Focusable() || page.field.Text() != "Đồng ý" {
		t.Errorf("under way: %q", page.field.Text())
	}
	f.commands = nil
	f.code = "storage_full"
	page.field.OnSubmitted("")
	if page.field.Text() != "Đồng ý" {
		t.Error("what could not be taken is gone")
	}
	f.code = ""
	page.field.OnSubmitted("")
	if !slices.Contains(f.commands, `take "" Đồng ý`) || page.field.Text() != "" || !s.shows("Đồng ý") {
		t.Errorf("%v, in the field %q", f.commands, page.field.Text())
	}
	f.calls = fakeWithCalls(true).calls // somebody needs something meanwhile
	s.Update()
	if !s.shows(i18n.N("call.waiting", 2)) {
		t.Error("who writes does not see who calls")
	}
	s.tap(i18n.T("noting.all"))
	s.tap("Báo cáo tình hình kinh tế - xã hội tháng 11")
	page.field.SetText("Bổ sung")
	page.field.OnSubmitted("")
	if !slices.Contains(f.commands, `take "i1" Bổ sung`) {
		t.Errorf("on the chosen item: %v", f.commands)
	}
}

func TestEditAndRestoreNote(t *testing.T) {
	f := fakeTakingMinutes()
	s := newHarness(t, f, viOptions(1), tablet)
	s.openMinutes("m")
	f.commands = nil
	s.tap("Thống nhất tổng mức đầu tư")
	mending := s.top().(*noteEditor)
	mending.text.SetText("Thống nhất tổng mức đầu tư 1.250 tỷ đồng")
	s.tap(i18n.T("common.save"))
	s.tap("Phát tài liệu bổ sung tại phòng họp")
	s.tap(i18n.T("noting.remove"))
	s.tap(i18n.T("noting.restore"))
	did := slices.DeleteFunc(f.commands, func(d string) bool { return len(d) > 7 && d[:7] == "writing" })
	if want := []string{"mend c Thống nhất tổng mức đầu tư 1.250 tỷ đồng", "remove a", "restore a"}; !slices.Equal(did, want) {
		t.Errorf("%q", did)
	}
}

func TestMinutesScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	english := Options{Preferences: Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 1}, Consoles: stubConsoles}
	for name, c := range map[string]struct {
		size  fyne.Size
		look  Options
		write string
	}{
		"noting":         {tablet, viOptions(1), ""},
		"noting-writing": {fyne.NewSize(800, 1280), viOptions(1), "Đồng ý chủ trương, giao Sở Tài chính"},
		"noting-dark":    {tablet, english, ""},
		"noting-phone":   {phone, viOptions(1), ""},
		"noting-200":     {phone, viOptions(2), ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := fakeTakingMinutes()
			s := newHarness(t, f, c.look, c.size)
			s.openMinutes("m")
			if c.write != "" {
				f.noting.Begun = time.Date(2026, 11, 23, 9, 41, 0, 0, time.Local)
				s.top().(*minutesPage).field.SetTextAndMoveToEnd(c.write)
				s.Update()
			}
			s.window.Canvas().Unfocus() // a blinking cursor would change the screenshot
			s.assertScreenshot(name)
		})
	}
}
