package invite

import (
	"slices"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Copy records that an invitation left the system in another way than by e-mail.
type Copy struct {
	Form     string          `json:"form"`             // such as protocol.InvitationAsText
	Person   roster.PersonID `json:"person,omitempty"` // empty for a copy for all invitees
	At       time.Time       `json:"at"`
	Revision Revision        `json:"revision"`
}

// Copies holds a meeting's latest copy for each form and person, oldest first.
type Copies []Copy

// With returns the list with a copy of the invitation as it is passed on now. person is empty for all invitees.
func (all Copies) With(inv Invitation, form string, person roster.PersonID) Copies {
	revision := inv.RevisionToPassOn()
	if person != "" {
		revision.Items = itemsDigest(inv.State, inv.State.People[person])
	}

	all = slices.DeleteFunc(slices.Clone(all), func(c Copy) bool {
		isSupersededByIssued := form == protocol.InvitationAsIssued && c.Form == protocol.InvitationAsDocument
		return c.Person == person && (c.Form == form || isSupersededByIssued)
	})
	return append(all, Copy{Form: form, Person: person, At: inv.At, Revision: revision.inForm(form)})
}

// Latest returns the revision with the highest sequence number among the copies and lastEmailed. Among equals, it
// prefers one that has the agenda, so that Next notices a change of the agenda.
func (all Copies) Latest(lastEmailed Revision) Revision {
	latest := lastEmailed
	for _, c := range all {
		addsAgenda := c.Revision.Sequence == latest.Sequence && latest.Agenda == "" && c.Revision.Agenda != ""
		if c.Revision.Sequence > latest.Sequence || addsAgenda {
			latest = c.Revision
		}
	}
	return latest
}

// heldBy returns the latest copy for a person or for all, or the zero Copy.
func (all Copies) heldBy(person roster.PersonID) Copy {
	for _, c := range slices.Backward(all) {
		if c.Person == "" || c.Person == person {
			return c
		}
	}
	return Copy{}
}

// DescribeCopiesForAll lists the copies for all invitees with what has changed since each was taken.
func (inv Invitation) DescribeCopiesForAll(all Copies) (out []protocol.InvitationCopy) {
	current := inv.RevisionToPassOn()
	for _, c := range all {
		if c.Person == "" {
			out = append(out, protocol.InvitationCopy{Form: c.Form, At: c.At, Changes: current.ChangesSince(c.Revision)})
		}
	}
	return out
}

// RevisionToPassOn returns the revision for texts and files. After the invitations were withdrawn, it is the
// withdrawal, until new invitations are sent by e-mail.
func (inv Invitation) RevisionToPassOn() Revision {
	if inv.Previous.Cancelled {
		return inv.Previous
	}
	return inv.Revision
}
