package minutesscreen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/minutes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// The line being typed survives all updates of the screen.
func TestMinutesAreWrittenLineByLine(t *testing.T) {
	f := screentest.FakeWithSecretaryTakingMinutes()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	s.TapInMenu(i18n.T("notes.title"))
	page := s.TopView().(*minutesPage)
	if s.Window.Canvas().Focused() != page.newNoteField.Focusable() {
		t.Fatal("the text field is not focused")
	}
	f.RecordedCommands = nil
	for _, r := range "Đồng ý" {
		s.Window.Canvas().Focused().TypedRune(r)
		f.MinutesView.Speaker += "." // a new speaker changes the header
		s.Update()
	}
	if s.Window.Canvas().Focused() != page.newNoteField.Focusable() || page.newNoteField.Text() != "Đồng ý" {
		t.Errorf("text while typing = %q", page.newNoteField.Text())
	}
	f.RecordedCommands = nil
	f.CommandErr = device.NewError("storage_full")
	page.newNoteField.OnSubmitted("")
	if page.newNoteField.Text() != "Đồng ý" {
		t.Error("the text is lost after a refusal")
	}
	f.CommandErr = nil
	page.newNoteField.OnSubmitted("")
	if !slices.Contains(f.RecordedCommands, `take "" Đồng ý`) || page.newNoteField.Text() != "" || !s.ShowsText("Đồng ý") {
		t.Errorf("%v, in the field %q", f.RecordedCommands, page.newNoteField.Text())
	}
	f.RequestsView = screentest.FakeWithServiceCalls(true).RequestsView // somebody needs something meanwhile
	s.Update()
	if !s.ShowsText(i18n.N("service.waiting", 2)) {
		t.Error("pending service calls are not shown while taking notes")
	}
	s.Tap(i18n.T("notes.all"))
	s.Tap("Báo cáo tình hình kinh tế - xã hội tháng 11")
	page.newNoteField.SetText("Bổ sung")
	page.newNoteField.OnSubmitted("")
	if !slices.Contains(f.RecordedCommands, `take "i1" Bổ sung`) {
		t.Errorf("the note was not taken on the selected item; commands: %v", f.RecordedCommands)
	}
}

func TestEditAndRestoreNote(t *testing.T) {
	f := screentest.FakeWithSecretaryTakingMinutes()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	screensUnderTest(s).OpenMinutes("m")
	f.RecordedCommands = nil
	s.Tap("Thống nhất tổng mức đầu tư")
	mending := s.TopView().(*noteEditor)
	mending.Field.SetText("Thống nhất tổng mức đầu tư 1.250 tỷ đồng")
	s.Tap(i18n.T("common.save"))
	s.Tap("Phát tài liệu bổ sung tại phòng họp")
	s.Tap(i18n.T("notes.remove"))
	s.Tap(i18n.T("notes.restore"))
	did := slices.DeleteFunc(f.RecordedCommands, func(d string) bool { return len(d) > 7 && d[:7] == "writing" })
	a := f.MinutesView.Rows[slices.IndexFunc(f.MinutesView.Rows, func(r minutes.NoteRow) bool { return r.ID == "a" })]
	want := devicetest.Calls(meeting.EditNote{Item: "i2", Note: "c", Text: "Thống nhất tổng mức đầu tư 1.250 tỷ đồng"},
		meeting.RemoveNote{Item: a.Item, Note: "a"}, meeting.TakeNote{Item: a.Item, Note: "a", At: a.At, Text: a.Text})
	if !slices.Equal(did, want) {
		t.Errorf("%q", did)
	}
}

func TestMinutesScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	english := shell.Options{Preferences: shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 1}, PickFiles: screentest.StubPickFiles, Consoles: screentest.StubConsoles}
	for name, c := range map[string]struct {
		size  fyne.Size
		look  shell.Options
		write string
	}{
		"noting":         {screentest.TabletSize, screentest.VietnameseOptions(1), ""},
		"noting-writing": {fyne.NewSize(800, 1280), screentest.VietnameseOptions(1), "Đồng ý chủ trương, giao Sở Tài chính"},
		"noting-dark":    {screentest.TabletSize, english, ""},
		"noting-phone":   {screentest.PhoneSize, screentest.VietnameseOptions(1), ""},
		"noting-200":     {screentest.PhoneSize, screentest.VietnameseOptions(2), ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := screentest.FakeWithSecretaryTakingMinutes()
			s := screentest.New(t, f, c.look, c.size)
			screensUnderTest(s).OpenMinutes("m")
			if c.write != "" {
				f.MinutesView.TypingSince = time.Date(2026, 11, 23, 9, 41, 0, 0, time.Local)
				s.TopView().(*minutesPage).newNoteField.SetTextAndMoveToEnd(c.write)
				s.Update()
			}
			s.Window.Canvas().Unfocus() // a blinking cursor would change the screenshot
			s.AssertScreenshot(name)
			s.AssertMessagesDisturbNothing()
		})
	}
}
