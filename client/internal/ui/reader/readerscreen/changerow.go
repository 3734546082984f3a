package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

const rowPadding = 10

// row shows the place of a change, and the old and new words in their context.
type row struct {
	widget.Pressable
	change     protocol.Change
	place      *widget.Text
	words      *widget.DiffText
	isSelected bool
}

func newRow(c protocol.Change, isSelected bool, onTapped func()) *row {
	labels := []string{c.Article, i18n.T("changes.page", c.Page)}
	add := func(applies bool, key string) {
		if applies {
			labels = append(labels, i18n.T(key))
		}
	}

	add(c.Moved, "changes.moved")
	add(c.Restyled, "changes.restyled")
	add(c.Drawing == protocol.DrawingAdded, "changes.drawing_added")
	add(c.Drawing == protocol.DrawingRemoved, "changes.drawing_removed")
	add(c.Drawing == protocol.DrawingChanged, "changes.drawing_changed")
	add(c.Doubtful, "changes.doubtful")
	add(c.Recognized, "search.machine_read")
	newMark := widget.DiffAdded
	if c.KeepsWords() {
		c.Old = ""
		newMark = widget.DiffKept
	}

	r := &row{change: c, isSelected: isSelected, place: widget.NewText(display.JoinWithDots(labels...), widget.StyleSecondary)}
	r.words = widget.NewDiffText(widget.StyleBody, []widget.DiffPart{
		{Text: c.Before}, {Text: c.Old, Mark: widget.DiffRemoved}, {Text: c.New, Mark: newMark}, {Text: c.After},
	}...)
	r.OnPress = onTapped
	r.ExtendBaseWidget(r)
	return r
}

// Describe implements a11y.Describer.
func (r *row) Describe() a11y.Description {
	c := r.change
	if c.Old != "" {
		c.Old = i18n.T("changes.removed", c.Old)
	}
	if c.New != "" && !c.KeepsWords() {
		c.New = i18n.T("changes.added", c.New)
	}
	return a11y.Description{Role: a11y.RoleButton, Name: display.JoinWithDots(r.place.Text(), c.Before, c.Old, c.New, c.After)}
}

// HeightFor implements widget.Wrapping.
func (r *row) HeightFor(width float32) float32 {
	pad := theme.Scaled(rowPadding)
	available := max(width-2*pad, 1)
	return r.place.HeightFor(available) + r.words.HeightFor(available) + 2*pad
}

// CreateRenderer implements fyne.Widget.
func (r *row) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	ring := render.NewRect()
	d := &render.Renderer{Size: r.Size, Children: []fyne.CanvasObject{background, ring, r.place, r.words}}

	d.OnLayout = func(size fyne.Size) {
		render.Fill(background, size)
		widget.PlaceFocusRing(ring, size)
		pad := theme.Scaled(rowPadding)
		available := max(size.Width-2*pad, 1)
		render.Place(r.place, pad, pad, available, r.place.HeightFor(available))
		render.Place(r.words, pad, pad+r.place.Size().Height, available, r.words.HeightFor(available))
	}

	d.OnRefresh = func() {
		fill := fyne.ThemeColorName("")
		if r.isSelected {
			fill = theme.AccentBackground
		} else if r.IsHovered() {
			fill = theme.DisabledBackground
		}
		render.StyleRect(background, fill, "", 0, theme.SmallCornerRadius)
		r.PaintFocusRing(ring, theme.SmallCornerRadius+3)
	}

	d.OnMinSize = func() fyne.Size {
		if r.Size().Width <= 0 { // the parent asks for the height once it knows the width
			return fyne.NewSize(widget.MinWrapWidth, theme.ControlSize())
		}
		return fyne.NewSize(widget.MinWrapWidth, r.HeightFor(r.Size().Width))
	}

	return d.Init()
}
