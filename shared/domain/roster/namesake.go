package roster

import (
	"slices"
	"strings"
	"unicode"

	"phonghop/shared/text"
)

// checkNamesake refuses a unit's administrator a name that could be taken for that of a person whom they do not manage. A
// double of the Chairman in the sign-in list would collect his PIN attempts, tasks and invitations. An administrator of the room
// adds real namesakes.
func (s State) checkNamesake(a Actor, p Person) error {
	if s.ScopeOf(a).Everything || p.Name == s.People[p.ID].Name {
		return nil
	}
	if strings.ContainsFunc(p.Name, func(r rune) bool { return unicode.IsLetter(r) && !unicode.Is(unicode.Latin, r) }) {
		return &Refusal{"invalid", "person.name"} // other scripts have letters that look the same
	}
	parts := append(strings.FieldsFunc(p.Name, func(r rune) bool { return unicode.IsPunct(r) || unicode.IsSymbol(r) }), p.Name)
	for i, part := range parts {
		parts[i] = nameLetters(part)
	}
	for id, other := range s.People {
		if id != p.ID && slices.Contains(parts, nameLetters(other.Name)) && !s.MayManageAccount(a, id) {
			return &Refusal{"name_reserved", "person.name"}
		}
	}
	return nil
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
