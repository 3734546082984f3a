package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// sidePanelKind identifies the side panel of the reader. On narrow screens the panel replaces the page.
type sidePanelKind int

const (
	noPanel sidePanelKind = iota
	pagesPanel
	presentPanel
	morePanel
	searchPanel
	inkPanel
	signaturesPanel
	changesPanel
	commentsPanel
)

// sidePanels tracks which side panel is open.
type sidePanels struct {
	shell  *shell.Shell
	window *readerWindow
	// onToggled is called by toggle with the panel that is now open, before the screen is redrawn.
	onToggled func(sidePanelKind)

	kind   sidePanelKind
	scroll *widget.Scroll
}

func newSidePanels(s *shell.Shell, window *readerWindow) *sidePanels {
	return &sidePanels{shell: s, window: window, onToggled: func(sidePanelKind) {}, scroll: pane.NewScroll()}
}

func (s *sidePanels) current() sidePanelKind { return s.kind }

func (s *sidePanels) isOpen() bool { return s.kind != noPanel }

// coversPage reports whether an open panel replaces the page.
func (s *sidePanels) coversPage() bool { return s.isOpen() && !s.window.fitsSidebar() }

// toggle opens panel p, or closes it if it is already open.
func (s *sidePanels) toggle(p sidePanelKind) {
	if s.kind == p {
		p = noPanel
	}

	s.shell.Window.Canvas().Unfocus() // a removed field must not keep the focus
	if s.window.isTiny() {
		s.shell.HideToast() // a panel leaves no room for it
	}

	s.kind = p
	s.scrollToTop()
	s.onToggled(p)
	s.shell.Redraw()
}

// open opens panel p, unless it is already open.
func (s *sidePanels) open(p sidePanelKind) {
	if s.kind != p {
		s.toggle(p)
	}
}

// close closes the panel and redraws the screen.
func (s *sidePanels) close() { s.toggle(noPanel) }

// dismiss only marks the panel as closed, for an action that updates the screen itself.
func (s *sidePanels) dismiss() { s.kind = noPanel }

func (s *sidePanels) scrollToTop() { s.scroll.Offset = fyne.Position{} }

// wrapInScroll puts objects in the scroll container that all panels share.
func (s *sidePanels) wrapInScroll(objects []fyne.CanvasObject) fyne.CanvasObject {
	pane.SetScrollContent(s.scroll, widget.WithPadding(16, 8, widget.Column(theme.Gap, objects...)))
	return s.scroll
}
