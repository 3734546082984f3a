package text

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// vietnameseAlphabet is the Vietnamese alphabet in order. The foreign letters f, j, w and z are inserted at their
// positions in the Latin alphabet.
const vietnameseAlphabet = "aăâbcdđeêfghijklmnoôơpqrstuưvwxyz"

// toneMarksInSortOrder are the tone marks in dictionary order, after the unmarked level tone: huyền, hỏi, ngã, sắc,
// nặng.
const toneMarksInSortOrder = "\u0300\u0309\u0303\u0301\u0323"

// These constants divide the byte values of a sort key into ranges. Each range sorts before the next.
const (
	endOfSyllable   = 1
	firstToneByte   = 2
	firstLetterByte = 16
	otherRuneByte   = 128 // followed by the rune's UTF-8
)

// SortKey returns the key for Vietnamese collation: syllable by syllable, comparing letters first and then the tone.
func SortKey(s string) string { return syllableKey(strings.Fields(s)) }

// Compare orders two texts by their SortKey. It returns -1, 0 or +1.
func Compare(a, b string) int { return strings.Compare(SortKey(a), SortKey(b)) }

// NameSortKey returns the key for sorting people: the given name, which is written last, then the family and middle
// names.
func NameSortKey(name string) string {
	all := strings.Fields(name)
	if n := len(all); n > 1 {
		all = append([]string{all[n-1]}, all[:n-1]...)
	}
	return syllableKey(all)
}

func syllableKey(syllables []string) string {
	var b strings.Builder
	for _, s := range syllables {
		tone := 0
		for _, r := range norm.NFC.String(strings.ToLower(s)) {
			letter, mark := splitToneMark(r)
			tone = max(tone, mark)
			switch at := strings.IndexRune(vietnameseAlphabet, letter); {
			case at >= 0:
				// The variable "at" is the letter's byte offset in vietnameseAlphabet, where each letter takes one or
				// two bytes.
				b.WriteByte(byte(firstLetterByte + 16 + at))
			case letter >= '0' && letter <= '9':
				b.WriteByte(byte(firstLetterByte + letter - '0'))
			default:
				b.WriteByte(otherRuneByte)
				b.WriteRune(letter)
			}
		}

		b.WriteByte(endOfSyllable)
		b.WriteByte(byte(firstToneByte + tone))
	}

	return b.String()
}

type letterWithTone struct {
	letter rune
	tone   int
}

// vietnameseLetters holds the results of splitToneMark for lower-case Vietnamese, because normalising a letter is slow.
var vietnameseLetters = func() map[rune]letterWithTone {
	out := map[rune]letterWithTone{'đ': {'đ', 0}}
	for _, vowel := range "aăâeêioôơuưy" {
		out[vowel] = letterWithTone{vowel, 0}
		for at, mark := range toneMarksInSortOrder {
			out[[]rune(norm.NFC.String(string(vowel) + string(mark)))[0]] = letterWithTone{vowel, at/2 + 1}
		}
	}
	return out
}()

// splitToneMark separates a letter from its Vietnamese tone mark. tone is 0 if the letter has no tone mark.
func splitToneMark(r rune) (letter rune, tone int) {
	if r < 0x80 {
		return r, 0
	}
	if known, ok := vietnameseLetters[r]; ok {
		return known.letter, known.tone
	}

	var rest []rune
	for _, d := range norm.NFD.String(string(r)) {
		if at := strings.IndexRune(toneMarksInSortOrder, d); at >= 0 {
			tone = at/2 + 1
			continue
		}
		rest = append(rest, d)
	}

	for _, whole := range norm.NFC.String(string(rest)) {
		return whole, tone
	}

	return r, tone
}

// ComparePrecedence compares two ranks in the order of precedence. The smaller comes first, except that 0 means no rank
// and comes last.
func ComparePrecedence(a, b int) int {
	return cmp.Compare(cmp.Or(a, math.MaxInt), cmp.Or(b, math.MaxInt))
}

// SortPeople sorts by ComparePrecedence, then by NameSortKey, then by the exact name and ID.
func SortPeople[T any](people []T, sortFields func(T) (precedence int, name, id string)) {
	keys := make([]personKey, len(people))
	unsorted := slices.Clone(people)
	for i, one := range people {
		order, name, id := sortFields(one)
		keys[i] = personKey{index: i, order: order, name: NameSortKey(name), raw: name + "\x00" + id}
	}

	slices.SortStableFunc(keys, func(a, b personKey) int {
		return cmp.Or(ComparePrecedence(a.order, b.order), strings.Compare(a.name, b.name), strings.Compare(a.raw, b.raw))
	})

	for i, k := range keys {
		people[i] = unsorted[k.index]
	}
}

// personKey is what SortPeople sorts. It does not contain the person, so that a program needs only one copy of the sort.
type personKey struct {
	index, order int
	name, raw    string
}
