package screentest

import (
	"io"

	"phonghop/client/internal/feature/official/signing"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// FakeSigning is the part of Fake for digital signing.
type FakeSigning struct {
	AvailableSigningMethods []signing.Method
	RememberedChoice        signing.Choice
	TokenCertificates       []signing.Certificate
	Bindings                protocol.Bindings
	// FinishSigning completes the last call of Sign.
	FinishSigning func(error)
}

func (f *Fake) SigningMethods() []signing.Method { return f.AvailableSigningMethods }

func (f *Fake) LastChoice(official.SignerRole) signing.Choice { return f.RememberedChoice }

func (f *Fake) FindCertificates(done func([]signing.Certificate)) { done(f.TokenCertificates) }

// SuggestCertificate takes the signer and the roster from f.Official.
func (f *Fake) SuggestCertificate(found []signing.Certificate, d signing.Document) signing.Certificate {
	o := &f.Official
	return signing.MatchCertificate(found, d.Role, o.User, o.Roster, SampleMeetingTime)
}

func (f *Fake) LoadImage(open func() (io.ReadCloser, error), done func([]byte, error)) {
	r, err := open()
	if err != nil {
		done(nil, err)
		return
	}
	done(io.ReadAll(r))
}

func (f *Fake) Sign(doc signing.Document, c signing.Choice, secret string, done func(error)) (cancel func()) {
	f.record(
		"sign %s as %s with %s %s%s, secret %q, image %t", doc.Hash, doc.Role, c.Method, c.Certificate.Fingerprint,
		c.FilePath, secret, len(c.Image) > 0,
	)
	f.FinishSigning = done
	return func() { f.record("stop signing") }
}

func (f *Fake) IsOtherUnitsSeal(signing.Certificate, signing.Document) bool { return false }
