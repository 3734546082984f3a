package trust_test

import (
	"bytes"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"phonghop/server/internal/files/signature/signaturetest"
	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/protocol"
)

var signedAt = time.Date(2026, 11, 20, 2, 30, 0, 0, time.UTC)

func day(n int) time.Time { return signedAt.AddDate(0, 0, n) }

func toPEM(der []byte) []byte { return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}) }

func newStore(t *testing.T, files ...[]byte) *trust.Store {
	t.Helper()
	s := trust.NewStore(sqlitetest.New(t).KVStore(), "")
	for _, data := range files {
		if err := s.Add(t.Context(), data, "admin", signedAt); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func current(t *testing.T, s *trust.Store) *trust.Set {
	t.Helper()
	set, err := s.Current(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return set
}

func TestCheck(t *testing.T) {
	root := signaturetest.NewCA(t, "Root")
	ca := root.IssueCA(t, "CA")
	an := ca.Issue(t, "An", "", 2024, 2029)
	other := ca.Issue(t, "Bình", "", 2024, 2029)

	const keyCompromise, affiliationChanged = 1, 3
	rootFile := root.Certificate.Raw
	caFile := ca.Certificate.Raw
	for name, c := range map[string]struct {
		files [][]byte
		want  trust.Result
	}{
		"nothing is trusted":  {nil, trust.Result{}},
		"root":                {[][]byte{rootFile}, trust.Result{Trusted: true}},
		"issuing CA":          {[][]byte{caFile}, trust.Result{Trusted: true}},
		"CA of the same name": {[][]byte{signaturetest.NewCA(t, "Root").Certificate.Raw}, trust.Result{}},
		"someone else revoked": {
			[][]byte{caFile, ca.RevocationList(t, day(9), other.Revocation(day(-1), 0))},
			trust.Result{Trusted: true, ListDate: day(9)},
		},
		"revoked before": {
			[][]byte{caFile, ca.RevocationList(t, day(9), an.Revocation(day(-1), 0))},
			trust.Result{RevokedAt: day(-1), ListDate: day(9)},
		},
		"revoked after": {[][]byte{caFile, ca.RevocationList(t, day(9), an.Revocation(day(1), affiliationChanged))},
			trust.Result{Trusted: true, RevokedAt: day(1), ListDate: day(9)}},
		"key stolen after": {
			[][]byte{caFile, ca.RevocationList(t, day(9), an.Revocation(day(1), keyCompromise))},
			trust.Result{RevokedAt: day(1), ListDate: day(9)},
		},
		"CA revoked": {
			[][]byte{rootFile, caFile, root.RevocationList(t, day(9), ca.Revocation(day(-1), 0))},
			trust.Result{RevokedAt: day(-1)},
		},
		"same serial number in another CA's list": {
			[][]byte{rootFile, root.RevocationList(t, day(9), an.Revocation(day(-1), 0))},
			trust.Result{Trusted: true},
		},
		"suspension lifted by a newer list": {
			[][]byte{caFile, ca.RevocationList(t, day(8), an.Revocation(day(-1), 6)), ca.RevocationList(t, day(9))},
			trust.Result{Trusted: true, ListDate: day(9)},
		},
	} {
		if got := current(t, newStore(t, c.files...)).Check([][]byte{an.Certificate.Raw, caFile}, signedAt); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}

	set := current(t, newStore(t, caFile, ca.RevocationList(t, day(9), an.Revocation(day(1), 0))))
	if set.Check([][]byte{an.Certificate.Raw}, time.Time{}).Trusted {
		t.Error("a revoked certificate is trusted when the signing time is unknown")
	}
	if !set.Check([][]byte{ca.Issue(t, "Chi", "", 2021, 2023).Certificate.Raw}, signedAt).Trusted {
		t.Error("the holder of an expired certificate is not identified")
	}
}

// The files were made with OpenSSL, because crypto/x509 does not sign with SHA-1.
func TestSHA1CertificateAndList(t *testing.T) {
	read := func(name string) []byte {
		data, err := os.ReadFile(filepath.Join("testdata", name))
		if err != nil {
			t.Fatal(err)
		}
		return data
	}

	signer := read("sha1-signer.cer")
	if got := current(t, newStore(t, read("sha1-ca.pem"))).Check([][]byte{signer}, time.Time{}); !got.Trusted {
		t.Errorf("got %+v, want trusted", got)
	}

	set := current(t, newStore(t, read("sha1-ca.pem"), read("sha1-ca.crl")))
	if got := set.Check([][]byte{signer}, time.Time{}); got.Trusted || got.RevokedAt.IsZero() {
		t.Errorf("got %+v, want revoked", got)
	}
	if got := current(t, newStore(t, read("sha1-ca.p7b"))).Entries(); !slices.Equal(got, set.Entries()) {
		t.Errorf("the same entries in a PKCS #7 bundle: got %+v", got)
	}
	if got := set.Check([][]byte{bytes.Replace(signer, []byte("Nguoi Ky"), []byte("Chu Tich"), 1)}, time.Time{}); got != (trust.Result{}) {
		t.Errorf("forged certificate: got %+v", got)
	}
}

func TestAddRejects(t *testing.T) {
	ca := signaturetest.NewCA(t, "CA")
	var many []byte
	for i := range protocol.MaxTrustedCertificates {
		many = append(many, toPEM(signaturetest.NewCA(t, fmt.Sprint(i)).Certificate.Raw)...)
	}

	delta := ca.SignRevocationList(t, &x509.RevocationList{
		ThisUpdate:      day(10),
		ExtraExtensions: []pkix.Extension{{Id: []int{2, 5, 29, 27}, Value: []byte{2, 1, 1}}},
	})
	s := newStore(t, ca.Certificate.Raw, ca.RevocationList(t, day(9)))
	before := current(t, s).Entries()

	for want, data := range map[trust.RejectedError][]byte{
		protocol.TrustRejectedFormat: []byte("%PDF-1.7"),
		protocol.TrustRejectedOlder:  ca.RevocationList(t, day(8)),
		protocol.TrustRejectedIssuer: signaturetest.NewCA(t, "CA").RevocationList(t, day(10)),
		protocol.TrustRejectedDelta:  delta,
		protocol.TrustRejectedLimit:  many,
	} {
		if err := s.Add(t.Context(), data, "admin", signedAt); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}

	if after := current(t, s).Entries(); !slices.Equal(before, after) {
		t.Errorf("rejected files changed the entries: %+v", after)
	}
}

func TestDirectoryAndStoredEntries(t *testing.T) {
	a := signaturetest.NewCA(t, "A")
	b := signaturetest.NewCA(t, "B")
	c := signaturetest.NewCA(t, "C")
	d := signaturetest.NewCA(t, "D")
	dir := filepath.Join(t.TempDir(), "authorities")
	kv := sqlitetest.New(t).KVStore()
	s := trust.NewStore(kv, dir)

	wantEntries := func(s *trust.Store, want string) {
		t.Helper()
		got := ""
		for _, e := range current(t, s).Entries() {
			got += fmt.Sprintf("%s:%t ", e.Name, e.FromFolder)
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}

	for range 2 {
		if err := s.Add(t.Context(), append([]byte("\ufeff"), toPEM(d.Certificate.Raw)...), "admin", signedAt); err != nil {
			t.Fatal(err)
		}
	}

	wantEntries(s, "D:false ")
	line := bytes.Clone(a.Certificate.Raw)
	line[len(line)-1] = '\n' // about one signature in 40 ends in a whitespace byte
	if err := os.MkdirAll(filepath.Join(dir, "more"), 0o700); err != nil {
		t.Fatal(err)
	}

	for name, data := range map[string][]byte{
		"a.cer":      append(bytes.Clone(a.Certificate.Raw), "\r\n"...),
		"space.cer":  line,
		"two.pem":    append(toPEM(b.Certificate.Raw), toPEM(c.Certificate.Raw)...),
		"README.txt": []byte("x"),
		"more/e.pem": toPEM(signaturetest.NewCA(t, "E").Certificate.Raw),
	} {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}

	wantEntries(s, "A:true A:true B:true C:true D:false ")
	wantEntries(trust.NewStore(kv, ""), "D:false ") // another node of a cluster
	for _, e := range current(t, s).Entries() {
		if err := s.Remove(t.Context(), e.ID); err != nil {
			t.Fatal(err)
		}
	}

	wantEntries(s, "A:true A:true B:true C:true ")
}
