package office

import (
	"archive/zip"
	"cmp"
	"path"
	"strconv"
	"strings"
)

// wordStyles contains the fonts that the styles of a Word document define. These fonts apply to text that does not set
// a font directly (ECMA-376, Part 1, 17.7).
type wordStyles struct {
	fontByStyle           map[string]string // by style ID; "" is the document default
	parentByStyle         map[string]string
	themeFonts            map[string]string // see readThemeFonts
	defaultParagraphStyle string            // ID of the default paragraph style
}

// fontOf returns the font of a style, following inheritance, or "".
func (s wordStyles) fontOf(style string) string {
	for range 20 { // guards against inheritance cycles
		if style == "" {
			break
		}
		if font := s.fontByStyle[style]; font != "" {
			return font
		}
		style = s.parentByStyle[style]
	}

	return ""
}

// highANSIFont returns the font that an rFonts element sets for characters above 127. It returns "+major" or "+minor"
// for a theme font, which is never a legacy font.
func highANSIFont(token xmlToken) string {
	if theme := token.attr("hAnsiTheme"); theme != "" {
		return "+" + theme[:min(len(theme), len("major"))]
	}
	if font := token.attr("hAnsi"); font != "" {
		return font
	}
	return token.attr("ascii")
}

// readWordStyles reads the styles of a DOCX file.
func readWordStyles(file string) wordStyles {
	s := wordStyles{fontByStyle: map[string]string{}, parentByStyle: map[string]string{}}
	z, err := zip.OpenReader(file)
	if err != nil {
		return s
	}
	defer func() { _ = z.Close() }() // read-only

	s.themeFonts = readThemeFonts(&z.Reader)
	data, _ := readPart(&z.Reader, "word/styles.xml")
	editor := &xmlEditor{data: data}
	current := ""

	editor.walk(func(e xmlToken) {
		if e.start == nil {
			return
		}

		switch e.start.Name.Local {
		case "style":
			current = e.attr("styleId")
			if value := e.attr("default"); e.attr("type") == "paragraph" && (value == "1" || value == "true") {
				s.defaultParagraphStyle = current
			}
		case "basedOn":
			s.parentByStyle[current] = e.attr("val")
		case "rFonts":
			if s.fontByStyle[current] == "" {
				s.fontByStyle[current] = highANSIFont(e)
			}
		}
	})

	return s
}

// runStyleContext holds the styles and the font of the current paragraph and text run.
type runStyleContext struct {
	paragraph, style, font string
	inRun                  bool
}

// wordTranscoder converts legacy text and fonts in a Word part to Unicode.
type wordTranscoder struct {
	xmlEditor
	styles        wordStyles
	paragraph     paragraphDecoder
	listLabel     xmlToken // the lvlText element of the current list level, which precedes the level's font
	listFont      string
	runs          []runStyleContext // a stack, because text boxes nest inside runs
	inTextElement bool
}

// transcodeWord returns an edit that converts legacy text in a Word part to Unicode and records the fonts in use.
func transcodeWord(s wordStyles, decoder *textDecoder) func([]byte) []byte {
	return func(data []byte) []byte {
		t := &wordTranscoder{
			xmlEditor: xmlEditor{data: data},
			styles:    s,
			paragraph: paragraphDecoder{file: decoder},
			runs:      []runStyleContext{{}},
		}
		if !t.walk(t.visit) {
			return data
		}
		return t.bytes()
	}
}

func (t *wordTranscoder) visit(token xmlToken) {
	current := &t.runs[len(t.runs)-1]
	switch {
	case token.start != nil:
		t.onStart(token, current)
	case token.endTagName == "p" && len(t.runs) > 1:
		t.runs = t.runs[:len(t.runs)-1]
		t.paragraph.flush()
	case token.endTagName == "lvl" && t.listLabel.start != nil:
		t.paragraph.file.decodeAttribute(&t.xmlEditor, t.listLabel, "val", cmp.Or(t.listFont, t.font(runStyleContext{
			paragraph: t.styles.defaultParagraphStyle,
		})))
	case token.endTagName == "r":
		current.inRun = false
	case token.endTagName != "":
		t.inTextElement = false
	case t.inTextElement && len(token.text) > 0:
		name := t.font(*current)
		t.paragraph.addToken(&t.xmlEditor, token, name)
		if role, isTheme := strings.CutPrefix(name, "+"); isTheme {
			name = t.styles.themeFonts[role]
		}
		if strings.TrimSpace(string(token.text)) != "" {
			t.paragraph.file.usedFonts[name] = true
		}
	}
}

