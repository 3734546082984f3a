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
	"phonghop/client/internal/ui/shell"
)

// panes is a screen with two readers under one toolbar, which acts on the one that was touched last. A narrow window shows
// only that one.
type panes struct {
	shell.FullWindowView
	display.Reader // the active one, which gets the keys
	area           *Area
	title          string
	readers        [2]display.Reader
	cursors        [2]display.Cursor
	views          [2]reader.View
	active         int
	caption        func(side int) string
	// lacksPage reports whether a side has no page that corresponds to the other side's. It is nil for two documents, which
	// also scroll separately.
	lacksPage func(side int) bool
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
		p.readers[side] = p.area.EmbedReader(o)
	}

	p.active = 1
	p.Reader = p.readers[1]
}

func (p *panes) activate(side int) {
	if side != p.active {
		p.active = side
		p.Reader = p.readers[side]
		p.area.Shell.Refresh()
	}
}

func (p *panes) isPortrait() bool {
	size := p.area.Shell.Window.Canvas().Size()
	return size.Height > size.Width
}

func (p *panes) showsBoth() bool {
	const minWidth = 720 // at 100 % scale
	return p.area.Shell.Window.Canvas().Size().Width >= theme.Scaled(minWidth)
}

func (p *panes) Model() any {
	p.ShareToolWith(p.readers[1-p.active])
	p.views = [2]reader.View{p.cursors[0].View(), p.cursors[1].View()}
	return []any{p.active, p.readers[0].Model(), p.readers[1].Model(), p.caption(0), p.caption(1)}
}

func (p *panes) Title() string { return p.title }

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
		body = widget.NewTopMiddleBottomLayout(pane.EqualHalves(tabs[0], tabs[1]), areas[p.active], nil)
	case p.isPortrait():
		body = container.NewGridWithRows(2, half(0), half(1))
	default:
		body = pane.EqualHalves(half(0), half(1))
	}

	s := p.area.Shell
	top := widget.NewHeaderBar(widget.CompactHeight, i18n.T("common.back"), s.Pop, nil, p.FloorItems()...)
	return widget.NewTopMiddleBottomLayout(top, s.WithStatus(body, p.views[0].Status), toolbars[p.active])
}

// buildTab returns the caption of a side, which makes that side the active one.
func (p *panes) buildTab(side int) fyne.CanvasObject {
	title := widget.NewBarTitle(p.caption(side), p.views[side].Document.Title)
	if side != p.active {
		title.OnPress = func() { p.activate(side) }
		return widget.NewBar(widget.WithPadding(4, 0, title)).WithColors(theme.CardBackground, "")
	}
	return widget.NewBar(widget.WithPadding(4, 0, title.WithIcon(icons.Check))).WithColors(theme.AccentBackground, "")
}
