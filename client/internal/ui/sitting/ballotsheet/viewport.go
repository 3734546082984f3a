package ballotsheet

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// viewport is a scrolling part of a sheet. While it cannot show everything, an arrow below it points to the rest.
type viewport struct {
	scroll     *widget.Scroll
	content    fyne.CanvasObject
	margins    sideMargins
	moreSign   *widget.Icon
	offset     float32 // to restore at the next layout
	onScrolled func()  // may be nil
}

func newViewport() *viewport {
	v := &viewport{scroll: widget.NewScroll(widget.Column(0)), moreSign: widget.NewIcon(icons.ChevronDown, theme.AccentColor, 0)}
	v.scroll.OnScrolled = func(fyne.Position) {
		v.turnSign()
		render.CallIfSet(v.onScrolled)
	}
	return v
}

func moreSignHeight() float32 { return min(theme.Scaled(24), 32) }

func (v *viewport) objects() []fyne.CanvasObject { return []fyne.CanvasObject{v.scroll, v.moreSign} }

func (v *viewport) setContent(content fyne.CanvasObject, keepsOffset bool) {
	v.offset = 0
	if keepsOffset {
		v.offset = v.scroll.Offset.Y
	}
	v.content = content
	v.scroll.SetContentAndScrollToTop(&fyne.Container{Layout: &v.margins, Objects: []fyne.CanvasObject{content}})
}

func (v *viewport) heightFor(width float32) float32 { return widget.HeightFor(v.content, width) }

// place puts the content in the frame's column, widened by outset on each side. The scroll bar is in the frame's margin.
func (v *viewport) place(f frame, outset, y, height float32, mayShowSign bool) {
	v.margins.width = f.margin - outset
	sign := moreSignHeight()
	showsSign := mayShowSign && v.heightFor(f.width+2*outset) > height+0.5 && height >= minViewport+sign
	setVisible(v.moreSign, showsSign)

	if showsSign {
		height -= sign
		render.Place(v.moreSign, f.x+(f.width-sign)/2, y+height, sign, sign)
	}

	setVisible(v.scroll, height > 0)
	render.Place(v.scroll, f.x-f.margin, y, f.width+2*f.margin, max(height, 0))
	v.scroll.Refresh() // the content may have a new height at the same size

	if v.offset > 0 {
		v.scroll.ScrollToOffset(fyne.NewPos(0, v.offset))
		v.offset = 0
	}

	v.turnSign()
}

func (v *viewport) turnSign() {
	arrow := icons.ChevronDown
	if v.scroll.Offset.Y+v.scroll.Size().Height >= v.scroll.Content.Size().Height-1 {
		arrow = icons.ChevronUp
	}
	v.moreSign.Set(arrow, theme.AccentColor)
}

// scrollByPage scrolls down (1) or up (-1) by most of the height, and reports whether anything moved.
func (v *viewport) scrollByPage(direction float32) bool {
	const share = 0.8
	before := v.scroll.Offset
	v.scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -direction*share*v.scroll.Size().Height)})
	return v.scroll.Offset != before
}

// sideMargins is the layout that leaves a width free at the left and the right of its object.
type sideMargins struct{ width float32 }

func (l *sideMargins) HeightFor(objects []fyne.CanvasObject, width float32) float32 {
	return widget.HeightFor(objects[0], width-2*l.width)
}

func (*sideMargins) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

func (l *sideMargins) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	if size.Width > 2*l.width {
		render.Place(objects[0], l.width, 0, size.Width-2*l.width, size.Height)
	}
}

// TextInRoomOf returns a text that is as high as the highest of the alternatives would be.
func TextInRoomOf(text string, alternatives []string, style widget.Style) fyne.CanvasObject {
	var l highestText
	for _, other := range alternatives {
		l = append(l, widget.NewText(other, style))
	}
	return container.New(l, widget.NewText(text, style))
}

type highestText []*widget.Text

func (l highestText) HeightFor(_ []fyne.CanvasObject, width float32) (height float32) {
	for _, text := range l {
		height = max(height, text.HeightFor(width))
	}
	return height
}

func (highestText) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

func (highestText) Layout(objects []fyne.CanvasObject, size fyne.Size) { objects[0].Resize(size) }
