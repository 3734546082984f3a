package deskui

import (
	"slices"
	"strings"
)

// FormatFingerprint returns hexadecimal digits in capitals and in groups of four.
func FormatFingerprint(digits string) string {
	var groups []string
	for group := range slices.Chunk([]byte(strings.ToUpper(digits)), 4) {
		groups = append(groups, string(group))
	}
	return strings.Join(groups, " ")
}
