package reflow_test

import (
	"image"
	"image/color"
	"image/draw"
	"math"
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/feature/reader/reflow"
	"phonghop/shared/pagetext"
	"phonghop/shared/protocol"
)

// pageImage is an A4 page rendered at two pixels per point.
type pageImage struct{ *image.RGBA }

func newPageImage(background color.Color) pageImage {
	s := pageImage{image.NewRGBA(image.Rect(0, 0, 2*a4Width, 2*a4Height))}
	draw.Draw(s, s.Rect, image.NewUniform(background), image.Point{}, draw.Src)
	return s
}

func (s pageImage) fill(x0, y0, x1, y1 float64, c color.Color) {
	draw.Draw(s, image.Rect(int(2*x0), int(2*y0), int(2*x1), int(2*y1)), image.NewUniform(c), image.Point{}, draw.Src)
}

func (s pageImage) drawOutline(x0, y0, x1, y1 float64) {
	s.fill(x0, y0, x1, y0+1, color.Black)
	s.fill(x0, y1-1, x1, y1, color.Black)
	s.fill(x0, y0, x0+1, y1, color.Black)
	s.fill(x1-1, y0, x1, y1, color.Black)
}

// drawText simulates text in the page image by drawing a bar in place of each letter.
func (s pageImage) drawText(p protocol.PageText, c color.Color) {
	for _, l := range p.Lines {
		for _, w := range l.Words {
			for i := range []rune(w.Text) {
				x := w.Box[0] + letterWidth*float64(i)
				s.fill(x+1, w.Box[1]-3, x+3, w.Box[3]-3, c) // includes a diacritic above the box
			}
		}
	}
}

func (s pageImage) findFigures(p protocol.PageText) []pagetext.Box {
	return reflow.FindFigures(reflow.Image{Pix: s.Pix, Stride: s.Stride, W: s.Rect.Dx(), H: s.Rect.Dy()}, p, a4Width, a4Height)
}

func boxesAlmostEqual(a, b pagetext.Box) bool {
	for i := range a {
		if math.Abs(a[i]-b[i]) > 3 {
			return false
		}
	}
	return true
}

