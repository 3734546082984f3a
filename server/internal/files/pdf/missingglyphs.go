package pdf

import (
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/klippa-app/go-pdfium/enums"
	"github.com/klippa-app/go-pdfium/references"
	"github.com/klippa-app/go-pdfium/requests"
	"golang.org/x/image/font/sfnt"

	"phonghop/assets/fonts"
)

const (
	// glyphCheckTimeout limits how long a document is searched for missing glyphs, because the user who uploads the
	// document waits for the result. The search takes about a second for most documents.
	glyphCheckTimeout = 5 * time.Second
	// maxFormXObjectDepth limits how deeply nested form XObjects are searched.
	maxFormXObjectDepth = 4
)

// unembeddedFonts collects the fonts that a page uses but the file does not embed.
type unembeddedFonts struct {
	names map[string]bool
	// legacyEncoded is true if one of the fonts has a pre-Unicode encoding. Any fallback font then shows wrong letters.
	legacyEncoded bool
	deadline      time.Time
}

func (m *unembeddedFonts) isPastDeadline() bool { return !time.Now().Before(m.deadline) }

// hasMissingGlyphs reports whether the document has characters that neither an embedded nor a fallback font can show.
func (o *openFile) hasMissingGlyphs() (bool, error) {
	m := unembeddedFonts{deadline: time.Now().Add(glyphCheckTimeout)}
	for n := 1; n <= o.pageCount && !m.isPastDeadline(); n++ {
		page, err := o.pageRef(n)
		if err != nil {
			return false, err
		}

		m.names = map[string]bool{}
		if err := o.collectPageFonts(page, &m); err != nil || m.legacyEncoded {
			return m.legacyEncoded, err
		}
		if len(m.names) == 0 {
			continue
		}
		if missing, err := o.pageHasMissingGlyphs(page, m.names); err != nil || missing {
			return missing, err
		}
	}

	return false, nil
}

// collectPageFonts adds the page's unembedded fonts to m.
func (o *openFile) collectPageFonts(page requests.Page, m *unembeddedFonts) error {
	objects, err := o.pdfium.FPDFPage_CountObjects(&requests.FPDFPage_CountObjects{Page: page})
	if err != nil {
		return ignoreUnlessWasmTrap(err)
	}

	return o.collectObjectFonts(objects.Count, 0, m, func(i int) (references.FPDF_PAGEOBJECT, error) {
		got, err := o.pdfium.FPDFPage_GetObject(&requests.FPDFPage_GetObject{Page: page, Index: i})
		if err != nil {
			return "", err
		}
		return got.PageObject, nil
	})
}

// collectObjectFonts adds the unembedded fonts of count objects to m.
func (o *openFile) collectObjectFonts(count, depth int, m *unembeddedFonts, get func(int) (references.FPDF_PAGEOBJECT, error)) error {
	for i := 0; i < min(count, maxExaminedObjectsPerPage) && !m.legacyEncoded && !m.isPastDeadline(); i++ {
		object, err := get(i)
		if err != nil {
			return ignoreUnlessWasmTrap(err)
		}

		kind, err := o.pdfium.FPDFPageObj_GetType(&requests.FPDFPageObj_GetType{PageObject: object})
		switch {
		case err != nil:
			// The object is skipped, unless the error is a trap.
		case kind.Type == enums.FPDF_PAGEOBJ_TEXT:
			err = o.collectTextFont(object, m)
		case kind.Type == enums.FPDF_PAGEOBJ_FORM && depth < maxFormXObjectDepth:
			err = o.collectFormFonts(object, depth+1, m)
		}

		if isWasmTrap(err) {
			return err
		}
	}

	return nil
}

// collectFormFonts adds the unembedded fonts of a form XObject, such as a letterhead or stamp, to m.
func (o *openFile) collectFormFonts(form references.FPDF_PAGEOBJECT, depth int, m *unembeddedFonts) error {
	objects, err := o.pdfium.FPDFFormObj_CountObjects(&requests.FPDFFormObj_CountObjects{PageObject: form})
	if err != nil {
		return err
	}

	return o.collectObjectFonts(objects.Count, depth, m, func(i int) (references.FPDF_PAGEOBJECT, error) {
		got, err := o.pdfium.FPDFFormObj_GetObject(&requests.FPDFFormObj_GetObject{PageObject: form, Index: uint64(i)}) //nolint:gosec // i is not negative
		if err != nil {
			return "", err
		}
		return got.PageObject, nil
	})
}

