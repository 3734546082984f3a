package agendatext

import (
	"slices"
	"strings"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// These match a text from words.
var (
	leadingHonorific = pattern(`^ (đ c|đc|đồng chí|ông|bà|mr|mrs|ms) `)
	anybodyOf        = pattern(`^ (đại diện lãnh đạo|đại diện|lãnh đạo) `)
	officeLevel      = pattern(` (xã|phường|đặc khu|tỉnh|thành phố) $`)
	// headOfAnyUnit matches a title that says nothing without its unit.
	headOfAnyUnit = pattern(`^ (phó )?(giám đốc|trưởng)( sở| phòng| ban)? $`)
)

// honorific matches a form of address in pasted text. "Ông" and "Bà" also occur in the names of places.
var honorific = pattern(`đ/c|đồng chí|(?:^|[,;]| và) *(?:ông|bà) `)

// words returns the words of s in lower case, each with a space on both sides, so that strings.Contains matches only
// whole words.
func words(s string) string {
	s = " " + strings.Join(text.Tokens(text.LowerWithAccents(s)), " ") + " "
	return strings.ReplaceAll(s, text.LowerWithAccents(" ủy ban nhân dân "), " ubnd ")
}

// FindPresenter returns the participant whom an item names, by full name, given name, job title or department. It
// returns "" if nobody or more than one participant fits.
func FindPresenter(item Item, people []meeting.Participant) meeting.PersonID {
	var best meeting.Participant
	bestScore := 0
	isTie := false
	for _, p := range people {
		switch score := presenterScore(item, p); {
		case score > bestScore:
			best = p
			bestScore = score
			isTie = false
		case score == bestScore:
			isTie = true
		}
	}

	rest := strings.Replace(words(item.Presenter), words(best.Name), " ", 1)
	namesAnother := slices.ContainsFunc(people, func(p meeting.Participant) bool { return hasFullName(rest, p) })
	if isTie || namesAnother || len(honorific().FindAllString(item.Presenter, 2)) > 1 {
		return ""
	}

	return best.Person
}

func hasFullName(named string, p meeting.Participant) bool {
	name := words(p.Name)
	return strings.Count(name, " ") > 2 && strings.Contains(named, name)
}

// belongsTo reports whether a unit, as a text from words, is the participant's own or the end of their job title.
func belongsTo(p meeting.Participant, unit string) bool {
	return strings.TrimSpace(unit) != "" && (unit == words(p.Unit) || strings.HasSuffix(words(p.Position), unit))
}

// presenterScore returns how well a participant fits the item, or 0 if not at all.
func presenterScore(item Item, p meeting.Participant) int {
	named := words(item.Presenter)
	name := words(p.Name)
	position := words(p.Position)
	isOfUnit := belongsTo(p, words(item.Unit))

	bare := leadingHonorific().ReplaceAllString(named, " ")
	if unit := anybodyOf().ReplaceAllString(bare, " "); strings.TrimSpace(unit) == "" {
		return oneIf(isOfUnit)
	} else if unit != bare && belongsTo(p, unit) {
		return 1
	}

	// The job title and the unit decide between people who fit equally well.
	mentions := func(detail string) bool { return detail != "" && strings.Contains(named, words(detail)) }
	details := oneIf(mentions(p.Position)) + oneIf(isOfUnit || mentions(p.Unit))
	beforeTitle := leadingHonorific().ReplaceAllString(words(strings.FieldsFunc(item.Presenter+" ", isNameSeparator)[0]), " ")
	switch {
	case hasFullName(named, p): // the longer of two names that both match is the right one
		return 100 + 3*len(name) + details
	case text.LowerWithoutAccents(name) == beforeTitle: // typed without accents
		return 40 + details
	case strings.TrimSpace(beforeTitle) != "" && strings.HasSuffix(name, beforeTitle): // "đ/c Hùng"
		return 30 + details
	case item.Unit != "" && !isOfUnit && headOfAnyUnit().MatchString(bare):
		return 0
	case holdsTitle(p, bare) || (headOfAnyUnit().MatchString(position) && namesTitleAndUnit(bare, p)):
		return 20 + oneIf(isOfUnit)
	case p.Position != "" && bare == words(p.Position+" "+p.Unit):
		return 20
	}

	return oneIf(p.HasRole(meeting.Chair) && (strings.HasPrefix(bare, " chủ trì ") || strings.HasPrefix(bare, words("chủ tọa"))))
}

// holdsTitle matches the start of a position, or one of several titles, as in "Phó Bí thư, Chủ tịch UBND", with or
// without the office's level.
func holdsTitle(p meeting.Participant, named string) bool {
	return strings.HasPrefix(words(p.Position), named) ||
		slices.ContainsFunc(strings.FieldsFunc(p.Position, isNameSeparator), func(title string) bool {
			return officeLevel().ReplaceAllString(words(title), " ") == officeLevel().ReplaceAllString(named, " ")
		})
}

// namesTitleAndUnit matches a text in which the title and the unit share a word, as in "Trưởng phòng Kinh tế".
func namesTitleAndUnit(named string, p meeting.Participant) bool {
	return p.Unit != "" && strings.HasPrefix(named, words(p.Position)) && strings.HasSuffix(named, words(p.Unit))
}

func isNameSeparator(r rune) bool { return strings.ContainsRune(",;(-–—", r) }

func oneIf(matches bool) int {
	if matches {
		return 1
	}
	return 0
}
