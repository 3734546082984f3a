package text

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// RepairLetters replaces the letters that stand for Vietnamese ones by mistake: PDFs from Word 2010 have ƣ for ư, and
// old keyboards and OCR programs give the Icelandic Ð (U+00D0) for Đ.
func RepairLetters(s string) string {
	return strings.Map(func(r rune) rune {
		switch r {
		case 'ƣ':
			return 'ư'
		case 'Ƣ':
			return 'Ư'
		case '\u00d0':
			return 'Đ'
		}
		return r
	}, s)
}

// LowerWithAccents returns the form of s for accent-sensitive comparison: NFC and lower case. It also unifies the
// position of the tone mark in oa, oe and uy, because two spellings are in use (hòa and hoà are the same word).
func LowerWithAccents(s string) string {
	if isASCII(s) {
		return strings.ToLower(s)
	}
	s = strings.ToLower(norm.NFC.String(RepairLetters(s)))
	if !strings.ContainsAny(s, oldSpellingToneVowels) {
		return s
	}
	return toneMarkMover.Replace(s)
}

// LowerWithoutAccents removes accents and lowers the case: "Đặng Thị Hòa" becomes "dang thi hoa".
func LowerWithoutAccents(s string) string {
	if isASCII(s) {
		return strings.ToLower(s)
	}

	for _, r := range s {
		if int(r) >= len(unaccentedLatinLetters) || unaccentedLatinLetters[r] == 0 {
			// NFD also splits scripts such as Hangul into parts that are letters, not accents. Convert back to NFC to
			// join those parts again.
			return norm.NFC.String(strings.Map(foldRune, norm.NFD.String(s)))
		}
	}

	return strings.Map(func(r rune) rune { return unaccentedLatinLetters[r] }, s)
}

// foldRune converts one rune of decomposed text to lower case without accents. It returns -1 to drop the rune.
func foldRune(r rune) rune {
	switch {
	case unicode.Is(unicode.Mn, r):
		return -1
	case r == 'đ' || r == 'Đ' || r == '\u00d0':
		return 'd'
	case r == 'ƣ' || r == 'Ƣ':
		return 'u'
	}

	return unicode.ToLower(r)
}

func isASCII(s string) bool {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			return false
		}
	}
	return true
}

// oldSpellingToneVowels are the vowels that carry the tone mark in the old spelling of oa, oe and uy. toneMarkMover
// changes only vowel pairs that start with one of them.
const oldSpellingToneVowels = "òóỏõọùúủũụ"

// toneMarkMover converts the old spelling of oa, oe and uy by moving the tone mark from the first vowel to the second:
// "òa" becomes "oà".
var toneMarkMover = strings.NewReplacer(
	"òa", "oà", "óa", "oá", "ỏa", "oả", "õa", "oã", "ọa", "oạ",
	"òe", "oè", "óe", "oé", "ỏe", "oẻ", "õe", "oẽ", "ọe", "oẹ",
	"ùy", "uỳ", "úy", "uý", "ủy", "uỷ", "ũy", "uỹ", "ụy", "uỵ",
)

// Tokens splits normalized text into search tokens: runs of letters, digits and combining marks.
func Tokens(s string) []string {
	return strings.FieldsFunc(s, func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsNumber(r) && !unicode.Is(unicode.Mn, r)
	})
}
