package org

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Post is what a person's positions amount to on one day.
type Post struct {
	// Title is the title of the only position. Several are joined, each with its unit, as far as they fit MaxText.
	Title string
	// Unit is the unit of the first position that has one, or the zero Unit.
	Unit Unit
}

// PositionsOn returns the positions that a person holds on a day: the main ones, the others by seniority, and last those
// without a title.
func (s State) PositionsOn(person PersonID, day Date) []Position {
	held := filter(s.PositionsOf(person), func(p Position) bool { return p.Contains(day) })
	rank := func(p Position) int {
		switch {
		case p.Title == "":
			return 2
		case p.Main:
			return 0
		}
		return 1
	}

	slices.SortStableFunc(held, func(a, b Position) int { return rank(a) - rank(b) })
	return held
}

// PostOn returns a person's title and unit on a day. Every screen, reply and document derives them from here.
func (s State) PostOn(person PersonID, day Date) (out Post) {
	held := s.PositionsOn(person, day)
	for i, p := range held {
		if out.Unit.ID == "" {
			out.Unit = s.UnitOn(p.Unit, day)
		}

		switch {
		case i == 0 && (len(held) == 1 || held[1].Title == ""):
			out.Title = p.Title
		case i == 0:
			out.Title = s.fullTitle(p, day)
		case p.Title != "":
			if joined := out.Title + ", " + s.fullTitle(p, day); utf8.RuneCountInString(joined) <= MaxText {
				out.Title = joined
			}
		}
	}

	return out
}

func (s State) fullTitle(p Position, day Date) string {
	return boundedTitle(p.Title, s.UnitOn(p.Unit, day).Name)
}

// boundedTitle is like TitleWithUnit, but leaves out a unit that does not fit MaxText.
func boundedTitle(title, unit string) string {
	if full := TitleWithUnit(title, unit); utf8.RuneCountInString(full) <= MaxText {
		return full
	}
	return title
}

// TitleWithUnit returns a position as documents print it, with its unit exactly once: "Chủ tịch Ủy ban MTTQ xã",
// "Trưởng phòng Kinh tế", "Trưởng phòng, Sở Y tế". Either argument may be empty.
func TitleWithUnit(title, unit string) string {
	if title == "" || unit == "" {
		return title + unit
	}

	key := " " + UnitKey(title) + " "
	has := func(words ...string) bool { return strings.Contains(key, " "+strings.Join(words, " ")+" ") }

	unitKey := strings.Fields(UnitKey(unit))
	if has(unitKey...) {
		return title
	}
	if completed, ok := completeWithUnit(title, unit); ok {
		return completed
	}
	if abbreviatesUnit(title, withoutLocality(unitKey)) {
		return title
	}

	const sharedWords = 4 // as in "ủy ban nhân dân": the title names the unit in other words
	for i := 0; i+sharedWords <= len(unitKey); i++ {
		if has(unitKey[i : i+sharedWords]...) {
			return title
		}
	}

	namesBoard := has("ban") && !has("uỷ", "ban")
	namesDepartment := has("phòng") || has("sở") || namesBoard
	if name := withoutLocality(unitKey); !namesDepartment && len(name) > 2 && has(name[len(name)-2:]...) {
		return title // as in "Chỉ huy trưởng Quân sự" of "Ban Chỉ huy Quân sự xã"
	}

	// "Đại biểu HĐND" may continue with "xã Tân Lập"
	namesCouncil := has("hội", "đồng", "nhân", "dân") && !isLocality(unitKey)
	if namesDepartment || namesCouncil || slices.ContainsFunc(unitNouns, func(noun string) bool { return has(noun) }) { // another unit
		return title + ", " + unit
	}

	return title + " " + unit
}

// unitNouns show that a title names a unit of its own. Most are kinds of village or neighbourhood.
var unitNouns = []string{"ban", "xã", "phường", "thôn", "ấp", "khóm", "xóm", "khu phố", "tổ dân phố", "tdp"}

// abbreviatesUnit reports whether a title has the whole name of a unit, with initials in capitals for some of its words:
// "Tổ trưởng TDP 3" for "Tổ dân phố 3". unitKey holds the words of a UnitKey.
func abbreviatesUnit(title string, unitKey []string) bool {
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	standsFor := func(part, word string) bool {
		initial, _ := utf8.DecodeRuneInString(word)
		return part == word || (part == string(initial) && unicode.IsLetter(initial))
	}
	isConjunction := func(word string) bool { return word == "và" }
	name := slices.DeleteFunc(strings.FieldsFunc(strings.Join(unitKey, " "), isSeparator), isConjunction)

	var parts []string // words, and single letters for initials
	for _, word := range strings.FieldsFunc(title, isSeparator) {
		if word == strings.ToUpper(word) && word != strings.ToLower(word) {
			parts = append(parts, strings.Split(strings.ToLower(word), "")...)
		} else if !isConjunction(word) {
			parts = append(parts, NameKey(word))
		}
	}

	for from := 0; len(name) > 1 && from+len(name) <= len(parts); from++ {
		if slices.EqualFunc(parts[from:from+len(name)], name, standsFor) {
			return true
		}
	}

	return false
}

