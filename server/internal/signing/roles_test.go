package signing

import (
	"fmt"
	"strings"
	"testing"

	"phonghop/server/internal/document"
	"phonghop/server/internal/document/signature"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

func TestAssignRoles(t *testing.T) {
	state := meeting.State{People: map[meeting.PersonID]meeting.Participant{
		"van":  {Name: "Vân", Roles: []meeting.Role{meeting.Secretary}},
		"hung": {Name: "Hùng", Roles: []meeting.Role{meeting.Chair}},
		"both": {Name: "Lan", Roles: []meeting.Role{meeting.Secretary, meeting.Chair}},
	}}
	bySecretary := func(name string) []official.Signature {
		return []official.Signature{{Role: official.SecretarySigner, Name: name}}
	}
	byBoth := append(bySecretary("An"), official.Signature{Role: official.ChairSigner, Name: "Bình"})
	for name, c := range map[string]struct {
		earlier   []official.Signature
		preferred official.SignerRole
		signers   string // "!" marks a signature that forbids later ones
		want      string
	}{
		"unknown name":                      {nil, official.ChairSigner, "An", "An:chair"},
		"the secretary uploads the chair's": {nil, official.SecretarySigner, "HUNG", "HUNG:chair"},
		"all in one file":                   {nil, "", "Hùng Vân UBND UBND UBND!", "Hùng:chair Vân:secretary UBND:seal"},
		"more signers than roles":           {byBoth, "", "UBND Chi", "UBND:seal"},
		"secretary and chair in one person": {bySecretary("Lan"), official.ChairSigner, "Lan", "Lan:chair"},
		"secretary signs for the chair":     {bySecretary("Vân"), official.ChairSigner, "Vân", protocol.CodeCertificateReused},
		"seal with an earlier certificate":  {byBoth, official.Seal, "An", protocol.CodeCertificateReused},
		"seal with a personal certificate":  {byBoth, official.Seal, "Vân", protocol.CodeCertificateReused},
		"a secretary in the chair's block":  {bySecretary("An"), official.ChairSigner, "Vân", protocol.CodeCertificateReused},
		"locked too early":                  {nil, "", "Vân!", protocol.CodeSignatureFinal},
	} {
		var added []signature.Added
		for signer := range strings.FieldsSeq(c.signers) {
			signer, final := strings.CutSuffix(signer, "!")
			added = append(added, signature.Added{Signature: document.Signature{SignerName: signer}, Final: final})
		}
		signatures, err := AssignRoles(state, official.Minutes, official.Version{Revisions: []official.Revision{{Signatures: c.earlier}}}, c.preferred, added)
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