func (t *wordTranscoder) onStart(token xmlToken, current *runStyleContext) {
	switch token.start.Name.Local {
	case "p":
		t.paragraph.addSeparator()
		t.runs = append(t.runs, runStyleContext{paragraph: t.styles.defaultParagraphStyle})
	case "pStyle":
		current.paragraph = token.attr("val")
	case "r":
		current.inRun = true
		current.style = ""
		current.font = ""
	case "rStyle":
		current.style = token.attr("val")
	case "rFonts":
		if current.inRun && current.font == "" {
			current.font = highANSIFont(token)
		}
		t.listFont = highANSIFont(token)
		t.replaceLegacyFontNames(token)
	case "lvl":
		t.listLabel = xmlToken{}
		t.listFont = ""
	case "lvlText":
		t.listLabel = token
	case "textpath": // WordArt
		_, family, _ := strings.Cut(token.attr("style"), "font-family:")
		family, _, _ = strings.Cut(family, ";")
		t.paragraph.file.decodeAttribute(&t.xmlEditor, token, "string", unquoteFamily(family))
	case "tab", "br", "cr", "noBreakHyphen":
		t.paragraph.addSeparator()
	case "sym":
		code, err := strconv.ParseUint(token.attr("char"), 16, 16)
		if _, isLegacy := lookupLegacyFont(token.attr("font")); isLegacy && err == nil {
			t.addCharacterElement(token, rune(code), token.attr("font"))
		}
	case "t":
		t.inTextElement = true
	case "softHyphen": // TCVN3 encodes ư as the soft hyphen
		t.addCharacterElement(token, '\u00ad', t.font(*current))
	}
}

// addCharacterElement adds an empty element that stands for one character. If the character is converted, the element
// becomes text.
func (t *wordTranscoder) addCharacterElement(token xmlToken, char rune, font string) {
	if t.data[token.to-2] != '/' {
		return
	}
	t.paragraph.add(string(char), font, func(text string) {
		t.replace(token.from, token.to, "<"+t.namespacePrefix(token)+"t>"+escapeXML(text)+"</"+t.namespacePrefix(token)+"t>")
	})
}

func (t *wordTranscoder) font(r runStyleContext) string {
	for _, font := range []string{r.font, t.styles.fontOf(r.style), t.styles.fontOf(r.paragraph), t.styles.fontByStyle[""]} {
		if font != "" {
			return font
		}
	}
	return ""
}

// replaceLegacyFontNames replaces legacy font names in a start tag.
func (t *wordTranscoder) replaceLegacyFontNames(token xmlToken) {
	tag := string(t.data[token.from:token.to])
	for _, a := range token.start.Attr {
		if font, isLegacy := lookupLegacyFont(a.Value); isLegacy {
			tag = strings.ReplaceAll(tag, `"`+escapeXML(a.Value)+`"`, `"`+font.replacementFont+`"`)
		}
	}

	if tag != string(t.data[token.from:token.to]) {
		t.replace(token.from, token.to, tag)
	}
}

// wordEditors returns a function that selects the edit for each part of a Word file. The edits keep the parts as the
// author saw them: fields keep their stored text, tracked deletions are hidden, and legacy text becomes Unicode.
func wordEditors(s wordStyles, name fileNameField, decoder *textDecoder) func(part string) func([]byte) []byte {
	transcode := transcodeWord(s, decoder)
	return func(part string) func([]byte) []byte {
		switch {
		case part == "word/settings.xml":
			return hideTrackedDeletions
		case path.Dir(part) == "word/theme":
			return setThemeFonts(s.themeFonts)
		case path.Dir(part) == "word" && path.Ext(part) == ".xml":
			return func(data []byte) []byte {
				data = unwrapContentControls(data)
				data = showWebHiddenText(data)
				data = convertWordFieldsToText(data, name)
				return transcode(data)
			}
		}

		return drawingEditor(part, decoder)
	}
}
