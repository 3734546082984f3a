package agendascreen

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func TestNextStep(t *testing.T) {
	type view = agenda.MeetingView
	invited := agenda.InvitationStatus{CanAnswer: true}

	arrived := agenda.CheckInStatus{CanCheckIn: true}
	answered := agenda.InvitationStatus{CanAnswer: true, Answer: meeting.RSVP{Reply: meeting.Coming}}
	shown := screentest.SamplePresentingView()
	for name, c := range map[string]struct {
		view view
		want step
	}{
		"secretary of a draft": {view{Phase: meeting.Draft, IsSecretary: true, IsChair: true}, stepPrepare},
		"chair of a draft":     {view{Phase: meeting.Draft, IsChair: true}, stepNone},
		"invited":              {view{Phase: meeting.Published, Invitation: invited}, stepAnswer},
		"answered":             {view{Phase: meeting.Published, Invitation: answered}, stepNone},
		"arrived":              {view{Phase: meeting.Published, Invitation: invited, CheckIn: arrived}, stepCheckIn},
		"chair before opening": {view{Phase: meeting.Published, IsChair: true}, stepChair},
		"late":                 {view{Phase: meeting.Open, CheckIn: arrived, Presenting: shown}, stepCheckIn},
		"present":              {view{Phase: meeting.Open, Invitation: invited, Presenting: shown}, stepFollow},
		"outside the audience": {view{Phase: meeting.Open, Presenting: shown, CurrentItemHidden: true}, stepNone},
		"chair on the day":     {view{Phase: meeting.Published, IsChair: true, CheckIn: arrived}, stepChair},
		"chair in the sitting": {view{Phase: meeting.Open, IsChair: true, CheckIn: arrived, Presenting: shown}, stepChair},
		"deputy chair":         {view{Phase: meeting.Open, IsChair: true, IsDeputyChair: true, Presenting: shown}, stepFollow},
		"closed":               {view{Phase: meeting.Closed, IsChair: true, IsSecretary: true}, stepNone},
	} {
		if got := nextStep(c.view); got != c.want {
			t.Errorf("%s: step %q, want %q", name, got, c.want)
		}
	}
}

func TestDoubleTapOnCheckInDoesNotTakeTheNextStep(t *testing.T) {
	f := screentest.FakeWithAttendance(false)
	f.MeetingView.Presenting = screentest.SamplePresentingView()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	page := s.TopView().(*Page)
	screen := uitest.NewTouchscreen(s.Window.Canvas())
	at := screen.CentreOfText(i18n.T(string(stepCheckIn)))
	made := time.Now()

	screen.Handle(at, made)
	f.MeetingView.CheckIn.Presence = attendance.Present
	s.Update()
	screen.Draw()
	screen.Handle(at, made)
	if s.TopView() != page {
		t.Fatal("the second tap left the page")
	}

	screen.Handle(screen.CentreOfText(i18n.T(string(stepFollow))), made.Add(time.Hour))
	if s.TopView() == page {
		t.Error("a later tap did nothing")
	}
}

func TestPresentedPageHasAButtonBeforeCheckIn(t *testing.T) {
	for _, size := range uitest.ReferenceSizes[:2] { // a phone shows the list first
		f := screentest.FakeWithAttendance(false)
		f.MeetingView.Presenting = screentest.SamplePresentingView()
		s := screentest.New(t, f, screentest.VietnameseOptions(1), size)
		s.OpenAgenda("m")
		page := s.TopView()
		s.Tap(i18n.T(string(stepFollow)))
		if s.TopView() == page {
			t.Errorf("%v: the reader did not open", size)
		}
	}
}

func TestCheckInPassesTheFocusToTheNextStep(t *testing.T) {
	f := screentest.FakeWithAttendance(false)
	f.MeetingView.Presenting = screentest.SamplePresentingView()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")

	for _, b := range screentest.FindAll[*widget.Button](s) {
		if b.Label() == i18n.T(string(stepCheckIn)) {
			s.Window.Canvas().Focus(b)
			b.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
		}
	}

	f.MeetingView.CheckIn.Presence = attendance.Present
	s.Update()
	if b, ok := s.Window.Canvas().Focused().(*widget.Button); !ok || b.Label() != i18n.T(string(stepFollow)) {
		t.Errorf("the focus is on another %T", s.Window.Canvas().Focused())
	}
}

