package reflowview

import (
	"image"
	pixels "image/draw"
	"math"

	"phonghop/client/internal/ui/reader/pageview"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// CroppedImage is a region of a rendered page with a colour mode applied.
type CroppedImage struct {
	img  *image.RGBA
	W, H float32 // size of the region, in points
}

// NewCroppedImage crops a region from a page image; pageWidth and pageHeight are the page size in points. It returns
// nil for an empty region and may be called from any goroutine.
func NewCroppedImage(
	page *image.RGBA,
	region pageview.PageRect,
	pageWidth, pageHeight float32,
	colorMode pageview.ColorMode,
) *CroppedImage {
	if page == nil || pageWidth <= 0 || pageHeight <= 0 {
		return nil
	}

	b := page.Bounds()
	sx := float32(b.Dx()) / pageWidth
	sy := float32(b.Dy()) / pageHeight

	area := image.Rect(floor(region.X*sx), floor(region.Y*sy), ceil((region.X+region.W)*sx), ceil((region.Y+region.H)*sy)).
		Add(b.Min).
		Intersect(b)
	if area.Empty() {
		return nil
	}

	out := image.NewRGBA(image.Rect(0, 0, area.Dx(), area.Dy()))
	pixels.Draw(out, out.Rect, page, area.Min, pixels.Src)
	return &CroppedImage{img: colorMode.Apply(out), W: float32(area.Dx()) / sx, H: float32(area.Dy()) / sy}
}

// CropView shows an image of a page region inside reflowed text, large enough to read. If the image is too wide, the
// user can drag it horizontally. Vertical drags are forwarded to the enclosing Scroll. CropView does not implement
// fyne.Scrollable, because Fyne would then draw the image outside the bounds of the enclosing Scroll.
type CropView struct {
	fynewidget.BaseWidget
	crop         *CroppedImage
	parentScroll *widget.Scroll
	onTapped     func()
	zoom         float32 // canvas units per point at 100 % scale
	offsetX      float32 // horizontal scroll offset
	objects      cropViewCanvasObjects
}

type cropViewCanvasObjects struct {
	image                   *canvas.Image
	border                  *canvas.Rectangle
	scrollbarTrack          *canvas.Rectangle
	scrollbarThumb          *canvas.Rectangle
	firstVisiblePixelColumn int // first pixel column that is drawn
}

var (
	_ fyne.Draggable = (*CropView)(nil)
	_ fyne.Tappable  = (*CropView)(nil)
)

// NewCropView creates a widget that shows a cropped part of a page. parentScroll is the scroll area that contains
// it. zoom converts page points to canvas units, before the interface scale is applied.
func NewCropView(crop *CroppedImage, zoom float32, parentScroll *widget.Scroll, onTapped func()) *CropView {
	c := &CropView{crop: crop, parentScroll: parentScroll, onTapped: onTapped, zoom: zoom}
	c.ExtendBaseWidget(c)
	return c
}

const cropScrollbarHeight = 6 // at 100 % scale

// size returns the image size for the available width. An image that is only slightly too wide is shrunk to fit.
func (c *CropView) size(width float32) (w, h float32) {
	const hardly = 1.25
	z := theme.Scaled(c.zoom)
	if full := c.crop.W * z; full > width && full < width*hardly {
		z = width / c.crop.W
	}
	return c.crop.W * z, c.crop.H * z
}

// HeightFor implements widget.HeightForWidthProvider.
func (c *CropView) HeightFor(width float32) float32 {
	w, h := c.size(width)
	if w > width+0.5 {
		h += theme.Scaled(cropScrollbarHeight)
	}
	return h
}

// pan scrolls horizontally within the image bounds.
func (c *CropView) pan(dx float32) {
	w, _ := c.size(c.Size().Width)
	c.offsetX = min(max(c.offsetX+dx, 0), max(w-c.Size().Width, 0))
	c.Refresh()
}

// Dragged implements fyne.Draggable.
func (c *CropView) Dragged(e *fyne.DragEvent) {
	c.pan(-e.Dragged.DX)
	if c.parentScroll != nil && e.Dragged.DY != 0 {
		on := *e
		on.Dragged.DX = 0
		c.parentScroll.Dragged(&on)
	}
}

// DragEnd implements fyne.Draggable.
func (c *CropView) DragEnd() {
	if c.parentScroll != nil {
		c.parentScroll.DragEnd()
	}
}

// Tapped implements fyne.Tappable.
func (c *CropView) Tapped(*fyne.PointEvent) { render.CallIfSet(c.onTapped) }

// CreateRenderer implements fyne.Widget.
func (c *CropView) CreateRenderer() fyne.WidgetRenderer {
	p := &c.objects
	p.image = &canvas.Image{FillMode: canvas.ImageFillStretch}
	p.border = render.NewRect()
	p.scrollbarTrack = render.NewRect()
	p.scrollbarThumb = render.NewRect()
	return c.paint(p)
}

func (c *CropView) paint(p *cropViewCanvasObjects) fyne.WidgetRenderer {
	layout := func(size fyne.Size) {
		w, h := c.size(size.Width)
		c.offsetX = min(c.offsetX, max(w-size.Width, 0))
		c.showVisiblePart(w, size.Width)
		render.Place(p.image, 0, 0, min(w, size.Width), h)
		render.Place(p.border, 0, 0, min(w, size.Width), h)
		wide := w > size.Width+0.5
		p.scrollbarTrack.Hidden = !wide
		p.scrollbarThumb.Hidden = !wide

		if wide {
			t := theme.Scaled(cropScrollbarHeight)
			render.Place(p.scrollbarTrack, 0, h, size.Width, t)
			render.Place(p.scrollbarThumb, c.offsetX/w*size.Width, h, size.Width/w*size.Width, t)
		}
	}

	refresh := func() {
		render.StyleRect(p.border, "", theme.SeparatorColor, 1, 0)
		render.StyleRect(p.scrollbarTrack, theme.DisabledBackground, "", 0, cropScrollbarHeight/2)
		render.StyleRect(p.scrollbarThumb, theme.BorderColor, "", 0, cropScrollbarHeight/2)
		layout(c.Size())
	}

	minSize := func() fyne.Size {
		return fyne.NewSize(widget.MinWrapWidth, c.HeightFor(max(c.Size().Width, widget.MinWrapWidth)))
	}
	return render.NewRenderer(c, layout, minSize, refresh, p.image, p.border, p.scrollbarTrack, p.scrollbarThumb)
}

// showVisiblePart copies the visible pixel columns out of the image and shows the copy. Clipping the image is not
// possible, because in Fyne an inner clip area replaces the clip area of the enclosing Scroll.
func (c *CropView) showVisiblePart(w, width float32) {
	all := c.crop.img.Rect
	from := floor(c.offsetX / max(w, 1) * float32(all.Dx()))

	to := min(ceil((c.offsetX+width)/max(w, 1)*float32(all.Dx())), all.Dx())
	if img, ok := c.objects.image.Image.(*image.RGBA); ok && c.objects.firstVisiblePixelColumn == from && img.Rect.Dx() == to-from {
		return
	}

	out := image.NewRGBA(image.Rect(0, 0, max(to-from, 1), all.Dy()))
	pixels.Draw(out, out.Rect, c.crop.img, image.Pt(from, 0), pixels.Src)
	c.objects.firstVisiblePixelColumn = from
	c.objects.image.Image = out
	c.objects.image.Refresh()
}

func floor(v float32) int { return int(math.Floor(float64(v))) }
func ceil(v float32) int  { return int(math.Ceil(float64(v))) }
