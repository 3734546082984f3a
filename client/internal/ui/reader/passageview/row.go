package passageview

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	fynetheme "fyne.io/fyne/v2/theme"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/ink"
	"phonghop/shared/notesummary"
)

// Sizes at 100 % scale.
const (
	rowPadding               = 12
	labelWidth               = 80
	minWidthForLabelBeside   = 400
	minWidthForPictureBeside = 700
	maxPictureZoom           = 1.2 // canvas units per point
)

// Row is a pressable entry. Its label is beside the content, or above it in a narrow list.
type Row struct {
	widget.Pressable
	label   *widget.Text
	content fyne.CanvasObject
	// HasPicture gives the content more width.
	HasPicture bool
}

// NewRow creates a row. label may be empty.
func NewRow(label string, content fyne.CanvasObject, onTap func()) *Row {
	r := &Row{}
	r.Init(r, label, content, onTap)
	return r
}

// Init is NewRow for a row that is embedded in another widget.
func (r *Row) Init(outer fyne.Widget, label string, content fyne.CanvasObject, onTap func()) {
	r.label = widget.NewText(label, widget.StyleSecondary)
	r.content = content
	r.OnPress = onTap
	r.ExtendBaseWidget(outer)
}

// Describe implements a11y.Describer.
func (r *Row) Describe() a11y.Description {
	d := a11y.Description{Role: a11y.RoleButton}
	if r.HasPicture {
		d.Help = i18n.T("summary.picture")
	}
	return d
}

func (r *Row) contentBounds(width float32) (x, y, w, h float32) {
	padding := theme.Scaled(rowPadding)
	x, y = padding, padding
	switch {
	case r.label.Text() == "": // an empty label takes no space
	case width < theme.Scaled(minWidthForLabelBeside), r.HasPicture && width < theme.Scaled(minWidthForPictureBeside):
		y += r.label.HeightFor(width) + padding/3
	default:
		x += theme.Scaled(labelWidth)
	}

	w = max(width-x-padding, 1)
	return x, y, w, widget.HeightFor(r.content, w)
}

// HeightFor implements widget.HeightForWidthProvider.
func (r *Row) HeightFor(width float32) float32 {
	_, y, _, h := r.contentBounds(width)
	return max(y+h+theme.Scaled(rowPadding), theme.ControlSize())
}

// CreateRenderer implements fyne.Widget.
func (r *Row) CreateRenderer() fyne.WidgetRenderer {
	ring := render.NewRect()
	layout := func(size fyne.Size) {
		x, y, w, h := r.contentBounds(size.Width)
		padding := theme.Scaled(rowPadding)
		width := theme.Scaled(labelWidth)
		render.Place(r.label, padding, padding, width, r.label.HeightFor(width))
		render.Place(r.content, x, y, w, h)
		widget.PlaceFocusRing(ring, size)
	}

	minSize := func() fyne.Size { return fyne.NewSize(widget.MinWrapWidth, theme.ControlSize()) }
	return render.NewRenderer(r, layout, minSize, func() { r.PaintFocusRing(ring, theme.CornerRadius) }, ring, r.label, r.content)
}

// picture shows the image of an entry. Its size does not depend on whether the image has loaded.
type picture struct {
	fynewidget.BaseWidget
	entry    notesummary.Entry
	image    *canvas.Image
	onLayout func()
}

// NewPicture returns the frame for the image of an entry. onLayout is called when it gets its place.
func NewPicture(e notesummary.Entry, image *canvas.Image, onLayout func()) fyne.CanvasObject {
	p := &picture{entry: e, image: image, onLayout: onLayout}
	p.ExtendBaseWidget(p)
	return p
}

func (p *picture) sizeFor(width float32) fyne.Size {
	w, h := p.entry.Size()
	zoom := min(width/float32(w), theme.Scaled(maxPictureZoom))
	return fyne.NewSize(float32(w)*zoom, float32(h)*zoom)
}

// HeightFor implements widget.HeightForWidthProvider.
func (p *picture) HeightFor(width float32) float32 {
	return p.sizeFor(width-2*pictureInset).Height + 2*pictureInset
}

// pictureInset is the space between the frame and the image.
const pictureInset = 4

// CreateRenderer implements fyne.Widget.
func (p *picture) CreateRenderer() fyne.WidgetRenderer {
	frame := render.NewRect()
	layout := func(size fyne.Size) {
		size = p.sizeFor(max(size.Width-2*pictureInset, 1))
		frame.Resize(size.AddWidthHeight(2*pictureInset, 2*pictureInset))
		render.Place(p.image, pictureInset, pictureInset, size.Width, size.Height)
		p.onLayout()
	}

	refresh := func() { render.StyleRect(frame, theme.PageBackground, theme.SeparatorColor, 1, pictureInset) }
	return render.NewRenderer(p, layout, func() fyne.Size { return fyne.Size{} }, refresh, frame, p.image)
}

// quote is text with the colour of a highlighter behind each line.
type quote struct {
	fynewidget.BaseWidget
	text   *widget.Text
	style  widget.Style
	colour ink.RGB
}

// NewQuote returns highlighted words.
func NewQuote(text string, colour ink.RGB, style widget.Style) fyne.CanvasObject {
	q := &quote{text: widget.NewText(text, style), style: style, colour: colour}
	q.ExtendBaseWidget(q)
	return q
}

// HeightFor implements widget.HeightForWidthProvider.
func (q *quote) HeightFor(width float32) float32 { return q.text.HeightFor(width) }

// CreateRenderer implements fyne.Widget.
func (q *quote) CreateRenderer() fyne.WidgetRenderer {
	marks := container.NewWithoutLayout()
	layout := func(size fyne.Size) {
		fill := color.NRGBA{R: q.colour.R, G: q.colour.G, B: q.colour.B, A: 0xa0}
		if red, _, _, _ := fynetheme.Color(theme.CardBackground).RGBA(); red < 0x8000 {
			fill.A = 0x30 // light text keeps its contrast
		}

		q.text.Resize(size)
		marks.Resize(size)

		marks.Objects = nil
		for i, line := range q.text.WrapLines(size.Width) {
			mark := canvas.NewRectangle(fill)
			box := q.style.Measure(line)
			render.Place(mark, 0, float32(i)*box.Height, box.Width, box.Height)
			marks.Objects = append(marks.Objects, mark)
		}
	}

	return render.NewRenderer(q, layout, q.text.MinSize, func() {}, marks, q.text)
}
