package sortable

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// parseNodes parses a list such as "1 1a 1b 2 3 3a". A letter suffix means level 1.
func parseNodes(s string) []TreeRow {
	var out []TreeRow
	for _, id := range strings.Fields(s) {
		b := TreeRow{ID: id}
		if last := id[len(id)-1]; last >= 'a' {
			b.NestingLevel = 1
		}
		out = append(out, b)
	}

	return out
}

func (target DropTarget) String() string {
	return fmt.Sprintf("in %q before %q", target.ParentID, target.BeforeID)
}

func TestFindDropTarget(t *testing.T) {
	rows := parseNodes("1 1a 1b 2 3 3a 4")
	for _, c := range []struct {
		id        string
		at, level int
		fixed     bool
		want      string
	}{
		{"2", 0, 0, false, `in "" before "1"`},
		{"2", 0, 1, false, `in "" before "1"`},   // no parent above the first row
		{"2", 2, 0, false, `in "1" before "1b"`}, // a row dropped among children becomes a child
		{"2", 3, 1, false, `in "1" before ""`},
		{"2", 6, 0, false, `in "" before ""`},
		{"2", 6, 1, false, `in "4" before ""`},
		{"1", 2, 1, false, `in "" before "4"`}, // moves with its children, after the subtree it was dropped in
		{"1a", 3, 0, false, `in "" before "3"`},
		{"1a", 2, 1, false, `in "1" before ""`},
		{"1a", 6, 1, true, `in "1" before ""`},
		{"1a", 0, 0, true, `in "1" before "1b"`},
		{"2", 2, 1, true, `in "" before "3"`},
		{"4", 99, 0, false, `in "" before ""`},
	} {
		if got, ok := findDropTarget(rows, c.id, c.at, c.level, c.fixed); !ok || got.String() != c.want {
			t.Errorf("%s at %d, level %d, fixed %t: %s, want %s", c.id, c.at, c.level, c.fixed, got, c.want)
		}
	}

	if _, ok := findDropTarget(rows, "none", 0, 0, false); ok {
		t.Error("an unknown row has a drop target")
	}
}

func TestTargetOneStepAway(t *testing.T) {
	rows := parseNodes("1 1a 1b 2 3 3a 4")
	for _, c := range []struct {
		id    string
		n     Direction
		fixed bool
		want  string // "" if the row cannot move
	}{
		{"1", Up, false, ""},
		{"2", Up, false, `in "" before "1"`},
		{"1", Down, false, `in "" before "3"`},
		{"3", Down, true, `in "" before ""`},
		{"4", Down, false, ""},
		{"1a", Up, false, ""},
		{"1b", Up, true, `in "1" before "1a"`},
		{"1a", Down, false, `in "1" before ""`},
		{"1", Indent, false, ""},
		{"2", Indent, false, `in "1" before ""`},
		{"3", Indent, false, ""},
		{"4", Indent, false, `in "3" before ""`},
		{"2", Indent, true, ""},
		{"1a", Indent, false, ""},
		{"1a", Outdent, false, `in "" before "2"`},
		{"3a", Outdent, true, ""},
		{"2", Outdent, false, ""},
	} {
		got := ""
		if target, ok := TargetOneStepAway(rows, c.id, c.n, c.fixed); ok {
			got = target.String()
		}
		if got != c.want {
			t.Errorf("%s moved in direction %d, fixed %t: %q, want %q", c.id, c.n, c.fixed, got, c.want)
		}
	}
}

func TestPositionOf(t *testing.T) {
	rows := parseNodes("1 1a 1b 2 3 3a 4")
	for id, want := range map[string]string{
		"1":  `in "" before "2"`,
		"1a": `in "1" before "1b"`,
		"1b": `in "1" before ""`,
		"3":  `in "" before "4"`,
		"4":  `in "" before ""`,
		"3a": `in "3" before ""`,
	} {
		if got := PositionOf(rows, id).String(); got != want {
			t.Errorf("position of %s is %s, want %s", id, got, want)
		}
	}
}

// applyDrop moves a row to the drop target, as the server does with an agenda item.
func applyDrop(rows []TreeRow, id string, target DropTarget) []TreeRow {
	block, rest := splitSubtree(rows, id)
	at := len(rest)
	if target.ParentID != "" {
		at = slices.IndexFunc(rest, func(b TreeRow) bool { return b.ID == target.ParentID }) + 1
		for at < len(rest) && rest[at].NestingLevel == 1 && rest[at].ID != target.BeforeID {
			at++
		}
	} else if target.BeforeID != "" {
		at = slices.IndexFunc(rest, func(b TreeRow) bool { return b.ID == target.BeforeID })
	}

	block = slices.Clone(block)
	block[0].NestingLevel = target.level
	return slices.Insert(slices.Clone(rest), at, block...)
}

// No drop loses a row or separates children from their parent, and every drop can be reversed.
func TestDropPreservesTree(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		var rows []TreeRow
		for i := range rapid.IntRange(1, 9).Draw(rt, "rows") {
			level := 0
			if i > 0 {
				level = rapid.IntRange(0, 1).Draw(rt, "level")
			}
			rows = append(rows, TreeRow{fmt.Sprint(i), level})
		}

		id := rapid.SampledFrom(rows).Draw(rt, "row").ID
		was := PositionOf(rows, id)

		target, ok := findDropTarget(
			rows,
			id,
			rapid.IntRange(-1, 10).Draw(rt, "at"),
			rapid.IntRange(0, 1).Draw(rt, "requested level"),
			rapid.Bool().Draw(rt, "fixed"),
		)
		if !ok {
			rt.Fatal("no drop target")
		}

		after := applyDrop(rows, id, target)
		if got := PositionOf(after, id); got.ParentID != target.ParentID || got.BeforeID != target.BeforeID {
			rt.Fatalf("%v: %s was dropped %s but is %s", rows, id, target, got)
		}
		if back := applyDrop(after, id, was); !slices.Equal(back, rows) {
			rt.Fatalf("%v: moving back gives %v", rows, back)
		}
	})
}
