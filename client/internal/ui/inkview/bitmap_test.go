package inkview

import (
	"image"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/shared/domain/ink"
)

func TestPagePixelsAreReadFromGPUOnlyForHighlighter(t *testing.T) {
	f := newFixture(t, fyne.NewSize(600, 800))
	reads, pixels := 0, pageImage(image.Rect(0, 0, 600, 800))
	placement := f.placement
	placement.Image, placement.ReadImage = nil, func() *image.RGBA { reads++; return pixels }
	f.SetPlacement(placement)
	f.startLiveStroke(ink.Stroke{Tool: ink.Pen})
	if reads != 0 {
		t.Error("the pixels were read for a pen")
	}
	stroke := f.startLiveStroke(ink.Stroke{Tool: ink.Highlighter})
	f.startLiveStroke(ink.Stroke{Tool: ink.Highlighter})
	if reads != 1 || stroke.placement.Image != pixels || f.tiles.background != pixels {
		t.Errorf("the pixels were read %d times, or are not used", reads)
	}
	f.tiles.strokes = []ink.Stroke{newTestStroke(t, ink.Highlighter, 0, 1, newPoint(30, 100), newPoint(300, 104))}
	f.SetPlacement(placement) // as after a zoom
	if reads != 2 || f.tiles.background != pixels {
		t.Errorf("a new bitmap under an existing highlight: %d reads", reads)
	}
}
