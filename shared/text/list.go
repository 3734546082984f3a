package text

import (
	"slices"
	"strings"
)

// JoinList joins items with commas. It uses semicolons if an item contains a comma, as a name with a position does.
func JoinList(items []string) string {
	if slices.ContainsFunc(items, func(item string) bool { return strings.Contains(item, ",") }) {
		return strings.Join(items, "; ")
	}
	return strings.Join(items, ", ")
}
