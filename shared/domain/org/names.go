package org

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"phonghop/shared/text"
)

// NameKey returns the form in which names and titles are compared. It ignores case, punctuation, extra spaces, the
// Unicode form and the position of the tone mark (Hoà, Hòa). It keeps the accents.
func NameKey(name string) string {
	clean, _ := text.CleanLine(name, 0, len(name))
	return text.ExactForm(clean)
}

// abbreviations spells out the abbreviations that are usual in the names of units.
var abbreviations = map[string]string{
	"ubnd": "uỷ ban nhân dân", "hđnd": "hội đồng nhân dân", "hdnd": "hội đồng nhân dân", "mttq": "mặt trận tổ quốc",
	"ubmttq": "uỷ ban mặt trận tổ quốc", "đbqh": "đại biểu quốc hội", "vp": "văn phòng", "tp": "thành phố",
}

// UnitKey is like NameKey, but also spells out abbreviations such as "UBND".
func UnitKey(name string) string {
	words := strings.Fields(NameKey(strings.ReplaceAll(name, "&", " và ")))
	for i, w := range words {
		if long, ok := abbreviations[w]; ok {
			words[i] = long
		}
	}
	return strings.Join(words, " ")
}

// UnitsNamed returns the sorted IDs of the units with a name or short name, compared by UnitKey. If there is none, it returns those
// that once had the name, so that an old list does not bring a unit back. It leaves out dissolved units.
func (s State) UnitsNamed(name string) []UnitID {
	key := UnitKey(name)
	isWanted := func(own string) bool { return UnitKey(own) == key }

	var present, former []UnitID
	for id, u := range s.Units {
		switch {
		case u.Dissolved:
		case isWanted(u.Name) || slices.ContainsFunc(u.ShortNames, isWanted):
			present = append(present, id)
		case slices.ContainsFunc(u.FormerNames, func(n FormerName) bool { return isWanted(n.Name) }):
			former = append(former, id)
		}
	}

	if len(present) == 0 {
		return sortedSet(former)
	}
	return sortedSet(present)
}

// IsCalled reports whether a name is the unit's name or one of its short names, compared by UnitKey.
func (u Unit) IsCalled(name string) bool {
	key := UnitKey(name)
	return slices.ContainsFunc(u.Names(), func(own string) bool { return UnitKey(own) == key })
}

// PathSeparator stands between the levels of a unit's path.
const PathSeparator = " > "

// PathText returns the names of a unit and the units above it, from the top down.
func (s State) PathText(unit UnitID) string {
	var names []string
	for _, u := range s.Path(unit) {
		names = append(names, u.Name)
	}
	return strings.Join(names, PathSeparator)
}

// UnitLabels returns a text for FindUnit for each unit that is not dissolved, in the order of the tree: its name, or its
// path if another unit has that name.
func (s State) UnitLabels() (out []string) {
	units := filter(s.Descendants(""), func(id UnitID) bool { return !s.Units[id].Dissolved })
	count := map[string]int{}
	for _, id := range units {
		count[UnitKey(s.Units[id].Name)]++
	}

	for _, id := range units {
		label := s.Units[id].Name
		if count[UnitKey(label)] > 1 {
			label = s.PathText(id)
		}
		out = append(out, label)
	}

	return out
}

// FindUnit returns the unit with a name or path. ok is false if there is none, or more than one.
func (s State) FindUnit(label string) (unit Unit, ok bool) {
	unit, added, err := s.ResolveUnit(s.splitLabel(label))
	if err != nil || len(added) > 0 {
		return Unit{}, false
	}
	return unit, unit.ID != ""
}

func (s State) splitLabel(label string) []string {
	if strings.Contains(label, PathSeparator) && len(s.UnitsNamed(label)) > 0 {
		return []string{label}
	}
	return filter(strings.Split(label, PathSeparator), func(name string) bool { return NameKey(name) != "" })
}

// ResolveUnit returns the unit at the end of a path, and the units that must be added for it. The first name may be that
// of a unit at any level. The error is a *Refusal if several units have that name and none is at the top level.
func (s State) ResolveUnit(path []string) (unit Unit, added []Unit, err error) {
	for level, name := range path {
		named := s.UnitsNamed(name)
		child := slices.IndexFunc(named, func(id UnitID) bool { return s.Units[id].Parent == unit.ID })
		switch {
		case child >= 0:
			unit = s.Units[named[child]]
		case level > 0 || len(named) == 0:
			unit = Unit{ID: s.freeUnitID(unit.ID, name), Parent: unit.ID, Name: name}
			added = append(added, unit)
		case len(named) == 1:
			unit = s.Units[named[0]]
		default:
			return Unit{}, nil, &Refusal{"ambiguous_unit", "unit"}
		}
	}

	return unit, added, nil
}

// freeUnitID derives an unused ID from a unit's place in the tree, because the domain has no randomness.
func (s State) freeUnitID(parent UnitID, name string) UnitID {
	for sum := sha256.Sum256([]byte(string(parent) + "/" + name)); ; sum = sha256.Sum256(sum[:]) {
		if id := UnitID("u-" + hex.EncodeToString(sum[:8])); s.Units[id].ID == "" {
			return id
		}
	}
}
