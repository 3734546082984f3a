package text

import (
	"strings"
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

// UpperFirst upper-cases the first letter, for the start of a label or a sentence.
func UpperFirst(text string) string {
	_, size := utf8.DecodeRuneInString(text)
	return strings.ToUpper(text[:size]) + text[size:]
}
