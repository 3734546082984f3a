package minutesscreen

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// openTab opens the meeting's page with the secretary's tabs, and returns the one for the proceedings.
func openTab(s *screentest.Harness) (out *tab) {
	area := screentest.ScreensOf[*agendascreen.Area](s)
	create := area.NewDeskTab[agendascreen.TabProceedings]
	area.NewDesk = screentest.NewEmptyDesk
	area.NewDeskTab[agendascreen.TabProceedings] = func(id string, show func()) pane.Tab {
		out = create(id, show).(*tab)
		return out
	}
	s.OpenAgenda("m")
	s.TopView().(*agendascreen.Page).ShowTab(agendascreen.TabProceedings)
	s.RunQueuedWork()

	return out
}

func fakeSitting() *screentest.Fake {
	f := screentest.FakeWithConclusion("")
	f.AttendanceView = screentest.FakeWithAttendance(true).AttendanceView
	return f
}

// The line being typed survives all updates of the screen.
func TestMinutesAreWrittenLineByLine(t *testing.T) {
	f := screentest.FakeWithSecretaryTakingMinutes()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	page := openTab(s)

	field := page.newNoteField.Focusable()
	if isFocused := s.Window.Canvas().Focused() == field; isFocused == fyne.CurrentDevice().IsMobile() {
		t.Fatalf("the text field is focused: %t; it must be, unless that opens an on-screen keyboard", isFocused)
	}

	s.Window.Canvas().Focus(field)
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
	s.Tap(i18n.T("agenda.item", "1"))
	page.newNoteField.SetText("Bổ sung")
	page.newNoteField.OnSubmitted("")
	if !slices.Contains(f.RecordedCommands, `take "i1" Bổ sung`) {
		t.Errorf("the note was not taken on the selected item; commands: %v", f.RecordedCommands)
	}
}

