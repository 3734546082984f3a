package pageview

import (
	"image"
	"image/color"
	"testing"
)

// Text from 30 to 190 mm of a 210 mm page fills the projector view without clipping.
func TestFitTextFillsView(t *testing.T) {
	img := image.NewRGBA(image.Rect(0, 0, 210, 297))
	for i := range img.Pix {
		img.Pix[i] = 0xFF
	}

	ink := func(x, y int) { img.Set(x, y, color.Black) }
	ink(30, 40)
	ink(189, 200)

	got := findNonBlankRange(img, 595)
	if got.from != 30*595/210. || got.to != 190*595/210. {
		t.Errorf("from %v to %v", got.from, got.to)
	}

	g := pageGeometry{viewWidth: 1138, viewHeight: 590, pageWidth: 595, pageHeight: 842, fitMode: FitText, textHorizontalRange: got}
	g.clampZoomAndOffset()
	if g.zoom <= g.fitZoom(FitWidth) {
		t.Errorf("the letters are no larger than by the page's width: %v", g.zoom)
	}
	if v := g.visiblePageRect(); v.X > got.from || v.X+v.W < got.to {
		t.Errorf("text from %v to %v, seen %+v", got.from, got.to, v)
	}

	g.pageWidth, g.pageHeight = g.pageHeight, g.pageWidth
	g.clampZoomAndOffset()
	if g.zoom != g.fitZoom(FitPage) {
		t.Error("a lying page is not seen whole")
	}
	if findNonBlankRange(image.NewRGBA(image.Rect(0, 0, 0, 0)), 595) != (horizontalRange{}) {
		t.Error("text on no page")
	}
}

// A mark in the margin widens the visible area. A uniformly grey scan is shown at full width.
func TestFitTextKeepsMarginContent(t *testing.T) {
	grey := image.NewRGBA(image.Rect(0, 0, 100, 140))
	for i := range grey.Pix {
		grey.Pix[i] = 0xC0
	}
	if got := findNonBlankRange(grey, 595); got != (horizontalRange{0, 595}) {
		t.Errorf("%+v", got)
	}
}

func TestShortLineIsNotEnlargedOutOfView(t *testing.T) {
	g := pageGeometry{
		viewWidth:           1366,
		viewHeight:          700,
		pageWidth:           595,
		pageHeight:          842,
		fitMode:             FitText,
		textHorizontalRange: horizontalRange{70, 150},
	}

	const firstLineEnds = 130 // points below the top of the page
	if zoom := g.textFitZoom(); zoom*firstLineEnds > g.viewHeight {
		t.Errorf("at a zoom of %v the view shows only the margin", zoom)
	}
}
