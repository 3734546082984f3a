package document

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"phonghop/server/internal/files/signature/trust"
	"phonghop/server/internal/files/signature/tsa"
)

// Signature is the result of verifying a digital signature offline.
type Signature struct {
	State SignatureState `json:"state"`
	// SignerName and SignerUnit come from the certificate's subject and may be empty. Issuer is the CA that issued it.
	SignerName string `json:"signer_name,omitempty"`
	SignerUnit string `json:"signer_unit,omitempty"`
	Issuer     string `json:"issuer,omitempty"`
	// SignedAt is the signing time according to the signer's clock, or zero if absent.
	SignedAt time.Time `json:"signed_at,omitzero"`
	// ValidFrom and ValidUntil are the certificate's validity period, or zero if the certificate cannot be read.
	ValidFrom  time.Time `json:"valid_from,omitzero"`
	ValidUntil time.Time `json:"valid_until,omitzero"`
	// SignedBytes is the size of the version that was signed, which is a prefix of the file. It is 0 if that version is lost or
	// the signature does not verify.
	SignedBytes int64 `json:"signed_bytes,omitempty"`
	// HiddenOnPage is set with SignatureChanged if the appearance of a later signature hides words. It is their 1-based page.
	HiddenOnPage int `json:"hidden_on_page,omitempty"`
	// Timestamps holds the signature's own timestamp, if any, and then up to two document timestamps that cover it.
	Timestamps []Timestamp `json:"timestamps,omitempty"`
	// Certificates holds the signer's certificate and then those of its issuers, in DER, at most MaxChainBytes in all. It
	// is empty unless the signer's key is known to have made the signature.
	Certificates [][]byte `json:"certificates,omitempty"`
	// Result is what the room knows about the certificate now. It is never stored, and is zero until Service.CheckTrust
	// fills it in.
	trust.Result `json:"-"`
	// Certified is the timestamp at whose time Result was judged, or zero if there is only the signer's claim. Like Result, it
	// is never stored.
	Certified Timestamp `json:"-"`
}

// Timestamp is a token of a timestamp authority for a signature.
type Timestamp struct {
	tsa.Token
	// OfDocument means that the token was added to the file later. It proves only that the signature is not newer.
	OfDocument bool `json:"of_document,omitempty"`
	// Invalid means that the token is damaged or is for other data. Token is then zero.
	Invalid bool `json:"invalid,omitempty"`
}

// IsCertified reports whether a trusted authority has certified the signature's time. See Service.CheckTrust.
func (s Signature) IsCertified() bool { return !s.Certified.Time.IsZero() }

// Time returns the certified time, or else the signer's claim, or zero.
func (s Signature) Time() time.Time { return cmp.Or(s.Certified.Time, s.SignedAt) }

// IsExpired reports whether Time is outside the certificate's validity period.
func (s Signature) IsExpired() bool {
	at := s.Time()
	if at.IsZero() || s.ValidUntil.IsZero() {
		return false
	}
	return at.Before(s.ValidFrom) || at.After(s.ValidUntil)
}

// CheckTrust fills in Result and Certified. A document timestamp from after the certificate's expiry or revocation proves
// nothing about the time of signing, so it is not used.
func (s *Signature) CheckTrust(set *trust.Set) {
	for _, t := range s.Timestamps {
		if t.Invalid || !set.TrustsToken(t.Token) {
			continue
		}

		s.Certified = t
		s.Result = set.CheckCertified(s.Certificates, t.Time)

		wasRevoked := !s.RevokedAt.IsZero() && !s.RevokedAt.After(t.Time)
		wasValid := !s.IsExpired() && !wasRevoked
		if !t.OfDocument || wasValid {
			return
		}
	}

	s.Certified = Timestamp{}
	s.Result = set.Check(s.Certificates, s.SignedAt)
}

// SignatureState is the outcome of verifying a signature.
type SignatureState string

// Signature states.
const (
	// SignatureIntact means that the file is unchanged since signing, apart from later signatures.
	SignatureIntact SignatureState = "intact"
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

// MaxChainBytes limits the certificates that are kept per signature. A real chain takes 2 to 5 kB.
const MaxChainBytes = 12 << 10

// signatureVersion must be incremented whenever the verification of a file can give another result. Stored documents are
// then verified again when their signatures are next requested.
const signatureVersion = 4

// Trust returns the certificates and revocation lists that signatures are checked against.
func (s *Service) Trust() *trust.Store { return s.config.Trust }

// Signatures returns a document's signatures, checked against the room's current certificates and revocation lists. Use
// it instead of Info.Signatures, which may be outdated and says nothing about trust. It returns a *Refusal with
// CodeNotFound if there is no such document.
func (s *Service) Signatures(ctx context.Context, hash string) ([]Signature, error) {
	record, err := s.loadRecord(ctx, hash)
	if err == nil && record.Info.SignatureVersion < signatureVersion {
		record, err = runJob(ctx, s.jobs, hash+"/signatures", false, func(ctx context.Context) (Record, error) {
			latest, err := s.loadRecord(ctx, hash)
			if err != nil {
				return Record{}, err
			}
			return s.withCurrentSignatures(ctx, latest), nil
		})
	}

	if err != nil {
		return nil, err
	}

	all := slices.Clone(record.Info.Signatures)
	for i := range all {
		s.CheckTrust(ctx, &all[i])
	}

	return all, nil
}

// CheckTrust runs Signature.CheckTrust with the room's certificates. If they cannot be read, it logs the error and trusts
// no signer, so that documents stay readable.
func (s *Service) CheckTrust(ctx context.Context, signature *Signature) {
	signature.Result = trust.Result{}
	signature.Certified = Timestamp{}
	if s.config.Trust == nil {
		return
	}

	set, err := s.config.Trust.Current(ctx)
	if err != nil {
		s.config.Log.Warn("cannot read the trusted certificates for signatures", "error", err)
		return
	}

	signature.CheckTrust(set)
}

// withCurrentSignatures verifies a document again if an older version verified it, and saves the result. After a failure, a
// later call tries again. It must run in a job.
func (s *Service) withCurrentSignatures(ctx context.Context, record Record) Record {
	if record.Info.SignatureVersion >= signatureVersion {
		return record
	}

	err := s.updateSignatures(ctx, &record)
	if err != nil && !errors.Is(err, ErrNotFound) && ctx.Err() == nil {
		s.config.Log.Warn("cannot update the signatures of a document", "hash", record.Hash, "error", err)
	}

	return record
}

// updateSignatures verifies the signatures of a file again, and saves its record. It updates record even if saving fails.
func (s *Service) updateSignatures(ctx context.Context, record *Record) error {
	path, err := s.config.Blobs.Path(record.Hash)
	if err != nil {
		return err
	}

	info, err := s.config.Renderer.Inspect(ctx, path)
	if err != nil {
		return err
	}

	record.Info.Signatures = info.Signatures
	record.Info.SignatureVersion = signatureVersion
	return s.replaceRecord(ctx, *record)
}

// replaceRecord saves a changed record. It returns ErrNotFound if the document was deleted meanwhile.
func (s *Service) replaceRecord(ctx context.Context, record Record) error {
	s.replaceMu.Lock()
	defer s.replaceMu.Unlock()

	if _, err := s.config.Store.Document(ctx, record.Hash); err != nil {
		return err
	}
	if err := s.config.Store.PutDocument(ctx, record); err != nil {
		return err
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	delete(s.cachedRecordsByHash, record.Hash)
	return nil
}