func TestFindFigures(t *testing.T) {
	text := protocol.PageText{
		Lines: []protocol.TextLine{lineToRightMargin(85, 100), lineToRightMargin(85, 120), lineAt(100, 300, "Tán thành")},
	}
	for _, c := range []struct {
		name string
		draw func(s pageImage)
		want []pagetext.Box
	}{
		{"text alone", func(pageImage) {}, nil},
		{"a picture", func(s pageImage) { s.fill(200, 400, 300, 460, color.Gray{90}) }, []pagetext.Box{{200, 400, 300, 460}}},
		{"a table's lines", func(s pageImage) {
			s.drawOutline(90, 290, 500, 340)
			s.fill(300, 290, 301, 340, color.Black)
		}, []pagetext.Box{{90, 290, 500, 340}}},
		{"a rule", func(s pageImage) {
			s.fill(200, 140, 400, 141, color.Black)
			s.fill(60, 90, 61, 300, color.Black)
		}, nil},
		{"a line around the page", func(s pageImage) { s.drawOutline(20, 20, 575, 822) }, nil},
		{"a stamp that begins on words", func(s pageImage) { s.drawOutline(380, 134, 450, 190) }, []pagetext.Box{{380, 139, 450, 190}}},
		{"a box to tick belongs to its line", func(s pageImage) { s.drawOutline(80, 303, 90, 313) }, []pagetext.Box{{80, 300, 151, 316}}},
		{"a speck", func(s pageImage) { s.fill(300, 600, 303, 603, color.Black) }, nil},
		{"a bullet that is drawn", func(s pageImage) { s.fill(90, 307, 94, 311, color.Black) }, nil},
		{
			"words struck through",
			func(s pageImage) { s.fill(100, 308, 157, 309, color.Black) },
			[]pagetext.Box{{100, 300, 118, 316}, {121, 300, 151, 316}},
		},
		{"words underlined", func(s pageImage) { s.fill(100, 314, 157, 315, color.Black) }, nil},
		{
			"words that are not to be seen",
			func(s pageImage) { s.fill(85, 297, 200, 316, color.White) },
			[]pagetext.Box{{100, 300, 118, 316}, {121, 300, 151, 316}},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newPageImage(color.White)
			s.drawText(text, color.Black)
			c.draw(s)
			if got := s.findFigures(text); !slices.EqualFunc(got, c.want, boxesAlmostEqual) {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}

// Light text on a dark background is not a figure.
func TestFiguresOnDarkBackground(t *testing.T) {
	text := protocol.PageText{Lines: []protocol.TextLine{lineToRightMargin(85, 100), lineToRightMargin(85, 120)}}
	s := newPageImage(color.RGBA{20, 40, 90, 255})
	s.drawText(text, color.White)
	if got := s.findFigures(text); len(got) != 0 {
		t.Errorf("figures %v", got)
	}
}

func TestFiguresWithoutImage(t *testing.T) {
	s := newPageImage(color.White)
	good := reflow.Image{Pix: s.Pix, Stride: s.Stride, W: s.Rect.Dx(), H: s.Rect.Dy()}
	for name, bad := range map[string]reflow.Image{
		"none":   {},
		"short":  {Pix: s.Pix[:100], Stride: s.Stride, W: good.W, H: good.H},
		"narrow": {Pix: s.Pix, Stride: 4, W: good.W, H: 2},
	} {
		if got := reflow.FindFigures(bad, protocol.PageText{}, a4Width, a4Height); got != nil {
			t.Errorf("%s: %v", name, got)
		}
	}

	for _, size := range []float64{0, -1, math.NaN()} {
		if got := reflow.FindFigures(good, protocol.PageText{}, size, a4Height); got != nil {
			t.Errorf("a page %v wide: %v", size, got)
		}
	}
}

// FindFigures must safely handle invalid word boxes and pages that are completely covered with ink.
func TestFiguresWithInvalidInput(t *testing.T) {
	s := newPageImage(color.White)
	for y := 0; y < 2*a4Height; y += 26 {
		for x := 0; x < 2*a4Width; x += 26 {
			s.fill(float64(x)/2, float64(y)/2, float64(x)/2+4, float64(y)/2+4, color.Black)
		}
	}

	box := [4]float64{math.NaN(), math.Inf(-1), math.Inf(1), -5}
	p := protocol.PageText{Lines: []protocol.TextLine{{}, {Words: []protocol.TextWord{{Text: strings.Repeat("x", 9), Box: box}}}}}
	s.findFigures(p)

	s = newPageImage(color.White)
	for y := 0.0; y < a4Height; y += 27 {
		for x := 0.0; x < a4Width; x += 27 {
			s.fill(x, y, x+13, y+13, color.Black)
		}
	}

	if got := s.findFigures(protocol.PageText{}); len(got) != 1 || got[0] != (pagetext.Box{0, 0, a4Width, a4Height}) {
		t.Errorf("%d figures on a page of specks", len(got))
	}
}

// The curve of a line chart touches neither its top grid line nor its axis.
func TestLineChartIsOneRegion(t *testing.T) {
	small := func(x, y float64, text string) protocol.TextLine {
		l := lineAt(x, y, text)
		for i := range l.Words {
			l.Words[i].Box[3] = y + 8
		}
		return l
	}

	text := protocol.PageText{Lines: []protocol.TextLine{
		small(112, 96, "14"),
		small(112, 146, "10"),
		small(112, 236, "6"),
		small(150, 246, "T1"),
		small(500, 246, "T2"),
		lineToRightMargin(85, 300),
		lineToRightMargin(85, 320),
		lineToRightMargin(85, 340),
		lineToRightMargin(85, 360),
		lineToRightMargin(85, 380),
		lineToRightMargin(85, 400),
	}}

	s := newPageImage(color.White)
	s.drawText(text, color.Black)
	for _, y := range []float64{100, 150, 240, 430} { // the last one is a rule below the paragraph
		s.fill(134, y, 540, y+0.5, color.Gray{128})
	}

	s.fill(150, 140, 520, 180, color.Gray{90})
	blocks := reflow.Page(text, a4Width, a4Height, s.findFigures(text))
	if len(blocks) != 2 ||
		blocks[0].Kind != reflow.ImageRegion ||
		len(blocks[0].Lines) != 5 ||
		blocks[0].Box[1] > 100 ||
		blocks[1].Kind != reflow.Paragraph {
		t.Errorf("got %+v, want the chart with its five labels, then the paragraph", blocks)
	}
}
