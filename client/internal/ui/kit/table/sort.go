package table

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"phonghop/shared/text"
)

// order is a column and a direction: 1, -1, or 0 for the order in which the rows were given.
type order struct{ column, direction int }

// TimeKey returns the Cell.SortKey of a time. The zero time comes first.
func TimeKey(t time.Time) string { return t.UTC().Format(time.DateTime) }

// number matches digits with any thousands separators, which are dots in Vietnamese and commas in English.
var number = regexp.MustCompile(`[0-9]+([.,][0-9]{3}\b)*`)

func (c Cell) sortKey() string {
	if c.SortKey != "" {
		return c.SortKey
	}
	const width = 12
	return text.SortKey(number.ReplaceAllStringFunc(c.Text, func(n string) string {
		n = strings.ReplaceAll(strings.ReplaceAll(n, ".", ""), ",", "")
		return strings.Repeat("0", max(width-len(n), 0)) + n
	}))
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
}
