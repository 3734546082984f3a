package trust

import (
	"bytes"
	"crypto/x509"
	"time"

	"phonghop/shared/protocol"
)

// Set is an immutable snapshot of the trusted certificates and revocation lists. It is safe for concurrent use.
type Set struct {
	entries []entry
	roots   *x509.CertPool
}

// Result is what a Set knows about a signer's certificate.
type Result struct {
	// Trusted means that the certificate chains to a trusted one, and that no revocation affects the signature. A
	// revocation affects it if it precedes the signing time, or if its reason is a stolen key and the time is not certified:
	// a thief can state any time.
	Trusted bool
	// RevokedAt is when the certificate or one of its issuers was revoked, or zero.
	RevokedAt time.Time
	// ListDate is when the revocation list that covers the certificate was issued, or zero if there is no such list.
	ListDate time.Time
}

// Check evaluates a signer's certificate. chain holds DER certificates: the signer's, and then any that may have issued
// it. signedAt is the signing time, or zero if unknown. The caller must have verified that the certificate's key made the
// signature.
func (s *Set) Check(chain [][]byte, signedAt time.Time) Result {
	return s.check(chain, signedAt, false)
}

// CheckCertified is like Check for a time that a trusted authority has certified.
func (s *Set) CheckCertified(chain [][]byte, at time.Time) Result { return s.check(chain, at, true) }

func (s *Set) check(chain [][]byte, signedAt time.Time, isCertified bool) Result {
	paths := s.pathsToRoots(chain, signedAt)
	result := Result{Trusted: len(paths) > 0}
	for _, path := range paths {
		for i := range len(path) - 1 {
			for _, e := range s.entries {
				if e.list == nil || !e.list.isSignedBy(path[i+1]) {
					continue
				}
				if i == 0 && e.ValidFrom.After(result.ListDate) {
					result.ListDate = e.ValidFrom
				}
				if r, revoked := e.list.revocations[path[i].SerialNumber.String()]; revoked {
					result.addRevocation(r, signedAt, isCertified)
				}
			}
		}
	}

	return result
}

func (r *Result) addRevocation(v revocation, signedAt time.Time, isCertified bool) {
	if r.RevokedAt.IsZero() || v.at.Before(r.RevokedAt) {
		r.RevokedAt = v.at
	}

	mayBeBackdated := v.keyCompromised && !isCertified
	isSignedBeforeRevocation := !signedAt.IsZero() && signedAt.Before(v.at)
	if mayBeBackdated || !isSignedBeforeRevocation {
		r.Trusted = false
	}
}

// pathsToRoots returns the certification paths from the first certificate of chain to a trusted one.
func (s *Set) pathsToRoots(chain [][]byte, at time.Time) [][]*x509.Certificate {
	if len(chain) == 0 {
		return nil
	}

	signer, err := x509.ParseCertificate(chain[0])
	if err != nil {
		return nil
	}
	if at.Before(signer.NotBefore) || at.After(signer.NotAfter) {
		at = signer.NotAfter // expiry does not change the signer's identity, and is reported separately
	}

	options := x509.VerifyOptions{
		Roots:         s.roots,
		Intermediates: x509.NewCertPool(),
		CurrentTime:   at,
		KeyUsages:     []x509.ExtKeyUsage{x509.ExtKeyUsageAny},
	}

	for _, der := range chain[1:] {
		if c, err := x509.ParseCertificate(der); err == nil {
			options.Intermediates.AddCert(c)
		}
	}

	paths, _ := signer.Verify(options) // an error means that there is no path
	if signer.SignatureAlgorithm == x509.SHA1WithRSA {
		paths = append(paths, s.pathsWithSHA1(signer, options)...)
	}

	return paths
}

// pathsWithSHA1 returns the paths of a certificate that was signed with SHA-1, which crypto/x509 refuses. The first
// government CA of Vietnam issued such certificates. The issuer must itself be in the set, so a certificate that is
// embedded in a file never gains trust through SHA-1.
func (s *Set) pathsWithSHA1(signer *x509.Certificate, options x509.VerifyOptions) (paths [][]*x509.Certificate) {
	for _, e := range s.entries {
		issuer := e.certificate
		if issuer == nil || !issuer.IsCA || !bytes.Equal(issuer.RawSubject, signer.RawIssuer) ||
			issuer.CheckSignature(signer.SignatureAlgorithm, signer.RawTBSCertificate, signer.Signature) != nil {
			continue
		}
		above, _ := issuer.Verify(options) // checks the issuer's validity period
		for _, path := range above {
			paths = append(paths, append([]*x509.Certificate{signer}, path...))
		}
	}

	return paths
}

// Entries describes the certificates and then the revocation lists, each sorted by name.
func (s *Set) Entries() []protocol.TrustEntry {
	out := make([]protocol.TrustEntry, len(s.entries))
	for i, e := range s.entries {
		out[i] = e.TrustEntry
	}
	return out
}
