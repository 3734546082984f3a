package office

import (
	"archive/zip"
	"strings"
)

// odfStyles holds the fonts that an OpenDocument file's styles give to text (OpenDocument 1.3, part 3, 16.2 and
// 20.277).
type odfStyles struct {
	declared map[string]string // font family by font-face name
	fonts    map[string]string // by "family/name" of a style, or by family for default styles
	parents  map[string]string
}

// readODFStyles reads the styles from styles.xml and content.xml.
func readODFStyles(file string) odfStyles {
	f := odfStyles{declared: map[string]string{}, fonts: map[string]string{}, parents: map[string]string{}}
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
	m := &xmlEditor{data: data}
	now, bullets := "", false
	m.walk(func(e xmlToken) {
		if e.end == "list-style" {
			bullets = false
		}
		if e.start == nil {
			return
		}
		switch e.start.Name.Local {
		case "list-style":
			bullets = true
		case "font-face":
			f.declared[e.attr("name")] = unquoteFamily(e.attr("font-family"))
		case "default-style":
			now = e.attr("family")
		case "style":
			now = e.attr("family") + "/" + e.attr("name")
			if parent := e.attr("parent-style-name"); parent != "" {
				f.parents[now] = e.attr("family") + "/" + parent
			}
		case "text-properties":
			font := unquoteFamily(e.attr("font-family"))
			if name := e.attr("font-name"); name != "" {
				font = f.declared[name]
			}
			if font != "" && now != "" && !bullets {
				f.fonts[now] = font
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
		if font := f.fonts[style]; font != "" {
			return font
		}
		if style = f.parents[style]; style == "" {
			break
		}
	}
	return ""
}

// fontOfElement returns the font of an element, or "" if it inherits from its parent.
func (f odfStyles) fontOfElement(e xmlToken) string {
	families := []string{"graphic", "presentation", "table-cell"}
	switch e.start.Name.Local {
	case "p", "h":
		families = []string{"paragraph"}
	case "span", "a":
		families = []string{"text"}
	}
	for _, a := range e.start.Attr {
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

// translate converts legacy text and fonts in a part to Unicode and records the fonts in use.
func (f odfStyles) translate(data []byte, used map[string]bool) []byte {
	m := &xmlEditor{data: data}
	first := f.fonts["paragraph"]
	if first == "" {
		first = f.fonts["graphic"]
	}
	around := []string{first}
	body := false // text outside the body holds settings
	ok := m.walk(func(e xmlToken) {
		switch {
		case e.start != nil:
			font := f.fontOfElement(e)
			if font == "" {
				font = around[len(around)-1]
			}
			around = append(around, font)
			body = body || e.start.Name.Local == "body" || e.start.Name.Local == "master-styles"
			for _, a := range e.start.Attr {
				if old, is := lookupLegacyFont(unquoteFamily(a.Value)); is && a.Name.Local == "font-family" {
					before, family, _ := strings.Cut(string(data[e.from:e.to]), "font-family=") // keep the font-face name, which styles refer to
					m.replace(e.from, e.to, before+"font-family="+strings.Replace(family, unquoteFamily(a.Value), old.replacement, 1))
				}
			}
		case e.end != "":
			around = around[:max(1, len(around)-1)]
		case body && strings.TrimSpace(string(e.text)) != "":
			font := around[len(around)-1]
			used[font] = true
			if old, is := lookupLegacyFont(font); is {
				m.replace(e.from, e.to, escapeXML(old.toUnicode(string(e.text))))
			}
		}
	})
	if !ok {
		return data
	}
	return m.bytes()
}
