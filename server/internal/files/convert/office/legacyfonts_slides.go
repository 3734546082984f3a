package office

import (
	"archive/zip"
	"cmp"
	"path"
	"strings"
)

// slideDefaultFonts holds the default fonts of a slide's text. Fonts set by an individual layout are ignored.
type slideDefaultFonts struct{ title, text, other string }

// slideFontMap maps slide part names to their default fonts.
type slideFontMap map[string]slideDefaultFonts

// readSlideFonts follows each slide to its layout, master and theme (ECMA-376, Part 1, 13.3 and 20.1.4.1).
func readSlideFonts(file string) slideFontMap {
	out := slideFontMap{}
	z, err := zip.OpenReader(file)
	if err != nil {
		return out
	}
	defer func() { _ = z.Close() }() // read-only

	byMaster := slideFontMap{} // by the master's name
	for _, f := range z.File {
		if path.Dir(f.Name) != "ppt/slides" {
			continue
		}
		master := findLinkedArchivePart(&z.Reader, findLinkedArchivePart(&z.Reader, f.Name, "slideLayout"), "slideMaster")
		if _, seen := byMaster[master]; !seen {
			byMaster[master] = readMasterFonts(&z.Reader, master)
		}
		out[f.Name] = byMaster[master]
	}

	return out
}

// findLinkedArchivePart returns the name of the archive part that another part (from) links to with a relationship of
// type relType. It returns "" if there is no such link.
func findLinkedArchivePart(z *zip.Reader, from, relType string) (to string) {
	data, _ := readPart(z, path.Join(path.Dir(from), "_rels", path.Base(from)+".rels"))
	editor := &xmlEditor{data: data}
	editor.walk(func(e xmlToken) {
		if e.start == nil || e.start.Name.Local != "Relationship" || path.Base(e.attr("Type")) != relType {
			return
		}
		to = e.attr("Target")
		if !strings.HasPrefix(to, "/") {
			to = path.Join(path.Dir(from), to)
		}
		to = strings.TrimPrefix(to, "/")
	})

	return to
}

// readMasterFonts reads the title, body and other fonts of a slide master.
func readMasterFonts(z *zip.Reader, master string) slideDefaultFonts {
	faces := map[string]string{} // from the theme, then from the master's styles
	read := func(name string, in ...string) {
		data, _ := readPart(z, name)
		editor := &xmlEditor{data: data}
		section := ""

		editor.walk(func(e xmlToken) {
			if e.start == nil {
				return
			}

			for _, candidate := range in {
				if e.start.Name.Local == candidate {
					section = candidate
				}
			}

			if e.start.Name.Local == "latin" && section != "" && faces[section] == "" {
				faces[section] = e.attr("typeface")
			}
		})
	}

	read(findLinkedArchivePart(z, master, "theme"), "majorFont", "minorFont")
	read(master, "titleStyle", "bodyStyle", "otherStyle")
	named := func(style, fallback string) string {
		switch face := faces[style]; face {
		case "+mj-lt":
			return faces["majorFont"]
		case "+mn-lt":
			return faces["minorFont"]
		case "":
			return faces[fallback]
		default:
			return face
		}
	}

	return slideDefaultFonts{
		title: named("titleStyle", "majorFont"),
		text:  named("bodyStyle", "minorFont"),
		other: named("otherStyle", "minorFont"),
	}
}

// resolve returns the font for text, given its explicit font name and placeholder type.
func (t slideDefaultFonts) resolve(named, placeholder string) string {
	switch {
	case named == "+mj-lt":
		return t.title
	case named == "+mn-lt":
		return t.text
	case named != "":
		return named
	case placeholder == "title" || placeholder == "ctrTitle":
		return t.title
	case placeholder != "":
		return t.text
	}

	return t.other
}

