package roster

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"phonghop/shared/domain/org"
	"phonghop/shared/text"
)

// Limits on certificates, including revoked ones.
const (
	MaxCertificates          = 10_000
	MaxCertificatesPerHolder = 20 // an administrator may exceed it
)

// Certificate binds a signing certificate to an account or, for a seal, to a unit that issues documents.
type Certificate struct {
	// Fingerprint is the result of FingerprintOf.
	Fingerprint string `json:"fingerprint"`
	// Subject is the name in the certificate, of at most org.MaxText runes. It is shown, and decides nothing.
	Subject string `json:"subject,omitempty"`
	// Exactly one of Person and Unit is set.
	Person PersonID   `json:"person,omitempty"`
	Unit   org.UnitID `json:"unit,omitempty"`
	// Revoked ends the binding. Signatures that were accepted before stay valid.
	Revoked bool `json:"revoked,omitempty"`
	// By is who confirmed or revoked the binding, and Day is when. Decide sets them.
	By  PersonID `json:"by,omitempty"`
	Day org.Date `json:"day,omitempty"`
}

// FingerprintOf returns the SHA-256 of a DER certificate in lower-case hexadecimal.
func FingerprintOf(der []byte) string {
	sum := sha256.Sum256(der)
	return hex.EncodeToString(sum[:])
}

// SetCertificate is the command to confirm or revoke a binding; see State.MayBind. A certificate has one holder at a
// time. A revoked one can be bound again only by the person who revoked it, or by an administrator.
type SetCertificate Certificate

func (SetCertificate) requiredRole() Role { return Administrator }

// CertificateSet is the event that confirms or revokes a binding.
type CertificateSet Certificate

// Kind implements Event.
func (CertificateSet) Kind() string { return "certificate.set" }

var _ = eventTypes.Declare(CertificateSet{})

// IsHeldBy reports whether the binding is in force for a person or a unit. The other argument must be empty.
func (c Certificate) IsHeldBy(person PersonID, unit org.UnitID) bool {
	return c.Fingerprint != "" && !c.Revoked && c.Person == person && c.Unit == unit
}

// MayBind reports whether a person may confirm or, with c.Revoked, revoke a binding. An account's certificates are managed
// by its owner and by administrators. A seal is confirmed by a room secretary, and revoked also by an administrator.
func (s State) MayBind(by PersonID, c Certificate) bool {
	p := s.People[by]
	if c.Unit != "" {
		return p.IsSecretary() || (p.IsAdmin() && c.Revoked)
	}
	return p.IsAdmin() || (p.Kind == KindPerson && c.Person == by)
}

// isOpenTo admits everybody, because decide checks MayBind.
func (SetCertificate) isOpenTo(State, Actor) bool { return true }

func (command SetCertificate) decide(s State, a Actor) ([]Event, error) {
	c := Certificate(command)
	old, exists := s.Certificates[c.Fingerprint]
	isAdmin := s.ScopeOf(a).Everything
	sameHolder := old.Person == c.Person && old.Unit == c.Unit
	subject, ok := text.CleanLine(cmp.Or(old.Subject, c.Subject), 0, org.MaxText)
	switch {
	case !a.IsOwner && !s.MayBind(a.Person, c):
		return nil, &Refusal{"not_allowed", "certificate"}
	case !ok || !c.isWellFormed():
		return nil, &Refusal{"invalid", "certificate"}
	case sameHolder && old.Revoked == c.Revoked:
		return nil, nil
	case c.Revoked && !sameHolder:
		return nil, &Refusal{"not_found", "certificate"}
	case c.Revoked:
		// the remaining checks are for binding a certificate, not for revoking it
	case exists && !old.Revoked:
		return nil, &Refusal{"certificate_reused", "certificate"}
	case exists && !isAdmin && old.By != a.Person:
		return nil, &Refusal{"certificate_withdrawn", "certificate"}
	case s.People[c.Person].Kind != KindPerson && !s.Org.Units[c.Unit].IsIssuer():
		return nil, &Refusal{"not_found", "holder"}
	case !exists && s.hasNoSpaceFor(c, isAdmin):
		return nil, &Refusal{"too_many", "certificates"}
	}

	c.Subject = subject
	c.By = a.Person
	c.Day = a.Today
	return []Event{CertificateSet(c)}, nil
}

func (c Certificate) isWellFormed() bool {
	sum, _ := hex.DecodeString(c.Fingerprint) // an error shows in the comparison below
	return len(sum) == sha256.Size && hex.EncodeToString(sum) == c.Fingerprint && (c.Person == "") != (c.Unit == "")
}

func (s State) hasNoSpaceFor(c Certificate, isAdmin bool) bool {
	return len(s.Certificates) >= MaxCertificates || (!isAdmin && s.countCertificatesLike(c) >= MaxCertificatesPerHolder)
}

func (s State) countCertificatesLike(c Certificate) (n int) {
	for _, other := range s.Certificates {
		if other.Person == c.Person && other.Unit == c.Unit {
			n++
		}
	}
	return n
}

// SubjectResembles reports whether the name in a certificate looks like a person's. It ignores a title that punctuation
// separates, and accents only if one name has none. It may suggest or warn, but never decide.
func SubjectResembles(subject, name string) bool {
	isPartOf := func(name, other string) bool {
		key := PersonKey(name)
		parts := strings.FieldsFunc(other, func(r rune) bool { return strings.ContainsRune(".,;:-–_/(<", r) })
		return key != "" && slices.ContainsFunc(append(parts, other), func(part string) bool {
			return PersonKey(part) == key || PersonKey(part) == text.FoldedForm(key) || text.FoldedForm(part) == key
		})
	}
	return isPartOf(name, subject) || isPartOf(subject, name)
}

func (e CertificateSet) apply(s State) State {
	s.Certificates = withEntry(s.Certificates, e.Fingerprint, Certificate(e))
	return s
}
