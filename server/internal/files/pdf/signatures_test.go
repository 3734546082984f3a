package pdf

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/signature/signaturetest"
)

// Inspect returns the signers with their certificates.
func TestSignatures(t *testing.T) {
	root := signaturetest.NewCA(t, "CA của tỉnh")
	an := root.Issue(t, "Nguye\u0302\u0303n Văn A\n", "UBND", 2024, 2029)
	clerk := root.Issue(t, "Văn thư", "", 2024, 2029)
	at := time.Date(2026, 11, 20, 2, 30, 0, 0, time.UTC)
	paper := signaturetest.New(t, "To trinh")
	paper.Sign(an, at)
	paper.SetText("Quyet dinh")
	paper.Sign(clerk, at.Add(time.Hour))
	p := newPool(t, func(*Config) {})

	info, err := p.Inspect(testContext(t), writeTempFile(t, "signed.pdf", paper.Bytes()))
	if err != nil {
		t.Fatal(err)
	}

	want := []document.Signature{
		{
			State:        document.SignatureChanged,
			SignerName:   "Nguyễn Văn A",
			SignerUnit:   "UBND",
			Issuer:       "CA của tỉnh",
			SignedAt:     at,
			Certificates: [][]byte{an.Certificate.Raw},
		},
		{
			State:        document.SignatureIntact,
			SignerName:   "Văn thư",
			Issuer:       "CA của tỉnh",
			SignedAt:     at.Add(time.Hour),
			Certificates: [][]byte{clerk.Certificate.Raw},
		},
	}

	diff := cmp.Diff(want, info.Signatures, cmpopts.IgnoreFields(document.Signature{}, "ValidFrom", "ValidUntil", "SignedBytes"))
	if diff != "" {
		t.Error(diff)
	}
	if info, err = p.Inspect(testContext(t), textPDF(t, 1)); err != nil || info.Signatures != nil {
		t.Errorf("file without strokes: got %v, %v", info.Signatures, err)
	}
}

func TestSignaturesInObjectStreamsAreFound(t *testing.T) {
	file, err := filepath.Abs("../signature/testdata/rewritten-in-object-streams.pdf")
	if err != nil {
		t.Fatal(err)
	}
	info, err := newPool(t, func(*Config) {}).Inspect(testContext(t), file)
	if err != nil || len(info.Signatures) != 2 || info.Signatures[0].State != document.SignatureRewritten {
		t.Errorf("got %+v, %v; want two rewritten signatures", info.Signatures, err)
	}
}
