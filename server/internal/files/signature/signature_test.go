package signature_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/signature"
	"phonghop/server/internal/files/signature/signaturetest"
	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/store/sqlite/sqlitetest"
)

var signedAt = time.Date(2026, 11, 20, 2, 30, 0, 0, time.UTC)

func verifyFile(t *testing.T, file []byte, trusted ...*signaturetest.Signer) []document.Signature {
	t.Helper()
	var certificates [][]byte
	for _, a := range trusted {
		certificates = append(certificates, a.Certificate.Raw)
	}
	return verifyWithTrust(t, file, certificates...)
}

// noRenderer finds no hidden words. The tests of package pdf have the real one.
type noRenderer struct{}

func (noRenderer) FindHiddenWords([]signature.Widget, int) ([]signature.Widget, error) {
	return nil, nil
}

// verifyWithTrust verifies a file in a room that has the given files of certificates and revocation lists.
func verifyWithTrust(t *testing.T, file []byte, trusted ...[]byte) []document.Signature {
	t.Helper()
	store := trust.NewStore(sqlitetest.New(t).KVStore(), "")
	for _, data := range trusted {
		if err := store.Add(t.Context(), data, "admin", signedAt); err != nil {
			t.Fatal(err)
		}
	}

	set, err := store.Current(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	got, err := signature.Verify(bytes.NewReader(file), int64(len(file)), noRenderer{})
	if err != nil {
		t.Fatal(err)
	}

	for i := range got {
		got[i].CheckTrust(set)
	}

	return got
}

func formatStates(all []document.Signature) string {
	var out []string
	for _, s := range all {
		out = append(out, string(s.State))
	}
	return strings.Join(out, " ")
}

func TestSignerAndTime(t *testing.T) {
	root := signaturetest.NewCA(t, "CA của phòng")
	person := root.Issue(t, "Nguyễn Thị Ánh Tuyết", "UBND tỉnh Thừa Thiên Huế", 2024, 2029)

	pdf := signaturetest.New(t, "To trinh")
	if got := verifyFile(t, pdf.Bytes()); len(got) != 0 {
		t.Errorf("unsigned file: got %v, want no signatures", got)
	}

	pdf.Sign(person, signedAt)
	want := document.Signature{
		State:        document.SignatureIntact,
		SignerName:   "Nguyễn Thị Ánh Tuyết",
		SignerUnit:   "UBND tỉnh Thừa Thiên Huế",
		Issuer:       "CA của phòng",
		SignedAt:     signedAt,
		ValidFrom:    person.Certificate.NotBefore,
		ValidUntil:   person.Certificate.NotAfter,
		SignedBytes:  int64(len(pdf.Bytes())),
		Certificates: [][]byte{person.Certificate.Raw},
		Result:       trust.Result{Trusted: true},
	}
	if diff := cmp.Diff([]document.Signature{want}, verifyFile(t, pdf.Bytes(), root)); diff != "" {
		t.Error(diff)
	}

	want.Trusted = false
	for _, trusted := range [][]*signaturetest.Signer{nil, {signaturetest.NewCA(t, "CA của phòng")}} {
		if diff := cmp.Diff([]document.Signature{want}, verifyFile(t, pdf.Bytes(), trusted...)); diff != "" {
			t.Errorf("untrusted authority: %s", diff)
		}
	}

	late := signaturetest.New(t, "To trinh")
	late.Sign(root.Issue(t, "Trần Văn Bình", "", 2021, 2023), signedAt)

	got := verifyFile(t, late.Bytes(), root)
	if len(got) != 1 || !got[0].IsExpired() || !got[0].Trusted || got[0].State != document.SignatureIntact {
		t.Errorf("with a certificate that had expired: %+v", got)
	}
}

func TestEmbeddedIssuerLeadsToTheRoot(t *testing.T) {
	root := signaturetest.NewCA(t, "Root")
	p := signaturetest.New(t, "To trinh")
	p.Sign(root.IssueCA(t, "CA").Issue(t, "An", "", 2024, 2029), signedAt)
	if got := verifyFile(t, p.Bytes(), root); len(got) != 1 || !got[0].Trusted {
		t.Errorf("got %+v, want a trusted signature", got)
	}
}

func TestChangesAfterSigning(t *testing.T) {
	root := signaturetest.NewCA(t, "CA")
	an := root.Issue(t, "An", "", 2024, 2029)
	binh := root.Issue(t, "Bình", "", 2024, 2029)
	for _, c := range []struct {
		name, want string
		do         func(p *signaturetest.PDF)
	}{
		{"a second signature", "intact intact", func(p *signaturetest.PDF) { p.Sign(binh, signedAt.Add(time.Hour)) }},
		{"second signature in an existing field", "intact intact", func(p *signaturetest.PDF) {
			p.AddEmptyField()
			p.Sign(binh, signedAt.Add(time.Hour))
			p.AddEmptyField()
		}},
		{"content changed", "changed", func(p *signaturetest.PDF) { p.SetText("Quyet dinh") }},
		{"content changed, then a second signature", "changed intact", func(p *signaturetest.PDF) {
			p.SetText("Quyet dinh")
			p.Sign(binh, signedAt.Add(time.Hour))
		}},
		{"second signature, then content changed", "changed changed", func(p *signaturetest.PDF) {
			p.Sign(binh, signedAt.Add(time.Hour))
			p.SetText("Quyet dinh")
		}},
		{"same content rewritten", "intact", func(p *signaturetest.PDF) { p.SetText("To trinh") }},
		{"a note on the page", "changed", func(p *signaturetest.PDF) {
			p.AppendUpdate(
				map[int]string{
					3: "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Resources<</Font<</F 5 0 R>>>>/Annots[6 0 R 9 0 R]>>",
					9: "<</Type/Annot/Subtype/Text/Rect[10 10 30 30]/Contents(x)>>",
				},
			)
		}},
		{"seal image replaced", "changed", func(p *signaturetest.PDF) {
			p.AppendUpdate(map[int]string{8: "<</Type/XObject/Subtype/Form/BBox[0 0 160 50]/Length 0>>\nstream\n\nendstream"})
		}},
	} {
		p := signaturetest.New(t, "To trinh")
		p.Sign(an, signedAt)
		c.do(p)
		if got := formatStates(verifyFile(t, p.Bytes(), root)); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func TestByteRangeMustCoverRevision(t *testing.T) {
	p := signaturetest.New(t, "To trinh")
	p.Sign(signaturetest.NewCA(t, "CA").Issue(t, "An", "", 2024, 2029), signedAt)
	whole := p.Bytes()

	ranged := func(from, to, end int) string { // offsets from the real range
		var at [3]int
		begin := bytes.Index(whole, []byte("/ByteRange"))
		if _, err := fmt.Sscanf(string(whole[begin:]), "/ByteRange[0 %d %d %d]", &at[0], &at[1], &at[2]); err != nil {
			t.Fatal(err)
		}
		declared := fmt.Sprintf("/ByteRange[0 %010d %010d %010d]", at[0]+from, at[1]+to, at[2]-to+end)
		return string(whole[:begin]) + declared + string(whole[begin+len(declared):])
	}

	for name, c := range map[string]struct{ file, want string }{
		"unchanged":                        {string(whole), "intact"},
		"empty line appended":              {string(whole) + "\r\n", "intact"},
		"data appended":                    {string(whole) + "x", "changed"},
		"another letter inside":            {strings.Replace(string(whole), "(To trinh)", "(Ta trinh)", 1), "changed"},
		"byte range starts after 0":        {strings.Replace(string(whole), "/ByteRange[0 ", "/ByteRange[9 ", 1), "invalid"},
		"byte range omits content":         {ranged(-9, 0, 0), "invalid"},
		"gap includes the following bytes": {ranged(0, 9, 0), "invalid"},
		"and the file's end":               {ranged(0, 0, -9), "invalid"},
		"it says the same again":           {ranged(0, 0, 0), "intact"},
		"no byte range":                    {strings.Replace(string(whole), "/ByteRange[0 ", "/ByteRange[0]", 1), "invalid"},
	} {
		if got := formatStates(verifyFile(t, []byte(c.file))); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}

	if got, err := signature.Verify(strings.NewReader("no paper"), 8, noRenderer{}); err == nil {
		t.Errorf("invalid file: got %v", got)
	}
}
