package report

import "phonghop/shared/typeset"

// Maximum word lengths in runes. Longer words are broken to fit a line or a table cell.
const (
	maxWordRunes     = 30
	maxCellWordRunes = 10
)

// sanitize makes a text safe for typesetting.
func sanitize(text string) string { return typeset.Sanitize(text, maxWordRunes) }

// sanitizeCell is sanitize for narrow table columns.
func sanitizeCell(text string) string { return typeset.Sanitize(text, maxCellWordRunes) }

func truncate(s string) string {
	if r := []rune(s); len(r) > 200 {
		return string(r[:199]) + "…"
	}
	return s
}
