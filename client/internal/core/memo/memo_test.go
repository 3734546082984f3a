package memo

import "testing"

var length = New("length", func(m map[string]int) *int { return new(len(m)) })

func TestBuildsOncePerInputAndKey(t *testing.T) {
	var table Table
	first := length.Get(&table, "a", map[string]int{"x": 1})
	length.Get(&table, "b", nil)
	if length.Get(&table, "a", map[string]int{"x": 1}) != first {
		t.Error("an equal input was built again")
	}
	if got := length.Get(&table, "a", map[string]int{"x": 1, "y": 2}); *got != 2 {
		t.Errorf("a new input gives %d", *got)
	}

	table.Clear()
	length.Get(&table, "b", nil)
	if table.Builds()["length"] != 4 || len(table.entries) != 1 {
		t.Errorf("%v builds, %d entries", table.Builds(), len(table.entries))
	}
}

var clearing = New("clearing", func(t *Table) bool {
	t.Clear()
	return true
})

func TestResultBuiltDuringClearIsNotKept(t *testing.T) {
	var table Table
	clearing.Get(&table, "a", &table)
	if len(table.entries) != 0 {
		t.Error("the table still refers to an input from before Clear")
	}
}
