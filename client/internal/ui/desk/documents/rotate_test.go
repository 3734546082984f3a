package documents

import (
	"slices"
	"testing"
)

func TestParsePageList(t *testing.T) {
	for s, want := range map[string][]int{"": nil, " ": nil, "3": {3}, "1, 3-5": {1, 3, 4, 5}, "5;2 2": {2, 5}, "2–3": {2, 3}} {
		if got, ok := parsePageList(s, 5); !ok || !slices.Equal(got, want) {
			t.Errorf("%q: %v %t", s, got, ok)
		}
	}

	for _, s := range []string{"0", "6", "4-2", "1-6", "x", "1-", "-3", "99999999999999999999"} {
		if got, ok := parsePageList(s, 5); ok {
			t.Errorf("%q: %v", s, got)
		}
	}
}
