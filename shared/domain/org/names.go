package org

import (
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

// UnitsNamed returns the sorted IDs of the units with a name, compared by UnitKey. It leaves out dissolved units.
func (s State) UnitsNamed(name string) (out []UnitID) {
	key := UnitKey(name)
	for id, u := range s.Units {
		if !u.Dissolved && UnitKey(u.Name) == key {
			out = append(out, id)
		}
	}
	slices.Sort(out)
	return out
}
