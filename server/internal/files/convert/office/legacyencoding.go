package office

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Before Unicode, Vietnamese used fonts that draw Vietnamese glyphs at Western code points. Such files are still in
// use. Without those fonts, "Uỷ ban" shows as "Uû ban".

// tcvn3Runes maps the codes 0xa1 to 0xfe of TCVN 5712:1993, used by fonts whose names start with ".Vn".
var tcvn3Runes = []rune(
	"ĂÂÊÔƠƯĐăâêôơưđẰ\u0300\u0309\u0303\u0301\u0323àảãáạẲằẳẵắẴẮẦẨẪẤỀặầẩẫấậèỂẻẽéẹềểễếệìỉỄẾỒĩíịòỔỏõóọồổỗốộờởỡớợùỖủũúụừửữứựỳỷỹýỵ",
)

// vniMarks maps the characters that follow a vowel in "VNI-" fonts to combining marks.
var vniMarks = map[rune]string{
	'ø': "\u0300", 'ù': "\u0301", 'û': "\u0309", 'õ': "\u0303", 'ï': "\u0323",
	'ê': "\u0306", 'è': "\u0306\u0300", 'é': "\u0306\u0301", 'ú': "\u0306\u0309", 'ü': "\u0306\u0303", 'ë': "\u0306\u0323",
	'â': "\u0302", 'à': "\u0302\u0300", 'á': "\u0302\u0301", 'å': "\u0302\u0309", 'ã': "\u0302\u0303", 'ä': "\u0302\u0323",
}

// vniLetters maps the characters that are complete letters in "VNI-" fonts.
var vniLetters = map[rune]rune{'ñ': 'đ', 'ô': 'ơ', 'ö': 'ư', 'ì': 'ì', 'í': 'í', 'æ': 'ỉ', 'ó': 'ĩ', 'ò': 'ị', 'î': 'ỵ'}

// legacyEncoding is a pre-Unicode Vietnamese encoding.
type legacyEncoding struct {
	decode  func(string) string
	hasCode func(rune) bool // reports whether the encoding uses a code above ASCII
}

var (
	// tcvn3 has only the codes that the .Vn fonts draw; TCVN 5712 has more.
	tcvn3 = &legacyEncoding{decodeTCVN3, func(r rune) bool {
		return r >= 0xa1 && r <= 0xfe && !strings.ContainsRune("¯°±²³´º¿ÀÁÂÃÄÅÙÚÛàð", r)
	}}
	vni = &legacyEncoding{decodeVNI, func(r rune) bool {
		return r <= 0xff && (vniMarks[unicode.ToLower(r)] != "" || vniLetters[unicode.ToLower(r)] != 0)
	}}
	legacyEncodings = []*legacyEncoding{tcvn3, vni}
)

// legacyFont is a font with a pre-Unicode Vietnamese encoding.
type legacyFont struct {
	encoding        *legacyEncoding
	isUpperCase     bool   // the font has only capitals
	replacementFont string // name of a Unicode font
}

func (f legacyFont) toUnicode(text string) string {
	if f.isUpperCase {
		return strings.ToUpper(f.encoding.decode(text))
	}
	return f.encoding.decode(text)
}

// lookupLegacyFont returns the pre-Unicode Vietnamese font with the given name. It reports false if the name does not
// belong to such a font.
func lookupLegacyFont(name string) (legacyFont, bool) {
	lower := strings.ToLower(name)
	f := legacyFont{replacementFont: "Times New Roman"}
	switch {
	case strings.HasPrefix(lower, ".vn"):
		f.encoding = tcvn3
		f.isUpperCase = strings.HasSuffix(name, "H")
	case strings.HasPrefix(lower, "vni-"), strings.HasPrefix(lower, "vni "):
		f.encoding = vni
	default:
		return legacyFont{}, false
	}

	for _, sansSerif := range []string{"arial", "helve", "avant", "univer", "swiss", "tahoma", "verdana"} {
		if strings.Contains(lower, sansSerif) {
			f.replacementFont = "Arial"
		}
	}

	return f, true
}

// privateUseRuneToFontCode converts r from the Unicode private use area to the character code in the font. Word stores
// the characters of symbol fonts in that area.
func privateUseRuneToFontCode(r rune) rune {
	if r >= 0xf020 && r <= 0xf0ff {
		return r - 0xf000
	}
	return r
}

func decodeTCVN3(text string) string {
	return norm.NFC.String(strings.Map(func(r rune) rune {
		r = privateUseRuneToFontCode(r)
		if at := int(r) - 0xa1; at >= 0 && at < len(tcvn3Runes) {
			return tcvn3Runes[at]
		}
		return r
	}, text))
}

func decodeVNI(text string) string {
	var out strings.Builder
	previous := rune(0)
	for _, r := range text {
		r = privateUseRuneToFontCode(r)
		lower := unicode.ToLower(r)
		mark, isMark := vniMarks[lower]
		letter, isLetter := vniLetters[lower]
		switch {
		case isMark && (previous == 0 || strings.ContainsRune("aeouyôöAEOUYÔÖ", previous)):
			out.WriteString(mark)
		case isLetter && r != lower:
			out.WriteRune(unicode.ToUpper(letter))
		case isLetter:
			out.WriteRune(letter)
		default:
			out.WriteRune(r)
		}

		previous = r
	}

	return norm.NFC.String(out.String())
}
