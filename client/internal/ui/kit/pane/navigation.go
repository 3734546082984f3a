package pane

import (
	"bytes"
	"image/png"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// NavigationForm is the shape of the navigation.
type NavigationForm int

// The forms.
const (
	NavigationRail NavigationForm = iota
	NavigationBottomBar
	NavigationSidebar
)

// Lengths at 100 % scale.
const (
	railWidth, sidebarWidth = 104, 244
	bottomBarHeight         = 62
	bottomEntryWidth        = 84
	margin, gap             = 6, 2
	markSize, brandHeight   = 44, 72
	minPageWidth            = 520 // beside a rail
	minPageWidthForSidebar  = 960
)

// NavigationFormFor returns the form for a window of the given width.
func NavigationFormFor(width float32, hasMouse bool) NavigationForm {
	switch {
	case hasMouse && width >= theme.Scaled(sidebarWidth+minPageWidthForSidebar):
		return NavigationSidebar
	case width >= theme.Scaled(railWidth+minPageWidth):
		return NavigationRail
	}
	return NavigationBottomBar
}

// Thickness returns the width of a rail or a sidebar, or the height of a bottom bar.
func (f NavigationForm) Thickness() float32 {
	return theme.Scaled([...]float32{NavigationRail: railWidth, NavigationBottomBar: bottomBarHeight, NavigationSidebar: sidebarWidth}[f])
}

// NavigationEntry is one place.
type NavigationEntry struct {
	ID    string
	Icon  icons.Name
	Label string
	// Count is the number of things that wait for the user there.
	Count int
	// HasAlert shows an exclamation mark in place of Count.
	HasAlert bool
	// Shortcut names the keys that open the place. A sidebar shows it in place of Count.
	Shortcut string
	// IsFrequent puts the entry into the bottom bar. The others are in its menu.
	IsFrequent bool
	IsSelected bool
}

// NavigationModel is all that the navigation shows.
type NavigationModel struct {
	Form NavigationForm
	// Size is that of the window.
	Size    fyne.Size
	Office  string
	Emblem  []byte // see NewProductMark
	Entries []NavigationEntry
	// Account is at the end of a rail or a sidebar, and in the menu of a bottom bar.
	Account NavigationEntry
	// Help is above Account in a sidebar.
	Help NavigationEntry
}

// NewNavigation builds the navigation. open gets the ID of a pressed entry. Entries that do not fit are in a menu on c.
func NewNavigation(m NavigationModel, c fyne.Canvas, open func(id string)) fyne.CanvasObject {
	shown, rest := m.split()
	var items []fyne.CanvasObject
	for _, e := range shown {
		items = append(items, newItem(e, m.Form, func() { open(e.ID) }))
	}

	if len(rest) > 0 {
		more := moreEntry()
		menu := []widget.MenuItem{}
		for _, e := range rest {
			more.IsSelected = more.IsSelected || e.IsSelected
			menu = append(menu, widget.MenuItem{Icon: e.Icon, Label: e.Label, Run: func() { open(e.ID) }})
		}
		items = append(items, newItem(more, m.Form, func() { widget.ShowMenu(c, menu...) }))
	}

	if m.Form == NavigationBottomBar {
		row := widget.WithPadding(margin, 4, container.NewGridWithRows(1, items...))
		return widget.NewBar(widget.Column(0, widget.Divider(), row))
	}

	top := widget.Column(0, m.buildBrand(NewProductMark(m.Emblem)), widget.Column(gap, items...))
	bottom := widget.Column(gap)
	for _, e := range m.lastEntries() {
		bottom.Add(newItem(e, m.Form, func() { open(e.ID) }))
	}

	all := widget.NewTopMiddleBottomLayout(nil, top, bottom)
	return widget.NewBar(widget.WithPadding(margin, margin, all)).WithColors(theme.NavigationBackground, "")
}

// lastEntries returns those at the end of a rail or a sidebar.
func (m NavigationModel) lastEntries() []NavigationEntry {
	if m.Form == NavigationSidebar && m.Help.ID != "" {
		return []NavigationEntry{m.Help, m.Account}
	}
	return []NavigationEntry{m.Account}
}

// buildBrand returns the mark, and in a sidebar the name of the office.
func (m NavigationModel) buildBrand(brand fyne.CanvasObject) fyne.CanvasObject {
	if m.Form == NavigationSidebar {
		style := widget.Style{Size: theme.SmallTextSize, Bold: true, Color: theme.TextOnNavigation, MaxLines: 4}
		brand = widget.Row(10, 1, brand, widget.NewText(m.Office, style))
	}
	return widget.WithPadding(margin, (brandHeight-markSize-margin)/2, brand)
}

func moreEntry() NavigationEntry {
	return NavigationEntry{Icon: icons.Menu, Label: i18n.T("common.more")}
}

// split returns the entries that fit, and those for the menu.
func (m NavigationModel) split() (shown, rest []NavigationEntry) {
	if m.Form == NavigationBottomBar {
		for _, e := range m.Entries {
			if e.IsFrequent && float32(len(shown)+2)*theme.Scaled(bottomEntryWidth) <= m.Size.Width {
				shown = append(shown, e)
			} else {
				rest = append(rest, e)
			}
		}
		return shown, append(rest, m.Account)
	}

	height := func(e NavigationEntry) float32 {
		return newItem(e, m.Form, nil).HeightFor(m.Form.Thickness()-theme.Scaled(2*margin)) + theme.Scaled(gap)
	}
	margins := theme.Scaled(2 * margin)

	free := m.Size.Height - margins - widget.HeightFor(m.buildBrand(NewProductMark(nil)), m.Form.Thickness()-margins)
	for _, e := range m.lastEntries() {
		free -= height(e)
	}

	for i, e := range m.Entries {
		free -= height(e)
		if free < 0 || (i < len(m.Entries)-1 && free < height(moreEntry())) {
			return m.Entries[:i], m.Entries[i:]
		}
	}

	return m.Entries, nil
}

// NewProductMark returns the office's emblem, a PNG image, at the size of a button. Without one it shows the program's icon.
func NewProductMark(emblem []byte) fyne.CanvasObject {
	size := fyne.NewSquareSize(theme.Scaled(markSize))
	if picture, err := png.Decode(bytes.NewReader(emblem)); err == nil {
		mark := &canvas.Image{Image: picture, FillMode: canvas.ImageFillContain}
		mark.SetMinSize(size)
		return mark
	}

	ring := render.NewRect()
	render.StyleRect(ring, theme.NavigationBackground, theme.CountBackground, 2, markSize/2)
	ring.SetMinSize(size)
	return container.NewCenter(ring, widget.NewIcon(icons.Landmark, theme.CountBackground, theme.IconSize))
}
