package display

import (
	"strings"

	"phonghop/shared/protocol"
)

// PassageText returns a passage of a generated document with the label that the printed document adds to it, or "" if
// the passage is empty. The labels are not translated, because the documents are always in Vietnamese.
func PassageText(p protocol.Passage) string {
	switch {
	case p.Text == "":
		return ""
	case p.Style == "number":
		return "Số: " + p.Text
	case p.Style == "recipients":
		return "Nơi nhận:\n- " + strings.ReplaceAll(p.Text, "\n", "\n- ")
	}
	return p.Text
}
