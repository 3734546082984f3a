package office

import (
	"archive/zip"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"phonghop/assets/fonts"
)

// fontconfigTemplate is a fontconfig file that replaces common office fonts with the bundled fonts and reuses the
// system's font cache. It excludes metric-compatible free fonts that lack Vietnamese glyphs. With such a font, the
// missing letters of a word would be drawn in a second font. Any other missing font becomes Tinos, because official
// documents are set in Times New Roman (Decree 30/2020, annex I).
const fontconfigTemplate = `<?xml version="1.0"?>
<!DOCTYPE fontconfig SYSTEM "urn:fontconfig:fonts.dtd">
<fontconfig>
<dir>%s</dir><dir>/usr/share/fonts</dir><dir>/usr/local/share/fonts</dir><cachedir>%s</cachedir><cachedir>/var/cache/fontconfig</cachedir>
<selectfont><rejectfont>
<pattern><patelt name="family"><string>Liberation Serif</string></patelt></pattern>
<pattern><patelt name="family"><string>Liberation Sans</string></patelt></pattern>
<pattern><patelt name="family"><string>Caladea</string></patelt></pattern>
</rejectfont></selectfont>
%s<match><edit name="family" mode="append_last" binding="weak"><string>Tinos</string></edit></match>
</fontconfig>
`

// fontAliases maps a font family that a document may use to the fonts that replace it, in order of preference. They have the
// same metrics, or nearly.
var fontAliases = map[string][]string{
	"Times New Roman":  {"Tinos"},
	"Liberation Serif": {"Tinos"},
	"Times":            {"Tinos"},
	"serif":            {"Tinos"},
	"Cambria":          {"Tinos"},
	"Caladea":          {"Tinos"},
	"TimesNewRomanPS":  {"Tinos"},
	"Times-Roman":      {"Tinos"},
	"Arial":            {"Arimo"},
	"Liberation Sans":  {"Arimo"},
	"Helvetica":        {"Arimo"},
	"sans-serif":       {"Arimo"},
	"Calibri":          {"Carlito", "Arimo"},
	"Calibri Light":    {"Carlito", "Arimo"},
}

// similarFonts is like fontAliases for replacements that only look alike, so the uploader is warned.
var similarFonts = map[string][]string{
	"Tahoma": {"Arimo"}, "Verdana": {"Arimo"}, "Segoe UI": {"Arimo"}, "Aptos": {"Arimo"}, "Roboto": {"Arimo"}, "Open Sans": {"Arimo"},
	"Arial Narrow": {"Arimo"}, "Arial Unicode MS": {"Arimo"}, "Courier New": {"DejaVu Sans Mono"}, "Consolas": {"DejaVu Sans Mono"},
	"monospace": {"DejaVu Sans Mono"},
}

// fontNameSuffixes follow a family's name where a file names one of its faces, such as "Times New Roman Bold", or has the
// PostScript name from a PDF, or the label of a theme font.
var fontNameSuffixes = []string{"", "MT", "Regular", "Bold", "Italic", "BoldItalic", "-Bold", "-Italic", "-BoldItalic",
	"-BoldMT", "-ItalicMT", "-BoldItalicMT", ",Bold", ",Italic", ",BoldItalic", "(Body)", "(Headings)"}

// fontKey returns a family's name as fontconfig compares it.
func fontKey(name string) string { return strings.ToLower(strings.ReplaceAll(name, " ", "")) }

// hasMetricAlias reports whether fontAliases replaces a font or one of its faces.
func hasMetricAlias(font string) bool {
	for family := range fontAliases {
		if suffix, ok := strings.CutPrefix(fontKey(font), fontKey(family)); ok &&
			slices.ContainsFunc(fontNameSuffixes, func(s string) bool { return fontKey(s) == suffix }) {
			return true
		}
	}
	return false
}

func writeFonts(dir string) error {
	for name, data := range map[string][]byte{
		"Tinos-Regular.ttf":    fonts.TinosRegular,
		"Tinos-Bold.ttf":       fonts.TinosBold,
		"Tinos-Italic.ttf":     fonts.TinosItalic,
		"Tinos-BoldItalic.ttf": fonts.TinosBoldItalic,
		"Arimo-Regular.ttf":    fonts.ArimoRegular,
		"Arimo-Bold.ttf":       fonts.ArimoBold,
		"Arimo-Italic.ttf":     fonts.ArimoItalic,
		"Arimo-BoldItalic.ttf": fonts.ArimoBoldItalic,
	} {
		if err := writeFile(filepath.Join(dir, name), data); err != nil {
			return err
		}
	}

	var rules strings.Builder
	for _, family := range slices.Sorted(maps.Keys(fontAliases)) {
		for _, suffix := range fontNameSuffixes {
			rules.WriteString(aliasRule(family, suffix, fontAliases[family]))
		}
	}

	for _, family := range slices.Sorted(maps.Keys(similarFonts)) {
		rules.WriteString(aliasRule(family, "", similarFonts[family]))
	}

	return writeFile(
		filepath.Join(dir, "fonts.conf"),
		fmt.Appendf(nil, fontconfigTemplate, escapeXML(dir), escapeXML(filepath.Join(dir, "cache")), &rules),
	)
}

// aliasRule returns the fontconfig rule for one name. A face that is bold or italic by its name stays so.
func aliasRule(family, suffix string, replacements []string) string {
	edits := `<edit name="family" mode="append" binding="same"><string>` +
		strings.Join(replacements, "</string><string>") + "</string></edit>"
	if strings.Contains(suffix, "Bold") {
		edits += `<edit name="weight" mode="assign"><const>bold</const></edit>`
	}
	if strings.Contains(suffix, "Italic") {
		edits += `<edit name="slant" mode="assign"><const>italic</const></edit>`
	}

	return `<match><test name="family" ignore-blanks="true"><string>` + family + suffix + "</string></test>" + edits + "</match>\n"
}

// readThemeFonts returns the fonts of a Word file's theme, by "major" and "minor". If its theme language is Vietnamese, Word
// uses the theme's entries for that script (ECMA-376, Part 1, 17.15.1.88), and LibreOffice the Latin ones.
func readThemeFonts(z *zip.Reader) map[string]string {
	out := map[string]string{}
	isVietnamese := false
	role := ""
	visitElements(z, "word/settings.xml", func(name string, e xmlToken) {
		isVietnamese = isVietnamese || (name == "themeFontLang" && hasAnyPrefix(e.attr("val"), "vi"))
	})

	visitElements(z, findLinkedArchivePart(z, "word/document.xml", "theme"), func(name string, e xmlToken) {
		switch face := e.attr("typeface"); {
		case name == "majorFont", name == "minorFont":
			role = strings.TrimSuffix(name, "Font")
		case name == "latin" && out[role] == "", name == "font" && isVietnamese && e.attr("script") == "Viet" && face != "":
			out[role] = face
		}
	})

	return out
}

// setThemeFonts returns an edit that makes the result of readThemeFonts the Latin fonts of a theme.
func setThemeFonts(faces map[string]string) func([]byte) []byte {
	return func(data []byte) []byte {
		editor := &xmlEditor{data: data}
		face := ""
		editor.walk(func(e xmlToken) {
			if e.start == nil {
				return
			}

			switch {
			case e.start.Name.Local == "majorFont", e.start.Name.Local == "minorFont":
				face = faces[strings.TrimSuffix(e.start.Name.Local, "Font")]
			case e.start.Name.Local == "latin" && face != "":
				editor.setAttr(e, "typeface", face)
				face = ""
			}
		})

		return editor.bytes()
	}
}
