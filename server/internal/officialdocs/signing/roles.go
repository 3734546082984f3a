package signing

import (
	"cmp"
	"slices"

	"phonghop/server/internal/files/signature"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// UnboundError refuses a signature whose certificate has no confirmed holder. Proposal is a suggestion to confirm.
type UnboundError struct{ Proposal roster.Certificate }

func (*UnboundError) Error() string { return protocol.CodeCertificateUnbound }

// AssignRoles returns one signature for each new signer of a version, in the order of signing. Several signatures with
// one certificate count once, because programs sign the number, the date and the seal separately.
//
// A signature counts for a missing role only if bindings, which is roster.State.Certificates, binds its certificate to
// that role's signer or, for the seal, to the issuer. A person with two roles gets the preferred one. Signers beyond the
// missing roles are not listed. Any other signature is refused, with an *UnboundError if a confirmation could help. So is
// a signature that forbids the ones still missing.
func AssignRoles(bindings map[string]roster.Certificate, kind official.Kind, v official.Version, preferred official.SignerRole,
	added []signature.Added,
) ([]official.Signature, error) {
	var out []official.Signature
	missing := v.MissingSignatures(kind)
	counted := map[string]bool{}
	areTimestamped := !slices.ContainsFunc(added, func(s signature.Added) bool { return !s.IsCertified() })
	for _, s := range added {
		bound, known := bindings[roster.FingerprintOf(s.Certificate)]
		if len(missing) == 0 || counted[bound.Fingerprint] {
			continue
		}

		role := chooseRole(missing, preferred, func(r official.SignerRole) bool { return bound.IsHeldBy(holderOf(v, r)) })
		switch proposal := propose(v, missing, preferred, s); {
		case bound.Revoked && proposal.IsHeldBy(bound.Person, bound.Unit):
			return nil, refuse(protocol.CodeCertificateWithdrawn)
		case !known || bound.Revoked:
			return nil, &UnboundError{proposal}
		case role == "":
			return nil, refuse(protocol.CodeCertificateReused)
		}

		counted[bound.Fingerprint] = true
		out = append(out, official.Signature{
			Role:        role,
			Name:        s.SignerName,
			Issuer:      s.Issuer,
			Trusted:     s.Trusted,
			Timestamped: areTimestamped,
		})

		missing = slices.DeleteFunc(missing, func(r official.SignerRole) bool { return r == role })
	}

	for i, s := range added {
		if s.Final && (len(missing) > 0 || i < len(added)-1) {
			return nil, refuse(protocol.CodeSignatureFinal)
		}
	}

	return out, nil
}

// chooseRole returns the preferred role if it is missing and fits, or else the first that does, or "".
func chooseRole(
	missing []official.SignerRole,
	preferred official.SignerRole,
	fits func(official.SignerRole) bool,
) (out official.SignerRole) {
	for _, role := range missing {
		if fits(role) && (out == "" || role == preferred) {
			out = role
		}
	}
	return out
}

// holderOf returns whose certificate a role needs: the signer's or, for the seal, the issuer's.
func holderOf(v official.Version, role official.SignerRole) (roster.PersonID, org.UnitID) {
	if role == official.Seal {
		return "", v.Issuing.Issuer
	}
	return v.Signers.Of(role).Person, ""
}

// propose returns the binding that a signature probably lacks.
func propose(v official.Version, missing []official.SignerRole, preferred official.SignerRole, s signature.Added) roster.Certificate {
	byName := chooseRole(missing, preferred, func(r official.SignerRole) bool {
		return roster.SubjectResembles(s.SignerName, v.Signers.Of(r).Name)
	})
	c := roster.Certificate{Fingerprint: roster.FingerprintOf(s.Certificate)}
	c.Person, c.Unit = holderOf(v, cmp.Or(byName, chooseRole(missing, preferred, func(official.SignerRole) bool { return true })))

	if subject, ok := text.CleanLine(s.SignerName, 0, org.MaxText); ok {
		c.Subject = subject
	}

	return c
}
