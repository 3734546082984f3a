package signing

import (
	"bytes"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"os/exec"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/store/sqlite/sqlitetest"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
	"phonghop/test/signtest"
)

// longTermFixture has a signer whose certificate expires within two years of the machine's clock, which OpenSSL uses.
type longTermFixture struct {
	t                 *testing.T
	signer, authority signtest.Identity
	store             *trust.Store
	afterTimestamp    func()
}

func newLongTermFixture(t *testing.T) *longTermFixture {
	t.Helper()
	f := &longTermFixture{
		t,
		signtest.NewUntil("Ủy ban", signtest.RSA(2048), time.Now().Year()+2).WithDistributionPoint(),
		signtest.NewTimestampAuthority(),
		trust.NewStore(sqlitetest.New(t).KVStore(), ""),
		func() {},
	}

	for _, id := range []signtest.Identity{f.signer, f.authority} {
		f.must(errors.Join(
			f.store.Add(t.Context(), id.Issuer.Raw, "admin", now),
			f.store.Add(t.Context(), id.RevocationListAt(time.Now().AddDate(0, 0, -3)), "admin", now),
		))
	}

	return f
}

func (f *longTermFixture) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *longTermFixture) useServer(url string) {
	f.must(f.store.SetTimestampServer(f.t.Context(), url, "admin", now))
}

// seal returns minutes with two signatures, each with a token if the store gives one.
func (f *longTermFixture) seal() []byte {
	file, v := approvedMinutes(f.t)
	s, err := Begin(f.t.Context(), pool, Request{
		File:         file,
		Version:      v,
		Role:         official.Seal,
		Certificates: f.signer.Chain()[:1],
		Image:        signtest.SealImage(),
		Time:         time.Now(),
		Timestamp: func(ctx context.Context, data []byte) ([]byte, error) {
			_, token, err := f.store.Timestamp(ctx, data)
			f.afterTimestamp()
			return token, err
		},
	})

	f.must(err)
	digest, signed := s.Progress()
	for ; signed == nil; digest, signed = s.Progress() {
		f.must(s.Attach(f.t.Context(), protocol.SignedDigest{Digest: digest, Signature: f.signer.Sign(digest)}))
	}

	return signed
}

func (f *longTermFixture) signatures(file []byte) []document.Signature {
	info, err := pool.Inspect(f.t.Context(), signtest.WriteFile(f.t, "a.pdf", file))
	set, setErr := f.store.Current(f.t.Context())
	f.must(errors.Join(err, setErr))

	for i := range info.Signatures {
		info.Signatures[i].CheckTrust(set)
		if info.Signatures[i].State != document.SignatureIntact {
			f.t.Fatalf("signature %d is %s", i+1, info.Signatures[i].State)
		}
	}

	return info.Signatures
}

func (f *longTermFixture) extend(old Extension, at time.Time) Extension {
	yield := func(_ context.Context, wait func()) error {
		wait()
		return nil
	}
	out, err := (&Extender{Worker: pool, Trust: f.store, Now: at, Yield: yield}).Extend(f.t.Context(), old, f.signatures(old.File))
	f.must(err)
	if !bytes.HasPrefix(out.File, old.File) {
		f.t.Fatal("the issued bytes have changed")
	}

	return out
}

