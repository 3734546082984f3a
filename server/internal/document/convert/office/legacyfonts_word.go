package office

import (
	"archive/zip"
	"path"
	"strings"
)

// wordStyles holds the fonts that a Word document's styles give to text without its own font (ECMA-376, Part 1, 17.7).
type wordStyles struct {
	fonts            map[string]string // by style ID; "" is the document default
	basedOn          map[string]string
	defaultParagraph string // ID of the default paragraph style
}

// fontOf returns the font of a style, following inheritance, or "".
func (s wordStyles) fontOf(style string) string {
	for range 20 { // guards against inheritance cycles
		if style == "" {
			break
		}
		if font := s.fonts[style]; font != "" {
			return font
		}
		style = s.basedOn[style]
	}
	return ""
}

// highANSIFont returns the font that an rFonts element sets for characters above 127. It returns "-" for a theme font,
// which is never a legacy font.
func highANSIFont(e xmlToken) string {
	if e.attr("hAnsiTheme") != "" {
		return "-"
	}
	if font := e.attr("hAnsi"); font != "" {
		return font
	}
	return e.attr("ascii")
}

// readWordStyles reads the styles of a DOCX file.
func readWordStyles(file string) wordStyles {
	s := wordStyles{fonts: map[string]string{}, basedOn: map[string]string{}}
	z, err := zip.OpenReader(file)
	if err != nil {
		return s
	}
	defer func() { _ = z.Close() }() // read-only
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
				s.defaultParagraph = current
			}
		case "basedOn":
			s.basedOn[current] = e.attr("val")
		case "rFonts":
			if s.fonts[current] == "" {
				s.fonts[current] = highANSIFont(e)
			}
		}
	})
	return s
}

// textRun is the style context of the current paragraph and run.
type textRun struct {
	paragraph, style, font string
	inRun                  bool
}

// wordTranscoder converts legacy text and fonts in a Word part to Unicode.
type wordTranscoder struct {
	xmlEditor
	styles wordStyles
	used   map[string]bool
	runs   []textRun // a stack, because text boxes nest inside runs
	inText bool
}

// transcodeWord returns an edit that converts legacy text in a Word part to Unicode and records the fonts in use.
func transcodeWord(s wordStyles, used map[string]bool) func([]byte) []byte {
	return func(data []byte) []byte {
		t := &wordTranscoder{xmlEditor: xmlEditor{data: data}, styles: s, used: used, runs: []textRun{{}}}
		if !t.walk(t.visit) {
			return data
		}
		return t.bytes()
	}
}

func (t *wordTranscoder) visit(e xmlToken) {
	current := &t.runs[len(t.runs)-1]
	switch {
	case e.start != nil:
		t.onStart(e, current)
	case e.end == "p" && len(t.runs) > 1:
		t.runs = t.runs[:len(t.runs)-1]
	case e.end == "r":
		current.inRun = false
	case e.end != "":
		t.inText = false
	case t.inText && len(e.text) > 0:
		name := t.font(*current)
		t.used[name] = true
		if font, isLegacy := lookupLegacyFont(name); isLegacy {
			t.replace(e.from, e.to, escapeXML(font.toUnicode(string(e.text))))
		}
	}
}

func (t *wordTranscoder) onStart(e xmlToken, current *textRun) {
	switch e.start.Name.Local {
	case "p":
		t.runs = append(t.runs, textRun{paragraph: t.styles.defaultParagraph})
	case "pStyle":
		current.paragraph = e.attr("val")
	case "r":
		current.inRun, current.style, current.font = true, "", ""
	case "rStyle":
		current.style = e.attr("val")
	case "rFonts":
		if current.inRun && current.font == "" {
			current.font = highANSIFont(e)
		}
		t.replaceLegacyFontNames(e)
	case "t":
		t.inText = true
	case "softHyphen": // TCVN3 encodes ư as the soft hyphen
		if font, isLegacy := lookupLegacyFont(t.font(*current)); isLegacy && font.toUnicode("\u00ad") != "\u00ad" {
			t.replace(e.from, e.to, "<"+t.prefix(e)+"t>"+font.toUnicode("\u00ad")+"</"+t.prefix(e)+"t>")
		}
	}
}

func (t *wordTranscoder) font(r textRun) string {
	for _, font := range []string{r.font, t.styles.fontOf(r.style), t.styles.fontOf(r.paragraph), t.styles.fonts[""]} {
		if font != "" {
			return font
		}
	}
	return ""
}

// replaceLegacyFontNames replaces legacy font names in a start tag.
func (t *wordTranscoder) replaceLegacyFontNames(e xmlToken) {
	tag := string(t.data[e.from:e.to])
	for _, a := range e.start.Attr {
		if font, isLegacy := lookupLegacyFont(a.Value); isLegacy {
			tag = strings.ReplaceAll(tag, `"`+escapeXML(a.Value)+`"`, `"`+font.replacement+`"`)
		}
	}
	if tag != string(t.data[e.from:e.to]) {
		t.replace(e.from, e.to, tag)
	}
}

// wordEditors applies editWord and then the legacy font conversion.
func wordEditors(s wordStyles, used map[string]bool) func(name string) func([]byte) []byte {
	translate := transcodeWord(s, used)
	return func(name string) func([]byte) []byte {
		edit := editWord(name)
		if path.Dir(name) != "word" || path.Ext(name) != ".xml" || edit == nil {
			return edit
		}
		return func(data []byte) []byte { return translate(edit(data)) }
	}
}
