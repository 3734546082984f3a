package signature_test

import (
	"bytes"
	"crypto/x509"
	"fmt"
	"testing"
	"time"

	"phonghop/server/internal/officialdocs/pades"
	"phonghop/test/signtest"
)

func TestTrustedTimestampReplacesTheSignersClock(t *testing.T) { // [H19b]
	file := readTestFile(t, "timestamp.pdf")
	if s := verifyWithTrust(t, file)[0]; s.IsCertified() || !s.IsExpired() || s.Timestamps[0].Invalid {
		t.Errorf("without its roots: %+v", s)
	}
	s := verifyWithTrust(t, file, readTestFile(t, "timestamp-roots.pem"))[0]
	if !s.Time().Equal(time.Date(2026, 12, 1, 3, 0, 0, 0, time.UTC)) || s.SignedAt.Day() != 27 || s.IsExpired() || !s.Trusted {
		t.Errorf("got %+v", s)
	}
}

// signWithToken signs as the room does. The signer's clock says claimed.
func signWithToken(t *testing.T, id signtest.Identity, claimed time.Time, token func(signature []byte) []byte) []byte {
	t.Helper()
	prepared, err := pades.Prepare(readTestFile(t, "signed-at-1830.pdf"), pades.Field{Time: claimed, Page: 1})
	if err != nil {
		t.Fatal(err)
	}

	pending, err := pades.NewPending(prepared, []*x509.Certificate{id.Certificate})
	if err != nil {
		t.Fatal(err)
	}

	file, err := pending.Attach(id.Sign(pending.Digest()), token)
	if err != nil {
		t.Fatal(err)
	}

	return file
}

func withDocumentTimestamp(t *testing.T, file []byte, token func(data []byte) []byte) []byte {
	t.Helper()
	prepared, err := pades.PrepareTimestamp(file)
	if err == nil {
		file, err = pades.AttachTimestamp(prepared, func(data []byte) ([]byte, error) { return token(data), nil })
	}
	if err != nil {
		t.Fatal(err)
	}

	return file
}

func TestExpiryAndRevocationAreJudgedAtTheCertifiedTime(t *testing.T) { // [H19b]
	year := func(y int) time.Time { return time.Date(y, 6, 1, 0, 0, 0, 0, time.UTC) }
	signer := signtest.NewUntil("An", signtest.ECDSA(), 2026)
	authority := signtest.NewTimestampAuthority()
	unknown := signtest.NewTimestampAuthority()
	by := func(id signtest.Identity, y int) func([]byte) []byte {
		return func(data []byte) []byte { return id.Timestamp(data, year(y)) }
	}
	none := func([]byte) []byte { return nil }
	forOtherData := func([]byte) []byte { return authority.Timestamp([]byte("other"), year(2022)) }
	const keyCompromise = 1
	stolen := signer.RevocationListAt(year(2024), x509.RevocationListEntry{
		SerialNumber:   signer.Certificate.SerialNumber,
		RevocationTime: year(2024),
		ReasonCode:     keyCompromise,
	})

	for name, c := range map[string]struct {
		claimed       int
		own, document func([]byte) []byte
		list          []byte
		want          string
	}{
		"a clock that is ahead":              {2027, by(authority, 2022), nil, nil, "2022 certified trusted"},
		"backdated to before the expiry":     {2022, by(authority, 2027), nil, nil, "2027 certified expired trusted"},
		"an unknown authority":               {2027, by(unknown, 2022), nil, nil, "2027 expired trusted"},
		"a token of another signature":       {2027, forOtherData, nil, nil, "2027 expired trusted invalid"},
		"a damaged token":                    {2022, func([]byte) []byte { return []byte{0x30, 0} }, nil, nil, "2022 trusted invalid"},
		"a revoked authority":                {2027, by(authority, 2022), nil, authority.RevocationList(), "2027 expired trusted"},
		"stolen after the certified time":    {2022, by(authority, 2022), nil, stolen, "2022 certified trusted"},
		"stolen before the certified time":   {2022, by(authority, 2025), nil, stolen, "2025 certified"},
		"stolen, and only a claim":           {2022, none, nil, stolen, "2022"},
		"a document timestamp":               {2022, none, by(authority, 2023), stolen, "2023 certified trusted"},
		"a document timestamp after a theft": {2022, none, by(authority, 2025), stolen, "2022"},
		"a document timestamp after expiry":  {2022, none, by(authority, 2030), nil, "2022 trusted"},
		"a damaged document timestamp":       {2022, none, forOtherData, nil, "2022 trusted invalid"},
	} {
		file := signWithToken(t, signer, year(c.claimed), c.own)
		if c.document != nil {
			file = withDocumentTimestamp(t, file, c.document)
		}

		trusted := [][]byte{signer.Issuer.Raw, authority.Issuer.Raw}
		if c.list != nil {
			trusted = append(trusted, c.list)
		}

		all := verifyWithTrust(t, file, trusted...)
		s := all[1]
		got := bytes.NewBufferString(fmt.Sprint(all[1].Time().Year()))
		for i, is := range []bool{s.IsCertified(), s.IsExpired(), s.Trusted, len(s.Timestamps) > 0 && s.Timestamps[0].Invalid} {
			if is {
				got.WriteString(" " + []string{"certified", "expired", "trusted", "invalid"}[i])
			}
		}

		if got.String() != c.want || formatStates(all) != "intact intact" {
			t.Errorf("%s: got %q and %q, want %q", name, got, formatStates(all), c.want)
		}
	}
}

func TestDocumentTimestampDoesNotCertifyALaterSignature(t *testing.T) {
	authority := signtest.NewTimestampAuthority()
	stamped := withDocumentTimestamp(t, readTestFile(t, "signed-at-1830.pdf"), func(data []byte) []byte {
		return authority.Timestamp(data, signedAt)
	})

	prepared, err := pades.Prepare(stamped, pades.Field{Time: signedAt, Page: 1})
	if err != nil {
		t.Fatal(err)
	}

	signer := signtest.New("An", signtest.ECDSA())
	pending, _ := pades.NewPending(prepared, []*x509.Certificate{signer.Certificate})

	file, err := pending.Attach(signer.Sign(pending.Digest()), func([]byte) []byte { return nil })
	if all := verifyWithTrust(t, file, authority.Issuer.Raw); err != nil || len(all[0].Timestamps) != 1 || len(all[1].Timestamps) != 0 {
		t.Errorf("got %+v, %v", all, err)
	}
}
