package office

import (
	"archive/zip"
	"strings"
)

// odfStyles holds the fonts that an OpenDocument file's styles give to text (OpenDocument 1.3, part 3, 16.2 and
// 20.277).
type odfStyles struct {
	familyByFontFace map[string]string // font family by font-face name
	fontByStyle      map[string]string // by "family/name" of a style, or by family for default styles
	parentByStyle    map[string]string
}

// readODFStyles reads the styles from styles.xml and content.xml.
func readODFStyles(file string) odfStyles {
	f := odfStyles{familyByFontFace: map[string]string{}, fontByStyle: map[string]string{}, parentByStyle: map[string]string{}}
	z, err := zip.OpenReader(file)
	if err != nil {
		return f
	}
	defer func() { _ = z.Close() }() // read-only

	for _, name := range []string{"styles.xml", "content.xml"} {
		data, _ := readPart(&z.Reader, name)
		f.read(data)
	}

	return f
}

func (f odfStyles) read(data []byte) {
	editor := &xmlEditor{data: data}
	style := ""
	inListStyle := false

	editor.walk(func(e xmlToken) {
		if e.endTagName == "list-style" {
			inListStyle = false
		}
		if e.start == nil {
			return
		}

		switch e.start.Name.Local {
		case "list-style":
			inListStyle = true
		case "font-face":
			f.familyByFontFace[e.attr("name")] = unquoteFamily(e.attr("font-family"))
		case "default-style":
			style = e.attr("family")
		case "style":
			style = e.attr("family") + "/" + e.attr("name")
			if parent := e.attr("parent-style-name"); parent != "" {
				f.parentByStyle[style] = e.attr("family") + "/" + parent
			}
		case "text-properties":
			font := unquoteFamily(e.attr("font-family"))
			if name := e.attr("font-name"); name != "" {
				font = f.familyByFontFace[name]
			}
			if font != "" && style != "" && !inListStyle {
				f.fontByStyle[style] = font
			}
		}
	})
}

// unquoteFamily removes the quotes around a font family such as 'Times New Roman'.
func unquoteFamily(family string) string { return strings.Trim(family, `'" `) }

// fontOfStyle returns the font of a style, following inheritance, or "".
func (f odfStyles) fontOfStyle(family, style string) string {
	style = family + "/" + style
	for range 20 { // guards against inheritance cycles
		if font := f.fontByStyle[style]; font != "" {
			return font
		}
		style = f.parentByStyle[style]
		if style == "" {
			break
		}
	}

	return ""
}

// fontOfElement returns the font of an element, or "" if it inherits from its parent.
func (f odfStyles) fontOfElement(token xmlToken) string {
	families := []string{"graphic", "presentation", "table-cell"}
	switch token.start.Name.Local {
	case "p", "h":
		families = []string{"paragraph"}
	case "span", "a":
		families = []string{"text"}
	}

	for _, a := range token.start.Attr {
		if a.Name.Local != "style-name" {
			continue
		}
		for _, family := range families {
			if font := f.fontOfStyle(family, a.Value); font != "" {
				return font
			}
		}
	}

	return ""
}

// transcode converts text in legacy Vietnamese fonts to Unicode and replaces those fonts, in one XML part of the file.
func (f odfStyles) transcode(data []byte, decoder *textDecoder) []byte {
	editor := &xmlEditor{data: data}
	paragraph := paragraphDecoder{file: decoder}

	defaultFont := f.fontByStyle["paragraph"]
	if defaultFont == "" {
		defaultFont = f.fontByStyle["graphic"]
	}

	fontStack := []string{defaultFont}
	inBody := false // text outside the body holds settings

	ok := editor.walk(func(e xmlToken) {
		switch {
		case e.start != nil:
			font := f.fontOfElement(e)
			if font == "" {
				font = fontStack[len(fontStack)-1]
			}

			fontStack = append(fontStack, font)
			inBody = inBody || e.start.Name.Local == "body" || e.start.Name.Local == "master-styles"
			if name := e.start.Name.Local; name != "span" && name != "a" {
				paragraph.addSeparator()
			}

			for _, a := range e.start.Attr {
				if legacy, isLegacy := lookupLegacyFont(unquoteFamily(a.Value)); isLegacy && a.Name.Local == "font-family" {
					// keep the font-face name, which styles refer to
					before, family, _ := strings.Cut(string(data[e.from:e.to]), "font-family=")
					editor.replace(
						e.from,
						e.to,
						before+"font-family="+strings.Replace(family, unquoteFamily(a.Value), legacy.replacementFont, 1),
					)
				}
			}
		case e.endTagName != "":
			fontStack = fontStack[:max(1, len(fontStack)-1)]
			if e.endTagName == "p" || e.endTagName == "h" {
				paragraph.flush()
			}
		case inBody:
			font := fontStack[len(fontStack)-1]
			if strings.TrimSpace(string(e.text)) != "" {
				decoder.usedFonts[font] = true
			}
			paragraph.addToken(editor, e, font)
		}
	})
	if !ok {
		return data
	}

	return editor.bytes()
}