// completeWithUnit finds the last of the comma-separated titles that ends with the first words of the unit, and appends the
// unit's other words to it: "Trưởng phòng Kinh tế, Ủy viên UBND". ok is false if there is no such title.
func completeWithUnit(titles, unit string) (completed string, ok bool) {
	words := strings.Fields(unit)
	for end := len(titles); end > 0; end = strings.LastIndex(titles[:end], ",") {
		key := " " + UnitKey(titles[:end])
		if end < len(titles) && !strings.HasSuffix(key, " trưởng phòng") && !strings.HasSuffix(key, " trưởng ban") {
			continue // any other earlier title is usually held elsewhere, such as in the Party
		}
		for n := len(words) - 1; n > 0; n-- {
			if head := strings.Join(words[:n], " "); UnitKey(head) != "uỷ" && strings.HasSuffix(key, " "+UnitKey(head)) { // not "Đảng ủy"
				return titles[:end] + strings.TrimPrefix(strings.Join(words, " "), strings.TrimRight(head, ",-– ")) + titles[end:], true
			}
		}
	}

	return "", false
}

// isLocality reports whether the words of a UnitKey name a commune, ward, province, city or special zone.
func isLocality(words []string) bool {
	return len(words) > 0 && slices.Contains([]string{"xã", "phường", "tỉnh", "thành", "đặc"}, words[0])
}

// withoutLocality returns the words of a UnitKey that precede its commune or ward.
func withoutLocality(words []string) []string {
	for i, w := range words {
		namesCommune := w == "xã" && (i+1 == len(words) || words[i+1] != "hội") // "xã hội" means society
		if w == "phường" || namesCommune {
			return words[:i]
		}
	}
	return words
}

// Appoint returns the change that gives a person a title and a unit from today on. Both are text as PostOn gives it; the
// unit may also be a path, and is added if the tree lacks it. Positions that the title still lists are kept, and the
// others end. The error is that of ResolveUnit.
func (s State) Appoint(person PersonID, title, unitLabel string, today Date) (Change, error) {
	now := s.PostOn(person, today)
	held := s.PositionsOn(person, today)
	unit := now.Unit

	added := []Unit(nil)
	if UnitKey(unitLabel) != UnitKey(unit.Name) {
		var err error
		if unit, added, err = s.ResolveUnit(s.splitLabel(unitLabel)); err != nil {
			return Change{}, err
		}
	}

	if title == now.Title && unit.ID == now.Unit.ID {
		return Change{}, nil
	}

	next := Position{Person: person, Unit: unit.ID, Title: title}
	if len(held) > 1 {
		next, held = s.withoutKept(next, held, now.Unit.ID, today)
	}

	c := s.succeed(held, next, today)
	c.Units = added
	return c, nil
}

// withoutKept takes the positions that stay out of a joined title. It returns the rest, and the positions that end.
func (s State) withoutKept(next Position, held []Position, shownUnit UnitID, today Date) (Position, []Position) {
	var ended []Position
	asked := next
	rest := ", " + next.Title + ", "
	for _, p := range held {
		part := ", " + s.fullTitle(p, today) + ", "
		moves := p.Unit == shownUnit && p.Unit != asked.Unit
		switch {
		case p.Title == "" && p.Unit != shownUnit:
			// it is not part of the joined title, and stays
		case moves || !strings.Contains(rest, part):
			rest = strings.Replace(rest, part, ", "+p.Title+", ", 1)
			ended = append(ended, p)
		default:
			rest = strings.Replace(rest, part, ", ", 1)
			if p.Unit == asked.Unit {
				next.Unit = ""
			}
		}
	}

	if next.Unit == "" && len(ended) == 1 && ended[0].Unit != shownUnit && rest != ", " {
		next.Unit = ended[0].Unit // a further position was retitled
	}

	next.Title = strings.Trim(rest, ", ")
	next.Main = len(ended) < len(held) && strings.HasPrefix(asked.Title, next.Title)
	return next, ended
}

// AppointOutside is like Appoint for a unit of another office, which becomes part of the title. Positions in the tree stay.
func (s State) AppointOutside(person PersonID, title, unit string, today Date) Change {
	next := Position{Person: person, Title: boundedTitle(title, unit)}
	held := s.PositionsOn(person, today)
	if next.Title != "" && slices.ContainsFunc(held, func(p Position) bool { return p.Title == next.Title }) {
		return Change{}
	}
	return s.succeed(filter(held, func(p Position) bool { return p.Unit == "" }), next, today)
}

// succeed returns the change that ends positions yesterday and begins next today, unless next is blank. A person's first
// position has no first day. Completing or respelling a position keeps its period, and a change can be undone on its day.
func (s State) succeed(ended []Position, next Position, today Date) Change {
	c := Change{RemovedPositions: ended}
	if len(ended) == 1 {
		old := ended[0]
		keepsUnit := old.Unit == "" || old.Unit == next.Unit
		keepsTitle := old.Title == "" || NameKey(old.Title) == NameKey(next.Title)
		if keepsUnit && keepsTitle && old.From != today {
			next.Period = old.Period
			next.Main = old.Main
			return Change{RemovedPositions: ended, Positions: []Position{next}}
		}
		next.Until = old.Until
	}

	for _, p := range ended {
		c.Positions = append(c.Positions, p.Before(today)...)
	}

	if next.Title == "" && next.Unit == "" {
		return c
	}

	for _, p := range s.PositionsOf(next.Person) {
		next.From = today
		if p.Until == today.AddDays(-1) && p.Unit == next.Unit && p.Title == next.Title {
			next.From = p.From
			c.RemovedPositions = append(c.RemovedPositions, p)
			break
		}
	}

	c.Positions = append(c.Positions, next)
	return c
}

// Before returns what remains of a position that is given up on a day within its period: nothing, if that is its first day.
func (p Position) Before(day Date) []Position {
	if p.From >= day {
		return nil
	}
	p.Until = day.AddDays(-1)
	return []Position{p}
}
