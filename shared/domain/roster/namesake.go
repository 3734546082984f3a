package roster

import (
	"slices"
	"strings"
	"unicode"

	"phonghop/shared/domain/org"
	"phonghop/shared/text"
)

// checkNamesake refuses a unit's administrator a name that could be taken for another person's. A double in the sign-in list
// would collect that person's tasks and invitations. An administrator of the room adds real namesakes.
func (s State) checkNamesake(a Actor, p Person) error {
	if s.ScopeOf(a).Everything || p.Name == s.People[p.ID].Name || !s.IsNameReserved(p) {
		return nil
	}
	return &Refusal{"name_reserved", "person.name"}
}

// IsNameReserved reports whether a person's name could be taken for that of somebody else on the roster.
func (s State) IsNameReserved(p Person) bool {
	letters := nameLetters(p.Name)
	if strings.ContainsFunc(letters, func(r rune) bool { return r > unicode.MaxASCII }) {
		return true // it may look like another letter
	}

	parts := strings.FieldsFunc(p.Name, func(r rune) bool { return unicode.IsPunct(r) || unicode.IsSymbol(r) })
	for i, part := range parts {
		parts[i] = nameLetters(part)
	}

	for id, other := range s.People {
		taken := nameLetters(other.Name)
		if id == p.ID || taken == "" {
			continue
		}

		if taken == letters || slices.Contains(parts, taken) {
			return true
		}
		if strings.Contains(letters, taken) && s.isInAnyBody(id) {
			return true
		}
	}

	return false
}

func (s State) isInAnyBody(person PersonID) bool {
	for _, b := range s.Org.Bodies {
		if slices.ContainsFunc(b.Members, func(m org.Membership) bool { return m.Person == person }) {
			return true
		}
	}
	return false
}

// nameLetters returns the letters of a name, without a form of address, case and accents.
func nameLetters(name string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) {
			return -1
		}
		return r
	}, text.FoldedForm(PersonKey(name)))
}