func TestExtendAddsOnlyWhatIsMissing(t *testing.T) { // [O19]
	f := newLongTermFixture(t)
	server := f.authority.ServeTimestamps(t, time.Now)
	issued := f.seal()

	offline := f.extend(Extension{File: issued}, time.Now())
	if !errors.Is(offline.TimestampErr, trust.ErrNoTimestampServer) ||
		!bytes.Contains(offline.File, []byte("/CRLs")) ||
		offline.LacksValidationData {
		t.Errorf("without a server: %v", offline.TimestampErr)
	}

	if late := f.extend(Extension{File: issued}, time.Now().AddDate(3, 0, 0)); !late.LacksValidationData {
		t.Error("the data is complete although the certificate has expired")
	}

	f.useServer(signtest.NewTimestampAuthority().ServeTimestamps(t, time.Now).URL)
	got := f.extend(offline, time.Now())
	if !errors.Is(got.TimestampErr, trust.ErrUntrustedAuthority) || len(got.File) != len(offline.File) {
		t.Errorf("with an unknown authority: %v", got.TimestampErr)
	}

	f.useServer(server.URL)
	stamped := f.extend(offline, time.Now())
	if s := f.signatures(stamped.File)[1]; stamped.TimestampErr != nil || stamped.Timestamp.IsZero() || !s.Certified.OfDocument {
		t.Errorf("with a server: %v, %+v", stamped.TimestampErr, s.Certified)
	}
	if again := f.extend(stamped, time.Now()); len(again.File) != len(stamped.File) {
		t.Error("a complete file was extended again")
	}
	if later := f.extend(stamped, time.Now().AddDate(1, 1, 0)); len(later.File) == len(stamped.File) {
		t.Error("an old timestamp was not renewed")
	}

	server.Close()
	if got := f.extend(stamped, time.Now().AddDate(1, 1, 0)); got.TimestampErr == nil ||
		len(got.File) != len(stamped.File) ||
		got.Timestamp != stamped.Timestamp {
		t.Errorf("after the server has gone: %v", got.TimestampErr)
	}

	if f.signatures(f.seal())[1].IsCertified() {
		t.Error("a signature has a timestamp from a server that has gone")
	}
}

func TestExtendJudgesAtTheCertifiedTimeIfTheRoomsClockIsBehind(t *testing.T) { // [O19]
	f := newLongTermFixture(t)
	issued := f.seal()
	trueTime := time.Now().AddDate(0, 0, 12) // the signer's list has expired by then
	f.must(f.store.Add(t.Context(), f.authority.RevocationListAt(trueTime.AddDate(0, 0, -1)), "admin", now))
	f.useServer(f.authority.ServeTimestamps(t, func() time.Time { return trueTime }).URL)
	if got := f.extend(Extension{File: issued}, time.Now()); got.Timestamp.IsZero() || got.Complete || !got.LacksValidationData {
		t.Errorf("timestamp %v, complete %t", got.Timestamp, got.Complete)
	}
}

func TestExtendIsIncompleteIfTheSecondTimestampFails(t *testing.T) { // [O19]
	f := newLongTermFixture(t)
	issued := f.seal()
	gone := f.authority.ServeTimestamps(t, time.Now)
	gone.Close()
	f.useServer(f.authority.ServeTimestamps(t, func() time.Time {
		f.useServer(gone.URL)
		return time.Now()
	}).URL)

	half := f.extend(Extension{File: issued}, time.Now())
	if half.Timestamp.IsZero() || half.TimestampErr == nil || half.Complete {
		t.Fatalf("timestamp %v, error %v, complete %t", half.Timestamp, half.TimestampErr, half.Complete)
	}

	f.useServer(f.authority.ServeTimestamps(t, time.Now).URL)
	if whole := f.extend(half, time.Now()); !whole.Complete || len(whole.File) == len(half.File) {
		t.Errorf("the second attempt did not complete the file: %v", whole.TimestampErr)
	}
}

func (f *longTermFixture) issue(file []byte) Extension {
	out, err := (&Extender{
		Worker:  pool,
		Trust:   f.store,
		Now:     time.Now(),
		Offline: true,
	}).Extend(f.t.Context(), Extension{File: file}, f.signatures(file))
	f.must(err)
	return out
}

func TestLaterRevocationListsAffectOnlyUncertifiedSignatures(t *testing.T) { // [O19]
	f := newLongTermFixture(t)
	uncertified := f.issue(f.seal())
	f.useServer(f.authority.ServeTimestamps(t, time.Now).URL)
	certified := f.issue(f.seal())
	tomorrow := time.Now().AddDate(0, 0, 1)
	afterExpiry := time.Now().AddDate(4, 0, 0)
	if uncertified.Complete || !certified.Complete || !certified.Timestamp.IsZero() {
		t.Errorf("complete at issuing: %t without tokens, %t with them", uncertified.Complete, certified.Complete)
	}

	revoked := x509.RevocationListEntry{SerialNumber: f.signer.Certificate.SerialNumber, RevocationTime: tomorrow.Add(-time.Hour)}
	f.must(f.store.Add(t.Context(), f.signer.RevocationListAt(tomorrow, revoked), "admin", tomorrow))
	f.useServer(f.authority.ServeTimestamps(t, func() time.Time { return tomorrow }).URL)
	if !f.extend(uncertified, tomorrow).LacksValidationData {
		t.Error("a timestamp after the revocation gives no warning")
	}

	f.must(f.store.Add(t.Context(), f.signer.RevocationListAt(afterExpiry), "admin", afterExpiry))
	if f.extend(certified, afterExpiry).LacksValidationData {
		t.Error("a complete file gives a warning after the certificate has expired")
	}
}

