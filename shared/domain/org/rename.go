package org

import (
	"maps"
	"reflect"
	"slices"
)

// Limits on the other names of a person, a unit or a body.
const (
	MaxFormerNames = 50
	MaxShortNames  = 10
)

// Renaming says why names change (SPEC [U17]). The zero value means that they are called so from today.
type Renaming struct {
	// From is the first day of the new names. It is not later than today.
	From Date `json:"from,omitempty"`
	// IsCorrection means that the old names were always wrong. From is then ignored.
	IsCorrection bool `json:"is_correction,omitempty"`
}

// FormerName is a name that has been replaced.
type FormerName struct {
	Name string `json:"name"`
	// Letterhead is the one that a unit had under this name.
	Letterhead Letterhead `json:"letterhead,omitzero"`
	// Until is the last day of the name. It is empty for a misspelling, which was never right.
	Until Date `json:"until,omitempty"`
	// Right is what a misspelling stands for.
	Right string `json:"right,omitempty"`
}

// FormerNames holds replaced names in the order of their replacement, in which the days increase.
type FormerNames []FormerName

// On returns the name that applied on a day. ok is false if that is the present name.
func (all FormerNames) On(day Date) (name FormerName, ok bool) {
	for _, n := range all {
		if n.Until != "" && day != "" && day <= n.Until {
			return n, true
		}
	}
	return FormerName{}, false
}

// Respell returns the right form of a name if it is a recorded misspelling, and otherwise the name.
func (all FormerNames) Respell(name string) string {
	for _, n := range all {
		if n.Until == "" && n.Name == name {
			name = n.Right
		}
	}
	return name
}

// Replace returns the list after old has been replaced by a name. A name that would have had no day of its own counts as a misspelling.
// The error is a *Refusal.
func (all FormerNames) Replace(old FormerName, name string, r Renaming, today Date) (FormerNames, error) {
	from := today
	if r.From != "" {
		from = r.From
	}
	if !r.IsCorrection && (!(Period{From: from}).IsValid() || from > today) {
		return nil, &Refusal{"invalid", "renaming.from"}
	}

	lastDay := from.AddDays(-1)
	_, hadNoDay := all.On(lastDay)
	// The name that is right from now on is no misspelling, so that a correction can be taken back.
	out := slices.DeleteFunc(slices.Clone(all), func(n FormerName) bool { return n.Until == "" && n.Name == name })
	if r.IsCorrection || hadNoDay {
		old = FormerName{Name: old.Name, Right: name}
	} else {
		old.Until = lastDay
	}

	if old.Name != old.Right {
		out = append(out, old)
	}
	if len(out) > MaxFormerNames {
		return nil, &Refusal{"too_many", "former_names"}
	}

	return append(FormerNames(nil), out...), nil
}

// On returns the structure with the names and letterheads that applied on a day. Use it only to read.
func (s State) On(day Date) State {
	var units []Unit
	for id, u := range s.Units {
		if _, ok := u.FormerNames.On(day); ok {
			units = append(units, s.UnitOn(id, day))
		}
	}

	var bodies []Body
	for b := range maps.Values(s.Bodies) {
		if n, ok := b.FormerNames.On(day); ok {
			b.Name = n.Name
			bodies = append(bodies, b)
		}
	}

	return Apply(s, Change{Units: units, Bodies: bodies})
}

// UnitOn returns a unit with the name and the letterhead that it had on a day, or the zero Unit for an unknown ID.
func (s State) UnitOn(id UnitID, day Date) Unit {
	u := s.Units[id]
	n, ok := u.FormerNames.On(day)
	if !ok {
		return u
	}

	u.Name = n.Name
	if len(n.Letterhead.Name) > 0 {
		n.Letterhead.UsesDocumentSystem = u.Letterhead.UsesDocumentSystem
		u.Letterhead = n.Letterhead
	}

	return u
}

// IsRenamedBy reports whether next gives the unit another name, or replaces the words of its letterhead.
func (u Unit) IsRenamedBy(next Unit) bool {
	printed, _ := next.Letterhead.normalize() // an invalid one differs, and is refused elsewhere
	printed.UsesDocumentSystem = u.Letterhead.UsesDocumentSystem
	replacesLetterhead := len(u.Letterhead.Name) > 0 && !reflect.DeepEqual(printed, u.Letterhead)
	return u.ID != "" && (u.Name != next.Name || replacesLetterhead)
}

// formerNamesOf returns the former names of a unit after a change. The sender has no say in them.
func (s State) formerNamesOf(next Unit, r Renaming, today Date) (FormerNames, error) {
	old := s.Units[next.ID]
	if !old.IsRenamedBy(next) {
		return old.FormerNames, nil
	}
	return old.FormerNames.Replace(FormerName{Name: old.Name, Letterhead: old.Letterhead}, next.Name, r, today)
}

// normalizeShortNames drops the blank ones, and those that repeat another name of the unit.
func (u Unit) normalizeShortNames() (out []string, err error) {
	if len(u.ShortNames) > MaxShortNames {
		return nil, &Refusal{"too_many", "unit.short_names"}
	}

	seen := map[string]bool{"": true, UnitKey(u.Name): true}
	for _, name := range u.ShortNames {
		if name, err = cleanLine("unit.short_names", name, 0); err != nil {
			return nil, err
		}
		if key := UnitKey(name); !seen[key] {
			seen[key] = true
			out = append(out, name)
		}
	}

	return out, nil
}

// Names returns the unit's name and its short names.
func (u Unit) Names() []string { return append([]string{u.Name}, u.ShortNames...) }
