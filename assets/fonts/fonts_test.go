package fonts_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/go-text/typesetting/font/opentype"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/text/unicode/norm"

	"phonghop/assets/fonts"
)

var allFonts = map[string][]byte{
	"TinosRegular":    fonts.TinosRegular,
	"TinosBold":       fonts.TinosBold,
	"TinosItalic":     fonts.TinosItalic,
	"TinosBoldItalic": fonts.TinosBoldItalic,
	"NotoSansRegular": fonts.NotoSansRegular,
	"NotoSansBold":    fonts.NotoSansBold,
	"ArimoRegular":    fonts.ArimoRegular,
	"ArimoBold":       fonts.ArimoBold,
	"ArimoItalic":     fonts.ArimoItalic,
	"ArimoBoldItalic": fonts.ArimoBoldItalic,
}

// vietnameseLetters returns every Vietnamese letter in NFC, in both cases: 12 vowels with 6 tones (the level tone has
// no mark), the consonants and đ.
func vietnameseLetters() []rune {
	const vowels = "aăâeêioôơuưy"
	tones := []string{"", "\u0300", "\u0301", "\u0309", "\u0303", "\u0323"}
	out := []rune("bcdđghklmnpqrstvxfjwz")
	for _, vowel := range vowels {
		for _, tone := range tones {
			out = append(out, []rune(norm.NFC.String(string(vowel)+tone))...)
		}
	}

	return append(out, []rune(strings.ToUpper(string(out)))...)
}

func TestLettersAreSingleRunes(t *testing.T) {
	if got, want := len(vietnameseLetters()), 2*(21+12*6); got != want {
		t.Fatalf("%d letters, want %d: some did not compose", got, want)
	}
}

func TestFontsCoverVietnamese(t *testing.T) {
	const marks = "0123456789 \u00a0.,;:!?()[]/%+-=*&@#\"'“”‘’–—…•₫°²³×±"
	for name, data := range allFonts {
		t.Run(name, func(t *testing.T) {
			font, err := sfnt.Parse(data)
			if err != nil {
				t.Fatal(err)
			}

			var buf sfnt.Buffer
			for _, r := range append(vietnameseLetters(), []rune(marks)...) {
				glyph, err := font.GlyphIndex(&buf, r)
				if err != nil || glyph == 0 {
					t.Errorf("no glyph for %q (U+%04X): %v", r, r, err)
				}
			}
		})
	}
}

func TestLicenseNamesEachFont(t *testing.T) {
	for _, words := range []string{"Tinos", "Noto Sans", "Arimo", "SIL OPEN FONT LICENSE", "PERMISSION & CONDITIONS"} {
		if !strings.Contains(fonts.License, words) {
			t.Errorf("the licence text lacks %q", words)
		}
	}
}

func TestTotalSize(t *testing.T) {
	const limit = 6 << 20
	total := 0
	for _, data := range allFonts {
		total += len(data)
	}
	if total > limit {
		t.Errorf("fonts take %d bytes, more than %d", total, limit)
	}
}

// The browser client reads no other tables; see packaging/patches/typesetting/formats.patch.
func TestScreenFontsAreStaticTrueTypeWithOpenTypeLayout(t *testing.T) {
	readable := strings.Fields("GDEF GPOS GSUB OS/2 cmap glyf head hhea hmtx loca maxp name post")
	for _, name := range []string{"NotoSansRegular", "NotoSansBold"} {
		loader, err := opentype.NewLoader(bytes.NewReader(allFonts[name]))
		if err != nil {
			t.Fatal(err)
		}
		for _, table := range loader.Tables() {
			if !slices.Contains(readable, table.String()) {
				t.Errorf("%s has the table %s", name, table)
			}
		}
	}
}

func TestScreenFontsCoverKhmerAndSymbols(t *testing.T) {
	for _, name := range []string{"NotoSansRegular", "NotoSansBold"} {
		font, err := sfnt.Parse(allFonts[name])
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range "→⇒≥≤≠✓✗★①ភាសាខ្មែរ១៛" {
			if glyph, err := font.GlyphIndex(nil, r); err != nil || glyph == 0 {
				t.Errorf("%s has no glyph for %q: %v", name, r, err)
			}
		}
	}
}
