package invite

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/mail"
	"slices"
	"time"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Status is the invitation status of one person.
type Status struct {
	Recipient          // Address is as sendqueue.Service.AddressOf returns it
	OnGuestList        bool
	LastDelivery       sendqueue.Delivery // last e-mail; State is empty if there is none
	LastRevision       Revision           // revision in that e-mail
	deliveredToAddress string             // address of the last e-mail that was sent
	items              string             // the person's current Revision.Items
	meetingCancelled   bool
}

// emailMetadata is stored with each e-mail's delivery record.
type emailMetadata struct {
	Revision            // as this recipient sees it
	OnlyThisPerson bool `json:"only_this_person,omitempty"` // withdrawn for this person only
	// MeetingLastCancel is the LastCancel of the meeting's own revision, which calendar files have.
	MeetingLastCancel int `json:"meeting_last_cancel,omitempty"`
}

// IsScheduleOutdated reports whether a delivery invites to a meeting that has since been moved or called off.
func (inv Invitation) IsScheduleOutdated(d sendqueue.Delivery) bool {
	var metadata emailMetadata
	if json.Unmarshal(d.Metadata, &metadata) != nil || metadata.Cancelled {
		return false
	}

	return slices.ContainsFunc(inv.Revision.ChangesSince(metadata.Revision), func(change string) bool {
		return change == protocol.ChangedCancelled || change == protocol.ChangedTime || change == protocol.ChangedPlace
	})
}

// IsFor reports whether a delivery invites to a meeting with that start.
func IsFor(d sendqueue.Delivery, starts time.Time) bool {
	var metadata emailMetadata
	return json.Unmarshal(d.Metadata, &metadata) == nil && !metadata.Cancelled && metadata.Starts.Equal(starts)
}

// RecipientStatuses returns the invitation status of all invitees in order of precedence, followed by that of former
// invitees. The last argument is the latest version of the invitation that was sent.
func RecipientStatuses(
	m meeting.State,
	addressOf func(roster.PersonID) string,
	deliveries []sendqueue.Delivery,
) (all []Status, last Revision, err error) {
	byPerson := map[roster.PersonID]*Status{}
	for _, delivery := range sendqueue.Primary(deliveries) {
		var metadata emailMetadata
		if err := json.Unmarshal(delivery.Metadata, &metadata); err != nil {
			return nil, last, fmt.Errorf("e-mail to %s: %w", delivery.Person, err)
		}

		revision := metadata.Revision
		meetingRevision := metadata.Revision

		meetingRevision.LastCancel = metadata.MeetingLastCancel
		meetingRevision.Cancelled = revision.Cancelled && !metadata.OnlyThisPerson
		if meetingRevision.Sequence > last.Sequence || (meetingRevision.Sequence == last.Sequence && !meetingRevision.Cancelled) {
			last = meetingRevision
		}
		if delivery.State == sendqueue.Replaced {
			continue
		}

		s := byPerson[delivery.Person]
		if s == nil {
			s = &Status{}
			byPerson[delivery.Person] = s
		}

		s.LastDelivery = delivery
		s.LastRevision = revision
		if delivery.State == sendqueue.Sent {
			s.LastSent = revision
			s.deliveredToAddress = delivery.Address
		}
	}

	setLastTexted(byPerson, deliveries)

	for _, id := range m.PeopleByPrecedence() {
		p := m.People[id]
		if !p.GetsInvitation() {
			continue
		}

		s := Status{OnGuestList: true, items: itemsDigest(m, p), meetingCancelled: m.IsCancelled()}
		if old := byPerson[id]; old != nil {
			s.Recipient = old.Recipient
			s.LastDelivery = old.LastDelivery
			s.LastRevision = old.LastRevision
			s.deliveredToAddress = old.deliveredToAddress
			delete(byPerson, id)
		}

		s.Participant = p
		s.Address = addressOf(id)
		all = append(all, s)
	}

	for _, id := range slices.Sorted(maps.Keys(byPerson)) {
		s := byPerson[id]
		s.Participant, _ = m.Person(id)
		s.Person = id
		s.Address = s.LastDelivery.Address
		all = append(all, *s)
	}

	return all, last, nil
}

func setLastTexted(byPerson map[roster.PersonID]*Status, deliveries []sendqueue.Delivery) {
	for _, d := range deliveries {
		var metadata emailMetadata
		isTexted := d.Channel == protocol.BySMS && d.State == sendqueue.Sent
		if s := byPerson[d.Person]; s != nil && isTexted && json.Unmarshal(d.Metadata, &metadata) == nil {
			s.LastTexted = metadata.Revision
		}
	}
}