func topOf(o fyne.CanvasObject) float32 {
	return fyne.CurrentApp().Driver().AbsolutePositionForObject(o).Y
}

func TestCurrentItemIsVisibleAndStaysInPlace(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			f := fakeWithLongAgenda()
			m := &f.MeetingView
			m.Items[29].IsCurrent = true
			m.CurrentItem = "i29"
			m.IsChair = false
			m.IsSecretary = false
			s := screentest.New(t, f, screentest.VietnameseOptions(1), size)
			s.OpenAgenda("m")
			list := s.TopView().(*Page).list
			card := list.rows["i29"].card

			top := topOf(card)
			if y := top - topOf(list.scroll); y < 0 || y+card.Size().Height > list.scroll.Size().Height {
				t.Fatalf("the current item is at %v in a list of %v", y, list.scroll.Size())
			}

			m.Items[29].IsCurrent = false
			m.Items[30].IsCurrent = true
			m.CurrentItem = "i30"
			m.Items = m.Items[2:]
			m.Presenting = agenda.PresentationView{}
			s.Update()
			if moved := topOf(list.rows["i29"].card) - top; max(moved, -moved) > 0.5 {
				t.Errorf("an update moved the list by %v", moved)
			}
		})
	}
}

func TestDocumentOpensWithOneTap(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), size)
		var opened meeting.ItemID
		areaUnderTest(s).OpenDocument = func(_ string, d agenda.DocumentRow) { opened = d.Item }
		s.OpenAgenda("m")

		for _, e := range uitest.VisibleElements(s.Window.Canvas()) {
			if e.Kind != "line" && strings.HasPrefix(e.Text, "Tờ trình về dự toán") {
				test.TapCanvas(s.Window.Canvas(), fyne.NewPos(float32(e.X+e.W/2), float32(e.Y+e.H/2)))
			}
		}

		if opened != "i2" {
			t.Errorf("%v: opened a document of item %q", size, opened)
		}
	}
}

func TestOpenItemReturnsToThePageAndBackToTheList(t *testing.T) {
	s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), screentest.PhoneSize)
	s.OpenAgenda("m")
	page := s.TopView().(*Page)
	s.OpenReader("m")
	areaUnderTest(s).OpenItem("m", "i3")
	if s.TopView() != page || !s.ShowsText(i18n.T("agenda.item", "2a")) {
		t.Fatal("the item is not shown on the open page")
	}

	s.GoBack()
	s.TapInMenu(i18n.T("ink.my_notes"))
	if !s.ShowsText(i18n.T("library.no_notes")) {
		t.Error("the notes are not shown")
	}

	s.GoBack()
	if s.TopView() != page || page.Tab() != TabAgenda {
		t.Error("Back does not return to the list")
	}
}

func TestPlannedStarts(t *testing.T) {
	start := screentest.SampleMeetingTime
	got := plannedStarts(agenda.MeetingView{Starts: start, Items: []agenda.ItemRow{
		{PlannedTime: time.Hour}, {PlannedTime: time.Hour, State: meeting.Withdrawn}, {}, {PlannedTime: time.Hour}}})
	if want := []time.Time{start, {}, start.Add(time.Hour), {}}; !slices.Equal(got, want) {
		t.Errorf("starts = %v, want %v", got, want)
	}
}

func TestCheckInStaysInPlaceWhenTheFloorOpens(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		f := screentest.FakeWithAttendance(false)
		s := screentest.New(t, f, screentest.VietnameseOptions(1), size)
		s.OpenAgenda("m")
		f.FloorView.CanRequestToSpeak = true
		if problems := uitest.MessageProblems(s.Window.Canvas(), s.Update); len(problems) > 0 || !s.ShowsText(i18n.T("floor.ask_short")) {
			t.Errorf("%v: want the second button, and no problems: %q", size, problems)
		}
	}
}
