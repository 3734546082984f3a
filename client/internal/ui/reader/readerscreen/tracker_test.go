package readerscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func readingAloneOnPhone(t *testing.T) *screentest.Harness {
	f := screentest.SignedInFake()
	f.ReaderView = screentest.ViewReadingIndependently()
	f.ReaderView.Phase = meeting.Open
	s := screentest.New(t, f, screentest.VietnameseOptions(1), fyne.NewSize(390, 800))
	s.OpenReader("m")
	return s
}

func TestPhoneSaysThatTheDocumentWasReplaced(t *testing.T) {
	s := readingAloneOnPhone(t)
	s.Fake.ReaderView.HasNewerVersion = true
	s.Redraw()
	if !s.ShowsText(i18n.T("reader.replaced")) {
		t.Error("the replacement is not reported")
	}

	s.Fake.ReaderView.HasNewerVersion = false
	s.Fake.ReaderView.Position.Place.Version++
	s.Redraw()
	if s.ShowsText(i18n.T("reader.replaced")) {
		t.Error("the new version is reported as replaced")
	}

	withOldVersionNotes(s.Fake)
	s.Redraw()
	s.Tap(i18n.T("ink.show_old"))
	s.Redraw()
	if !s.HasRecordedCommand("document i2 d1 1 5") || s.ShowsText(i18n.T("ink.stayed_on", 1)) {
		t.Errorf("want the old notes, and no second toast; commands: %q", s.Fake.RecordedCommands)
	}
}

func TestNotesOfTheLatestOldVersionComeFirst(t *testing.T) {
	s := readingAloneOnPhone(t)
	later := withOldVersionNotes(s.Fake).InkView.UnmatchedPages[0]
	later.Position.Place.Version = 2
	s.Fake.InkView.UnmatchedPages = append(s.Fake.InkView.UnmatchedPages, later)
	s.Fake.ReaderView.Position.Place.Version += 2
	s.Redraw()
	if !s.ShowsText(i18n.T("ink.stayed_on", 2)) {
		t.Error("the toast does not name version 2")
	}
}

func TestReaderOffersCheckInWhenAnItemStarts(t *testing.T) {
	for presence, want := range map[attendance.Presence]bool{"": true, attendance.Present: false} {
		s := readingAloneOnPhone(t)
		s.Fake.MeetingView.CheckIn = agenda.CheckInStatus{CanCheckIn: true, Presence: presence}
		s.Fake.MeetingView.SittingCount = 2
		s.Fake.ReaderView.CurrentItem = "next"
		s.Redraw()
		if s.ShowsText(i18n.T("attendance.not_yet_me")) != want {
			t.Fatalf("presence %q: want the offer: %v", presence, want)
		}
		if !want {
			continue
		}

		s.Tap(i18n.T("attendance.i_am_here"))
		if !s.HasRecordedCommand(meeting.RecordPresence{As: attendance.Present, Sitting: 2}) {
			t.Errorf("commands: %q", s.Fake.RecordedCommands)
		}
	}
}

func TestOldVersionIsMarkedAndCanBeLeftUnderEveryNotice(t *testing.T) {
	for name, change := range map[string]func(*reader.View){
		"another page is presented": func(*reader.View) {},
		"the next item has no page": func(v *reader.View) {
			v.IsAwayFromPresentedPage = false
			v.ItemMovedOnTo = "3"
		},
		"the meeting has ended": func(v *reader.View) {
			v.IsAwayFromPresentedPage = false
			v.Phase = meeting.Closed
		},
	} {
		s := readingAloneOnPhone(t)
		change(&s.Fake.ReaderView)
		s.Fake.ReaderView.HasNewerVersion = true
		s.Redraw()
		s.HideToast()
		if !s.ShowsText(i18n.T("reader.old_title", s.Fake.ReaderView.Document.Title)) {
			t.Errorf("%s: the title does not mark the old version", name)
		}
		if !s.TapIcon(i18n.T("reader.open_new")) || !s.HasRecordedCommand("newest") {
			t.Errorf("%s: commands %q", name, s.Fake.RecordedCommands)
		}
	}
}

func TestReturnToPresenterClosesAPanelThatCoversThePage(t *testing.T) {
	s := readingAloneOnPhone(t)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.panels.toggle(morePanel)
	r.notices.backToPresenter()
	if r.panels.current() != noPanel {
		t.Error("the panel hides the presented page")
	}
}

func TestVersionToastClosesWithTheReader(t *testing.T) {
	s := readingAloneOnPhone(t)
	s.Fake.ReaderView.HasNewerVersion = true
	s.Redraw()
	s.Pop()
	if s.ShowsText(i18n.T("reader.replaced")) {
		t.Error("the toast still offers to act on the closed reader")
	}
}
