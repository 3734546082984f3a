package agendatext

import (
	"strings"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// honorific matches the form of address before a name, in a text from words.
var honorific = pattern(`^ (đ c|đc|đồng chí|ông|bà|mr|mrs|ms) `)

// words returns the words of s in lower case, each with a space on both sides, so that strings.Contains matches only
// whole words.
func words(s string) string {
	s = " " + strings.Join(text.Tokens(text.LowerWithAccents(s)), " ") + " "
	return strings.ReplaceAll(s, text.LowerWithAccents(" ủy ban nhân dân "), " ubnd ")
}

// FindPresenter returns the participant whom an item names, by full name, given name, job title or department. It
// returns "" if nobody or more than one participant fits.
func FindPresenter(item Item, people []meeting.Participant) meeting.PersonID {
	var best meeting.PersonID
	bestScore := 0
	for _, p := range people {
		switch score := presenterScore(item, p); {
		case score > bestScore:
			best, bestScore = p.Person, score
		case score == bestScore:
			best = ""
		}
	}
	return best
}

// presenterScore returns how well a participant fits the item, or 0 if not at all.
func presenterScore(item Item, p meeting.Participant) int {
	named, name, position := words(item.Presenter), words(p.Name), words(p.Position)
	if strings.TrimSpace(named) == "" {
		return score(item.Unit != "" && words(item.Unit) == words(p.Unit), 1)
	}
	// The longer of two names that both match is the right one. The job title decides between namesakes.
	byName := 100 + 2*len(name) + score(strings.Contains(named, position), 1)
	bare := honorific().ReplaceAllString(named, " ")
	beforeTitle := honorific().ReplaceAllString(words(strings.FieldsFunc(item.Presenter+" ", isNameSeparator)[0]), " ")
	switch {
	case strings.Count(name, " ") > 2 && strings.Contains(named, name):
		return byName
	case text.LowerWithoutAccents(name) == beforeTitle: // typed without accents
		return 4
	case strings.HasSuffix(name, beforeTitle): // "đ/c Hùng"
		return 3
	case strings.HasPrefix(position, bare), p.Position != "" && bare == words(p.Position+" "+p.Unit):
		return 2
	}
	return score(p.HasRole(meeting.Chair) && (strings.HasPrefix(bare, " chủ trì ") || strings.HasPrefix(bare, words("chủ tọa"))), 1)
}

func isNameSeparator(r rune) bool { return strings.ContainsRune(",;(-–—", r) }

func score(matches bool, points int) int {
	if matches {
		return points
	}
	return 0
}
