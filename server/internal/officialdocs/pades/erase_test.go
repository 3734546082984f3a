package pades

import (
	"cmp"
	"testing"
)

// The area has the second glyph of a line that starts at the origin.
func eraseSecondGlyph(content string) string {
	return eraseText(content, []Rect{{X: 5, Width: 5, Height: 10}}, func(name string) fontWidths {
		return fontWidths{codeBytes: map[string]int{"Simple": 1, "Composite": 2}[name], missing: 500}
	})
}

const beginText = "BT/Simple 10 Tf "

// erasures maps content to its result, or to "" if it does not change.
var erasures = map[string]string{
	"0 Tc(a\\)c)Tj":                         "0 Tc [<61> -500.000 <63>] TJ",
	"1 Tc 2 Tw[(a)100( c)]TJ":               "1 Tc 2 Tw [<61> 100  -800.000 <63>] TJ",
	"/Composite 10 Tf<0001 00020003>Tj":     "/Composite 10 Tf [<0001> -500.000 <0003>] TJ",
	"0 20 Td 20 TL(ab)Tj T*(ab)Tj":          "0 20 Td 20 TL(ab)Tj T* [<61> -500.000 ] TJ",
	"q 1 0 0 1 0 50 cm(a)Tj Q(b)Tj":         "q 1 0 0 1 0 50 cm(a)Tj Q [ -500.000 ] TJ",
	"1 0 0 1 0 50 Tm(abc)Tj":                "",
	"% (abc)Tj\n/P<</T(a(b)c Tj)>>BDC":      "",
	"/Other 10 Tf(a)Tj/Simple 10 Tf(abc)Tj": "",
	"BI/W 1 ID (abc)Tj EI":                  "",
}

func TestEraseTextKeepsOtherGlyphsInPlace(t *testing.T) {
	for content, want := range erasures {
		if got := eraseSecondGlyph(beginText + content); got != beginText+cmp.Or(want, content) {
			t.Errorf("%s became %s, want %s", content, got, want)
		}
	}
}

func FuzzEraseText(f *testing.F) {
	for content := range erasures {
		f.Add(beginText + content)
	}

	f.Fuzz(func(t *testing.T, content string) {
		eraseSecondGlyph(content)
		if got := eraseText(content, nil, func(string) fontWidths { return fontWidths{codeBytes: 1} }); got != content {
			t.Errorf("without an area, %q became %q", content, got)
		}
	})
}
