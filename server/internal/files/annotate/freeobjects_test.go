package annotate

import (
	"bytes"
	"fmt"
	"testing"

	"phonghop/shared/domain/ink"
)

// Signing programs often leave free object numbers. New objects must not take them, because the update omits them.
func TestSignedFileWithFreeObjectsKeepsAllAnnotations(t *testing.T) {
	file := []byte("%PDF-1.7\n%/ByteRange\n")
	table := "0000000004 65535 f \n"
	for i, object := range []string{
		"<</Type/Catalog/Pages 2 0 R>>",
		"<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]>>",
	} {
		table += fmt.Sprintf("%010d 00000 n \n", len(file))
		file = fmt.Appendf(file, "%d 0 obj\n%s\nendobj\n", i+1, object)
	}

	table += "0000000005 00001 f \n0000000000 00001 f \n"
	file = fmt.Appendf(file, "xref\n0 6\n%strailer\n<</Size 6/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", table, len(file))
	stroke := Stroke{Stroke: ink.Stroke{ID: "s-1", Page: 1, Version: 1, Tool: ink.Pen, Colour: 1, Width: 1, Ink: "ECiMSIhgiIgYTjA"}}

	var out bytes.Buffer
	if err := Write(bytes.NewReader(file), &out, []Stroke{stroke}); err != nil {
		t.Fatal(err)
	}
	if got, err := readStrokes(bytes.NewReader(out.Bytes())); err != nil || len(got) != 1 {
		t.Errorf("read %d strokes, %v", len(got), err)
	}
}
