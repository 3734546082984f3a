package form

import (
	"slices"
	"testing"

	"phonghop/assets/lists"
)

func TestMatchSuggestions(t *testing.T) {
	for typed, want := range map[string][]string{
		"to tr":      {"Tờ trình"},
		"Tờ trình":   nil, // already typed in full
		"du thao ng": {"Dự thảo Nghị quyết"},
		"nghi quyet": {"Nghị quyết", "Dự thảo Nghị quyết"},
		"quyet du":   {"Dự thảo Nghị quyết", "Dự thảo Quyết định"},
		"xyz":        nil,
		"":           lists.Documents()[:MaxSuggestions],
	} {
		if got := matchSuggestions(lists.Documents(), typed); !slices.Equal(got, want) {
			t.Errorf("%q offers %q, want %q", typed, got, want)
		}
	}
}
