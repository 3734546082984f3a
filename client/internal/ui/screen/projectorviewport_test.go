package screen

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/shared/domain/meeting"
)

// The projector fits a portrait page to its text width at the presenter's position, also after a page turn. It shows
// the whole page if the presenter asks for that.
func TestProjectorFollowsPresenterViewport(t *testing.T) {
	f := signedInFake()
	s := newHarness(t, f, Options{Projector: true}, fyne.NewSize(1280, 720))
	p, ok := s.top().(*projectorPage)
	if !ok {
		t.Fatal("no wall")
	}
	place := func(page int, top, height float64) pageview.PageRect {
		f.projector.Page, f.projector.Position.Place.Page = page, page
		f.projector.Viewport = &session.Viewport{Place: meeting.PageRef{Document: f.projector.Position.Place.Document, Page: page}, Top: top, Height: height}
		s.Update()
		return p.page.VisibleRect()
	}
	_, h := f.doc.PageSize(1)
	if v := p.page.VisibleRect(); p.page.Fit() != pageview.FitText || v.Y > 1 || v.H > 0.6*h {
		t.Errorf("begins with %+v of %v", v, h)
	}
	if v := place(5, 0.5, projectedFraction); v.Y < 0.49*h || v.Y > 0.51*h {
		t.Errorf("page 5 is shown from %v of %v", v.Y, h)
	}
	if v := place(5, 0, 1); v.H < 0.99*h {
		t.Errorf("the whole page was wished for, seen %+v", v)
	}
	place(5, 0, projectedFraction)
	f.ink.Laser = &session.Laser{X: 300, Y: 700, UpdatedAt: time.Now().Add(time.Hour)}
	s.Update()
	if v := p.page.VisibleRect(); v.Y > 700 || v.Y+v.H < 700 {
		t.Errorf("the presenter points at 700, seen is %+v", v)
	}
}

// A presenter who sees the whole page also sees the projected region, and a tap elsewhere moves it.
func TestPresenterTapMovesProjectorViewport(t *testing.T) {
	f := signedInFake()
	f.reader = presenterView()
	s := newHarness(t, f, viOptions(1), fyne.NewSize(800, 1280))
	r := newReaderPage(s.Shell, "m")
	s.push(r)
	s.Update()
	_, h := f.doc.PageSize(1)
	mark := func() float32 {
		all := r.projectorMarker(r.data.Page)
		if len(all) != 1 {
			t.Fatalf("%d marks of the wall", len(all))
		}
		return all[0].Rect.Y / h
	}
	if at := mark(); at != 0 {
		t.Errorf("begins at %v", at)
	}
	f.commands = nil
	if r.tappedAt(300, 0.1*h) {
		t.Error("a tap on what the wall shows is taken from the bars")
	}
	if !r.tappedAt(300, 0.8*h) || len(f.commands) != 1 || !strings.HasPrefix(f.commands[0], "part 0.65 0.35") {
		t.Errorf("did %q", f.commands)
	}
	if at := mark(); at < 0.64 || !s.shows(i18n.T("presenter.wall_help")) {
		t.Errorf("marked at %v, and told how: %t", at, s.shows(i18n.T("presenter.wall_help")))
	}
	f.reader = followingView()
	s.Update()
	if r.tappedAt(300, 0.1*h) || len(r.projectorMarker(r.data.Page)) != 0 {
		t.Error("who reads moves the wall")
	}
}
