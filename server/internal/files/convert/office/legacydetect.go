package office

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// A font's name does not prove the encoding of its text: Unicode text is often still set in .VnTime, and TCVN3 text may
// have lost its font. The functions in this file decide by the characters.

// evidence counts the words that can be read in only one way.
type evidence struct{ legacy, unicode int }

func (e *evidence) add(other evidence) {
	e.legacy += other.legacy
	e.unicode += other.unicode
}

// weigh returns the evidence of one word. It is zero if both readings are possible, as for "Công" (TCVN3 for "Cụng"),
// or if neither is.
func (e *legacyEncoding) weigh(word string) evidence {
	if isASCII(word) {
		return evidence{}
	}
	if strings.ContainsFunc(word, func(r rune) bool { return r >= utf8.RuneSelf && !e.hasCode(privateUseRuneToFontCode(r)) }) {
		return evidence{unicode: 1}
	}

	decoded := e.decode(word)
	if decoded == word || utf8.RuneCountInString(word) == 1 || strings.HasPrefix(word, "µ") { // ½, §, × and µm are also symbols
		return evidence{}
	}

	asUnicode := hasRegularCase(word) && isSyllable(word)
	asLegacy := isSyllable(decoded)
	switch {
	case asUnicode && !asLegacy:
		return evidence{unicode: 1}
	case asLegacy && !asUnicode:
		return evidence{legacy: 1}
	}

	return evidence{}
}

func isASCII(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r >= utf8.RuneSelf })
}

// hasRegularCase reports whether word is in lower case, in upper case or capitalised.
func hasRegularCase(word string) bool {
	_, first := utf8.DecodeRuneInString(word)
	return word == strings.ToUpper(word) || word[first:] == strings.ToLower(word[first:])
}

// syllablePattern matches a Vietnamese syllable in lower case without its tone mark.
var syllablePattern = regexp.MustCompile(`^(?:[bcdđghklmnprstvx]|[cgknpt]h|gi|ngh?|qu|tr)?` +
	`(?:(?:[aăâeêioôơuư]|[iy]ê|o[aăeo]|u[âêôy]|uyê|ươ)(?:[cmnpt]|ng)|(?:[aêiy]|oa|u[êy])(?:ch|nh)|y[nt]|` +
	`[aeêioôơuưy]|a[iouy]|â[uy]|eo|êu|i[au]|[iy]êu|o[aei]|oa[ioy]|oeo|[ôơ]i|u[aêiơy]|uây|uôi|uy[au]|ư[aiu]|ươ[iu])$`)

// isSyllable reports whether word follows the rules of Vietnamese spelling.
func isSyllable(word string) bool {
	tones := ""
	plain := norm.NFC.String(strings.Map(func(r rune) rune {
		if strings.ContainsRune("\u0300\u0301\u0303\u0309\u0323", r) {
			tones += string(r)
			return -1
		}
		return r
	}, norm.NFD.String(strings.ToLower(word))))
	if utf8.RuneCountInString(tones) > 1 || !syllablePattern.MatchString(plain) {
		return false
	}

	endsInStop := strings.HasSuffix(plain, "ch") || strings.ContainsAny(plain[len(plain)-1:], "cpt")
	return !endsInStop || tones == "\u0301" || tones == "\u0323"
}

// isWordRune reports whether r can be part of a word in Unicode or in a legacy encoding.
func isWordRune(r rune) bool {
	r = privateUseRuneToFontCode(r)
	mayBeLegacyLetter := r > 0xa0 && r <= 0xff && !strings.ContainsRune("°±²³", r)
	return unicode.IsLetter(r) || unicode.IsMark(r) || mayBeLegacyLetter
}
