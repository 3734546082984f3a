package servertest

import (
	"context"
	"crypto/x509"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
)

// BindCertificate confirms that a certificate is a person's or, if person is empty, the seal of the People's Committee
// that AddOffice sets up.
func (r *Room) BindCertificate(c *x509.Certificate, person roster.PersonID) {
	r.t.Helper()
	bind := roster.SetCertificate{Fingerprint: roster.FingerprintOf(c.Raw), Subject: c.Subject.CommonName, Person: person}
	if person == "" {
		bind.Unit = official.CommitteeUnit
	}
	if err := r.services.Registry.Roster().Do(context.Background(), roster.Actor{IsOwner: true}, bind); err != nil {
		r.t.Fatal(err)
	}
}
