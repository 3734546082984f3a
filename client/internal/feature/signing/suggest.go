package signing

import (
	"slices"
	"time"

	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
)

// SuggestCertificate returns the certificate that the signed-in person needs in a role, as MatchCertificate does.
func (svc *Service) SuggestCertificate(found []Certificate, role official.SignerRole) Certificate {
	view := svc.device.SessionView()
	return MatchCertificate(found, role, view.Me.Name, view.Roster, svc.device.Now())
}

// MatchCertificate returns the only certificate with the signer's name. The device does not know the office's name, so
// for the seal it returns the only certificate that has the name of nobody in the roster. An expired certificate counts
// only if there is no other. If there is no match or more than one, it returns the zero Certificate.
func MatchCertificate(found []Certificate, role official.SignerRole, signerName string, people roster.State, now time.Time) Certificate {
	matches := slices.DeleteFunc(slices.Clone(found), func(c Certificate) bool {
		if role != official.Seal {
			return !official.SameName(c.Subject, signerName)
		}
		return slices.ContainsFunc(people.SortedPeople(), func(p roster.Person) bool {
			return p.Kind != roster.KindProjector && official.SameName(c.Subject, p.Name)
		})
	})
	if len(matches) > 1 {
		matches = slices.DeleteFunc(matches, func(c Certificate) bool { return now.After(c.NotAfter) })
	}
	if len(matches) != 1 {
		return Certificate{}
	}
	return matches[0]
}
