package office

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"phonghop/assets/fonts"
)

// profileSettings selects the Vietnamese locale, disables macros and blocks linked resources.
var profileSettings = []struct{ path, name, value string }{
	{"/org.openoffice.Setup/L10N", "ooSetupSystemLocale", "vi-VN"},
	{"/org.openoffice.Office.Common/Security/Scripting", "BlockUntrustedRefererLinks", "true"},
	{"/org.openoffice.Office.Common/Security/Scripting", "DisableMacrosExecution", "true"},
	{"/org.openoffice.Office.Common/Security/Scripting", "MacroSecurityLevel", "3"},
	{"/org.openoffice.Office.Common/Misc", "FirstRun", "false"},
}

func writeProfile(dir string) error {
	var b strings.Builder
	b.WriteString(`<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry" xmlns:xs="http://www.w3.org/2001/XMLSchema" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">
`)
	for _, s := range profileSettings {
		fmt.Fprintf(&b, `<item oor:path="%s"><prop oor:name="%s" oor:op="fuse"><value>%s</value></prop></item>`+"\n", s.path, s.name, s.value)
	}
	b.WriteString("</oor:items>\n")
	return writeFile(filepath.Join(dir, "user", "registrymodifications.xcu"), []byte(b.String()))
}

// fontconfigTemplate is a fontconfig file that replaces common office fonts with the bundled fonts and reuses the
// system's font cache. It excludes metric-compatible free fonts that lack Vietnamese glyphs. With such a font, the
// missing letters of a word would be drawn in a second font.
const fontconfigTemplate = `<?xml version="1.0"?>
<!DOCTYPE fontconfig SYSTEM "urn:fontconfig:fonts.dtd">
<fontconfig>
<dir>%s</dir><dir>/usr/share/fonts</dir><dir>/usr/local/share/fonts</dir><cachedir>%s</cachedir><cachedir>/var/cache/fontconfig</cachedir>
<selectfont><rejectfont>
<pattern><patelt name="family"><string>Liberation Serif</string></patelt></pattern>
<pattern><patelt name="family"><string>Liberation Sans</string></patelt></pattern>
<pattern><patelt name="family"><string>Caladea</string></patelt></pattern>
</rejectfont></selectfont>
%s</fontconfig>
`

// fontAliases maps a font family that a document may use to the fonts that replace it, in order of preference.
var fontAliases = map[string][]string{
	"Times New Roman": {"Tinos"}, "Liberation Serif": {"Tinos"}, "Times": {"Tinos"}, "serif": {"Tinos"}, "Cambria": {"Tinos"}, "Caladea": {"Tinos"},
	"Arial": {"Arimo"}, "Liberation Sans": {"Arimo"}, "Helvetica": {"Arimo"}, "sans-serif": {"Arimo"}, "Calibri": {"Carlito", "Arimo"},
}

func writeFonts(dir string) error {
	for name, data := range map[string][]byte{
		"Tinos-Regular.ttf": fonts.TinosRegular, "Tinos-Bold.ttf": fonts.TinosBold, "Tinos-Italic.ttf": fonts.TinosItalic, "Tinos-BoldItalic.ttf": fonts.TinosBoldItalic,
		"Arimo-Regular.ttf": fonts.ArimoRegular, "Arimo-Bold.ttf": fonts.ArimoBold, "Arimo-Italic.ttf": fonts.ArimoItalic, "Arimo-BoldItalic.ttf": fonts.ArimoBoldItalic,
	} {
		if err := writeFile(filepath.Join(dir, name), data); err != nil {
			return err
		}
	}
	var b strings.Builder
	for requested, given := range fontAliases {
		fmt.Fprintf(&b, "<alias binding=\"same\"><family>%s</family><accept><family>%s</family></accept></alias>\n", requested, strings.Join(given, "</family><family>"))
	}
	return writeFile(filepath.Join(dir, "fonts.conf"), fmt.Appendf(nil, fontconfigTemplate, escapeXML(dir), escapeXML(filepath.Join(dir, "cache")), b.String()))
}

func writeFile(path string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return os.WriteFile(path, data, 0o600)
}
