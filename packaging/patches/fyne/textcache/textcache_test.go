package textcache

import (
	"bytes"
	"fmt"
	"image"
	"image/color"
	"reflect"
	"strings"
	"testing"
	"unicode"

	"github.com/go-text/render"
	"github.com/go-text/typesetting/di"
	"github.com/go-text/typesetting/font"
	"github.com/go-text/typesetting/language"
	"github.com/go-text/typesetting/shaping"
	"golang.org/x/image/math/fixed"

	"phonghop/assets/fonts"
)

func loadTestFace(t testing.TB) *font.Face {
	t.Helper()
	f, err := font.ParseTTF(bytes.NewReader(fonts.NotoSansRegular))
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func newShapingInput(f *font.Face, text string, size float64) shaping.Input {
	runes := []rune(text)
	return shaping.Input{
		Text:      runes,
		RunEnd:    len(runes),
		Direction: di.DirectionLTR,
		Face:      f,
		Size:      fixed.Int26_6(size * 64),
		Script:    language.Latin,
	}
}

var sampleTexts = []string{"Nguyễn Thị Phượng", "quận Bình Thạnh", "ĐẶNG VĂN ĐỨC", "Ủy ban nhân dân", "1.234,5 %", "", " ", "fi ffl AVAW"}

func TestCachedShapesMatchFreshShaper(t *testing.T) {
	f := loadTestFace(t)
	s := NewRenderer()
	for range 3 {
		for _, name := range sampleTexts {
			for _, size := range []float64{12, 15.5, 40} {
				var fresh shaping.HarfbuzzShaper
				in := newShapingInput(f, name, size)
				if got, want := s.Shape(in), fresh.Shape(in); !reflect.DeepEqual(got, want) {
					t.Errorf("%q at %v: %+v, want %+v", name, size, got, want)
				}
			}
		}
	}

	part := newShapingInput(f, "Nguyễn Thị Phượng", 15)
	part.RunStart, part.RunEnd = 7, 10

	var fresh shaping.HarfbuzzShaper
	if got, want := s.Shape(part), fresh.Shape(part); !reflect.DeepEqual(got, want) {
		t.Errorf("part of a text: %+v, want %+v", got, want)
	}
}

// twoFontMap uses one font for capital letters and another for the rest.
type twoFontMap [2]*font.Face

func (f twoFontMap) ResolveFace(r rune) *font.Face {
	if unicode.IsUpper(r) {
		return f[0]
	}
	return f[1]
}

func TestSplitMatchesSegmenter(t *testing.T) {
	faces := twoFontMap{loadTestFace(t), loadTestFace(t)}
	texts := append([]string{"(1) «Điều 2» [a]", "12 (", "Hà Nội – Москва", "số 5 שלום 7", "a\tb", "a\nb", "e\u0323\u0302"}, sampleTexts...)
	for r := range rune(0x2100) {
		if isLatin(r) {
			texts = append(texts, string(r), "1"+string(r)+" 2", "Ả"+string(r)+"b")
		}
	}

	for _, text := range texts {
		in := newShapingInput(faces[1], text, 15)
		in.Script = 0 // as Fyne calls it
		if got, want := Split(in, faces), new(shaping.Segmenter).Split(in, faces); !reflect.DeepEqual(got, want) {
			t.Errorf("%q: %+v, want %+v", text, got, want)
		}
	}
}

func TestLongTextsAreNotCached(t *testing.T) {
	f := loadTestFace(t)
	s := NewRenderer()
	in := newShapingInput(f, strings.Repeat("Phượng ", 1000), 15)
	var fresh shaping.HarfbuzzShaper
	if got, want := s.Shape(in), fresh.Shape(in); !reflect.DeepEqual(got, want) || len(s.shapedRunCache.young) != 0 {
		t.Errorf("%d glyphs, want %d; %d cached", len(got.Glyphs), len(want.Glyphs), len(s.shapedRunCache.young))
	}
}

// Draw must produce the same pixels as Fyne's own text drawing, apart from the subpixel position.
func TestDrawMatchesFyne(t *testing.T) {
	f := loadTestFace(t)
	s := NewRenderer()
	for _, scale := range []float32{1, 2} {
		for _, name := range sampleTexts {
			ours := image.NewRGBA(image.Rect(0, 0, 600, 100))
			theirs := image.NewRGBA(image.Rect(0, 0, 600, 100))
			ink := color.NRGBA{R: 20, G: 40, B: 160, A: 255}
			r := render.Renderer{FontSize: 20, PixScale: scale, Color: ink}
			r.DrawShapedRunAt(s.Shape(newShapingInput(f, name, 20)), theirs, 3, 60)

			for range 2 { // the second call uses the cache
				s.Draw(ours, s.Shape(newShapingInput(f, name, 20)), ink, 3, 60, scale)
				covered, apart := 0, 0
				for i := 3; i < len(ours.Pix); i += 4 {
					a, b := int(ours.Pix[i]), int(theirs.Pix[i])
					covered += b
					apart += max(a-b, b-a)
				}

				if apart*100 > covered*12 {
					t.Errorf("%q at %v: the coverage differs by %d of %d", name, scale, apart, covered)
				}
				if covered == 0 != (name == "" || name == " ") {
					t.Errorf("%q: Fyne's coverage is %d", name, covered)
				}

				clear(ours.Pix)
			}
		}
	}
}

func TestDrawClipsAndKeepsAlpha(t *testing.T) {
	f := loadTestFace(t)
	s := NewRenderer()
	small := image.NewRGBA(image.Rect(0, 0, 10, 10))
	ink := color.NRGBA{R: 255, A: 128}
	s.Draw(small, s.Shape(newShapingInput(f, "WWW", 60)), ink, -15, 12, 1)

	most := byte(0)
	for i := 0; i < len(small.Pix); i += 4 {
		most = max(most, small.Pix[i+3])
	}

	if most != 128 {
		t.Errorf("maximum alpha %d, want 128", most)
	}
}

func TestCacheIsBounded(t *testing.T) {
	k := approximateLRUCache[int, string]{maxWeight: 10}
	size := func(string) int { return 2 }
	for i := range 100 {
		k.put(i, fmt.Sprint(i), 2)
		if v, ok := k.get(0, size); i < 100 && (!ok || v != "0") {
			t.Fatalf("an entry in constant use was evicted after %d others", i)
		}
		if len(k.young)+len(k.old) > 10 || k.weight > 10 {
			t.Fatalf("the generations hold %d and %d entries, weight %d", len(k.young), len(k.old), k.weight)
		}
	}

	if _, ok := k.get(50, size); ok {
		t.Error("an unused entry was not evicted")
	}

	k.put(1000, "heavy", 50)
	if v, ok := k.get(1000, size); !ok || v != "heavy" {
		t.Error("an entry over the weight limit was evicted before the next put")
	}

	k.put(1001, "next", 2)
	k.put(1002, "next", 9)
	if len(k.young)+len(k.old) > 3 {
		t.Errorf("the generations hold %d and %d entries", len(k.young), len(k.old))
	}
}

func BenchmarkDraw(b *testing.B) {
	f := loadTestFace(b)
	dst := image.NewRGBA(image.Rect(0, 0, 600, 100))
	b.Run("cached", func(b *testing.B) {
		s := NewRenderer()
		for b.Loop() {
			s.Draw(dst, s.Shape(newShapingInput(f, sampleTexts[0], 20)), color.Black, 3, 60, 1)
		}
	})

	b.Run("uncached", func(b *testing.B) {
		for b.Loop() {
			var fresh shaping.HarfbuzzShaper
			r := render.Renderer{FontSize: 20, PixScale: 1, Color: color.Black}
			r.DrawShapedRunAt(fresh.Shape(newShapingInput(f, sampleTexts[0], 20)), dst, 3, 60)
		}
	})
}
