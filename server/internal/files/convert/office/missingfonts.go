package office

import (
	"os/exec"
	"slices"
	"strings"

	"phonghop/server/internal/files/sandbox"
)

// listInstalledFonts returns the lower-case font families available to LibreOffice, or nil if unknown.
func (c runner) listInstalledFonts() map[string]bool {
	cmd := exec.Command("fc-list", ":", "family") //nolint:noctx // exits immediately
	cmd.Env = sandbox.Environment(c.dir, c.environment()...)
	return listFontFamilies(cmd)
}

// listFontFamilies runs an fc-list command and parses its output.
func listFontFamilies(list *exec.Cmd) map[string]bool {
	out, err := list.Output()
	if err != nil {
		return nil
	}

	all := map[string]bool{}
	for _, name := range strings.FieldsFunc(strings.ReplaceAll(string(out), `\-`, "-"), func(r rune) bool {
		return r == '\n' || r == ','
	}) {
		all[strings.ToLower(strings.TrimSpace(name))] = true
	}

	return all
}

const maxMissingFonts = 10

// isSymbolFont reports whether a font draws symbols in place of letters. LibreOffice has a substitute for these fonts.
func isSymbolFont(name string) bool {
	return hasAnyPrefix(name, "symbol", "opensymbol", "starsymbol", "wingdings", "webdings")
}

// hasAnyPrefix ignores case and spaces in name.
func hasAnyPrefix(name string, prefixes ...string) bool {
	name = strings.ReplaceAll(strings.ToLower(name), " ", "")
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
}

// missingFonts returns the sorted names of the fonts that the file uses and that LibreOffice had to replace.
func (c *Converter) missingFonts(usedFonts map[string]bool) (out []string) {
	for name := range usedFonts {
		// For a .doc file, LibreOffice appends the alternative name that Word has stored.
		if name, _, _ := strings.Cut(name, ";"); c.isFontMissing(name) && !slices.Contains(out, name) {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return out[:min(len(out), maxMissingFonts)]
}

func (c *Converter) isFontMissing(font string) bool {
	// shaped like Times and Arial
	hasSubstitute := hasMetricAlias(font) || isSymbolFont(font) || hasAnyPrefix(font, ".vntime", ".vnarial", "vni-times", "vni-helve")
	known := font == "" || len(font) > 64 || c.installedFonts[strings.ToLower(font)] || hasSubstitute
	return c.installedFonts != nil && !known
}
