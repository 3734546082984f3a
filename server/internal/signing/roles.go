package signing

import (
	"slices"

	"phonghop/server/internal/document/signature"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// AssignRoles returns one signature for each new signer of a version, in the order of signing. Several signatures with
// one name count once, because programs sign the number, the date and the seal separately.
//
// A signature block that has a name accepts only a certificate with that name. A block without a name goes to a secretary
// or chair by their role in the meeting. A certificate with none of these names gets the preferred role, or else the
// first missing one, unless that role's block has a name. Signers beyond the missing roles are not listed. AssignRoles
// also refuses a signer who has signed in another role that is not their own, a seal with a participant's certificate,
// and a signature that forbids the ones still missing.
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
		own, takesPart := rolesOfName(state, v.Signers, s.SignerName)
		role := chooseRole(missing, own, preferred)
		isOpenToOthers := v.Signers.Name(role) == "" && len(own) == 0 && !slices.ContainsFunc(earlier, sameName) && (role != official.Seal || !takesPart)
		if !slices.Contains(own, role) && !isOpenToOthers {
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

// chooseRole returns the missing role that fits best. own holds the roles that belong to the signer.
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

// rolesOfName returns the roles that belong to the holder of a certificate, and whether a participant has that name.
func rolesOfName(state meeting.State, blocks official.Signers, name string) (roles []official.SignerRole, takesPart bool) {
	var meetingRoles []meeting.Role
	for _, p := range state.People {
		if official.SameName(name, p.Name) && !p.HasRole(meeting.Projector) {
			meetingRoles, takesPart = append(meetingRoles, p.Roles...), true
		}
	}
	add := func(role official.SignerRole, meetingRole meeting.Role) {
		if printed := blocks.Name(role); official.SameName(name, printed) || printed == "" && slices.Contains(meetingRoles, meetingRole) {
			roles = append(roles, role)
		}
	}
	add(official.SecretarySigner, meeting.Secretary)
	add(official.ChairSigner, meeting.Chair)
	return roles, takesPart
}
