package comparescreen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
)

// panes is a screen with two readers under one toolbar, which acts on the one that was touched last. A narrow window shows
// only that one.
type panes struct {
	pane.FullWindowView
	env     shell.Env
	title   string
	readers [2]*readerscreen.Page
	cursors [2]display.Cursor
	views   [2]reader.View
	model   panesModel
	caption func(side int) string
	// lacksPage reports whether a side has no page that corresponds to the other side's. It is nil for two documents, which
	// also scroll separately.
	lacksPage func(side int) bool
}

type panesModel struct {
	active   int // the side that gets the keys
	readers  [2]any
	captions [2]string
}

func (p *panes) addReaders(meetingID string, menu func() []widget.MenuItem) {
	for side, cursor := range p.cursors {
		o := display.ReaderOptions{Cursor: cursor, Menu: menu, OnTouched: func() {
			p.activate(side)
			if p.lacksPage != nil && p.showsBoth() && p.readers[1-side].IsLoaded() {
				p.readers[1-side].PageView().ShowRect(p.readers[side].PageView().VisibleRect())
			}
		}}
		o.File.Meeting = meetingID
		p.readers[side] = readerscreen.Embed(p.env, o)
	}

	p.model.active = 1
}

func (p *panes) activate(side int) {
	if side != p.model.active {
		p.model.active = side
		p.env.Shell.Refresh()
	}
}

func (p *panes) isPortrait() bool {
	size := p.env.Shell.Window.Canvas().Size()
	return size.Height > size.Width
}

func (p *panes) showsBoth() bool {
	const minWidth = 720 // at 100 % scale
	return p.env.Shell.FitsWidth(minWidth)
}

func (p *panes) Model() any {
	p.activeReader().ShareToolWith(p.readers[1-p.model.active])
	p.views = [2]reader.View{p.cursors[0].View(), p.cursors[1].View()}
	p.model.readers = [2]any{p.readers[0].Model(), p.readers[1].Model()}
	p.model.captions = [2]string{p.caption(0), p.caption(1)}
	return p.model
}

func (p *panes) Title() string { return p.title }

func (p *panes) activeReader() *readerscreen.Page { return p.readers[p.model.active] }

func (p *panes) TypedKey(e *fyne.KeyEvent) { p.activeReader().TypedKey(e) }

func (p *panes) TypedRune(r rune) { p.activeReader().TypedRune(r) }

func (p *panes) Back() bool { return p.activeReader().Back() }

// StartSearch implements shell.SearchShortcutHandler.
func (p *panes) StartSearch() { p.activeReader().StartSearch() }

// CopySelection implements shell.CopyShortcutHandler.
func (p *panes) CopySelection() { p.activeReader().CopySelection() }

func (p *panes) Close() {
	for _, r := range p.readers {
		r.Close()
	}
}

func (p *panes) Draw() fyne.CanvasObject {
	lacksPage := func(side int) bool { return p.lacksPage != nil && p.lacksPage(side) }

	var tabs, areas, toolbars [2]fyne.CanvasObject
	for side, r := range p.readers {
		withMessages := side == 0 || !p.showsBoth() || lacksPage(0)
		areas[side], toolbars[side] = r.DrawParts(withMessages)
		if lacksPage(side) {
			areas[side] = pane.FillScrollWithColumn(
				pane.NewScroll(),
				pane.ListWidth,
				widget.EmptyState(icons.FileText, i18n.T("compare.no_page"), "", nil),
			)
		}
		tabs[side] = p.buildTab(side)
	}

	half := func(side int) fyne.CanvasObject { return widget.NewTopMiddleBottomLayout(tabs[side], areas[side], nil) }
	var body fyne.CanvasObject
	switch {
	case !p.showsBoth():
		body = widget.NewTopMiddleBottomLayout(pane.EqualHalves(tabs[0], tabs[1]), areas[p.model.active], nil)
	case p.isPortrait():
		body = container.NewGridWithRows(2, half(0), half(1))
	default:
		body = pane.EqualHalves(half(0), half(1))
	}

	s := p.env.Shell
	top := widget.NewHeaderBar(widget.CompactHeight, i18n.T("common.back"), s.Pop, nil, p.activeReader().FloorItems()...)
	return widget.NewTopMiddleBottomLayout(top, s.WithStatus(body, p.views[0].Status), toolbars[p.model.active])
}

// buildTab returns the caption of a side, which makes that side the active one.
func (p *panes) buildTab(side int) fyne.CanvasObject {
	title := widget.NewBarTitle(p.model.captions[side], p.views[side].Document.Title)
	if side != p.model.active {
		title.OnPress = func() { p.activate(side) }
		return widget.NewBar(widget.WithPadding(4, 0, title)).WithColors(theme.CardBackground, "")
	}
	return widget.NewBar(widget.WithPadding(4, 0, title.WithIcon(icons.Check))).WithColors(theme.AccentBackground, "")
}