func TestEditAndRestoreNote(t *testing.T) {
	f := screentest.FakeWithSecretaryTakingMinutes()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	openTab(s)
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

func TestNothingMovesUnderTheTypistWhenTheSittingMovesOn(t *testing.T) {
	f := fakeSitting()
	s := screentest.New(t, f, screentest.DeskOptions(), screentest.DeskSize)
	v := openTab(s)
	form := v.conclusion
	positionOf := fyne.CurrentApp().Driver().AbsolutePositionForObject
	noteAt := positionOf(v.newNoteField)
	conclusionAt := positionOf(form.Field)
	s.Window.Canvas().Focus(form.Field.Focusable())
	s.TypeText("Thống nhất")
	f.MinutesView.Target = minutes.ItemForNotes{ID: "i1", Number: "1", Title: screentest.LongTitle}
	f.MinutesView.Speaker = screentest.LongName
	f.AttendanceView.Quorum.Present = 1
	f.ConclusionView.Item.Conclusion = agenda.Conclusion{Revision: 1, Text: "Của người khác"}
	s.Update()
	s.TypeText(".")
	if positionOf(v.newNoteField) != noteAt || positionOf(form.Field) != conclusionAt || !form.Field.HasFocus() {
		t.Error("a field moved, or lost the focus")
	}

	s.Window.Canvas().Unfocus()
	s.Update()
	f.RecordedCommands = nil
	s.Tap(i18n.T("conclusion.record"))
	s.ExpectCommands(meeting.RecordConclusion{Item: "i2", Text: "Thống nhất."})
	if v.conclusion.item != "i1" {
		t.Errorf("after saving, the form is that of %s", v.conclusion.item)
	}
}

func TestDraftConclusionTakesANoteAndSurvivesChoosingAnotherItem(t *testing.T) {
	s := screentest.New(t, fakeSitting(), screentest.DeskOptions(), screentest.DeskSize)
	v := openTab(s)
	const note = "Thống nhất tổng mức đầu tư"
	s.Tap(note)
	s.Tap(i18n.T("notes.insert"))

	for _, want := range []struct {
		option int
		text   string
	}{{1, ""}, {2, note}} {
		screentest.FindAll[*input.DropDown](s)[0].OnSelected(want.option)
		if got := v.conclusion.Field.Text(); got != want.text {
			t.Errorf("item %d has %q, want %q", want.option, got, want.text)
		}
	}
}

func TestRollCallIsTakenBesideTheNotes(t *testing.T) {
	f := fakeSitting()
	s := screentest.New(t, f, screentest.DeskOptions(), screentest.DeskSize)
	openTab(s)
	at := slices.IndexFunc(f.AttendanceView.Rows, func(r rollcall.Attendee) bool { return r.Name == "Hoàng Tiến Dũng" })
	f.RecordedCommands = nil
	s.Tap(f.AttendanceView.Rows[at].Name)
	if len(f.RecordedCommands) != 1 || !strings.Contains(f.RecordedCommands[0], string(f.AttendanceView.Rows[at].ID)) {
		t.Errorf("commands: %q", f.RecordedCommands)
	}
}

func TestOnlyASecretaryGetsTheNotes(t *testing.T) {
	f := fakeSitting()
	f.MeetingView.IsSecretary = false
	f.MeetingView.IsChair = true
	s := screentest.New(t, f, screentest.DeskOptions(), screentest.DeskSize)
	if openTab(s) != nil || s.ShowsText(f.MinutesView.Rows[0].Text) {
		t.Error("the chair has the secretary's tab")
	}
}

func TestTabScreens(t *testing.T) {
	show := func(part int) func(*screentest.Harness) {
		return func(s *screentest.Harness) {
			openTab(s).part = part
			s.Window.Canvas().Unfocus() // a blinking cursor would change the screenshot
			s.Update()
		}
	}

	cases := []screentest.Case{
		{"proceedings", fakeSitting, screentest.DeskOptions(), screentest.DeskSize, show(partNotes)},
		{"proceedings-dark", fakeSitting, screentest.EnglishOptions(theme.Dark), screentest.TabletSize, show(partConclusion)},
		{"proceedings-phone", fakeSitting, screentest.VietnameseOptions(1), screentest.PhoneSize, show(partRollCall)},
		{"proceedings-200", fakeSitting, screentest.VietnameseOptions(2), screentest.PhoneSize, show(partNotes)},
	}

	screentest.AssertScreenshots(t, cases)
	screentest.AssertNotClipped(t, cases)
}

func TestSavedConclusionFollowsTheSittingAndUnsavedTextIsMarked(t *testing.T) {
	f := fakeSitting()
	f.ConclusionView.Item.Conclusion = agenda.Conclusion{Revision: 1, Text: "Thống nhất.", ApprovedAt: screentest.SampleMeetingTime}
	s := screentest.New(t, f, screentest.DeskOptions(), screentest.DeskSize)
	v := openTab(s)
	s.Window.Canvas().Focus(v.conclusion.Field.Focusable())
	f.MinutesView.Target = minutes.ItemForNotes{ID: "i1", Number: "1"}
	s.Update()
	if v.conclusion.item != "i1" || v.Reminder() != "" {
		t.Fatalf("the form stays at %s, with the reminder %q", v.conclusion.item, v.Reminder())
	}

	s.Window.Canvas().Focus(v.conclusion.Field.Focusable())
	s.TypeText("Thêm")
	s.RunQueuedWork()
	if v.Reminder() == "" || !s.ShowsText(v.Reminder()) || s.ShowsText(i18n.T("conclusion.approved")) {
		t.Error("unsaved text is not marked, or is shown as approved")
	}
}

func TestTabShowsWhatWasTypedInTheEditor(t *testing.T) {
	s := screentest.New(t, fakeSitting(), screentest.DeskOptions(), screentest.DeskSize)
	v := openTab(s)
	v.conclusion.Field.SetText("Nửa đầu")
	(&conclusionPage{Area: v.Area, meetingID: v.meetingID, item: v.conclusion.item}).openEditor()
	s.TypeText(", nửa sau")
	s.Pop()
	if v.conclusion.Field.Text() != "Nửa đầu, nửa sau" {
		t.Errorf("the tab shows %q", v.conclusion.Field.Text())
	}
}

func TestSecretarySeesTheQuestionThatIsBeingAnswered(t *testing.T) {
	f := fakeSitting()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	openTab(s)
	f.MinutesView.Questions = []agenda.Question{{AskerName: "Lê Thu Hà", Text: "Bao giờ hoàn thành?"}}
	s.Update()
	if !s.ShowsText("Bao giờ hoàn thành?") {
		t.Error("the question is not shown")
	}
}

func TestTypedNoteMovesToTheChosenItem(t *testing.T) {
	for _, isRestricted := range []bool{false, true} {
		f := fakeSitting()
		f.MinutesView.Target.Restricted = isRestricted
		s := screentest.New(t, f, screentest.DeskOptions(), screentest.DeskSize)
		openTab(s).newNoteField.SetText("Bổ sung")
		screentest.FindAll[*input.DropDown](s)[0].OnSelected(1)
		if slices.Contains(f.RecordedCommands, `writing "i1" Bổ sung`) == isRestricted {
			t.Errorf("restricted: %v, commands: %q", isRestricted, f.RecordedCommands)
		}
	}
}
