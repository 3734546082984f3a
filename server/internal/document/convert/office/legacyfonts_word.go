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
	m := &xmlEditor{data: data}
	now := ""
	m.walk(func(e xmlToken) {
		if e.start == nil {
			return
		}
		switch e.start.Name.Local {
		case "style":
			now = e.attr("styleId")
			if value := e.attr("default"); e.attr("type") == "paragraph" && (value == "1" || value == "true") {
				s.defaultParagraph = now
			}
		case "basedOn":
			s.basedOn[now] = e.attr("val")
		case "rFonts":
			if s.fonts[now] == "" {
				s.fonts[now] = highANSIFont(e)
			}
		}
	})
	return s
}

// textRun is the style context of the current paragraph and run.
type textRun struct {
	paragraph, style, font string
	in                     bool
}

// wordTranscoder converts legacy text and fonts in a Word part to Unicode.
type wordTranscoder struct {
	xmlEditor
	styles wordStyles
	used   map[string]bool
	runs   []textRun // a stack, because text boxes nest inside runs
	text   bool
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
	now := &t.runs[len(t.runs)-1]
	switch {
	case e.start != nil:
		t.onStart(e, now)
	case e.end == "p" && len(t.runs) > 1:
		t.runs = t.runs[:len(t.runs)-1]
	case e.end == "r":
		now.in = false
	case e.end != "":
		t.text = false
	case t.text && len(e.text) > 0:
		name := t.font(*now)
		t.used[name] = true
		if font, old := lookupLegacyFont(name); old {
			t.replace(e.from, e.to, escapeXML(font.toUnicode(string(e.text))))
		}
	}
}

func (t *wordTranscoder) onStart(e xmlToken, now *textRun) {
	switch e.start.Name.Local {
	case "p":
		t.runs = append(t.runs, textRun{paragraph: t.styles.defaultParagraph})
	case "pStyle":
		now.paragraph = e.attr("val")
	case "r":
		now.in, now.style, now.font = true, "", ""
	case "rStyle":
		now.style = e.attr("val")
	case "rFonts":
		if now.in && now.font == "" {
			now.font = highANSIFont(e)
		}
		t.replaceLegacyFontNames(e)
	case "t":
		t.text = true
	case "softHyphen": // TCVN3 encodes ư as the soft hyphen
		if font, old := lookupLegacyFont(t.font(*now)); old && font.toUnicode("\u00ad") != "\u00ad" {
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
		if font, old := lookupLegacyFont(a.Value); old {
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
