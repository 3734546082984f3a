package office

import (
	"archive/zip"
	"path"
	"slices"
	"strconv"
)

// cellFonts records which font each text in a workbook uses. A cell refers to a cell format, and the cell format refers
// to a font. Shared strings are stored separately from the cells that show them (ECMA-376, Part 1, 18.8 and 18.4).
type cellFonts struct {
	fontByFormat       []string       // font by format index
	fontBySharedString map[int]string // font by shared string index
	hasLegacyFont      bool           // some format uses a legacy font
}

// scanCellFonts scans a workbook and records the fonts in use. It returns nil if no cell format uses a legacy
// (pre-Unicode) font or a font that is not installed.
func (r *conversion) scanCellFonts() *cellFonts {
	z, err := zip.OpenReader(r.currentFilePath())
	if err != nil {
		return nil
	}
	defer func() { _ = z.Close() }() // read-only
	data, _ := readPart(&z.Reader, "xl/styles.xml")
	c := &cellFonts{fontBySharedString: map[int]string{}}
	c.parseStyles(data)
	if !c.hasLegacyFont && !slices.ContainsFunc(c.fontByFormat, r.converter.isFontMissing) {
		return nil
	}
	for _, f := range z.File {
		if path.Dir(f.Name) != "xl/worksheets" {
			continue
		}
		data, err := readZipFile(f)
		if err != nil {
			continue // leave the sheet unchanged
		}
		editor := &xmlEditor{data: data}
		font, shared, inValue := "", false, false
		editor.walk(func(e xmlToken) {
			switch {
			case e.start != nil && e.start.Name.Local == "c":
				font, shared = c.fontOfCell(e), e.attr("t") == "s"
			case e.start != nil:
				inValue = e.start.Name.Local == "v" || e.start.Name.Local == "t"
			case e.endTagName != "":
				inValue = false
			case inValue:
				r.usedFonts[font] = true
				if n, err := strconv.Atoi(string(e.text)); err == nil && shared {
					c.fontBySharedString[n] = font
				}
			}
		})
	}
	return c
}

// parseStyles reads the font of each cell format.
func (c *cellFonts) parseStyles(data []byte) {
	editor := &xmlEditor{data: data}
	var fonts []string
	element := ""
	editor.walk(func(e xmlToken) {
		if e.start == nil {
			return
		}
		switch name := e.start.Name.Local; name {
		case "fonts", "cellStyleXfs", "cellXfs", "dxfs", "cellStyles":
			element = name
		case "font":
			if element == "fonts" {
				fonts = append(fonts, "")
			}
		case "name":
			if element == "fonts" && len(fonts) > 0 {
				fonts[len(fonts)-1] = e.attr("val")
				_, isLegacy := lookupLegacyFont(e.attr("val"))
				c.hasLegacyFont = c.hasLegacyFont || isLegacy
			}
		case "xf":
			if element == "cellXfs" {
				n, _ := strconv.Atoi(e.attr("fontId")) // defaults to 0
				font := ""
				if n >= 0 && n < len(fonts) {
					font = fonts[n]
				}
				c.fontByFormat = append(c.fontByFormat, font)
			}
		}
	})
}

func (c *cellFonts) fontOfCell(cellFont xmlToken) string {
	n, _ := strconv.Atoi(cellFont.attr("s")) // defaults to 0
	if n < 0 || n >= len(c.fontByFormat) {
		return ""
	}
	return c.fontByFormat[n]
}

// addTranscodingToEditors adds a step to the edit that the given function selects for each workbook part. The added
// step runs last and converts text in legacy (pre-Unicode) fonts to Unicode.
func (c *cellFonts) addTranscodingToEditors(before func(string) func([]byte) []byte) func(string) func([]byte) []byte {
	if c == nil || !c.hasLegacyFont {
		return before
	}
	return func(name string) func([]byte) []byte {
		edit := before(name)
		switch {
		case path.Dir(name) == "xl/worksheets" && edit != nil:
			return func(data []byte) []byte { return c.transcode(edit(data)) }
		case name == "xl/sharedStrings.xml", name == "xl/styles.xml":
			return c.transcode
		}
		return edit
	}
}

// transcode converts legacy text and font names in sheets (inline strings), shared strings and styles.
func (c *cellFonts) transcode(data []byte) []byte {
	editor := &xmlEditor{data: data}
	text, runFont, cellFont, element, isFormulaString := -1, "", "", "", false
	ok := editor.walk(func(e xmlToken) {
		switch {
		case e.start != nil:
			element = e.start.Name.Local
			switch element {
			case "si":
				text++
				cellFont, runFont = c.fontBySharedString[text], ""
			case "c":
				cellFont, runFont = c.fontOfCell(e), ""
				isFormulaString = e.attr("t") == "str"
			case "r":
				runFont = ""
			case "rFont", "name":
				runFont = e.attr("val")
				if font, isLegacy := lookupLegacyFont(runFont); isLegacy {
					editor.replace(e.from, e.to, "<"+editor.namespacePrefix(e)+element+` val="`+font.replacementFont+`"/>`)
				}
			}
		case e.endTagName != "":
			element = ""
		case element == "t" || element == "v" && isFormulaString:
			name := runFont
			if name == "" {
				name = cellFont
			}
			if font, isLegacy := lookupLegacyFont(name); isLegacy {
				editor.replace(e.from, e.to, escapeXML(font.toUnicode(string(e.text))))
			}
		}
	})
	if !ok {
		return data
	}
	return editor.bytes()
}
