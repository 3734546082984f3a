package pane

import (
	"math"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/widget"
)

// autoSizedContent centres a column vertically, in the largest of several sizes that fits. Content that is still too
// tall is paged automatically, because nobody can scroll a projector.
type autoSizedContent struct {
	fynewidget.BaseWidget
	build             func(sizeIndex int) fyne.CanvasObject
	textSizeCount     int
	slideIndex        int // increases over time to show the next part
	scroll            *widget.Scroll
	lastAvailableSize fyne.Size // area for which the size was chosen
	contentHeight     float32   // height of the content
}

// FitToProjector shows content on the projector as large as fits. build is called with a size index from 0 (largest)
// to sizeCount-1. slideIndex must increase over time; each step shows the next part of content that does not fit.
func FitToProjector(slideIndex, sizeCount int, build func(sizeIndex int) fyne.CanvasObject) fyne.CanvasObject {
	m := &autoSizedContent{
		build:         build,
		textSizeCount: sizeCount,
		slideIndex:    slideIndex,
		scroll:        widget.NewScroll(widget.Column(0)),
	}
	m.ExtendBaseWidget(m)
	return m
}

// buildLargestContentThatFits builds the largest content that fits the given area.
func (m *autoSizedContent) buildLargestContentThatFits(available fyne.Size) {
	if m.lastAvailableSize == available {
		return
	}

	m.lastAvailableSize = available
	for size := range m.textSizeCount {
		content := m.build(size)
		content.Resize(available) // the first pass sets the width
		m.contentHeight = content.MinSize().Height
		if m.contentHeight <= available.Height || size == m.textSizeCount-1 {
			m.scroll.SetContentAndScrollToTop(content)
			return
		}
	}
}

// scrollOffset returns the scroll offset for the current slide. Slides overlap, so that every line is fully visible on
// at least one of them.
func (m *autoSizedContent) scrollOffset(viewHeight float32) float32 {
	over := m.contentHeight - viewHeight
	if over <= 0 || viewHeight <= 0 {
		return 0
	}
	step := viewHeight * 0.8
	parts := int(math.Ceil(float64(over/step))) + 1
	return min(float32(m.slideIndex%parts)*step, over)
}

func (m *autoSizedContent) CreateRenderer() fyne.WidgetRenderer { return &autoSizedContentRenderer{m} }

type autoSizedContentRenderer struct{ *autoSizedContent }

func (r *autoSizedContentRenderer) Destroy() {}
func (r *autoSizedContentRenderer) Objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.scroll}
}
func (r *autoSizedContentRenderer) MinSize() fyne.Size { return fyne.NewSize(280, 120) }
func (r *autoSizedContentRenderer) Refresh()           { r.scroll.Refresh() }

func (r *autoSizedContentRenderer) Layout(size fyne.Size) {
	r.buildLargestContentThatFits(size)
	h := min(r.contentHeight, size.Height)
	render.Place(r.scroll, 0, (size.Height-h)/2, size.Width, h)
	if at := r.scrollOffset(size.Height); at != r.scroll.Offset.Y {
		r.scroll.Offset.Y = at
		r.scroll.Refresh()
	}
}