// HasValidInvitation reports whether a valid invitation was sent to the person or is queued for sending. If the mail
// server refused a newer e-mail, the earlier invitation is still treated as valid.
func (s Status) HasValidInvitation() bool {
	wasInvited := s.lastKnown().Sequence > 0 && !s.lastKnown().Cancelled
	return !s.LastRevision.Cancelled && (s.LastDelivery.State == sendqueue.Waiting || wasInvited)
}

// AddressFor returns the address to which the e-mail about this revision of the invitation goes, or "" if there is
// none. An e-mail that withdraws an invitation goes to the address that received the invitation, even if the person's
// address has changed.
func (s Status) AddressFor(revision Revision) string {
	if revision.Cancelled || !s.OnGuestList {
		if address := cmp.Or(s.deliveredToAddress, s.LastDelivery.Address); address != "" || !s.meetingCancelled {
			return address
		}
	}
	return s.Address
}

// NeedsEmail reports whether the person must get an e-mail about this revision of the invitation. An e-mail is also
// needed if the person's address has changed. A cancellation also goes to invitees who got no invitation by e-mail.
func (s Status) NeedsEmail(revision Revision) bool {
	revision.Items = s.items
	switch {
	case s.meetingCancelled && s.LastDelivery.State == "":
		return s.Address != ""
	case revision.Cancelled, !s.OnGuestList:
		return s.HasValidInvitation()
	case s.Address == "":
		return false
	}

	return s.LastDelivery.State == "" || len(revision.ChangesSince(s.LastRevision)) > 0 || s.LastDelivery.Address != s.Address ||
		s.LastDelivery.Code == protocol.MailDiscarded
}

// DescribeInvitee returns a person's last e-mail and how the version that the person holds is out of date. That version
// is the one in the last e-mail that was sent or is queued, or else the person's latest copy.
func (inv Invitation) DescribeInvitee(s Status, copies Copies) protocol.Invitee {
	last := s.LastDelivery
	out := protocol.Invitee{
		Person:      s.Person,
		Name:        s.Name,
		Mail:        s.Address,
		State:       string(last.State),
		Channel:     last.Channel,
		At:          last.At,
		Code:        last.Code,
		ServerReply: last.ServerReply,
		Text:        inv.personalText(s),
	}
	if last.State == sendqueue.Sent && s.LastRevision.Cancelled {
		out.State = protocol.EmailWithdrawn
	}

	held := s.LastSent
	if last.State == sendqueue.Waiting {
		held = s.LastRevision
	}

	if c := copies.heldBy(s.Person); held.Sequence == 0 && (s.OnGuestList || c.Person != "") {
		held = c.Revision
		if c.Form != protocol.InvitationAsIssued { // issuing alone notifies nobody outside the app
			out.Copy = c.Form
		}
	}

	current := inv.RevisionToPassOn()
	current.Items = s.items
	current.Cancelled = current.Cancelled || !s.OnGuestList

	if !held.Cancelled { // a person whose invitation was withdrawn holds no invitation
		out.Changes = current.ChangesSince(held)
	}

	out.Outdated = len(out.Changes) > 0
	return out
}

// defaultEmailExpiry is how long the queue retries an e-mail if the meeting has no start time or has already started.
const defaultEmailExpiry = 48 * time.Hour

// BuildMailing builds the mailing for the given recipients.
func (inv Invitation) BuildMailing(id string, from mail.Address, to []Status) (sendqueue.Mailing, error) {
	out := sendqueue.Mailing{ID: id, MeetingID: inv.Meeting, QueuedAt: inv.At, Expires: inv.Revision.Starts}
	if !out.Expires.After(inv.At) {
		out.Expires = inv.At.Add(defaultEmailExpiry)
	}

	needsAttachment := false
	for _, s := range to {
		s.Address = s.AddressFor(inv.Revision)
		email, err := inv.BuildEmail(from, s.Recipient)
		if err != nil {
			return out, err
		}

		withdrawn := inv.isWithdrawnFor(s.Person)
		meta := emailMetadata{Revision: inv.Revision, OnlyThisPerson: withdrawn && !inv.Revision.Cancelled}
		meta.Cancelled = withdrawn
		meta.Items = s.items
		meta.CalendarEntry = inv.calendarEntryFor(s.LastSent)
		meta.LastCancel = inv.lastCancelFor(s.LastSent, meta.isCalledOff())
		meta.MeetingLastCancel = inv.Revision.LastCancel

		if email.Metadata, err = json.Marshal(meta); err != nil {
			return out, err
		}

		needsAttachment = needsAttachment || !email.NoAttachments
		out.Messages = append(out.Messages, email)
	}

	if needsAttachment {
		f, err := inv.BuildPDFAttachment()
		if err != nil {
			return out, err
		}
		out.Attachments = []sendqueue.Attachment{f}
	}

	return out, nil
}
