package official

import "phonghop/shared/domain/roster"

// Signer is the account that signs in a signature block, and the name that the block prints.
type Signer struct {
	Person roster.PersonID `json:"person"`
	Name   string          `json:"name"`
}

// Signers holds the signers of a file. A block that the file does not have is zero.
type Signers struct {
	Secretary Signer `json:"secretary,omitzero"`
	Chair     Signer `json:"chair,omitzero"`
}

// Of returns the signer of a role. The seal has none.
func (s Signers) Of(role SignerRole) Signer {
	switch role {
	case SecretarySigner:
		return s.Secretary
	case ChairSigner:
		return s.Chair
	}
	return Signer{}
}

// Has reports whether a person signs in any block.
func (s Signers) Has(who roster.PersonID) bool {
	return who != "" && (s.Secretary.Person == who || s.Chair.Person == who)
}

// IsSigner reports whether the viewer signs a version in the role. Any secretary of the meeting applies the seal.
func (w Viewer) IsSigner(v Version, role SignerRole) bool {
	if role == Seal && w.IsSecretary {
		return true
	}
	return w.Person != "" && v.Signers.Of(role).Person == w.Person
}
