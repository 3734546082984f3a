package pageview

import (
	"image"
	"image/color"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// Night mode inverts black and white, keeps a stamp red, and does not modify the source image.
func TestColorModes(t *testing.T) {
	img := image.NewRGBA(image.Rect(5, 5, 8, 6))
	all := []color.RGBA{{255, 255, 255, 255}, {0, 0, 0, 255}, {200, 30, 40, 255}}
	for i, c := range all {
		img.SetRGBA(5+i, 5, c)
	}

	if ColorModeNormal.Apply(img) != img {
		t.Error("white paper makes a picture anew")
	}

	dark := ColorModeNight.Apply(img)
	warm := ColorModeSepia.Apply(img)
	if dark.Bounds() != img.Bounds() || warm.Bounds() != img.Bounds() {
		t.Fatalf("bounds %v %v", dark.Bounds(), warm.Bounds())
	}
	if w := dark.RGBAAt(5, 5); w != (color.RGBA{nightBlackLevel, nightBlackLevel, nightBlackLevel, 255}) {
		t.Errorf("white at night is %v", w)
	}
	if b := dark.RGBAAt(6, 5); b.R < 200 || b.R != b.G || b.G != b.B {
		t.Errorf("black at night is %v", b)
	}
	if r := dark.RGBAAt(7, 5); r.R <= r.G+60 || r.R <= r.B+60 {
		t.Errorf("red at night is %v", r)
	}

	if w := warm.RGBAAt(5, 5); w != (color.RGBA{sepiaBackground.R, sepiaBackground.G, sepiaBackground.B, 255}) {
		t.Errorf("white on cream is %v", w)
	}
	if b := warm.RGBAAt(6, 5); b != (color.RGBA{0, 0, 0, 255}) {
		t.Errorf("black on cream is %v", b)
	}

	for i, c := range all {
		if img.RGBAAt(5+i, 5) != c {
			t.Errorf("the document's own picture changed at %d", i)
		}
	}
}

func TestColorModeKeepsViewport(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 3, w: 600, h: 800}, fyne.NewSize(600, 400))
	d.SetPage(2)
	d.SetFitMode(FitWidth)
	d.ScrollTo(300)
	before := d.VisibleRect()
	d.SetColorMode(ColorModeNight)
	if d.Page() != 2 || d.VisibleRect() != before || d.FitMode() != FitWidth || d.ColorMode() != ColorModeNight {
		t.Errorf("page %d, part %v, want %v", d.Page(), d.VisibleRect(), before)
	}
}

// A highlight covers the correct area of its page at every zoom level. It is not shown on any other page.
func TestHighlightPositions(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 3, w: 600, h: 800}, fyne.NewSize(600, 400))
	part := PageRect{X: 100, Y: 700, W: 50, H: 12}
	d.SetHighlights(2, []Highlight{{Rect: PageRect{X: 1, Y: 1, W: 1, H: 1}}, {Rect: part, IsCurrent: true}})

	shown := func() (n int, last *canvas.Rectangle) {
		for _, o := range d.pageHighlights.layer.Objects {
			if box, ok := o.(*canvas.Rectangle); ok && !box.Hidden {
				n++
				last = box
			}
		}
		return n, last
	}
	if n, _ := shown(); n != 0 {
		t.Errorf("%d marks on another page", n)
	}

	d.SetPage(2)
	for _, change := range []func(){
		func() {},
		func() { d.SetFitMode(FitWidth) },
		func() { d.ZoomBy(2) },
		func() { d.ScrollIntoView(part) },
	} {
		change()
		n, last := shown()
		if n != 2 {
			t.Fatalf("%d marks, want 2", n)
		}
		if at := d.ToViewPosition(part.X-1.5, part.Y-1.5); last.Position() != at || last.StrokeWidth == 0 {
			t.Errorf("the mark at hand is at %v, want %v", last.Position(), at)
		}
	}

	if v := d.VisibleRect(); part.Y < v.Y || part.Y+part.H > v.Y+v.H || part.X < v.X {
		t.Errorf("what was to be revealed is not in %v", v)
	}

	d.SetHighlights(2, nil)
	if n, _ := shown(); n != 0 {
		t.Errorf("%d marks stay", n)
	}
}

func TestPageKeysScrollThenTurn(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 3, w: 600, h: 1600}, fyne.NewSize(600, 800))
	turned := 0
	d.OnPageTurn = func(page int) { turned = page }
	d.SetFitMode(FitWidth)

	for range 6 {
		if turned != 0 {
			break
		}
		before := d.VisibleRect().Y
		d.TypedKey(&fyne.KeyEvent{Name: fyne.KeyPageDown})
		if turned == 0 && d.VisibleRect().Y <= before {
			t.Fatal("neither moved nor turned")
		}
	}

	if turned != 2 || d.VisibleRect().Y == 0 {
		t.Errorf("turned to %d from %v", turned, d.VisibleRect())
	}
}
