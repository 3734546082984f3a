package office

import (
	"archive/zip"
	"bytes"
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// cellFonts records which font each text in a workbook uses. A cell refers to a cell format, and the cell format refers
// to a font. Shared strings are stored separately from the cells that show them (ECMA-376, Part 1, 18.8 and 18.4).
type cellFonts struct {
	fontByFormat       []string       // font by format index
	fontBySharedString map[int]string // font by shared string index
	hasLegacyFont      bool           // some format uses a legacy font
	decoder            *textDecoder
}

// scanCellFonts scans a workbook and records the fonts in use. It skips the sheets if no cell format uses a
// legacy (pre-Unicode) font or a font that is not installed.
func (r *conversion) scanCellFonts() *cellFonts {
	c := &cellFonts{fontBySharedString: map[int]string{}, decoder: r.decoder}
	z, err := zip.OpenReader(r.currentFilePath())
	if err != nil {
		return c
	}
	defer func() { _ = z.Close() }() // read-only

	data, _ := readPart(&z.Reader, "xl/styles.xml")
	c.parseStyles(data)
	if !c.hasLegacyFont && !slices.ContainsFunc(c.fontByFormat, r.converter.isFontMissing) {
		return c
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
		font := ""
		shared := false
		inValue := false

		editor.walk(func(e xmlToken) {
			switch {
			case e.start != nil && e.start.Name.Local == "c":
				font = c.fontOfCell(e)
				shared = e.attr("t") == "s"
			case e.start != nil:
				inValue = e.start.Name.Local == "v" || e.start.Name.Local == "t"
			case e.endTagName != "":
				inValue = false
			case inValue:
				r.decoder.usedFonts[font] = true
				if n, err := strconv.Atoi(string(e.text)); err == nil && shared {
					if _, isLegacy := lookupLegacyFont(c.fontBySharedString[n]); !isLegacy { // cells in several fonts may share it
						c.fontBySharedString[n] = font
					}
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
	return func(name string) func([]byte) []byte {
		edit := before(name)
		switch {
		case path.Dir(name) == "xl/worksheets" && edit != nil:
			return func(data []byte) []byte { return c.transcode(edit(data)) }
		case name == "xl/sharedStrings.xml", name == "xl/styles.xml":
			return c.transcode
		}
		return drawingEditor(name, c.decoder)
	}
}

// transcode converts legacy text and font names in sheets, shared strings and styles.
func (c *cellFonts) transcode(data []byte) []byte {
	if !c.hasLegacyFont && !bytes.ContainsFunc(data, func(r rune) bool { return r > 0x7f }) && !bytes.Contains(data, []byte("&#")) {
		return data // a sheet of numbers and shared strings
	}

	editor := &xmlEditor{data: data}
	paragraph := paragraphDecoder{file: c.decoder}
	text := -1
	runFont := ""
	cellFont := ""
	element := ""
	isFormulaString := false

	ok := editor.walk(func(e xmlToken) {
		switch {
		case e.start != nil:
			element = e.start.Name.Local
			switch element {
			case "si":
				text++
				cellFont = c.fontBySharedString[text]
				runFont = ""
			case "c":
				cellFont = c.fontOfCell(e)
				runFont = ""
				isFormulaString = e.attr("t") == "str"
			case "r":
				runFont = ""
			case "rFont", "name":
				runFont = e.attr("val")
				if font, isLegacy := lookupLegacyFont(runFont); isLegacy {
					editor.setAttr(e, "val", font.replacementFont)
				}
			case "numFmt": // may contain a unit, such as "®ång"
				c.decoder.decodeAttribute(editor, e, "formatCode", "")
			}
		case e.endTagName != "":
			element = ""
			if e.endTagName == "si" || e.endTagName == "c" {
				paragraph.flush()
			}
		case element == "t" || (element == "v" && isFormulaString):
			paragraph.addToken(editor, e, cmp.Or(runFont, cellFont))
		case strings.HasSuffix(element, "Header") || strings.HasSuffix(element, "Footer"):
			editor.replace(e.from, e.to, escapeXML(c.transcodeHeader(string(e.text))))
		}
	})
	if !ok {
		return data
	}

	return editor.bytes()
}

// headerPiecePattern matches a formatting code of a header or footer (18.3.1.39), or the text between codes.
var headerPiecePattern = regexp.MustCompile(`(?s)&"([^",]*)[^"]*"|&.?|[^&]+`)

func (c *cellFonts) transcodeHeader(header string) string {
	paragraph := paragraphDecoder{file: c.decoder}
	defaultFont := ""
	if len(c.fontByFormat) > 0 {
		defaultFont = c.fontByFormat[0]
	}

	font := defaultFont
	matches := headerPiecePattern.FindAllStringSubmatch(header, -1)
	pieces := make([]string, len(matches))
	for i, m := range matches {
		pieces[i] = m[0]
		switch {
		case m[0][0] != '&':
			paragraph.add(m[0], font, func(text string) { pieces[i] = text })
		case m[0] == "&L" || m[0] == "&C" || m[0] == "&R":
			paragraph.flush()
			font = defaultFont
		case m[1] != "" && m[1] != "-":
			font = m[1]
			if legacy, isLegacy := lookupLegacyFont(font); isLegacy {
				pieces[i] = strings.Replace(m[0], font, legacy.replacementFont, 1)
			}
		}
	}

	paragraph.flush()
	return strings.Join(pieces, "")
}
