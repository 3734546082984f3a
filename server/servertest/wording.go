package servertest

import (
	"testing"

	"phonghop/server/internal/official/officialtest"
)

// Wording is the text of a DOCX file that the server gave, a paragraph a line.
func Wording(t testing.TB, file []byte) string { return officialtest.DOCXText(t, file) }
