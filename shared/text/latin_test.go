package text

import (
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"
)

// The unaccentedLatinLetters table gives the same results as Unicode decomposition.
func TestLatinFoldMatchesUnicode(t *testing.T) {
	for r := range rune(len(unaccentedLatinLetters)) {
		want := rune(0)
		if folded := []rune(strings.Map(foldRune, norm.NFD.String(string(r)))); len(folded) == 1 && (r < 0x250 || r >= 0x1E00) {
			want = folded[0]
		}
		if unaccentedLatinLetters[r] != want {
			t.Errorf("%U folds to %U, want %U", r, unaccentedLatinLetters[r], want)
		}
	}
}
