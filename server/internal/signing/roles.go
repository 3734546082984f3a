package signing

import (
	"slices"
	"strings"

	"phonghop/server/internal/document/signature"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// AssignRoles returns one signature for each new signer of a version, in the order of signing. Several signatures with
// one name count once, because programs sign the number, the date and the seal separately.
//
// A certificate with the name of one of the meeting's secretaries or chairs gets that role, if it is missing. Any other
// gets the preferred role, or else the first missing one. Signers beyond the missing roles are not listed. AssignRoles
// refuses a signer who has signed in another role, unless that person is both secretary and chair. It also refuses a
// seal with their personal certificates, and a signature that forbids the ones still missing.
func AssignRoles(state meeting.State, kind official.Kind, v official.Version, preferred official.SignerRole, added []signature.Added) ([]official.Signature, error) {
	var earlier, out []official.Signature
	for _, r := range v.Revisions {
		earlier = append(earlier, r.Signatures...)
	}
	missing := v.MissingSignatures(kind)
	for _, s := range added {
		sameName := func(o official.Signature) bool { return o.Name == s.SignerName }
		if len(missing) == 0 || slices.ContainsFunc(out, sameName) {
			continue
		}
		own := rolesOfName(state, s.SignerName)
		role := chooseRole(missing, own, preferred)
		if slices.ContainsFunc(earlier, sameName) && !slices.Contains(own, role) || role == official.Seal && len(own) > 0 {
			return nil, refuse(protocol.CodeCertificateReused)
		}
		out = append(out, official.Signature{Role: role, Name: s.SignerName, Issuer: s.Issuer, Trusted: s.Trusted})
		missing = slices.DeleteFunc(missing, func(r official.SignerRole) bool { return r == role })
	}
	for i, s := range added {
		if s.Final && (len(missing) > 0 || i < len(added)-1) {
			return nil, refuse(protocol.CodeSignatureFinal)
		}
	}
	return out, nil
}

// chooseRole returns the missing role that fits best. own holds the roles that the signer has in the meeting.
func chooseRole(missing, own []official.SignerRole, preferred official.SignerRole) official.SignerRole {
	candidates := slices.DeleteFunc(slices.Clone(missing), func(r official.SignerRole) bool { return !slices.Contains(own, r) })
	if len(candidates) == 0 {
		candidates = missing
	}
	if slices.Contains(candidates, preferred) {
		return preferred
	}
	return candidates[0]
}

// rolesOfName returns the roles of the participants who have the name in a certificate. Certificates often have names in
// capitals or without accents.
func rolesOfName(state meeting.State, name string) (roles []official.SignerRole) {
	for _, p := range state.People {
		if text.LowerWithoutAccents(strings.TrimSpace(name)) != text.LowerWithoutAccents(p.Name) {
			continue
		}
		if p.HasRole(meeting.Secretary) {
			roles = append(roles, official.SecretarySigner)
		}
		if p.HasRole(meeting.Chair) {
			roles = append(roles, official.ChairSigner)
		}
	}
	return roles
}
