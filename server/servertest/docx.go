package servertest

import (
	"testing"

	"phonghop/server/internal/officialdocs/decree30/decree30test"
)

// DOCXText returns the text of a DOCX file, one paragraph per line.
func DOCXText(t testing.TB, file []byte) string { return decree30test.DOCXText(t, file) }
