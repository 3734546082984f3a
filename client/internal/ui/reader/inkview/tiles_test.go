package inkview

import (
	"image"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pointer"
	"phonghop/shared/domain/ink"
)

func TestTilesMatchStrokesAfterEdits(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	d.drawWithEveryTool()
	all := d.model.Private.StrokesOnPage(1)
	d.model.Private = d.model.Private.Apply(ink.StrokesErased{IDs: []string{all[0].ID, all[3].ID}}, "me", time.Time{})
	d.Show(d.model)
	d.model.Shared = d.model.Shared.Apply(ink.StrokeAdded{Stroke: all[0]}, "other", time.Time{})
	d.Show(d.model)
	d.assertTilesMatchStrokes(t)
}

// A stroke keeps its ID when it is placed in a new version of the document.
func TestTilesMatchStrokesThatHaveMoved(t *testing.T) {
	for name, versionStep := range map[string]int{"a new version": 1, "a new place in the same version": 0} {
		t.Run(name, func(t *testing.T) {
			d := newFixture(t, fyne.NewSize(700, 900))
			d.draw(pointer.KindMouse, [2]float64{100, 100}, [2]float64{140, 100})
			d.waitUntilIdle()
			d.model.Target.Version += versionStep
			d.model.Private = d.model.Private.MapStrokes(func(s ink.Stroke) (ink.Stroke, bool) {
				s.Ink, _ = ink.Box{MinX: 100, MinY: 600, MaxX: 140, MaxY: 620}.Pack()
				return s, true
			})
			d.Show(d.model)
			d.assertTilesMatchStrokes(t)
		})
	}
}

func (d *fixture) assertTilesMatchStrokes(t *testing.T) {
	t.Helper()
	d.waitUntilIdle()

	want := append(d.model.Shared.StrokesOnPage(1), d.model.Private.StrokesOnPage(1)...)
	scale := d.tiles.scale
	for at, tl := range d.tiles.tiles {
		img := image.NewRGBA(tileArea(at, tileSize).Intersect(pageBoundsInPixels(d.View.placement)))
		for _, s := range want {
			new(brush).draw(img, scale, s, d.tiles.page.Read(img.Rect))
		}

		if tl.pixels == nil {
			tl.pixels = image.NewRGBA(img.Rect)
		}

		for y := img.Rect.Min.Y; y < img.Rect.Max.Y; y++ {
			for x := img.Rect.Min.X; x < img.Rect.Max.X; x++ {
				if colorDistance(img.RGBAAt(x, y), tl.pixels.RGBAAt(x, y)) > 3 {
					t.Fatalf("tile %v at %d,%d: %v, want %v", at, x, y, tl.pixels.RGBAAt(x, y), img.RGBAAt(x, y))
				}
			}
		}
	}
}

func TestEmptiedTileCanBeDrawnOnAgain(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	shown := func(at image.Point) bool {
		tl := d.tiles.tiles[at]
		return tl != nil && tl.canvasImage != nil && tl.canvasImage.Visible()
	}
	for range 2 {
		d.draw(pointer.KindMouse, [2]float64{100, 100}, [2]float64{140, 100})
		d.waitUntilIdle()
		if !shown(image.Point{}) {
			t.Fatal("the stroke is not to be seen")
		}

		id := d.model.Private.StrokesOnPage(1)[0].ID
		d.model.Private = d.model.Private.Apply(ink.StrokesErased{IDs: []string{id}}, "me", time.Time{})
		d.Show(d.model)
		d.waitUntilIdle()
		if shown(image.Point{}) {
			t.Fatal("the stroke is still to be seen")
		}
	}
}

// Fyne ignores the refresh of an image that it has not painted yet, so the view must ask for the frame.
func TestStrokeOnEmptyTileCausesFrame(t *testing.T) {
	d := newFixture(t, fyne.NewSize(700, 560))
	d.waitUntilIdle()
	changes := 0
	d.tiles.onChanged = func() { changes++ }
	s := ink.Stroke{ID: "stroke000001", Page: 1, Tool: ink.Pen, Width: 2}
	s.Ink, _ = ink.Box{MinX: 100, MinY: 100, MaxX: 140, MaxY: 120}.Pack()
	d.model.Shared = d.model.Shared.Apply(ink.StrokeAdded{Stroke: s}, "other", time.Time{})
	d.Show(d.model)
	if changes != 1 {
		t.Errorf("%d frames were requested, want 1", changes)
	}
}
