package office

import (
	"archive/zip"
	"path"
	"slices"
	"strconv"
)

// cellFonts records the fonts of a workbook's texts. A cell refers to a format, and the format to a font. Shared
// strings are stored apart from their cells (ECMA-376, Part 1, 18.8 and 18.4).
type cellFonts struct {
	formats       []string       // font by format index
	sharedStrings map[int]string // font by shared string index
	hasLegacy     bool           // some format uses a legacy font
}

// scanCellFonts scans a workbook and records the fonts in use. It returns nil if no format has a legacy or missing
// font.
func (r *conversion) scanCellFonts() *cellFonts {
	z, err := zip.OpenReader(r.file())
	if err != nil {
		return nil
	}
	defer func() { _ = z.Close() }() // read-only
	data, _ := readPart(&z.Reader, "xl/styles.xml")
	c := &cellFonts{sharedStrings: map[int]string{}}
	c.parseStyles(data)
	if !c.hasLegacy && !slices.ContainsFunc(c.formats, r.c.isFontMissing) {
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
		m := &xmlEditor{data: data}
		font, shared, value := "", false, false
		m.walk(func(e xmlToken) {
			switch {
			case e.start != nil && e.start.Name.Local == "c":
				font, shared = c.font(e), e.attr("t") == "s"
			case e.start != nil:
				value = e.start.Name.Local == "v" || e.start.Name.Local == "t"
			case e.end != "":
				value = false
			case value:
				r.fonts[font] = true
				if n, err := strconv.Atoi(string(e.text)); err == nil && shared {
					c.sharedStrings[n] = font
				}
			}
		})
	}
	return c
}

// parseStyles reads the font of each cell format.
func (c *cellFonts) parseStyles(data []byte) {
	m := &xmlEditor{data: data}
	var fonts []string
	in := ""
	m.walk(func(e xmlToken) {
		if e.start == nil {
			return
		}
		switch name := e.start.Name.Local; name {
		case "fonts", "cellStyleXfs", "cellXfs", "dxfs", "cellStyles":
			in = name
		case "font":
			if in == "fonts" {
				fonts = append(fonts, "")
			}
		case "name":
			if in == "fonts" && len(fonts) > 0 {
				fonts[len(fonts)-1] = e.attr("val")
				_, is := lookupLegacyFont(e.attr("val"))
				c.hasLegacy = c.hasLegacy || is
			}
		case "xf":
			if in == "cellXfs" {
				n, _ := strconv.Atoi(e.attr("fontId")) // defaults to 0
				font := ""
				if n >= 0 && n < len(fonts) {
					font = fonts[n]
				}
				c.formats = append(c.formats, font)
			}
		}
	})
}

func (c *cellFonts) font(cell xmlToken) string {
	n, _ := strconv.Atoi(cell.attr("s")) // defaults to 0
	if n < 0 || n >= len(c.formats) {
		return ""
	}
	return c.formats[n]
}

// wrapEditors adds legacy font conversion after the edits selected by before.
func (c *cellFonts) wrapEditors(before func(string) func([]byte) []byte) func(string) func([]byte) []byte {
	if c == nil || !c.hasLegacy {
		return before
	}
	return func(name string) func([]byte) []byte {
		edit := before(name)
		switch {
		case path.Dir(name) == "xl/worksheets" && edit != nil:
			return func(data []byte) []byte { return c.translate(edit(data)) }
		case name == "xl/sharedStrings.xml", name == "xl/styles.xml":
			return c.translate
		}
		return edit
	}
}

// translate converts legacy text and font names in sheets (inline strings), shared strings and styles.
func (c *cellFonts) translate(data []byte) []byte {
	m := &xmlEditor{data: data}
	text, own, cell, in, written := -1, "", "", "", false
	ok := m.walk(func(e xmlToken) {
		switch {
		case e.start != nil:
			in = e.start.Name.Local
			switch in {
			case "si":
				text++
				cell, own = c.sharedStrings[text], ""
			case "c":
				cell, own = c.font(e), ""
				written = e.attr("t") == "str"
			case "r":
				own = ""
			case "rFont", "name":
				own = e.attr("val")
				if font, old := lookupLegacyFont(own); old {
					m.replace(e.from, e.to, "<"+m.prefix(e)+in+` val="`+font.replacement+`"/>`)
				}
			}
		case e.end != "":
			in = ""
		case in == "t" || in == "v" && written:
			name := own
			if name == "" {
				name = cell
			}
			if font, old := lookupLegacyFont(name); old {
				m.replace(e.from, e.to, escapeXML(font.toUnicode(string(e.text))))
			}
		}
	})
	if !ok {
		return data
	}
	return m.bytes()
}
