package annotate

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"phonghop/shared/domain/ink"
)

// signedPDF returns a one-page PDF with a signature field after the given amount of padding.
func signedPDF(padding int) []byte {
	objects := []string{
		"<</Type/Catalog/Pages 2 0 R/AcroForm<</SigFlags 3/Fields[4 0 R]>>>>",
		"<</Type/Pages/Kids[3 0 R]/Count 1>>",
		"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Annots[4 0 R]>>",
		"<</Type/Annot/Subtype/Widget/FT/Sig/T(seal)/Rect[0 0 0 0]/P 3 0 R/V 5 0 R>>",
		"<</Type/Sig/Filter/Adobe.PPKLite/SubFilter/adbe.pkcs7.detached/ByteRange[0 10 20 30]/Contents<00>>>",
	}

	var b bytes.Buffer
	b.WriteString("%PDF-1.7\n%" + strings.Repeat("x", padding) + "\n")

	var offsets []int
	for i, o := range objects {
		offsets = append(offsets, b.Len())
		fmt.Fprintf(&b, "%d 0 obj\n%s\nendobj\n", i+1, o)
	}

	xref := b.Len()
	fmt.Fprintf(&b, "xref\n0 %d\n0000000000 65535 f \n", len(offsets)+1)
	for _, offset := range offsets {
		fmt.Fprintf(&b, "%010d 00000 n \n", offset)
	}

	fmt.Fprintf(&b, "trailer\n<</Size %d/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF", len(offsets)+1, xref)
	return b.Bytes()
}

// Annotating a signed PDF leaves the signed bytes unchanged. The annotations are appended after those bytes.
func TestASignedFileKeepsItsSignature(t *testing.T) {
	packed, err := ink.Pack([]ink.Point{{X: 72, Y: 96}, {X: 300, Y: 197, Millis: 120}}, false)
	if err != nil {
		t.Fatal(err)
	}

	stroke := Stroke{Stroke: ink.Stroke{ID: "s", Page: 1, Version: 1, Tool: ink.Pen, Ink: packed}, AuthorName: "An"}
	for _, padding := range []int{0, 65_000, 65_120, 200_000} {
		file := signedPDF(padding)
		var out bytes.Buffer
		if err := Write(bytes.NewReader(file), &out, []Stroke{stroke}); err != nil {
			t.Fatal(err)
		}
		if !bytes.HasPrefix(out.Bytes(), file) {
			t.Fatalf("with %d bytes of padding, the signed file was rewritten", padding)
		}

		strokes, err := readStrokes(bytes.NewReader(out.Bytes()))
		if err != nil || len(strokes) != 1 || strokes[0].ID != "s" {
			t.Errorf("read back: %v, %v", strokes, err)
		}
	}

	var same bytes.Buffer
	if err := Write(bytes.NewReader(signedPDF(0)), &same, nil); err != nil || !bytes.Equal(same.Bytes(), signedPDF(0)) {
		t.Errorf("Write without strokes changed the file (error %v)", err)
	}

	unsigned := bytes.Replace(signedPDF(0), []byte("/ByteRange"), []byte("/AnyRanges"), 1)
	if signed, err := IsSigned(bytes.NewReader(unsigned)); signed || err != nil {
		t.Errorf("a file without a signature is signed: %t, %v", signed, err)
	}
}
