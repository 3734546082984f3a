package document

import "time"

// Signature is the result of verifying a digital signature offline. Certificate revocation is not checked.
type Signature struct {
	State SignatureState `json:"state"`
	// SignerName and SignerUnit come from the certificate's subject and may be empty. Issuer is the CA that issued it.
	SignerName string `json:"name,omitempty"`
	SignerUnit string `json:"unit,omitempty"`
	Issuer     string `json:"issuer,omitempty"`
	// SignedAt is the signing time according to the signer's clock, or zero if absent.
	SignedAt time.Time `json:"at,omitzero"`
	// Trusted means that the certificate chains to a CA that this tenant trusts.
	Trusted bool `json:"known,omitempty"`
	// Expired means that SignedAt is outside the certificate's validity period.
	Expired bool `json:"expired,omitempty"`
}

// SignatureState is the outcome of verifying a signature.
type SignatureState string

// Signature states.
const (
	// SignatureIntact means that the file is unchanged since signing, apart from later signatures.
	SignatureIntact SignatureState = "whole"
	// SignatureChanged means that the file was modified after signing.
	SignatureChanged SignatureState = "changed"
	// SignatureInvalid means that the signature does not match its certificate, or does not cover the whole file.
	SignatureInvalid SignatureState = "invalid"
	// SignatureRewritten means that a program saved the whole file again after signing, for example to add an arrival
	// stamp. The signed bytes are lost, so the file cannot be told from a forgery.
	SignatureRewritten SignatureState = "rewritten"
	// SignatureUnchecked means that the signature is unsupported or corrupt, or the file is too large to verify.
	SignatureUnchecked SignatureState = "unchecked"
)

// MaxSignatures limits the signatures reported per file. The first ones are kept.
const MaxSignatures = 32
