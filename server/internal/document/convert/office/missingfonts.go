package office

import (
	"os/exec"
	"slices"
	"strings"
)

// listInstalledFonts returns the lower-case font families available to LibreOffice, or nil if unknown.
func (c sandbox) listInstalledFonts() map[string]bool {
	cmd := exec.Command("fc-list", ":", "family") //nolint:noctx // exits immediately
	cmd.Env = c.environment(c.dir)
	return listFontFamilies(cmd)
}

// listFontFamilies runs an fc-list command and parses its output.
func listFontFamilies(list *exec.Cmd) map[string]bool {
	out, err := list.Output()
	if err != nil {
		return nil
	}
	all := map[string]bool{}
	for _, name := range strings.FieldsFunc(strings.ReplaceAll(string(out), `\-`, "-"), func(r rune) bool { return r == '\n' || r == ',' }) {
		all[strings.ToLower(strings.TrimSpace(name))] = true
	}
	for name := range fontAliases { // these have metric-compatible substitutes
		all[strings.ToLower(name)] = true
	}
	return all
}

const maxMissingFonts = 10

// substitutableFontPrefixes lists fonts that have a good substitute: symbol fonts, and legacy fonts shaped like Times
// and Arial.
var substitutableFontPrefixes = []string{"symbol", "opensymbol", "starsymbol", "wingdings", "webdings", ".vntime", ".vnarial", "vni-times", "vni-helve"}

// missingFonts returns the sorted names of the fonts that the file uses and that LibreOffice had to replace.
func (c *Converter) missingFonts(usedFonts map[string]bool) (out []string) {
	for name := range usedFonts {
		if c.isFontMissing(name) {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return out[:min(len(out), maxMissingFonts)]
}

func (c *Converter) isFontMissing(font string) bool {
	lower := strings.ToLower(font)
	known := font == "" || font == "-" || len(font) > 64 || c.installedFonts[lower] || slices.ContainsFunc(substitutableFontPrefixes, func(a string) bool { return strings.HasPrefix(lower, a) })
	return c.installedFonts != nil && !known
}
