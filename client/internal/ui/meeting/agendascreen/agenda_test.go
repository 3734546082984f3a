package agendascreen

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// A change to one agenda item rebuilds only that item's card. A language change rebuilds all cards.
func TestAgendaRebuildsOnlyChangedItem(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	v := newAgendaPage(areaUnderTest(s), "m")
	s.Push(v)

	cards := func() (out []*widget.Card) {
		for _, i := range f.MeetingView.Items {
			card, ok := v.list.rows[i.ID].card.(*widget.Card)
			if !ok || !slices.Contains(screentest.FindAll[*widget.Card](s), card) {
				t.Fatalf("the card of %s is not in the window", i.ID)
			}
			out = append(out, card)
		}
		return out
	}

	before := cards()
	f.MeetingView.Items = slices.Clone(f.MeetingView.Items)
	f.MeetingView.Items[1].Title = "Tên khác"
	s.Update()

	after := cards()
	for i := range before {
		if saved := before[i] == after[i]; saved != (i != 1) {
			t.Errorf("item %d: card reused = %v", i+1, saved)
		}
	}

	if got := after[1].Data().Title; got != "Tên khác" {
		t.Errorf("item title = %q", got)
	}

	caption := after[0].Data().Subtitle
	i18n.SetLanguage(i18n.English)
	s.RunQueuedWork()
	if got := cards()[0].Data().Subtitle; got == caption {
		t.Errorf("the subtitle is still %q after a language change", got)
	}
}

func TestCheckInWithOneTap(t *testing.T) {
	f := screentest.FakeWithAttendance(false)
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	f.RecordedCommands = nil
	s.Tap(i18n.T("attendance.i_am_here"))
	s.ExpectCommands("here m")
	s.Tap(i18n.T("agenda.people"))
	if s.ShowsText(i18n.T("attendance.title")) {
		t.Error("a delegate is offered the attendance list")
	}

	f.MeetingView.CheckIn = agenda.CheckInStatus{
		CanCheckIn: true,
		Presence:   attendance.Present,
		Since:      time.Date(2026, 11, 23, 7, 52, 0, 0, time.Local),
	}

	s.Update()
	if s.ShowsText(i18n.T("attendance.i_am_here")) || !s.ShowsText(i18n.T("attendance.noted", "07:52")) {
		t.Error("the check-in is not confirmed")
	}
}

func TestConsoleButtonHasPrimaryStyleBeforeMeetingOpens(t *testing.T) {
	kind := func(s *screentest.Harness, label string) (widget.ButtonKind, bool) {
		for _, b := range screentest.FindAll[*widget.Button](s) {
			if b.Label() == label {
				return b.Kind(), true
			}
		}
		return 0, false
	}

	for _, size := range []fyne.Size{screentest.TabletSize, screentest.PhoneSize} {
		f := screentest.SignedInFake()
		f.MeetingView.Phase = meeting.Published
		f.MeetingView.PhaseTranslationKey = "meetings.published"
		f.MeetingView.Presenting = agenda.PresentationView{}
		f.MeetingView.CurrentItem = ""
		o := screentest.VietnameseOptions(1)
		o.Consoles.LoadDesk = func(string) {}
		s := screentest.New(t, f, o, size)
		s.OpenAgenda("m")
		if k, ok := kind(s, i18n.T("chair.title")); !ok || k != widget.ButtonFilled {
			t.Errorf("chair's button: kind %v, found %t", k, ok)
		}

		f.MeetingView.IsChair = false
		s.Update()
		if k, ok := kind(s, i18n.T("desk.title")); !ok || k != widget.ButtonTinted {
			t.Errorf("secretary's button: kind %v, found %t", k, ok)
		}
	}
}

func TestAgendaShowsBreakEndTime(t *testing.T) {
	f := screentest.SignedInFake()
	f.MeetingView.Phase = meeting.Paused
	f.MeetingView.PhaseTranslationKey = "meetings.paused"
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	if !s.ShowsText(i18n.T("meetings.paused")) {
		t.Error("a break without an end time is not shown")
	}

	f.MeetingView.BreakEndsAt = screentest.SampleMeetingTime.Add(15 * time.Minute)
	s.Update()
	if want := i18n.T("meetings.paused_until", datefmt.Time(f.MeetingView.BreakEndsAt.Local())); !s.ShowsText(want) {
		t.Errorf("the screen does not show %s", want)
	}
}

func TestNoRedrawWhenModelIsUnchanged(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	before := s.LastDrawnObject()
	f.MeetingView.Now = f.MeetingView.Now.Add(time.Second)
	f.MeetingView.Items[1].UsedTime += time.Second
	s.Update()
	if s.LastDrawnObject() != before {
		t.Error("an invisible change of one second caused a redraw")
	}

	f.MeetingView.Items[1].UsedTime += time.Minute
	s.Update()
	if s.LastDrawnObject() == before {
		t.Error("a change of one minute caused no redraw")
	}
}

func TestRedrawKeepsScrollOffset(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, screentest.VietnameseOptions(2), screentest.TabletSize)
	a := newAgendaPage(areaUnderTest(s), "m")
	s.Push(a)
	a.list.scroll.Offset = fyne.NewPos(0, 200)
	a.list.scroll.Refresh()
	f.MeetingView.Items[3].Number = "5"
	s.Update()
	if a.list.scroll.Offset.Y != 200 {
		t.Errorf("scrolled to %v after a change elsewhere", a.list.scroll.Offset.Y)
	}
}

func TestPageDownloadProgressDoesNotRedraw(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")

	drawn := 0
	before := s.LastDrawnObject()
	for page := range 101 {
		d := screentest.SampleDocuments("i3")
		d[1].Progress = session.DownloadProgress{CachedPages: page, TotalPages: 100}
		f.MeetingView.Items[2].Documents = d
		s.Update()
		if s.LastDrawnObject() != before {
			drawn++
			before = s.LastDrawnObject()
		}
	}

	if drawn < 1 || drawn > 5 {
		t.Errorf("redrawn %d times while 100 pages loaded", drawn)
	}
}
