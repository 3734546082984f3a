package deskscreen

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// parseNodes parses a list such as "1 1a 1b 2 3 3a". A letter suffix means level 1.
func parseNodes(s string) []treeNode {
	var out []treeNode
	for _, id := range strings.Fields(s) {
		b := treeNode{id: id}
		if last := id[len(id)-1]; last >= 'a' {
			b.level = 1
		}
		out = append(out, b)
	}
	return out
}

func (l dropTarget) String() string { return fmt.Sprintf("in %q before %q", l.parent, l.before) }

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
		t.Error("what is not there lands")
	}
}

func TestStepTarget(t *testing.T) {
	rows := parseNodes("1 1a 1b 2 3 3a 4")
	for _, c := range []struct {
		id    string
		n     moveDirection
		fixed bool
		want  string // "" if the row cannot move
	}{
		{"1", moveUp, false, ""}, {"2", moveUp, false, `in "" before "1"`}, {"1", moveDown, false, `in "" before "3"`}, {"3", moveDown, true, `in "" before ""`}, {"4", moveDown, false, ""},
		{"1a", moveUp, false, ""}, {"1b", moveUp, true, `in "1" before "1a"`}, {"1a", moveDown, false, `in "1" before ""`},
		{"1", moveIndent, false, ""}, {"2", moveIndent, false, `in "1" before ""`}, {"3", moveIndent, false, ""}, {"4", moveIndent, false, `in "3" before ""`}, {"2", moveIndent, true, ""},
		{"1a", moveIndent, false, ""}, {"1a", moveOutdent, false, `in "" before "2"`}, {"3a", moveOutdent, true, ""}, {"2", moveOutdent, false, ""},
	} {
		got := ""
		if l, ok := stepTarget(rows, c.id, c.n, c.fixed); ok {
			got = l.String()
		}
		if got != c.want {
			t.Errorf("%s nudged %d, fixed %t: %q, want %q", c.id, c.n, c.fixed, got, c.want)
		}
	}
}

func TestCurrentPosition(t *testing.T) {
	rows := parseNodes("1 1a 1b 2 3 3a 4")
	for id, want := range map[string]string{"1": `in "" before "2"`, "1a": `in "1" before "1b"`, "1b": `in "1" before ""`, "3": `in "" before "4"`, "4": `in "" before ""`, "3a": `in "3" before ""`} {
		if got := currentPosition(rows, id).String(); got != want {
			t.Errorf("%s lies %s, want %s", id, got, want)
		}
	}
}

// applyDrop moves a row to the drop target, as the meeting would.
func applyDrop(rows []treeNode, id string, l dropTarget) []treeNode {
	block, rest := splitSubtree(rows, id)
	at := len(rest)
	if l.parent != "" {
		at = slices.IndexFunc(rest, func(b treeNode) bool { return b.id == l.parent }) + 1
		for at < len(rest) && rest[at].level == 1 && rest[at].id != l.before {
			at++
		}
	} else if l.before != "" {
		at = slices.IndexFunc(rest, func(b treeNode) bool { return b.id == l.before })
	}
	block = slices.Clone(block)
	block[0].level = l.level
	return slices.Insert(slices.Clone(rest), at, block...)
}

// No drop loses a row or separates children from their parent, and every drop can be reversed.
func TestDropPreservesTree(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		var rows []treeNode
		for i := range rapid.IntRange(1, 9).Draw(rt, "rows") {
			level := 0
			if i > 0 {
				level = rapid.IntRange(0, 1).Draw(rt, "level")
			}
			rows = append(rows, treeNode{fmt.Sprint(i), level})
		}
		id := rapid.SampledFrom(rows).Draw(rt, "row").id
		was := currentPosition(rows, id)
		l, ok := findDropTarget(rows, id, rapid.IntRange(-1, 10).Draw(rt, "at"), rapid.IntRange(0, 1).Draw(rt, "wished"), rapid.Bool().Draw(rt, "fixed"))
		if !ok {
			rt.Fatal("no place")
		}
		after := applyDrop(rows, id, l)
		if got := currentPosition(after, id); got.parent != l.parent || got.before != l.before {
			rt.Fatalf("%v: %s landed %s and lies %s", rows, id, l, got)
		}
		if back := applyDrop(after, id, was); !slices.Equal(back, rows) {
			rt.Fatalf("%v: put back it is %v", rows, back)
		}
	})
}
