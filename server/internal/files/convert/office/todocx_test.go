package office

import (
	"errors"
	"testing"

	"phonghop/server/internal/files/document"
)

// Package generator tests a successful conversion, with a template.
func TestToDOCXWithoutLibreOffice(t *testing.T) {
	c := &Converter{dir: t.TempDir()}
	for input, want := range map[string]document.Code{`{\rtf1 x}`: document.CodeLibreOfficeMissing, "plain text": document.CodeNotPDF} {
		if _, err := c.ToDOCX(t.Context(), []byte(input)); !errors.Is(err, &document.Refusal{Code: want}) {
			t.Errorf("ToDOCX(%q) = %v, want %s", input, err, want)
		}
	}
}
