package readerscreen

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

func TestPendingPresenterRequestIsShown(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	r.panels.toggle(presentPanel)
	s.Tap(i18n.T("presenter.ask"))
	if !s.ShowsText(i18n.T("presenter.asked")) {
		t.Error("the request is not confirmed")
	}

	f.ReaderView.CanRequestPresenterRole = false
	f.ReaderView.CanWithdrawPresenterRequest = true
	s.Update()
	if !s.ShowsText(i18n.T("presenter.ask_waits")) {
		t.Error("the pending request is not shown")
	}
}

func TestReturnToPresenterToastShowsPageNumber(t *testing.T) {
	f := screentest.SignedInFake()
	f.ReaderView.ReturnToPresenterCount = 3
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenReader("m")

	reported := i18n.T("presenter.recalled", 6)
	if s.ShowsText(reported) {
		t.Fatal("an old recall is announced again")
	}

	f.ReaderView.ReturnToPresenterCount = 4
	s.Update()
	if !s.ShowsText(reported) {
		t.Error("a recall is not announced")
	}

	s.ShowToast("another message")
	f.ReaderView.CanReturnAllToPresenter = true
	f.ReaderView.ReturnToPresenterCount = 5
	s.Update()
	if s.ShowsText(reported) {
		t.Error("the recall is announced to the user who made it")
	}
}

func TestReaderShowsMeetingEnd(t *testing.T) {
	f := screentest.SignedInFake()
	f.ReaderView.Phase = meeting.Open
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenReader("m")
	f.ReaderView.Phase = meeting.Closed
	f.ReaderView.Presenting = agenda.PresentationView{}
	s.Update()
	if !s.ShowsText(i18n.T("projector.closed")) {
		t.Error("the end of the meeting is not shown over a page")
	}

	f.ReaderView = reader.View{Phase: meeting.Closed}
	s.Update()
	if !s.ShowsText(i18n.T("projector.closed")) || s.ShowsText(i18n.T("projector.no_page")) || s.ShowsText("0/0") {
		t.Error("the end of the meeting is not shown without a page")
	}

	s.Tap(i18n.T("agenda.title"))
	if _, ok := s.TopView().(*Page); ok {
		t.Error("the agenda button does not leave the reader")
	}
}

// The presenter's status text describes what the other participants see, which may differ from the presenter's own
// screen.
func TestPresenterStatusText(t *testing.T) {
	at := agenda.PresentationView{
		UserIsPresenter: true,
		DocumentTitle:   "Tờ trình",
		Position:        agenda.Position{Item: "i", Place: meeting.PageRef{Document: "d", Version: 1, Page: 3}},
	}

	for _, c := range []struct {
		name string
		view reader.View
		want string
	}{
		{"with them", reader.View{Presenting: at, CanTurnPageForAll: true}, i18n.T("presenter.you")},
		{"apart", reader.View{Presenting: at}, i18n.T("presenter.you_apart", "Tờ trình", 3)},
		{
			"in the new version",
			reader.View{Presenting: modifiedCopy(at, func(p *agenda.PresentationView) { p.HasNewerVersion = true })},
			i18n.T("presenter.you_apart", i18n.T("presenter.old_version", "Tờ trình"), 3),
		},
		{
			"without the server",
			reader.View{
				Presenting:        modifiedCopy(at, func(p *agenda.PresentationView) { p.PageTurnUnsent = true }),
				CanTurnPageForAll: true,
			},
			i18n.T("presenter.unsent"),
		},
		{"nothing yet", reader.View{Presenting: agenda.PresentationView{UserIsPresenter: true}}, i18n.T("projector.no_page")},
	} {
		if got := display.PresenterStatusText(c.view, maxBarTitleRunes); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func modifiedCopy(p agenda.PresentationView, change func(*agenda.PresentationView)) agenda.PresentationView {
	change(&p)
	return p
}

// When the presenter views a whole page, a marker shows which part of the page is on the projector. Tapping another
// part of the page makes the projector show the tapped part.
func TestPresenterTapMovesProjectorViewport(t *testing.T) {
	f := screentest.SignedInFake()
	f.ReaderView = presenterView()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), fyne.NewSize(800, 1280))
	r := newPage(screensUnderTest(s), "m")
	s.Push(r)
	s.Update()
	_, h := f.Doc.PageSize(1)

	mark := func() float32 {
		all := r.projector.highlights(r.position.current().Page)
		if len(all) != 1 {
			t.Fatalf("%d projector markers", len(all))
		}
		return all[0].Rect.Y / h
	}
	if at := mark(); at != 0 {
		t.Errorf("the marker starts at %v", at)
	}

	f.RecordedCommands = nil
	if r.handleTapAt(300, 0.1*h) {
		t.Error("a tap inside the projected region does not toggle the bars")
	}
	if !r.handleTapAt(300, 0.8*h) || len(f.RecordedCommands) != 1 || !strings.HasPrefix(f.RecordedCommands[0], "part 0.65 0.35") {
		t.Errorf("commands: %q", f.RecordedCommands)
	}
	if at := mark(); at < 0.64 || !s.ShowsText(i18n.T("presenter.wall_help")) {
		t.Errorf("marker at %v, hint shown = %t", at, s.ShowsText(i18n.T("presenter.wall_help")))
	}

	f.ReaderView = screentest.ViewFollowingPresenter()
	s.Update()
	if r.handleTapAt(300, 0.1*h) || len(r.projector.highlights(r.position.current().Page)) != 0 {
		t.Error("a follower can move the projected region")
	}
}
