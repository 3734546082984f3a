package signature_test

import (
	"bytes"
	"testing"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/signature/signaturetest"
)

// An object added after signing counts as a change if it is in the page tree or covers a page. This is true even if the
// object is declared as a signature field. All fields that this test adds are unsigned.
func TestFakeSignatureFieldCannotHideChanges(t *testing.T) {
	root := signaturetest.NewCA(t, "CA")
	an := root.Issue(t, "An", "", 2024, 2029)
	page := func(marks string) string {
		return "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>/Annots[6 0 R " + marks + "]>>"
	}
	for name, c := range map[string]struct {
		added map[int]string
		want  string
	}{
		"page added": {map[int]string{
			2:  "<</Type/Pages/Kids[3 0 R 20 0 R]/Count 1>>",
			20: "<</Type/Page/FT/Sig/Parent 2 0 R/MediaBox[0 0 595 842]>>",
		}, "changed"},
		"page without a type added": {map[int]string{
			2:  "<</Type/Pages/Kids[3 0 R 20 0 R]/Count 1>>",
			20: "<</FT/Sig/Parent 2 0 R/MediaBox[0 0 595 842]>>",
		}, "changed"},
		"a mark": {map[int]string{
			3:  page("20 0 R"),
			20: "<</Type/Annot/Subtype/Square/FT/Sig/T(s9)/F 4/Rect[0 0 90 40]/P 3 0 R>>",
		}, "changed"},
		"page-sized signature field": {map[int]string{
			3:  page("20 0 R"),
			20: "<</Type/Annot/Subtype/Widget/FT/Sig/T(s9)/F 4/Rect[0 0 595 842]/P 3 0 R/AP<</N 21 0 R>>>>",
			21: "<</Type/XObject/Subtype/Form/BBox[0 0 595 842]/Length 0>>\nstream\n\nendstream",
		}, "changed"},
		"invisible signature field": {map[int]string{
			3:  page("20 0 R"),
			20: "<</Type/Annot/Subtype/Widget/FT/Sig/T(s9)/F 4/Rect[0 0 90 40]/P 3 0 R>>",
		}, "intact"},
	} {
		p := signaturetest.New(t, "To trinh")
		p.Sign(an, signedAt)
		p.AppendUpdate(c.added)
		if got := formatStates(verifyFile(t, p.Bytes(), root)); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

func TestUnknownSignatureFormatIsUnchecked(t *testing.T) {
	root := signaturetest.NewCA(t, "CA")
	p := signaturetest.New(t, "To trinh")
	p.Sign(root.Issue(t, "An", "", 2024, 2029), signedAt)
	other := bytes.Replace(p.Bytes(), []byte("/SubFilter/adbe.pkcs7.detached"), []byte("/SubFilter/test.unknown.kind00"), 1)
	if got := verifyFile(t, other, root); len(got) != 1 || got[0].State != document.SignatureUnchecked || got[0].Trusted {
		t.Errorf("unsupported signature type: %+v", got)
	}
}
