package signing

import (
	"fmt"
	"strings"
	"testing"

	"phonghop/server/internal/files/signature"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestAssignRoles(t *testing.T) {
	bindings := map[string]roster.Certificate{}
	for name, c := range map[string]roster.Certificate{"Vân": {Person: "van"}, "Hùng": {Person: "hung"}, "Hưng": {Person: "other"},
		"lost": {Person: "hung", Revoked: true}, "UBND": {Unit: "committee"}, "HĐND": {Unit: "council"}} {
		c.Fingerprint = roster.FingerprintOf([]byte(name))
		bindings[c.Fingerprint] = c
	}

	for name, c := range map[string]struct {
		chair   roster.PersonID
		signers string // "!" marks a signature that forbids later ones
		want    string
	}{
		"all in one file":         {"hung", "Vân Hùng UBND UBND UBND!", "Vân:secretary Hùng:chair UBND:seal"},
		"more signers than roles": {"hung", "Hùng Vân UBND Chi", "Hùng:chair Vân:secretary UBND:seal"},
		"two roles in one person": {"van", "Vân", "Vân:chair"},
		"the right name, unbound": {"hung", "HÙNG", protocol.CodeCertificateUnbound},
		"a similar name":          {"hung", "Hưng", protocol.CodeCertificateReused},
		"a namesake's account":    {"namesake", "Hùng", protocol.CodeCertificateReused},
		"revoked":                 {"hung", "lost", protocol.CodeCertificateWithdrawn},
		"another body's seal":     {"hung", "Hùng Vân HĐND", protocol.CodeCertificateReused},
		"a personal key as seal":  {"hung", "Hùng Vân Hưng", protocol.CodeCertificateReused},
		"locked too early":        {"hung", "Vân!", protocol.CodeSignatureFinal},
	} {
		var added []signature.Added
		for signer := range strings.FieldsSeq(c.signers) {
			signer, final := strings.CutSuffix(signer, "!")
			s := signature.Added{Final: final}
			s.SignerName = signer
			s.Certificate = []byte(signer)
			added = append(added, s)
		}

		var v official.Version
		v.Issuing.Issuer = "committee"
		v.Signers = official.Signers{
			Secretary: official.Signer{Person: "van", Name: "Vân"},
			Chair:     official.Signer{Person: c.chair, Name: "Hùng"},
		}

		signatures, err := AssignRoles(bindings, official.Minutes, v, official.ChairSigner, added)
		var got []string
		for _, s := range signatures {
			got = append(got, fmt.Sprint(s.Name, ":", s.Role))
		}

		if err != nil {
			got = append(got, err.Error())
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: %v, want %s", name, got, c.want)
		}
	}
}
