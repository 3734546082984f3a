package signing

import (
	"slices"
	"strings"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// SuggestCertificate returns the certificate that the signed-in person needs for a document, as MatchCertificate does. Among
// several seals, it suggests the one with the issuer's name.
func (svc *Service) SuggestCertificate(found []Certificate, d Document) Certificate {
	view := svc.device.SessionView()
	match := MatchCertificate(found, d.Role, view.Me.ID, view.Roster, svc.device.Now())
	if match.Fingerprint != "" || d.Role != official.Seal {
		return match
	}
	issuer := view.Roster.Org.Units[view.Meetings[d.MeetingID].OfficialDocument(d.Ref).Latest().Issuing.Issuer]
	found = slices.DeleteFunc(slices.Clone(found), func(c Certificate) bool { return !NamesUnit(c.Subject, issuer.Name) })
	return MatchCertificate(found, d.Role, view.Me.ID, view.Roster, svc.device.Now())
}

// NamesUnit reports whether a seal's subject has a unit's name. It may add the place, which an office's name often lacks.
func NamesUnit(subject, name string) bool {
	return strings.HasPrefix(org.UnitKey(subject)+" ", org.UnitKey(name)+" ")
}

// MatchCertificate returns the only certificate that is bound to the signer or, for the seal, to a unit. Without any, it
// suggests the only unbound one with the signer's name or, for the seal, with nobody's. An expired certificate counts
// only if there is no other. If there is no match or more than one, it returns the zero Certificate.
func MatchCertificate(
	found []Certificate,
	role official.SignerRole,
	signer roster.PersonID,
	people roster.State,
	now time.Time,
) Certificate {
	matches := slices.DeleteFunc(slices.Clone(found), func(c Certificate) bool {
		if b, ok := people.Certificates[c.Fingerprint]; ok {
			if role == official.Seal {
				return b.Revoked || b.Unit == ""
			}
			return b.Revoked || b.Person != signer
		}
		if role != official.Seal {
			return !roster.SubjectResembles(c.Subject, people.People[signer].Name)
		}
		return slices.ContainsFunc(people.SortedPeople(), func(p roster.Person) bool {
			return p.Kind != roster.KindProjector && roster.SubjectResembles(c.Subject, p.Name)
		})
	})
	if len(matches) > 1 {
		matches = slices.DeleteFunc(matches, func(c Certificate) bool { return now.After(c.NotAfter) })
	}

	if len(matches) > 1 {
		matches = slices.DeleteFunc(matches, func(c Certificate) bool { return people.Certificates[c.Fingerprint].Fingerprint == "" })
	}
	if len(matches) != 1 {
		return Certificate{}
	}

	return matches[0]
}

// IsOtherUnitsSeal reports whether a certificate is confirmed as the seal of a unit that does not issue the document.
func (svc *Service) IsOtherUnitsSeal(c Certificate, d Document) bool {
	view := svc.device.SessionView()
	unit := view.Roster.Certificates[c.Fingerprint].Unit
	issuer := view.Meetings[d.MeetingID].OfficialDocument(d.Ref).Latest().Issuing.Issuer
	return d.Role == official.Seal && unit != "" && issuer != "" && unit != issuer
}
