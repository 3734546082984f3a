package invite

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/mail"
	"slices"
	"time"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// Status is the invitation status of one person.
type Status struct {
	Recipient    // Address is empty if unknown
	Asked        bool
	Last         mailqueue.Delivery // last e-mail; State is empty if there is none
	LastRevision Revision           // revision in that e-mail
	deliveredTo  string             // address of the last e-mail that was sent
}

// emailMetadata is stored with each e-mail's delivery record.
type emailMetadata struct {
	Revision            // as this recipient sees it
	OnlyThisPerson bool `json:"alone,omitempty"` // withdrawn for this person only
}

// Statuses returns the status of all invitees in order of precedence, followed by former invitees. last is the latest
// revision that was sent.
func Statuses(m meeting.State, contacts map[roster.PersonID]roster.Contact, deliveries []mailqueue.Delivery) (all []Status, last Revision, err error) {
	known := map[roster.PersonID]*Status{}
	for _, r := range deliveries {
		var a emailMetadata
		if err := json.Unmarshal(r.Metadata, &a); err != nil {
			return nil, last, fmt.Errorf("e-mail to %s: %w", r.Person, err)
		}
		e, general := a.Revision, a.Revision
		general.Cancelled = e.Cancelled && !a.OnlyThisPerson
		if general.Sequence > last.Sequence || general.Sequence == last.Sequence && !general.Cancelled {
			last = general
		}
		if r.State == mailqueue.Replaced {
			continue
		}
		s := known[r.Person]
		if s == nil {
			s = &Status{}
			known[r.Person] = s
		}
		s.Last, s.LastRevision = r, e
		if r.State == mailqueue.Sent {
			s.LastSent, s.deliveredTo = e, r.Address
		}
	}
	for _, id := range m.Precedence() {
		p := m.People[id]
		if !p.ExpectsRSVP() {
			continue
		}
		s := Status{Asked: true}
		if old := known[id]; old != nil {
			s.Recipient, s.Last, s.LastRevision, s.deliveredTo = old.Recipient, old.Last, old.LastRevision, old.deliveredTo
			delete(known, id)
		}
		s.Participant, s.Address = p, contacts[id].Mail
		all = append(all, s)
	}
	for _, id := range slices.Sorted(maps.Keys(known)) {
		s := known[id]
		s.Participant, _ = m.Person(id)
		s.Person, s.Address = id, s.Last.Address
		all = append(all, *s)
	}
	return all, last, nil
}

// Invited reports whether the person has a valid invitation, or one is queued. If a newer e-mail was refused, the
// earlier invitation still counts.
func (s Status) Invited() bool {
	return !s.LastRevision.Cancelled && (s.Last.State == mailqueue.Pending || s.LastSent.Sequence > 0 && !s.LastSent.Cancelled)
}

// AddressFor returns the address for an e-mail about a revision, or "". A withdrawal goes to the address that got the
// invitation, even if the person's address has changed.
func (s Status) AddressFor(now Revision) string {
	if now.Cancelled || !s.Asked {
		return cmp.Or(s.deliveredTo, s.Last.Address)
	}
	return s.Address
}

// NeedsEmail reports whether the person must be e-mailed about a revision, including after an address change.
func (s Status) NeedsEmail(now Revision) bool {
	switch {
	case now.Cancelled, !s.Asked:
		return s.Invited()
	case s.Address == "":
		return false
	}
	return s.Last.State == "" || s.LastRevision.Cancelled || s.LastRevision.Sequence != now.Sequence || s.Last.Address != s.Address
}

// defaultExpiry is how long e-mails are retried if the meeting has no start time or has started.
const defaultExpiry = 48 * time.Hour

// Mailing builds the mailing for the given recipients.
func (o Invitation) Mailing(id string, from mail.Address, to []Status) (mailqueue.Mailing, error) {
	out := mailqueue.Mailing{ID: id, Meeting: o.Meeting, At: o.At, Expires: o.Revision.Starts}
	if !out.Expires.After(o.At) {
		out.Expires = o.At.Add(defaultExpiry)
	}
	paper := false
	for _, s := range to {
		s.Address = s.AddressFor(o.Revision)
		l, err := o.Email(from, s.Recipient)
		if err != nil {
			return out, err
		}
		meta := emailMetadata{Revision: o.Revision, OnlyThisPerson: l.NoAttachments && !o.Revision.Cancelled}
		meta.Cancelled = l.NoAttachments
		if l.Metadata, err = json.Marshal(meta); err != nil {
			return out, err
		}
		paper = paper || !l.NoAttachments
		out.Emails = append(out.Emails, l)
	}
	if paper {
		f, err := o.Attachment()
		if err != nil {
			return out, err
		}
		out.Files = []mailqueue.Attachment{f}
	}
	return out, nil
}
