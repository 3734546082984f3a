package pdf

import (
	"fmt"
	"image"
	"image/color"
	"strings"
	"testing"
	"testing/fstest"

	"golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"

	"phonghop/assets/fonts"
	"phonghop/assets/fonts/pdffonts"
	"phonghop/server/internal/files/document"
)

func TestFallbackFontFS(t *testing.T) {
	t.Parallel()
	err := fstest.TestFS(memFS(pdffonts.Files()), "usr/share/fonts/Times-New-Roman-Regular.ttf", "usr/share/fonts/Arial-Bold.ttf")
	if err != nil {
		t.Error(err)
	}
}

// unembeddedFontPDF creates a page with one line in an unembedded font, using Times New Roman's widths.
func unembeddedFontPDF(t testing.TB, typeface, line string) string {
	t.Helper()
	metrics, err := sfnt.Parse(fonts.TinosRegular)
	if err != nil {
		t.Fatal(err)
	}

	var codes, widths, names strings.Builder
	for i, r := range []rune(line) {
		glyph, err := metrics.GlyphIndex(nil, r)
		if err != nil {
			t.Fatal(err)
		}

		width, err := metrics.GlyphAdvance(nil, glyph, fixed.I(1000), font.HintingNone)
		if err != nil {
			t.Fatal(err)
		}

		fmt.Fprintf(&codes, "%02X", 33+i)
		fmt.Fprintf(&widths, "%d ", width.Round())
		fmt.Fprintf(&names, "/uni%04X ", r)
	}

	return writeTempFile(t, "named.pdf", buildPDF(
		"<</Type/Catalog/Pages 2 0 R>>",
		"<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>/MediaBox[0 0 595 60]>>",
		stream("", "BT /F 20 Tf 20 20 Td <"+codes.String()+"> Tj ET"),
		fmt.Sprintf("<</Type/Font/Subtype/TrueType/BaseFont/%s/FirstChar 33/LastChar %d/Widths[%s]/FontDescriptor 6 0 R"+
			"/Encoding<</Type/Encoding/BaseEncoding/WinAnsiEncoding/Differences[33 %s]>>>>",
			typeface, 32+len([]rune(line)), widths.String(), names.String()),
		fmt.Sprintf(
			"<</Type/FontDescriptor/FontName/%s/Flags 32/FontBBox[-568 -307 2000 1007]/ItalicAngle 0/Ascent 891/Descent -216/CapHeight 662/StemV 80>>",
			typeface,
		),
	))
}

// A Times font that is not embedded in the PDF is drawn with its metric-compatible substitute. Text in any other
// unembedded font must still show every letter.
func TestUnembeddedFontsShowAllLetters(t *testing.T) {
	t.Parallel()
	p := newPool(t, nil)
	const line = "Ủy ban nhân dân, phòng họp ĐỘC LẬP"
	for _, typeface := range []string{
		"TimesNewRomanPSMT", "TimesNewRomanPS-BoldMT", "TimesNewRoman,Italic", "ArialMT", "Arial,Bold", "Calibri",
		"Tahoma",
	} {
		t.Run(typeface, func(t *testing.T) {
			file := unembeddedFontPDF(t, typeface, line)
			_, img := drawPage(t, p, file, 1, 1600)

			text := readText(t, p, file, 1)
			if got := strings.TrimSpace(text.String()); got != line {
				t.Errorf("read %q", got)
			}

			for _, w := range text.Lines[0].Words {
				for i, r := range []rune(w.Text) { // equal width per letter
					b := w.Box
					b.W /= float32(len([]rune(w.Text)))
					b.X += float32(i) * b.W
					if !strings.ContainsRune(",", r) && !hasDarkPixel(img, b, 1600/595.0) {
						t.Errorf("no %c in %q", r, w.Text)
					}
				}
			}
		})
	}
}

func hasDarkPixel(img image.Image, b document.Box, scale float32) bool {
	for y := int(b.Y * scale); y < int((b.Y+b.H)*scale); y++ {
		for x := int(b.X * scale); x < int((b.X+b.W)*scale); x++ {
			if color.GrayModel.Convert(img.At(x, y)).(color.Gray).Y < 128 {
				return true
			}
		}
	}
	return false
}
