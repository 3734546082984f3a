package report

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"phonghop/shared/typeset"
)

// unknownPlacePlaceholder is printed for an unknown place, to be filled in by hand.
const unknownPlacePlaceholder = "…………"

// maxTownRunes limits the place name in a heading.
const maxTownRunes = 40

// issuerPrefixes maps the ways an issuing body's name may start to the full form.
var issuerPrefixes = []struct{ words, full string }{
	{"ủy ban nhân dân", "Ủy ban nhân dân"}, {"uỷ ban nhân dân", "Ủy ban nhân dân"}, {"ubnd", "Ủy ban nhân dân"},
	{"hội đồng nhân dân", "Hội đồng nhân dân"}, {"hđnd", "Hội đồng nhân dân"},
}

// adminUnitPrefixes lists the kinds of administrative unit, each with a trailing space.
var adminUnitPrefixes = []string{"thành phố ", "tỉnh ", "phường ", "xã ", "đặc khu ", "thị xã ", "thị trấn ", "quận ", "huyện "}

// issuingBody extracts the issuing body from the room name or the venue. For example, "Phòng họp UBND phường Hòa An"
// gives "Ủy ban nhân dân phường Hòa An". It falls back to the room name.
func issuingBody(room, place string) string {
	room, place = strings.ToValidUTF8(room, "?"), strings.ToValidUTF8(place, "?")
	for _, text := range []string{room, place} {
		low := lowerSameLength(text)
		for _, b := range issuerPrefixes {
			if at := indexWordStart(low, b.words); at >= 0 {
				rest, _, _ := strings.Cut(text[at+len(b.words):], ",")
				return strings.TrimSpace(b.full + " " + strings.TrimSpace(rest))
			}
		}
	}
	return room
}

// issuerLines breaks the issuer's name into upper-case lines for the letterhead. Each administrative unit starts a new
// line, as in "ỦY BAN NHÂN DÂN / XÃ TÂN MINH". The word for the kind of unit, such as "XÃ" (commune), is never
// separated from the first word of the unit's name.
func issuerLines(name string) (lines []string) {
	const columnWidth, fontSize = 64, 12.5 // of the letterhead, in millimetres and points
	metrics := typeset.New(typeset.Options{})
	for words := strings.Fields(strings.ToUpper(sanitize(name))); len(words) > 0; {
		kind := adminUnitPrefixWordCount(words)
		n := min(kind+1, len(words))
		next, last := strings.Join(words[:n], " "), len(lines)-1
		// "Xã" normally means "commune" and starts a new line, but "xã hội" is one word that means "social". The
		// exception is after the name of a committee or council, where "xã Hội An" is a commune called Hội An.
		social := next == "XÃ HỘI" && last >= 0 && !strings.HasSuffix(lines[last], "NHÂN DÂN")
		startsUnit := kind > 0 && n > kind && !social
		mustFit := next
		if last >= 0 && strings.HasSuffix(lines[last], " -") { // a double name breaks at its dash
			mustFit = strings.Join(words, " ")
		}
		if last >= 0 && !startsUnit && metrics.TextWidth(lines[last]+" "+mustFit, "B", fontSize) <= columnWidth {
			lines[last] += " " + next
		} else {
			lines = append(lines, next)
		}
		words = words[n:]
	}
	return lines
}

// adminUnitPrefixWordCount returns how many words at the start of the list name a kind of administrative unit. For
// "THÀNH PHỐ HẢI LAM" it returns 2, because "THÀNH PHỐ" means "city".
func adminUnitPrefixWordCount(words []string) int {
	start := strings.ToLower(strings.Join(words[:min(2, len(words))], " ")) + " "
	at := slices.IndexFunc(adminUnitPrefixes, func(kind string) bool { return strings.HasPrefix(start, kind) })
	if at < 0 {
		return 0
	}
	return strings.Count(adminUnitPrefixes[at], " ")
}

// townName returns the place name for a heading: "Hải Lam" for "thành phố Hải Lam". A numbered unit keeps its kind, as
// in "Phường 1".
func townName(room, place string) string {
	place = strings.ToValidUTF8(place, "?")
	for _, text := range []string{issuingBody(room, place), place} {
		low := lowerSameLength(text)
		for _, unit := range adminUnitPrefixes {
			at := indexWordStart(low, unit)
			if at < 0 {
				continue
			}
			name, _, _ := strings.Cut(text[at+len(unit):], ",")
			name = strings.TrimSpace(name)
			if name == "" || utf8.RuneCountInString(name) > maxTownRunes {
				continue
			}
			if unicode.IsDigit(rune(name[0])) {
				name = capitalize(strings.TrimSpace(unit)) + " " + name
			}
			return sanitize(name)
		}
	}
	return unknownPlacePlaceholder
}

// lowerSameLength lower-cases text without changing byte offsets. Runes whose encoded length would change are left as
// they are. text must be valid UTF-8.
func lowerSameLength(text string) string {
	return strings.Map(func(r rune) rune {
		if l := unicode.ToLower(r); utf8.RuneLen(l) == utf8.RuneLen(r) {
			return l
		}
		return r
	}, text)
}

// indexWordStart searches text for the given phrase, and accepts only a match that begins at the start of a word. It
// returns the index of the match, or -1.
func indexWordStart(text, words string) int {
	for from := 0; ; {
		at := strings.Index(text[from:], words)
		if at < 0 {
			return -1
		}
		at += from
		if before, _ := utf8.DecodeLastRuneInString(text[:at]); at == 0 || !unicode.IsLetter(before) {
			return at
		}
		from = at + 1
	}
}

func capitalize(word string) string {
	r, size := utf8.DecodeRuneInString(word)
	return string(unicode.ToUpper(r)) + word[size:]
}
