package signature_test

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"
	"time"

	"phonghop/server/internal/files/signature/signaturetest"
)

func readTestFile(t *testing.T, name string) []byte {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// testdata/README.md describes the files.
func TestFilesOfOtherPrograms(t *testing.T) {
	for name, want := range map[string]string{
		"certified-then-sealed.pdf":       "intact intact",
		"signed-then-sealed.pdf":          "intact intact",
		"stamped-on-arrival.pdf":          "rewritten rewritten",
		"rewritten-in-object-streams.pdf": "rewritten rewritten",
		"countersigned-by-itext.pdf":      "intact intact intact",
		"countersigned-by-pyhanko.pdf":    "intact intact intact",
	} {
		all := verifyFile(t, readTestFile(t, name))
		if got := formatStates(all); got != want || all[0].SignerName != "Nguoi Ky Mau" {
			t.Errorf("%s: got %+v, want %s", name, all, want)
		}
	}
}

func TestSigningTime(t *testing.T) {
	want := time.Date(2026, 12, 1, 11, 30, 0, 0, time.UTC)
	if got := verifyFile(t, readTestFile(t, "signed-at-1830.pdf"))[0].SignedAt; !got.Equal(want) {
		t.Errorf("got %v, want %v", got, want)
	}

	an := signaturetest.NewCA(t, "CA").Issue(t, "An", "", 2024, 2029)
	const entry = "/M(D:20261201183000+07'00')"
	for name, c := range map[string]struct {
		entry     string
		cms, want time.Time
	}{
		"both right":                      {entry, want.Add(time.Second), want.Add(time.Second)},
		"local time as UTC, after a wait": {entry, want.Add(7*time.Hour + 40*time.Second), want},
		"local time as UTC, western zone": {"/M(D:20261201063000-05'00')", want.Add(-5 * time.Hour), want},
		"unrelated times":                 {entry, want.Add(50 * time.Hour), want.Add(50 * time.Hour)},
		"malformed entry":                 {"/M(today)", want, want},
	} {
		p := signaturetest.New(t, "To trinh")
		p.SignatureEntries = c.entry
		p.Sign(an, c.cms)
		if got := verifyFile(t, p.Bytes())[0].SignedAt; !got.Equal(c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

// A forger can copy a real signature into another file. The result looks like a file that was stamped on arrival.
func TestCopiedSignatureIsNeverValid(t *testing.T) {
	root := signaturetest.NewCA(t, "CA")
	original := signaturetest.New(t, "To trinh")
	original.Sign(root.Issue(t, "An", "", 2024, 2029), signedAt)

	for name, objects := range map[string]map[int]string{
		"with its field":    {6: original.Object(6)},
		"without its field": {},
	} {
		data := original.Bytes()
		value := data[bytes.Index(data, []byte("<</Type/Sig/")):]
		objects[7] = string(value[:bytes.Index(value, []byte("\nendobj"))])
		forged := signaturetest.New(t, "Quyet dinh")
		forged.AppendUpdate(objects)
		if got := verifyFile(t, forged.Bytes(), root); formatStates(got) != "rewritten" || got[0].Trusted {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestSignatureRemovedByAnUpdateIsReported(t *testing.T) {
	p := signaturetest.New(t, "To trinh")
	p.Sign(signaturetest.NewCA(t, "CA").Issue(t, "An", "", 2024, 2029), signedAt)
	replaceInObject(t, p, 6, "/V 7 0 R", "")
	if got := formatStates(verifyFile(t, p.Bytes())); got != "changed" {
		t.Errorf("got %q, want changed", got)
	}
}
