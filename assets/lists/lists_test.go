package lists

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// Each suggestion must fit the shortest form field that uses these lists, which allows 100 characters.
func TestSuggestionsAreValidFieldValues(t *testing.T) {
	for name, list := range map[string][]string{"meetings": Meetings(), "documents": Documents(), "positions": Positions()} {
		if len(list) < 10 && name != "recipients" {
			t.Errorf("%s: only %d lines", name, len(list))
		}

		for i, s := range list {
			if s == "" || strings.TrimSpace(s) != s || !norm.NFC.IsNormalString(s) || utf8.RuneCountInString(s) > 100 {
				t.Errorf("%s, line %d: %q", name, i+1, s)
			}
			if slices.Index(list, s) != i {
				t.Errorf("%s: %q twice", name, s)
			}
		}
	}
}
