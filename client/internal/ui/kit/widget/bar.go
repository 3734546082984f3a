package widget

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Heights at 100 % scale. Together they take less than 15 % of a window that is 768 units high.
const (
	CompactHeight = theme.MinTouchTarget
	NormalHeight  = 64
)

// BarItem is a control or chip in a HeaderBar. It lists the item's forms from widest to narrowest.
type BarItem []fyne.CanvasObject

// NewBarItem returns an item with the given forms, followed by the icon of the last one if that is an IconButton or a
// Chip. A chip without an icon is omitted when there is no space for it.
func NewBarItem(forms ...fyne.CanvasObject) BarItem {
	switch o := forms[len(forms)-1].(type) {
	case *IconButton:
		return append(forms, o.IconOnly())
	case *Chip:
		if short := o.IconOnly(); short != nil {
			return append(forms, short)
		}
		return append(forms, nil)
	}

	return forms
}

// BarMiddle is the part of a HeaderBar that takes the remaining width.
type BarMiddle interface {
	fyne.CanvasObject
	// UsefulWidth returns the width for which the other items of a header that is headerWidth wide give up their labels.
	UsefulWidth(headerWidth float32) float32
}

// HeaderBar is a screen header with a back button, a middle part and trailing items. If they do not fit, the widest items
// lose their labels first. If the icons do not fit either, the first trailing items are omitted.
type HeaderBar struct {
	fynewidget.BaseWidget
	height       float32
	items        []BarItem // the back button, then the trailing items
	middle       BarMiddle
	parts        []fyne.CanvasObject
	leadingCount int // items between the back button and the middle
}

// NewHeaderBar creates a header of the given height at 100 % scale. middle may be nil.
func NewHeaderBar(height float32, backLabel string, onBack func(), middle BarMiddle, trailing ...BarItem) *HeaderBar {
	back := NewBarItem(NewIconButton(icons.ChevronLeft, backLabel, onBack).WithLabelBeside())
	if backLabel == "" {
		back = BarItem{NewIconButton(icons.ChevronLeft, i18n.T("common.back"), onBack).WithoutLabel()}
	}
	h := &HeaderBar{height: height, items: append([]BarItem{back}, trailing...), middle: middle}
	h.ExtendBaseWidget(h)
	return h
}

// WithLeadingItems moves the first count trailing items to the left of the middle, and returns the header.
func (h *HeaderBar) WithLeadingItems(count int) *HeaderBar {
	h.leadingCount = count
	return h
}

// gap is the space between items and at both ends, at 100 % scale.
const gap = 4

func barItemWidth(o fyne.CanvasObject) float32 {
	if n, ok := o.(interface{ NaturalWidth() float32 }); ok {
		return n.NaturalWidth()
	}
	return o.MinSize().Width
}

// width returns the width of the item's first form, including the gap after it.
func (i BarItem) width() float32 {
	if i[0] == nil {
		return 0
	}
	return barItemWidth(i[0]) + theme.Scaled(gap)
}

// fit returns the items, each starting with the form to show, and the width that is left for the middle.
func (h *HeaderBar) fit(width float32) (items []BarItem, rest float32) {
	items = slices.Clone(h.items)
	rest = width - theme.Scaled(gap)
	for _, item := range items {
		rest -= item.width()
	}

	replace := func(i int, with BarItem) {
		rest = rest + items[i].width() - with.width()
		items[i] = with
	}

	wanted := float32(0)
	if h.middle != nil {
		wanted = h.middle.UsefulWidth(width)
	}

	for rest < wanted {
		widest := -1
		for i, item := range items {
			if len(item) > 1 && (widest < 0 || item.width() > items[widest].width()) {
				widest = i
			}
		}
		if widest < 0 {
			break
		}
		replace(widest, items[widest][1:])
	}

	for i := 1; rest < 0 && i < len(items); i++ {
		replace(i, BarItem{nil})
	}

	return items, rest
}

// Parts returns what is shown.
func (h *HeaderBar) Parts() []fyne.CanvasObject { return h.parts }

// CreateRenderer implements fyne.Widget.
func (h *HeaderBar) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	line := canvas.NewLine(nil)
	d := &render.Renderer{Size: h.Size}

	d.OnLayout = func(size fyne.Size) {
		line.Position1 = fyne.NewPos(0, size.Height-0.5)
		line.Position2 = fyne.NewPos(size.Width, size.Height-0.5)
		background.Resize(size)

		d.Children = []fyne.CanvasObject{background, line}
		items, rest := h.fit(size.Width)
		x := theme.Scaled(gap)
		for i, item := range items {
			if o := item[0]; o != nil {
				w := barItemWidth(o)
				high := min(HeightFor(o, w), size.Height)
				render.Place(o, x, (size.Height-high)/2, w, high)
				d.Children = append(d.Children, o)
				x += item.width()
			}

			if i != h.leadingCount {
				continue
			}

			if w := rest - theme.Scaled(gap); h.middle != nil && w >= theme.Scaled(minTitleWidth) {
				render.Place(h.middle, x, 0, w, size.Height)
				d.Children = append(d.Children, h.middle)
			}

			x += rest
		}

		h.parts = d.Children
	}

	d.OnRefresh = func() {
		render.StyleRect(background, theme.CardBackground, "", 0, 0)
		line.StrokeColor = theme.Color(theme.SeparatorColor)
		line.StrokeWidth = 1
	}

	d.OnMinSize = func() fyne.Size { return fyne.NewSize(MinWrapWidth, theme.Scaled(h.height)) }
	return d.Init()
}
