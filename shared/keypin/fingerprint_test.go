package keypin

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"regexp"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestShortCodeEncodesFirst60BitsInBase32(t *testing.T) {
	f := Fingerprint{0x00, 0x44, 0x32, 0x14, 0xC7, 0x42, 0x54, 0xB6, 0xFF}
	// The first 60 bits, in groups of five, are the numbers 0 to 11.
	if got, want := f.ShortCode(), "0123-4567-89AB"; got != want {
		t.Fatalf("Code() = %q, want %q", got, want)
	}

	g := f
	g[7] ^= 0x0F // bits 61 to 64 are not shown
	g[8] = 0
	if g.ShortCode() != f.ShortCode() {
		t.Error("the code shows more than its 60 bits")
	}

	g = f
	g[7] ^= 0x10 // bit 60 is shown
	if g.ShortCode() == f.ShortCode() {
		t.Error("the code does not show bit 60")
	}
}

func TestFingerprintRoundTrips(t *testing.T) {
	form := regexp.MustCompile(`^[0-9A-HJKMNP-TV-Z]{4}(-[0-9A-HJKMNP-TV-Z]{4}){2}$`)
	rapid.Check(t, func(t *rapid.T) {
		f := Fingerprint(sha256.Sum256(rapid.SliceOf(rapid.Byte()).Draw(t, "key")))
		if g, err := Parse(f.String()); err != nil || g != f {
			t.Fatalf("Parse(String) = %v, %v", g, err)
		}
		if !form.MatchString(f.ShortCode()) {
			t.Fatalf("code %q", f.ShortCode())
		}

		b, err := json.Marshal(struct{ F Fingerprint }{f})
		if err != nil {
			t.Fatal(err)
		}

		var back struct{ F Fingerprint }
		if err := json.Unmarshal(b, &back); err != nil || back.F != f {
			t.Fatalf("JSON round trip of %s: %v", b, err)
		}
	})
}

func TestParseRejectsInvalidFingerprints(t *testing.T) {
	good := Fingerprint{1}.String()
	for _, s := range []string{
		"", good[:42], good + "=", good + "A", strings.Repeat("A", 43), "+" + good[1:],
		good[:42] + "B", // stray bits
		good[:20] + "\n" + good[21:], strings.Repeat("é", 43),
	} {
		if _, err := Parse(s); !errors.Is(err, ErrInvalidFingerprint) {
			t.Errorf("Parse(%q): %v, want ErrInvalidFingerprint", s, err)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add(Fingerprint{1, 2, 3}.String())
	f.Fuzz(func(t *testing.T, s string) {
		if p, err := Parse(s); err == nil && p.String() != s {
			t.Errorf("Parse accepts %q, which is not the form of %q", s, p)
		}
	})
}