func (o *openFile) collectTextFont(text references.FPDF_PAGEOBJECT, m *unembeddedFonts) error {
	name, err := o.unembeddedFontName(text)
	if err == nil && name != "" {
		m.names[name] = true
		m.legacyEncoded = isLegacyEncodedFont(name)
	}
	return err
}

// unembeddedFontName returns the font name of a text object, or "" if the font is embedded.
func (o *openFile) unembeddedFontName(text references.FPDF_PAGEOBJECT) (string, error) {
	font, err := o.pdfium.FPDFTextObj_GetFont(&requests.FPDFTextObj_GetFont{PageObject: text})
	if err != nil {
		return "", ignoreUnlessWasmTrap(err)
	}

	own, err := o.pdfium.FPDFFont_GetIsEmbedded(&requests.FPDFFont_GetIsEmbedded{Font: font.Font})
	if err != nil || own.IsEmbedded {
		return "", ignoreUnlessWasmTrap(err)
	}

	name, err := o.pdfium.FPDFFont_GetBaseFontName(&requests.FPDFFont_GetBaseFontName{Font: font.Font})
	if err != nil {
		return "", ignoreUnlessWasmTrap(err)
	}

	return name.BaseFontName, nil
}

// pageHasMissingGlyphs reports whether the page has a letter that cannot be drawn. Such a letter uses a font from the
// given set of unembedded fonts, and is missing from the fallback font.
func (o *openFile) pageHasMissingGlyphs(page requests.Page, named map[string]bool) (missing bool, err error) {
	loaded, err := o.pdfium.FPDFText_LoadPage(&requests.FPDFText_LoadPage{Page: page})
	if err != nil {
		return false, ignoreUnlessWasmTrap(err)
	}
	defer func() {
		_, _ = o.pdfium.FPDFText_ClosePage(&requests.FPDFText_ClosePage{TextPage: loaded.TextPage}) // freed with the document at the latest
	}()

	count, err := o.pdfium.FPDFText_CountChars(&requests.FPDFText_CountChars{TextPage: loaded.TextPage})
	if err != nil {
		return false, ignoreUnlessWasmTrap(err)
	}

	chars := min(count.Count, maxCharsReadPerPage)
	all, err := o.pdfium.FPDFText_GetText(&requests.FPDFText_GetText{TextPage: loaded.TextPage, Count: chars})
	if err != nil || !strings.ContainsFunc(all.Text, lacksFallbackGlyph) {
		return false, ignoreUnlessWasmTrap(err)
	}

	for i := range chars {
		code, err := o.pdfium.FPDFText_GetUnicode(&requests.FPDFText_GetUnicode{TextPage: loaded.TextPage, Index: i})
		if err != nil {
			return false, ignoreUnlessWasmTrap(err)
		}
		if !lacksFallbackGlyph(rune(code.Unicode)) {
			continue
		}

		info, err := o.pdfium.FPDFText_GetFontInfo(&requests.FPDFText_GetFontInfo{TextPage: loaded.TextPage, Index: i})
		if isWasmTrap(err) {
			return false, err
		}
		if err == nil && named[info.FontName] {
			return true, nil
		}
	}

	return false, nil
}

var fallbackFont = sync.OnceValues(func() (*sfnt.Font, error) { return sfnt.Parse(fonts.ArimoRegular) })

// lacksFallbackGlyph reports whether r is a letter that the fallback font lacks.
func lacksFallbackGlyph(r rune) bool {
	if r < unicode.MaxLatin1 || !unicode.IsLetter(r) {
		return false
	}

	font, err := fallbackFont()
	if err != nil {
		return false
	}

	glyph, err := font.GlyphIndex(nil, r)
	return err != nil || glyph == 0
}
