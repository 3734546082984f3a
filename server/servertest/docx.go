package servertest

import (
	"testing"

	"phonghop/server/internal/official/officialtest"
)

// DOCXText returns the text of a DOCX file, one paragraph per line.
func DOCXText(t testing.TB, file []byte) string { return officialtest.DOCXText(t, file) }
