package docsearch

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// Screen shows a search of a meeting's documents in the whole window.
type Screen struct {
	pane.FullWindowView
	Panel *SearchPanel

	shell     *shell.Shell
	scroll    *widget.Scroll
	meetingID string
}

// NewScreen returns a screen that closes the panel when it is closed.
func NewScreen(s *shell.Shell, panel *SearchPanel, meetingID string) *Screen {
	return &Screen{Panel: panel, shell: s, scroll: pane.NewScroll(), meetingID: meetingID}
}

type screenModel struct {
	View                           reader.SearchView
	CurrentHitIndex, MaxListedHits int
}

// Model implements pane.View.
func (v *Screen) Model() any {
	return screenModel{View: v.Panel.Model(), CurrentHitIndex: v.Panel.CurrentHitIndex, MaxListedHits: v.Panel.MaxListedHits}
}

// Title implements pane.View.
func (v *Screen) Title() string { return i18n.T("search.title") }

// Close implements pane.View.
func (v *Screen) Close() { v.Panel.Close() }

// TypedRune sends typing to the query field.
func (v *Screen) TypedRune(r rune) {
	v.Panel.FocusQueryField()
	v.Panel.QueryField.Focusable().TypedRune(r)
}

// Draw implements pane.View.
func (v *Screen) Draw() fyne.CanvasObject {
	top := widget.NewTopBar(display.ReaderBackLabel(v.meetingID), v.shell.Pop, i18n.T("search.title"))
	return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, v.Panel.Draw()...), nil)
}
