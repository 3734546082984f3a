package annotate

import (
	"errors"
	"io"
	"math"
	"strings"
	"testing"

	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/model"
	"github.com/pdfcpu/pdfcpu/pkg/pdfcpu/types"
)

// Checks the top left, top right and bottom right corners of the displayed page.
func TestTransformOfRotatedAndCroppedPages(t *testing.T) {
	box := func(x0, y0, x1, y1 float64) *types.Rectangle { return types.NewRectangle(x0, y0, x1, y1) }
	for name, c := range map[string]struct {
		page    model.InheritedPageAttrs
		w, h    float64
		corners [3][2]float64
	}{
		"no page boxes": {model.InheritedPageAttrs{}, 612, 792, [3][2]float64{{0, 792}, {612, 792}, {612, 0}}},
		"plain":         {model.InheritedPageAttrs{MediaBox: box(0, 0, 300, 200)}, 300, 200, [3][2]float64{{0, 200}, {300, 200}, {300, 0}}},
		"rotated 90": {
			model.InheritedPageAttrs{MediaBox: box(0, 0, 200, 300), Rotate: 90},
			300,
			200,
			[3][2]float64{{0, 0}, {0, 300}, {200, 300}},
		},
		"rotated 180": {
			model.InheritedPageAttrs{MediaBox: box(0, 0, 300, 200), Rotate: 180},
			300,
			200,
			[3][2]float64{{300, 0}, {0, 0}, {0, 200}},
		},
		"rotated -90": {
			model.InheritedPageAttrs{MediaBox: box(0, 0, 200, 300), Rotate: -90},
			300,
			200,
			[3][2]float64{{200, 300}, {200, 0}, {0, 0}},
		},
		"cropped": {model.InheritedPageAttrs{MediaBox: box(0, 0, 500, 500), CropBox: box(100, 150, 400, 350)}, 300, 200,
			[3][2]float64{{100, 350}, {400, 350}, {400, 150}}},
		"cropped to nothing": {model.InheritedPageAttrs{MediaBox: box(0, 0, 300, 200), CropBox: box(900, 900, 950, 950)}, 300, 200,
			[3][2]float64{{0, 200}, {300, 200}, {300, 0}}},
	} {
		v := newPageTransform(&c.page)
		for i, corner := range [3][2]float64{{0, 0}, {c.w, 0}, {c.w, c.h}} {
			if x, y := v.apply(corner[0], corner[1]); math.Abs(x-c.corners[i][0]) > 1e-9 || math.Abs(y-c.corners[i][1]) > 1e-9 {
				t.Errorf("%s: corner %d is at %v,%v, want %v", name, i, x, y, c.corners[i])
			}
		}
	}
}

// A corrupt file causes an error, not a panic. Some corrupt files make pdfcpu loop forever, so the server runs this
// code in a worker with a time limit.
func TestDamagedFilesAreRefused(t *testing.T) {
	for name, data := range map[string]string{
		"no pages": "%PDF-1.7\n1 0 obj\n<< /Type /Catalog /Pages 2 0 R >>\nendobj\ntrailer\n<< /Root 1 0 R >>\n%%EOF",
		"a header": "%PDF-1.4", "nothing": "", "words": "Đề nghị", "no root": "%PDF-1.4\ntrailer\n<< /Size 1 >>\nstartxref\n9\n%%EOF",
	} {
		if _, err := Open(strings.NewReader(data)); !errors.Is(err, ErrCannotAnnotate) {
			t.Errorf("read %s: %v", name, err)
		}
		if err := Write(strings.NewReader(data), io.Discard, nil); !errors.Is(err, ErrCannotAnnotate) {
			t.Errorf("annotate %s: %v", name, err)
		}
	}

	if err := Write(strings.NewReader(""), io.Discard, make([]Stroke, MaxStrokes+1)); err == nil || errors.Is(err, ErrCannotAnnotate) {
		t.Errorf("too many strokes: %v", err)
	}
}
