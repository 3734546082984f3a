package text

import "unicode"

// IsLegible reports whether text extracted from a document is readable. Text is readable if at most half of its visible
// characters are private-use, replacement or non-graphic characters. Fonts with a custom encoding produce such
// characters. Blank text is legible.
func IsLegible(s string) bool {
	seen, lost := 0, 0
	for _, r := range s {
		switch {
		case unicode.IsSpace(r):
			continue
		case r == unicode.ReplacementChar, unicode.Is(unicode.Co, r), !unicode.IsGraphic(r):
			lost++
		}
		seen++
	}

	return 2*lost <= seen
}
