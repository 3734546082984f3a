package roomadmin

import (
	"cmp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"phonghop/client/internal/core/device"
)

// alphabet is the Vietnamese alphabet plus the letters of foreign names. toneMarkOrder lists the tone marks in
// dictionary order.
const (
	vietnameseAlphabet = "aăâbcdđeêfghijklmnoôơpqrstuưvwxyz"
	toneMarkOrder      = "\u0300\u0309\u0303\u0301\u0323" // the Vietnamese tone marks: huyền, hỏi, ngã, sắc, nặng
)

// collationKey returns the keys that sort s in Vietnamese order: first by letters, then by tone marks.
func collationKey(s string) (letters, toneMarks string) {
	var l, m strings.Builder
	for _, r := range norm.NFD.String(strings.ToLower(s)) {
		if i := strings.IndexRune(toneMarkOrder, r); i >= 0 {
			m.WriteByte(byte('1' + i/2))
			continue
		}
		l.WriteRune(r)
		m.WriteByte('0')
	}
	composed := norm.NFC.String(l.String())
	l.Reset()
	for _, r := range composed {
		if i := slices.Index([]rune(vietnameseAlphabet), r); i >= 0 {
			l.WriteByte(byte('A' + i))
			continue
		}
		l.WriteRune(r)
	}
	return l.String(), m.String()
}

// sortByGivenName returns people in Vietnamese order: by given name (the last word), then by family and middle names.
// Projector accounts come last.
func sortByGivenName(people []device.PersonRow) []device.PersonRow {
	out := slices.Clone(people)
	parts := make(map[string][4]string, len(out))
	for _, p := range out {
		if _, ok := parts[p.Name]; ok {
			continue
		}
		words := strings.Fields(p.Name)
		given, rest := "", ""
		if n := len(words); n > 0 {
			given, rest = words[n-1], strings.Join(words[:n-1], " ")
		}
		var key [4]string
		key[0], key[1] = collationKey(given)
		key[2], key[3] = collationKey(rest)
		parts[p.Name] = key
	}
	slices.SortStableFunc(out, func(a, b device.PersonRow) int {
		if a.IsProjector != b.IsProjector {
			return map[bool]int{true: 1, false: -1}[a.IsProjector]
		}
		x, y := parts[a.Name], parts[b.Name]
		return cmp.Or(cmp.Compare(x[0], y[0]), cmp.Compare(x[1], y[1]), cmp.Compare(x[2], y[2]), cmp.Compare(x[3], y[3]))
	})
	return out
}
