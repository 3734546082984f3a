package table

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"phonghop/shared/datefmt"
	"phonghop/shared/text"
)

// order is a column and a direction: 1, -1, or 0 for the order in which the rows were given.
type order struct{ column, direction int }

// TimeKey returns the Cell.SortKey of a time. The zero time comes first.
func TimeKey(t time.Time) string { return t.UTC().Format(time.DateTime) }

// sortKey pads numbers with zeros, so that they are ordered by value. Thousands are separated by dots in Vietnamese and by
// commas in English.
func (c Cell) sortKey() string {
	if c.SortKey != "" {
		return c.SortKey
	}

	const width = 12
	var padded strings.Builder
	rest := c.Text
	for at := strings.IndexAny(rest, digits); at >= 0; at = strings.IndexAny(rest, digits) {
		before := rest[:at]
		after := strings.TrimLeft(rest[at:], digits)
		number := rest[at : len(rest)-len(after)]
		for startsWithDigitGroup(after) {
			number += after[1:4]
			after = after[4:]
		}
		padded.WriteString(before + strings.Repeat("0", max(width-len(number), 0)) + number)
		rest = after
	}

	return text.SortKey(padded.String() + rest)
}

const digits = "0123456789"

// startsWithDigitGroup reports whether s starts with a thousands separator and exactly three digits.
func startsWithDigitGroup(s string) bool {
	if len(s) < 4 || (s[0] != '.' && s[0] != ',') {
		return false
	}
	return len(strings.TrimLeft(s[1:], digits)) == len(s)-4
}

// apply returns rows in this order, and leaves its argument unchanged.
func (o order) apply(rows []Row) []Row {
	if o.direction == 0 {
		return rows
	}

	keys := make(map[string]string, len(rows))
	for _, r := range rows {
		if o.column < len(r.Cells) {
			keys[r.ID] = r.Cells[o.column].sortKey()
		}
	}

	return slices.SortedStableFunc(slices.Values(rows), func(a, b Row) int { return o.direction * cmp.Compare(keys[a.ID], keys[b.ID]) })
}

// sortBy takes the next order of a column.
func (t *Table) sortBy(column int) {
	switch {
	case t.order.column != column || t.order.direction == 0:
		t.order = order{column, 1}
	case t.order.direction > 0:
		t.order.direction = -1
	default:
		t.order = order{}
	}

	t.SetRows(t.givenRows)
	if t.OnSorted != nil {
		t.OnSorted()
	}
}

// DateCell returns a cell with the local date of t, which is empty for the zero time.
func DateCell(t time.Time) Cell { return Cell{Text: datefmt.Date(t.Local()), SortKey: TimeKey(t)} }
