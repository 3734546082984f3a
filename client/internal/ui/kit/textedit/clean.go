package textedit

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"phonghop/client/internal/ui/kit/input"
)

// symbolBullets are the bullets of Word's lists. The fonts Symbol and Wingdings have them in the private use area.
const symbolBullets = "\uF0B7\uF0A7\uF0A8\uF0D8\uF0FC\uF076\uF06C\uF06E\uF071\uF075\uF02D\uF0BE"

// cleanText converts text from another program to NFC with "\n" between paragraphs, plain spaces, and "- " for bullets. It
// removes invisible characters and those that the font lacks.
func cleanText(text string) string {
	var out strings.Builder
	followsBullet := false
	for _, r := range strings.ReplaceAll(text, "\r\n", "\n") {
		if strings.ContainsRune(symbolBullets, r) {
			out.WriteString("- ")
			followsBullet = true
			continue
		}

		r = cleanRune(r)
		if r < 0 || (r == ' ' && followsBullet) {
			continue
		}

		out.WriteRune(r)
		followsBullet = false
	}

	return norm.NFC.String(out.String())
}

// cleanRune returns the rune that stands for r in a text, or -1 if there is none.
func cleanRune(r rune) rune {
	switch {
	case strings.ContainsRune("\n\r\v\f\u0085\u2028\u2029", r):
		return '\n'
	case unicode.IsSpace(r):
		return ' '
	case r == '\x1E' || r == '\u2011': // Word's non-breaking hyphen
		return '-'
	case r == '\uF02B': // the plus of the font Symbol, which marks the second level of a Vietnamese list
		return '+'
	case !unicode.IsGraphic(r) || r == unicode.ReplacementChar || input.IsMissingEmoji(r):
		return -1
	}

	return r
}

func isWordRune(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r) }

// runeClass groups the runes that a double click selects together.
type runeClass int

const (
	classWord runeClass = iota
	classSpace
	classNewline
	classPunctuation
)

func classOf(r rune) runeClass {
	switch {
	case isWordRune(r):
		return classWord
	case r == '\n':
		return classNewline
	case unicode.IsSpace(r):
		return classSpace
	}

	return classPunctuation
}

// skipForward returns the end of the run of a class that starts at an offset.
func skipForward(text []rune, at int, class runeClass) int {
	for at < len(text) && classOf(text[at]) == class {
		at++
	}
	return at
}

// skipBackward returns the start of the run of a class that ends at an offset.
func skipBackward(text []rune, at int, class runeClass) int {
	for at > 0 && classOf(text[at-1]) == class {
		at--
	}
	return at
}

// nextWord returns where Ctrl+Right goes from an offset before the end: the start of the next word, or the paragraph's end.
func nextWord(text []rune, at int) int {
	if text[at] == '\n' {
		return at + 1
	}
	return skipForward(text, skipForward(text, at, classOf(text[at])), classSpace)
}

// previousWord returns where Ctrl+Left goes from an offset after the start.
func previousWord(text []rune, at int) int {
	if text[at-1] == '\n' {
		return at - 1
	}

	at = skipBackward(text, at, classSpace)
	if at == 0 || text[at-1] == '\n' {
		return at
	}

	return skipBackward(text, at, classOf(text[at-1]))
}

// wordAround returns the range that a double click at an offset selects.
func wordAround(text []rune, at int) (from, to int) {
	class := classWord
	followsWord := at > 0 && isWordRune(text[at-1])
	if !followsWord && at < len(text) && text[at] != '\n' {
		class = classOf(text[at])
	}
	return skipBackward(text, at, class), skipForward(text, at, class)
}

// paragraphAround returns the range of the paragraph at an offset, without its "\n".
func paragraphAround(text []rune, at int) (from, to int) {
	from = at
	for from > 0 && text[from-1] != '\n' {
		from--
	}

	to = at
	for to < len(text) && text[to] != '\n' {
		to++
	}

	return from, to
}