func TestPyHankoAcceptsExtendedFilesAfterTheCertificateHasExpired(t *testing.T) { // [O19]
	requireCondaProgram(t, "pyhanko")
	requireCondaProgram(t, "verapdf")
	prereq.RequirePrograms(t, "faketime")
	f := newLongTermFixture(t)
	withoutTokens := f.seal()
	url := f.authority.ServeWithOpenSSL(t).URL
	f.afterTimestamp = func() { f.useServer(url) }
	withOneToken := f.seal()

	withTokens := f.seal()
	if s := f.signatures(withTokens); !s[0].IsCertified() || !s[1].IsCertified() {
		t.Fatalf("got %+v", s)
	}

	validate := func(file []byte, options ...string) string {
		args := []string{fmt.Sprintf("%d-01-01", time.Now().Year()+10), "pyhanko", "sign", "validate", "--trust-replace"}
		for _, id := range []signtest.Identity{f.signer, f.authority} {
			args = append(args, "--trust", signtest.WriteFile(t, "root.pem", signtest.PEM(id.Issuer)))
		}
		out, _ := exec.CommandContext(t.Context(), "faketime", append(append(args, options...), signtest.WriteFile(t, "a.pdf", file))...).
			CombinedOutput()
		return string(out)
	}
	if out := validate(withoutTokens); strings.Count(out, "INTACT:UNTRUSTED") != 2 {
		t.Errorf("as issued without timestamps: %s", out)
	}

	files := map[string][]byte{"with tokens": withTokens, "without tokens": withoutTokens, "with one token": withOneToken}
	for name, issued := range files {
		files[name] = f.extend(Extension{File: issued}, time.Now()).File
	}

	f.afterTimestamp = func() {}
	f.useServer(f.authority.ServeTimestamps(t, func() time.Time { return time.Now().AddDate(0, 0, -2) }).URL)
	sealed := f.seal()
	earlier := f.issue(sealed)
	newer := f.signer.RevocationListAt(time.Now().Add(-time.Minute))
	f.must(f.store.Add(t.Context(), newer, "admin", now))
	f.useServer(url)
	files["issued after a newer list"] = f.extend(Extension{File: sealed}, time.Now()).File

	set, err := f.store.Current(t.Context())
	for _, e := range set.Entries() {
		if e.Kind == protocol.TrustRevocationList && time.Since(e.ValidFrom) < time.Hour {
			f.must(errors.Join(err, f.store.Remove(t.Context(), e.ID), f.store.Add(t.Context(), newer, "admin", now)))
		}
	}

	withNewerListOnly := f.extend(Extension{File: sealed}, time.Now()).File
	if out := validate(withNewerListOnly, "--ltv-profile", "pades-lta", "--force-revinfo"); strings.Contains(out, ":INTACT:TRUSTED") {
		t.Errorf("pyHanko does not examine the lists: %s", out)
	}

	files["archived after a newer list"] = f.extend(earlier, time.Now()).File
	for name, file := range files {
		out := validate(file, "--ltv-profile", "pades-lta", "--force-revinfo")
		if strings.Count(out, ":INTACT:TRUSTED") != 2 || strings.Contains(out, "ILLEGAL") {
			t.Errorf("%s: %s", name, out)
		}

		if out := runProgram(
			t,
			"verapdf",
			"--flavour",
			"2b",
			"--format",
			"text",
			signtest.WriteFile(t, "a.pdf", file),
		); !strings.Contains(out, "PASS ") {
			t.Errorf("%s: %s", name, out)
		}
	}
}
