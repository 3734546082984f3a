package pdf

import (
	"strings"

	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"

	"phonghop/server/internal/files/document"
)

// detectLineFonts sets the Bold, Italic and LegacyEncoded fields of each line. It checks the fonts of only a few glyphs per
// line, because checking every glyph would double the extraction time.
func (o *openFile) detectLineFonts(page references.FPDF_TEXTPAGE, lines []document.Line, samples [][]int) error {
	for i := range lines {
		bold := true
		italic := true
		legacy := false
		for _, at := range samples[i] {
			info, err := o.pdfium.FPDFText_GetFontInfo(&requests.FPDFText_GetFontInfo{TextPage: page, Index: at})
			if isWasmTrap(err) {
				return err
			}

			if err != nil { // a font without a name
				bold = false
				italic = false
				continue
			}

			bold = bold && isBoldFont(info.FontName, info.Flags)
			italic = italic && isItalicFont(info.FontName, info.Flags)
			legacy = legacy || isLegacyEncodedFont(info.FontName)
		}

		lines[i].Bold = bold
		lines[i].Italic = italic
		lines[i].LegacyEncoded = legacy
	}

	return nil
}

// Font descriptor flags (PDF 1.7, table 123). The name of a font need not state its style.
const (
	italicFlag    = 1 << 6
	forceBoldFlag = 1 << 18
)

func isBoldFont(name string, flags int) bool {
	if flags&forceBoldFlag != 0 {
		return true
	}

	name = strings.ToLower(stripFontSubsetTag(name))
	for _, sign := range []string{"bold", "black", "heavy"} {
		if strings.Contains(name, sign) {
			return true
		}
	}

	return false
}

func isItalicFont(name string, flags int) bool {
	name = strings.ToLower(stripFontSubsetTag(name))
	return flags&italicFlag != 0 || strings.Contains(name, "italic") || strings.Contains(name, "oblique")
}

// isLegacyEncodedFont reports whether name is a TCVN 3 or VNI font, which put Vietnamese letters at the codes of other
// characters.
func isLegacyEncodedFont(name string) bool {
	name = strings.ToUpper(stripFontSubsetTag(name))
	return strings.HasPrefix(name, ".VN") || strings.HasPrefix(name, "VNI-")
}

// stripFontSubsetTag strips the subset tag ("ABCDEF+") from a font name.
func stripFontSubsetTag(name string) string {
	const tag = 6
	if len(name) > tag && name[tag] == '+' {
		return name[tag+1:]
	}
	return name
}
