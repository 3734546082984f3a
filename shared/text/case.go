package text

import (
	"unicode"
	"unicode/utf8"
)

// LowerFirst lower-cases the first letter for use inside a sentence, unless the text starts with several capitals.
func LowerFirst(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if next, _ := utf8.DecodeRuneInString(text[size:]); size == 0 || unicode.IsUpper(next) {
		return text
	}
	return string(unicode.ToLower(first)) + text[size:]
}
