package pdf

import (
	"image"
	"testing"
)

// Shapes without an appearance stream are drawn in their colours; existing streams are kept.
func TestShapeAnnotationsAreRendered(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)
	file := writeTempFile(t, "notes.pdf", buildPDF(
		"<</Type/Catalog/Pages 2 0 R>>",
		"<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 400 400]/Annots[4 0 R 5 0 R 6 0 R 7 0 R]>>",
		"<</Type/Annot/Subtype/Line/Rect[95 5 105 105]/L[10 100 100 100]/C[1 0 0]/Border[0 0 4]/F 4>>",
		"<</Type/Annot/Subtype/Polygon/Rect[195 195 305 305]/Vertices[200 200 300 200 300 300 200 300]/C[1 0 0]/IC[0 0 1]/Border[0 0 4]/F 4>>",
		"<</Type/Annot/Subtype/PolyLine/Rect[5 295 105 395]/Vertices[10 300 100 300 100 390]/C[1 0 0]/Border[0 0 4]/F 4>>",
		"<</Type/Annot/Subtype/Line/Rect[300 0 400 100]/L[300 50 400 50]/C[1 0 0]/F 4/AP<</N 8 0 R>>>>",
		stream("/Type/XObject/Subtype/Form/BBox[0 0 100 100]", "0 0 1 rg 0 0 100 100 re f"),
	))

	_, img := drawPage(t, p, file, 1, 400)
	for _, c := range []struct {
		what string
		x, y int // from the lower left corner, as in the file
		want string
	}{
		{"the line", 50, 100, "red"},
		{"beside the line", 50, 110, "white"},
		{"the polygon's edge", 200, 250, "red"},
		{"the edge that closes it", 199, 250, "red"},
		{"the polygon", 250, 250, "blue"},
		{"the first part of the polyline", 50, 300, "red"},
		{"the second", 100, 350, "red"},
		{"where it does not close", 55, 345, "white"},
		{"the line with its own appearance stream", 350, 80, "blue"},
	} {
		if got := colourAt(img, c.x, 400-c.y); got != c.want {
			t.Errorf("%s is %s, want %s", c.what, got, c.want)
		}
	}
}

func TestLineEndingsAndOpacity(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)
	annots := []string{
		"/Line/L[50 350 350 350]/LE[/None/OpenArrow]/BS<</W 4>>",
		"/Line/L[50 250 350 250]/LE[/ClosedArrow/Square]/IC[0 0 1]/Border[0 0 4]",
		"/PolyLine/Vertices[50 150 200 150 350 150]/LE[/Butt/RClosedArrow]/IC[0 0 1]/Border[0 0 4]",
		"/Line/L[60 300 100 300]/LE[/None/ClosedArrow]/Border[0 0 4]",
		"/Polygon/Vertices[50 20 350 20 350 100 50 100]/IC[0 0 1]/CA 0.3",
	}

	objects := []string{
		"<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 400 400]/Annots[4 0 R 5 0 R 6 0 R 7 0 R 8 0 R]>>",
	}
	for _, n := range annots {
		objects = append(objects, "<</Type/Annot/Rect[0 0 400 400]/C[1 0 0]/F 4/Subtype"+n+">>")
	}

	_, img := drawPage(t, p, writeTempFile(t, "ends.pdf", buildPDF(objects...)), 1, 400)
	for _, c := range []struct {
		what string
		x, y int // from the lower left corner, as in the file
		want string
	}{
		{"the arrow's arm", 335, 359, "red"},
		{"between its arms", 335, 354, "white"},
		{"the other end has none", 65, 359, "white"},
		{"within the closed arrow", 65, 254, "blue"},
		{"within the square", 345, 257, "blue"},
		{"the crossbar", 50, 158, "red"},
		{"the arrow that points back", 365, 150, "blue"},
		{"within the arrow without a colour", 85, 300, "white"},
		{"translucent fill", 200, 60, "another colour"},
	} {
		if got := colourAt(img, c.x, 400-c.y); got != c.want {
			t.Errorf("%s is %s, want %s", c.what, got, c.want)
		}
	}
}

func colourAt(img image.Image, x, y int) string {
	r, g, b, _ := img.At(x, y).RGBA()
	switch {
	case isRed(r, g, b):
		return "red"
	case isRed(b, g, r):
		return "blue"
	case min(r, g, b) > 0xf000:
		return "white"
	}

	return "another colour"
}
