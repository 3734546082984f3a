package document

import (
	"path"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

const (
	maxNameRunes      = 200
	maxExtensionRunes = 10
	defaultName       = "document.pdf"
)

// CleanName sanitizes a file name for display and saving. The result is one non-empty line of NFC text of at most 200
// runes, without invisible or bidirectional control characters. Slashes become hyphens, because document numbers such
// as "12/TTr" contain them. Truncation keeps the extension.
func CleanName(name string) string {
	// Limit the length of the name before normalizing it. Keep the end of the name, because it contains the file
	// extension.
	const maxBytes = 4 * utf8.UTFMax * maxNameRunes
	if len(name) > maxBytes {
		name = name[:maxBytes/2] + name[len(name)-maxBytes/2:]
	}

	name = norm.NFC.String(strings.ToValidUTF8(name, ""))
	name = strings.Map(func(r rune) rune {
		switch {
		case r == '/' || r == '\\':
			return '-'
		case unicode.IsSpace(r):
			return ' '
		case !unicode.IsGraphic(r), r == unicode.ReplacementChar:
			return -1
		}
		return r
	}, name)

	name = strings.TrimLeft(strings.Join(strings.Fields(name), " "), ".- ")
	if name == "" || strings.EqualFold(name, "pdf") {
		return defaultName
	}

	return norm.NFC.String(truncateName(name))
}

func truncateName(name string) string {
	runes := []rune(name)
	if len(runes) <= maxNameRunes {
		return name
	}

	extension := []rune(path.Ext(name))
	if len(extension) > maxExtensionRunes {
		extension = nil
	}

	stem := strings.TrimRight(string(runes[:maxNameRunes-len(extension)]), " ")
	return stem + string(extension)
}
