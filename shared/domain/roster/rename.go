package roster

import (
	"maps"
	"strings"

	"phonghop/shared/domain/org"
)

// PersonRenamed is the event that replaces the list of a person's former names. It follows the PersonSet with the new name.
type PersonRenamed struct {
	Person      PersonID        `json:"person"`
	FormerNames org.FormerNames `json:"former_names,omitempty"`
}

// Kind implements Event.
func (PersonRenamed) Kind() string { return "person.renamed" }

var _ = eventTypes.Declare(PersonRenamed{})

// decideRenaming returns the event that keeps the old name of a person whom a normalized command renames.
func (s State) decideRenaming(c SetPerson, today org.Date) ([]Event, error) {
	old, exists := s.People[c.Person.ID]
	if !exists || old.Name == c.Person.Name {
		return nil, nil
	}

	names, err := s.FormerNames[old.ID].Replace(org.FormerName{Name: old.Name}, c.Person.Name, c.Renaming, today)
	if err != nil {
		return nil, asRefusal(err)
	}

	return []Event{PersonRenamed{old.ID, names}}, nil
}

func (e PersonRenamed) apply(s State) State {
	all := map[PersonID]org.FormerNames{}
	maps.Copy(all, s.FormerNames)
	all[e.Person] = e.FormerNames
	s.FormerNames = all
	return s
}

// RespellName returns a copy of a person's name with its misspelling corrected, if one is recorded.
func (s State) RespellName(person PersonID, name string) string {
	return s.FormerNames[person].Respell(name)
}

// RespellUnit is like RespellName for the name of a unit.
func (s State) RespellUnit(unit org.UnitID, name string) string {
	return s.Org.Units[unit].FormerNames.Respell(name)
}

// RespellPost is like RespellName for a copy of a person's org.Post. A title that joins several positions has their units in it.
func (s State) RespellPost(person PersonID, title, unit string) (rightTitle, rightUnit string) {
	for _, p := range s.Org.PositionsOf(person) {
		unit = s.RespellUnit(p.Unit, unit)
		for _, n := range s.Org.Units[p.Unit].FormerNames {
			right := org.TitleWithUnit(p.Title, n.Right)
			if n.Until == "" && !strings.Contains(title, right) {
				title = strings.Replace(title, org.TitleWithUnit(p.Title, n.Name), right, 1)
			}
		}
	}

	return title, unit
}
