package text_test

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/text"
)

func TestMerge(t *testing.T) {
	for name, c := range map[string]struct {
		seen, current, edited, want string
		hasConflict                 bool
	}{
		"nobody else wrote":       {seen: "a|b", current: "a|b", edited: "b||c", want: "b||c"},
		"different lines":         {seen: "a|b|c", current: "A|b|c", edited: "a|b|C", want: "A|b|C"},
		"neighbouring lines":      {seen: "a|b", current: "A|b", edited: "a|B", want: "A|B", hasConflict: true},
		"the same line":           {seen: "a|b", current: "a|x", edited: "a|y", want: "a|x|y", hasConflict: true},
		"nothing was seen":        {current: "speech", edited: "points", want: "speech|points", hasConflict: true},
		"a removal meets an edit": {seen: "a|b", current: "a|B", edited: "", want: "B"},
		"an edit meets a removal": {seen: "a|b", current: "", edited: "a|B", want: "B"},
		"the same edit":           {seen: "a", current: "b", edited: "b", want: "b"},
		"typing goes on":          {seen: "a|y", current: "a|x|y", edited: "a|yz", want: "a|x|yz", hasConflict: true},
	} {
		lines := func(s string) string { return strings.ReplaceAll(s, "|", "\n") }
		got, hasConflict := text.Merge(lines(c.current), text.BaseOf(lines(c.seen)), lines(c.edited))
		if got != lines(c.want) || hasConflict != c.hasConflict {
			t.Errorf("%s: got %q, conflict %t", name, got, hasConflict)
		}
	}
}

func TestBaseIgnoresWhatCleaningRemoves(t *testing.T) {
	if text.BaseOf(" Ke\u0302\u0301t  luận \r\n\r\n") != text.BaseOf("Kết luận") {
		t.Error("the bases differ")
	}
}

func TestMergeLosesNoNewLineAndIsIdempotent(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		draw := func(label string) []string {
			return rapid.SliceOfNDistinct(rapid.StringMatching("[a-h]"), 0, 6, rapid.ID).Draw(t, label)
		}
		seen := draw("seen")
		current := draw("current")
		edited := draw("edited")
		base := text.BaseOf(strings.Join(seen, "\n"))

		merged, _ := text.Merge(strings.Join(current, "\n"), base, strings.Join(edited, "\n"))
		got := strings.Fields(merged)
		for _, l := range slices.Concat(seen, current, edited) {
			isKeptByBoth := slices.Contains(current, l) && slices.Contains(edited, l)
			want := 0
			if isKeptByBoth || !slices.Contains(seen, l) {
				want = 1
			}
			if n := strings.Count(merged, l); n != want {
				t.Fatalf("%q occurs %d times in %q", l, n, got)
			}
		}

		again, _ := text.Merge(merged, base, strings.Join(edited, "\n"))
		if len(again) != len(merged) {
			t.Fatalf("merged again: %q, before: %q", again, merged)
		}
	})
}
