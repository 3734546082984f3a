package readerscreen

import (
	"unicode"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/reader/pageview"
)

// inputHandler passes the user's input to the part that it is meant for.
type inputHandler struct {
	*readerCore
	ink         *inkLayer
	reflow      *reflowView
	search      *searchHighlights
	bookmarks   *bookmarkList
	palette     *toolPalette
	notes       *noteEditor
	marks       *markBar
	follower    *viewportFollower
	projector   *viewportSender
	textActions *textActions
	layout      *pageLayout
}

// TypedKey implements pane.View.
func (h *inputHandler) TypedKey(e *fyne.KeyEvent) {
	if e.Name == fyne.KeyF3 {
		h.search.searchPanel().GoToAdjacentHit(1)
		return
	}
	if !h.reflow.isShowing() || !h.reflow.TypedKey(e) {
		h.pageView.TypedKey(e)
	}
}

// TypedRune implements pane.View.
func (h *inputHandler) TypedRune(k rune) {
	switch unicode.ToLower(k) {
	case '/':
		h.search.StartSearch()
	case 'p':
		if h.ink.FingerWrites() {
			h.ink.stopFingerWriting()
		} else {
			h.palette.selectTool(annotations.ToolPen)
		}
	case 't':
		h.reflow.toggle()
	case 'b':
		h.bookmarks.toggle()
	case 'g':
		h.panels.toggle(pagesPanel)
	case 'w':
		if h.pageView.FitMode() == pageview.FitWidth {
			h.layout.setFit(pageview.FitPage)
		} else {
			h.layout.setFit(pageview.FitWidth)
		}
	default:
		h.pageView.TypedRune(k)
	}
}

// Back performs the first of these steps that applies: clear the text selection, close the panel,
// stop writing with a finger, leave the reflowed text view. It returns false if no step applies.
func (h *inputHandler) Back() bool {
	switch _, _, chosen := h.pageView.Selection(); {
	case chosen:
		h.pageView.ClearSelection()
	case h.panels.isOpen():
		h.panels.close()
	case h.ink.FingerWrites():
		h.ink.stopFingerWriting()
	case h.reflow.isEnabled():
		h.reflow.exitReflowMode()
	default:
		return false
	}

	return true
}

// handleTapAt handles taps on marks, notes and links, and moves the projected region when the presenter taps outside it. It returns
// false for other taps.
func (h *inputHandler) handleTapAt(x, y float32) bool {
	h.shell.Window.Canvas().Unfocus() // the tap has focused the page view, which would keep the reader's keys
	h.window.noteTouch()
	if !h.notes.usesTextTool() && h.marks.open(float64(x), float64(y)) {
		return true
	}
	if !h.position.current().IsReadOnly && h.notes.handleTap(float64(x), float64(y)) {
		return true
	}
	return h.textActions.handleTap(x, y) || h.projector.handleTap(y)
}

func (h *inputHandler) handlePageTurn(page int) {
	h.window.noteTouch()
	h.ShowPage(page)
}

func (h *inputHandler) handleScrollOrZoom(pageview.PageRect) {
	h.window.noteTouch()
	h.projector.send()
	h.follower.onUserScrolledOrZoomed()
}
