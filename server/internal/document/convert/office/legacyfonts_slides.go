package office

import (
	"archive/zip"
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
	byMaster := slideFontMap{}       // by the master's name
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
		if to = e.attr("Target"); !strings.HasPrefix(to, "/") {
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
	return slideDefaultFonts{named("titleStyle", "majorFont"), named("bodyStyle", "minorFont"), named("otherStyle", "minorFont")}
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

// transcodeSlide converts legacy text and fonts in a slide to Unicode (ECMA-376, Part 1, 21.1.2.3.7) and records the
// fonts in use.
func transcodeSlide(data []byte, t slideDefaultFonts, usedFonts map[string]bool) []byte {
	editor := &xmlEditor{data: data}
	inRun, inText, name, placeholder := false, false, "", ""
	ok := editor.walk(func(e xmlToken) {
		switch {
		case e.start != nil:
			switch e.start.Name.Local {
			case "sp", "graphicFrame":
				placeholder = ""
			case "ph":
				if placeholder = e.attr("type"); placeholder == "" {
					placeholder = "body"
				}
			case "r":
				inRun, name = true, ""
			case "t":
				inText = inRun
			case "latin":
				face := e.attr("typeface")
				font, isLegacy := lookupLegacyFont(face)
				if inRun {
					name = face
				}
				if isLegacy {
					editor.replace(e.from, e.to, strings.Replace(string(data[e.from:e.to]), `"`+escapeXML(face)+`"`, `"`+font.replacementFont+`"`, 1))
				}
			}
		case e.endTagName != "":
			inText = false
			inRun = inRun && e.endTagName != "r"
		case inText:
			face := t.resolve(name, placeholder)
			if strings.TrimSpace(string(e.text)) != "" {
				usedFonts[face] = true
			}
			if font, isLegacy := lookupLegacyFont(face); isLegacy {
				editor.replace(e.from, e.to, escapeXML(font.toUnicode(string(e.text))))
			}
		}
	})
	if !ok {
		return data
	}
	return editor.bytes()
}
