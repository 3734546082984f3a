package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
)

const projectedPageHeightFraction = reader.ProjectorViewportHeight

// viewportSender shares the presenter's viewport with the room.
type viewportSender struct {
	*readerCore
	readerService *reader.Service
	ink           *inkLayer
	reflow        *reflowView
	onSent        func()

	lastSentPosition agenda.Position // the presented position for which the viewport was last sent
	// isViewportPrivate is true if the user is the presenter but does not share the scroll position with the room.
	isViewportPrivate bool
	// presenter's position as a fraction of the page height; the projector starts there
	presenterScrollFraction float64
	projectorHintShown      bool // the hint on moving the projector view has been shown
}

// send sends the presenter's viewport to the followers and the projector.
func (s *viewportSender) send() {
	if !s.controlsProjector() {
		return
	}

	top, height := s.projectorViewport()
	if p := s.ink.Paper(); p.BlankPages > 0 && height != projectedPageHeightFraction && top > 0 &&
		s.pageView.ToViewPosition(0, float32(p.Height)).Y < s.pageView.Size().Height {
		return // the presenter has scrolled to a private blank page
	}

	s.readerService.ShareViewport(s.meetingID, top, height)
	s.onSent()

	// On tiny screens only the panel shows the hint.
	if height == projectedPageHeightFraction && !s.projectorHintShown && !s.window.isTiny() {
		s.projectorHintShown = true
		s.shell.ShowToast(i18n.T("presenter.wall_help"))
	}
}

// sendIfMoved sends the page area that the user is viewing to the other participants. It does so when the user
// starts presenting, or presents a different page or document version.
func (s *viewportSender) sendIfMoved() {
	at := agenda.Position{}
	if s.position.current().CanTurnPageForAll {
		at = s.position.current().Position
	}
	if s.lastSentPosition != at {
		s.lastSentPosition = at
		s.send()
	}
}

// controlsProjector reports whether the page area that this user views is shared with the projector and the other
// participants.
func (s *viewportSender) controlsProjector() bool {
	return s.position.current().CanTurnPageForAll && s.documents.current() != nil && !s.reflow.isShowing() && !s.isViewportPrivate
}

// projectorViewport returns the part of the page that the projector should show, as fractions of the page height. On a
// portrait page, this part starts where the presenter is reading. It never extends beyond the area that is visible on
// the presenter's screen.
func (s *viewportSender) projectorViewport() (top, height float64) {
	w, h := s.documents.current().PageSize(s.position.current().Page)
	part := s.pageView.VisibleRect()
	from := float64(min(max(part.Y/h, 0), 1))
	to := float64(min(max((part.Y+part.H)/h, 0), 1))
	if w >= h || to-from <= projectedPageHeightFraction {
		return from, to - from
	}
	return min(max(s.presenterScrollFraction, from), to-projectedPageHeightFraction), projectedPageHeightFraction
}

// moveToTop starts the projected region at the top of the page, without sending it.
func (s *viewportSender) moveToTop() { s.presenterScrollFraction = 0 }

// handleTap moves the projected region when the presenter taps outside it. It returns false for other taps.
func (s *viewportSender) handleTap(y float32) bool {
	if !s.controlsProjector() {
		return false
	}

	_, h := s.documents.current().PageSize(s.position.current().Page)
	top, height := s.projectorViewport()

	at := float64(y / h)
	if height != projectedPageHeightFraction || (at >= top && at <= top+height) {
		return false
	}

	s.presenterScrollFraction = min(max(at-projectedPageHeightFraction/4, 0), 1-projectedPageHeightFraction)
	s.send()
	return true
}

// highlights returns the margin marker that shows the presenter the projected region. It is hidden
// while a finger writes.
func (s *viewportSender) highlights(page int) []pageview.Highlight {
	if !s.controlsProjector() || page != s.position.current().Page || s.ink.FingerWrites() {
		return nil
	}

	_, h := s.documents.current().PageSize(page)
	top, height := s.projectorViewport()
	if height != projectedPageHeightFraction {
		return nil
	}

	return []pageview.Highlight{{Rect: pageview.PageRect{X: 6, Y: float32(top) * h, W: 1, H: float32(height) * h}, DrawAsMarginLine: true}}
}

// shareButton returns the button with which the presenter shares or hides their viewport.
func (s *viewportSender) shareButton() fyne.CanvasObject {
	key := "presenter.hide_part"
	if s.isViewportPrivate {
		key = "presenter.show_part"
	}

	return widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
		if !s.isViewportPrivate {
			s.readerService.ShareViewport(s.meetingID, 0, 1) // the whole page
		}
		s.isViewportPrivate = !s.isViewportPrivate
		s.send()
		s.shell.Redraw()
	}).WithIcon(icons.Eye)
}