// drawingEditor returns the edit for a chart, a SmartArt diagram or the shapes of a sheet, or nil for other parts.
func drawingEditor(part string, decoder *textDecoder) func([]byte) []byte {
	folder := path.Base(path.Dir(part))
	holdsDrawings := folder == "charts" || folder == "diagrams" || folder == "drawings"
	if path.Ext(part) != ".xml" || !holdsDrawings {
		return nil
	}

	return func(data []byte) []byte {
		return transcodeDrawing(data, slideDefaultFonts{}, decoder, map[string]bool{})
	}
}

// drawingTranscoder converts legacy text and fonts in DrawingML to Unicode (ECMA-376, Part 1, 21.1.2.3.7).
type drawingTranscoder struct {
	xmlEditor
	defaults                        slideDefaultFonts
	paragraph                       paragraphDecoder
	usedFonts                       map[string]bool
	inRun, inText, hasSymbols       bool
	runFont, shapeFont, placeholder string
}

// transcodeDrawing converts a slide or drawing, and adds the fonts of its text to usedFonts.
func transcodeDrawing(data []byte, defaults slideDefaultFonts, decoder *textDecoder, usedFonts map[string]bool) []byte {
	t := &drawingTranscoder{
		xmlEditor: xmlEditor{data: data},
		defaults:  defaults,
		paragraph: paragraphDecoder{file: decoder},
		usedFonts: usedFonts,
	}
	if !t.walk(t.visit) {
		return data
	}

	return t.bytes()
}

func (t *drawingTranscoder) visit(e xmlToken) {
	switch {
	case e.start != nil:
		t.onStart(e)
	case e.endTagName != "":
		t.inText = false
		t.inRun = t.inRun && e.endTagName != "r"
		if e.endTagName == "p" || e.endTagName == "v" {
			t.paragraph.flush()
		}
	case t.inText:
		font := t.defaults.resolve(cmp.Or(t.runFont, t.shapeFont), t.placeholder)
		if strings.TrimSpace(string(e.text)) != "" {
			t.usedFonts[font] = true
		}
		if t.hasSymbols {
			t.addSymbols(e, font)
		} else {
			t.paragraph.addToken(&t.xmlEditor, e, font)
		}
	}
}

// addSymbols adds the text of a run that uses the Symbol font, for all its characters or beside the given font.
func (t *drawingTranscoder) addSymbols(e xmlToken, font string) {
	text := decodeSymbols(string(e.text), font == symbolFont)
	edit := len(t.edits)
	if text == decodeSymbols(string(e.text), true) {
		font = symbolFont // so that × is not taken for a legacy letter
	}
	t.replace(e.from, e.to, escapeXML(text))
	t.paragraph.add(text, font, func(text string) { t.edits[edit].text = escapeXML(text) })
}

func (t *drawingTranscoder) onStart(e xmlToken) {
	switch e.start.Name.Local {
	case "sp", "graphicFrame", "tx":
		t.placeholder = ""
		t.shapeFont = ""
	case "ph":
		t.placeholder = cmp.Or(e.attr("type"), "body")
	case "r":
		t.inRun = true
		t.runFont = ""
		t.hasSymbols = false
	case "br":
		t.paragraph.addSeparator()
	case "t":
		t.inText = t.inRun
	case "v": // a label of a chart
		t.inText = true
		t.runFont = ""
		t.shapeFont = ""
		t.hasSymbols = false
	case "sym":
		t.hasSymbols = t.hasSymbols || (t.inRun && e.attr("typeface") == symbolFont)
	case "latin":
		face := e.attr("typeface")
		font, isLegacy := lookupLegacyFont(face)
		if t.inRun {
			t.runFont = face
		} else if isLegacy {
			t.shapeFont = face
		}

		if isLegacy {
			t.setAttr(e, "typeface", font.replacementFont)
		} else if t.inRun && face == symbolFont {
			t.hasSymbols = true
			t.setAttr(e, "typeface", "Times New Roman")
		}
	}
}
