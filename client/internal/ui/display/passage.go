package display

import (
	"strings"

	"phonghop/shared/protocol"
)

// PassageText returns the text of one passage of a generated document, including the label that the printed document
// shows with that passage. It returns "" for an empty passage. The labels are not translated, because the documents are
// always in Vietnamese.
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
