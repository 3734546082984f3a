package officialdocs

import (
	"context"
	"slices"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/notify/distribution"
	"phonghop/server/internal/notify/invite"
	"phonghop/server/internal/notify/replylink"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/wording"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// invitationWithDeliveries is a meeting with the invitation emails sent for it so far.
type invitationWithDeliveries struct {
	invite.Invitation
	people   []invite.Status
	emails   []sendqueue.Delivery
	copies   invite.Copies
	contacts map[roster.PersonID]roster.Contact

	attachesUnsigned bool // see protocol.SendInvitations.AttachUnsigned
}

// loadInvitationWithDeliveries loads the invitation state. The caller must be a secretary of the meeting.
func (s *Service) loadInvitationWithDeliveries(
	ctx context.Context,
	caller meeting.PersonID,
	meetingID string,
) (inv invitationWithDeliveries, err error) {
	state, ok, err := s.Registry.Meetings().VisibleState(ctx, string(caller), meetingID)
	if err != nil {
		return inv, err
	}
	if !ok || state.Purpose != meeting.ForMeeting {
		return inv, errNotFound
	}
	if !state.People[caller].HasRole(meeting.Secretary) {
		return inv, errNotAllowed
	}

	return s.loadEditedInvitation(ctx, meetingID, state)
}

// loadEditedInvitation is like loadInvitationHistory, and adds the passages that were edited by hand.
func (s *Service) loadEditedInvitation(ctx context.Context, id string, state meeting.State) (inv invitationWithDeliveries, err error) {
	if inv, err = s.loadInvitationHistory(ctx, id, state); err != nil {
		return inv, err
	}
	inv.Edits, err = s.loadEditedInvitationTexts(ctx, id, state)
	inv.Revision = inv.Revision.WithEdits(inv.Edits)
	return inv, err
}

// loadInvitationHistory loads the emails and copies of a meeting's invitation, and derives its current revision. It
// checks no permissions.
func (s *Service) loadInvitationHistory(ctx context.Context, id string, state meeting.State) (inv invitationWithDeliveries, err error) {
	inv.Invitation = invite.Invitation{Data: s.invitationData(id, state), State: state, Meeting: id, At: s.Now()}
	if inv.emails, err = s.Mail.Deliveries(ctx, id); err != nil {
		return inv, err
	}

	if !state.IsUnitDraft { // its author could add anybody, only to learn their address
		if inv.contacts, err = s.Mail.Store.Contacts(ctx); err != nil {
			return inv, err
		}
	}

	addressOf := func(who roster.PersonID) string {
		if !s.Mail.Enabled() { // the secretary may write from her own mailbox
			return inv.contacts[who].Mail
		}
		return s.Mail.AddressOf(who, inv.contacts[who])
	}
	if inv.people, inv.Previous, err = invite.RecipientStatuses(state, addressOf, inv.emails); err != nil {
		return inv, err
	}

	inv.copies, _, err = invitationCopiesKeyPrefix.Key(id).Get(ctx, s.KV)
	inv.Previous = inv.copies.Latest(inv.Previous)
	inv.Revision = inv.Previous.Next(state, false).WithMinSequence(s.Restore.MinCalendarSequence())
	return inv, err
}

// linkTo returns the address that opens a meeting in a browser, or "" if the server knows none. It grants no access.
func (s *Service) linkTo(meetingID string) string { return s.Mail.URL("/#/meeting/" + meetingID) }

// mailInvitations queues one mailing. sender is the secretary whom the recipients should call, or "" for any.
func (s *Service) mailInvitations(
	ctx context.Context,
	sender meeting.PersonID,
	inv invitationWithDeliveries,
	mailingID string,
	recipients []invite.Status,
) error {
	inv.WhomToCall = wording.WhomToCall(inv.State, inv.contacts, sender)
	inv.ReplyURLs = map[meeting.PersonID]string{}
	for _, p := range recipients {
		path, err := s.Links.Path(ctx, replylink.Link{Meeting: inv.Meeting, State: inv.State, Person: p.Person})
		if err != nil {
			return err
		}
		if path != "" {
			inv.ReplyURLs[p.Person] = s.Mail.URL(path)
		}
	}

	mailing, err := inv.BuildMailing(mailingID, s.Mail.Sender(), recipients)
	if err != nil {
		return err
	}
	return s.Mail.Send(ctx, mailing)
}

// invitationCopiesKeyPrefix, followed by a meeting ID, is the storage key of the meeting's invite.Copies.
const invitationCopiesKeyPrefix kvstore.Prefix[invite.Copies] = "invitation-copies/"

// saveInvitationCopy adds a copy to inv and stores it. s.copiesMu must have been held since inv was loaded.
func (s *Service) saveInvitationCopy(
	ctx context.Context,
	caller meeting.PersonID,
	inv *invitationWithDeliveries,
	form string,
	person roster.PersonID,
) error {
	inv.copies = inv.copies.With(inv.Invitation, form, person)
	return invitationCopiesKeyPrefix.Key(inv.Meeting).Put(ctx, s.KV, inv.copies, kvstore.Metadata{By: string(caller), At: inv.At})
}

// RecordInvitationCopy records that a secretary took the invitation to pass it on outside the system. See [H34a].
func (s *Service) RecordInvitationCopy(
	ctx context.Context,
	caller meeting.PersonID,
	meetingID string,
	body protocol.RecordInvitationCopy,
) (out protocol.Invitations, err error) {
	s.copiesMu.Lock()
	defer s.copiesMu.Unlock()

	inv, err := s.loadInvitationWithDeliveries(ctx, caller, meetingID)
	switch {
	case err != nil:
		return out, err
	case body.Form != protocol.InvitationAsText && body.Form != protocol.InvitationAsDocument:
		return out, invalid("form")
	case body.Person != "" && !slices.ContainsFunc(inv.people, func(p invite.Status) bool { return p.Person == body.Person }):
		return out, invalid("person")
	}

	if err := s.saveInvitationCopy(ctx, caller, &inv, body.Form, body.Person); err != nil {
		return out, err
	}

	return s.toProtocolInvitations(inv), nil
}

// recordIssuedInvitation records which revision of the invitation was issued.
func (s *Service) recordIssuedInvitation(ctx context.Context, caller meeting.PersonID, meetingID string) error {
	state, err := s.Registry.Meetings().MainStreamState(ctx, caller, meetingID)
	if err != nil {
		return err
	}

	s.copiesMu.Lock()
	defer s.copiesMu.Unlock()

	inv, err := s.loadInvitationHistory(ctx, meetingID, state)
	if err != nil {
		return err
	}

	return s.saveInvitationCopy(ctx, caller, &inv, protocol.InvitationAsIssued, "")
}

// Invitations tells a meeting's secretary which participants were invited by e-mail, and why the others were not. See [H34].
func (s *Service) Invitations(ctx context.Context, caller meeting.PersonID, meetingID string) (protocol.Invitations, error) {
	s.announceScheduleChanges(ctx) // the desk asks right after a change, possibly before the mail queue woke up
	return s.invitationStatus(ctx, caller, meetingID)
}

func (s *Service) invitationStatus(ctx context.Context, caller meeting.PersonID, meetingID string) (out protocol.Invitations, err error) {
	inv, err := s.loadInvitationWithDeliveries(ctx, caller, meetingID)
	if err != nil {
		return out, err
	}

	out = s.toProtocolInvitations(inv)
	if hasIssuedInvitation(inv.State) {
		_, isCurrent, err := s.currentInvitation(ctx, caller, meetingID)
		out.IsSignedOutdated = !isCurrent
		return out, err
	}

	return out, nil
}

func hasIssuedInvitation(state meeting.State) bool {
	_, ok := state.OfficialDocument(invitationRef).InForce()
	return ok
}

func (s *Service) toProtocolInvitations(inv invitationWithDeliveries) protocol.Invitations {
	out := protocol.Invitations{
		Mail:      s.Mail.Enabled(),
		Withdrawn: inv.Previous.Cancelled,
		Text:      inv.TextForSMSOrChat(),
		People:    []protocol.Invitee{},
		Copies:    inv.DescribeCopiesForAll(inv.copies),
	}

	for _, p := range inv.people {
		if p.NeedsEmail(inv.Revision) {
			out.Due++
		}
		invitee := inv.DescribeInvitee(p, inv.copies)
		invitee.Phone = inv.contacts[p.Person].Phone
		out.People = append(out.People, invitee)
	}

	return out
}

// SendInvitations queues invitation e-mails. They are stored durably when it returns, and sent in the background. See [H34].
func (s *Service) SendInvitations(
	ctx context.Context,
	caller meeting.PersonID,
	meetingID string,
	body protocol.SendInvitations,
) (out protocol.Invitations, err error) {
	ticket, err := s.Admission.Enter(ctx, admission.Invitation, string(caller))
	if err != nil {
		return out, err
	}
	defer ticket.Close()

	inv, err := s.loadInvitationWithDeliveries(ctx, caller, meetingID)
	if err != nil {
		return out, err
	}

	switch phase := inv.State.Phase; {
	case !s.Mail.Enabled():
		return out, refuse(meeting.BadState, "mail")
	case phase == meeting.Draft, phase == meeting.Closed && !inv.State.IsCancelled():
		return out, refuse(meeting.BadState, string(phase))
	case !text.ValidID(body.ID):
		return out, invalid("id")
	case slices.ContainsFunc(inv.emails, func(email sendqueue.Delivery) bool { return email.MailingID == body.ID }):
		return s.toProtocolInvitations(inv), nil // a retry of the same request
	}

	// An issued invitation with the old schedule must not arrive after this mailing.
	s.distribution.QueueIssued(ctx)
	inv.attachesUnsigned = body.AttachUnsigned
	if body.Withdraw {
		inv.Revision = inv.Previous.Next(inv.State, true).WithMinSequence(s.Restore.MinCalendarSequence())
	}

	// The queue may be sending a waiting e-mail right now, so a second one could also arrive.
	selected := slices.DeleteFunc(slices.Clone(body.People), inv.hasCurrentEmailWaiting)
	if len(selected) < len(body.People) {
		s.Mail.RetryNow()
	}

	if len(selected) > 0 || len(body.People) == 0 {
		if err := s.queueInvitations(ctx, caller, inv, body.ID, selected); err != nil {
			return out, err
		}
	}

	return s.invitationStatus(ctx, caller, meetingID)
}

func (inv invitationWithDeliveries) hasCurrentEmailWaiting(id roster.PersonID) bool {
	return slices.ContainsFunc(inv.people, func(p invite.Status) bool {
		if p.Person != id || !p.OnGuestList {
			return false
		}

		isWaiting := p.LastDelivery.State == sendqueue.Waiting && p.LastDelivery.Address == p.Address
		isCurrent := p.LastRevision.Cancelled == inv.Revision.Cancelled && len(inv.Revision.ChangesSince(p.LastRevision)) == 0
		return isWaiting && isCurrent && !p.NeedsEmail(inv.Revision)
	})
}

// queueInvitations queues one mailing for the recipients among selected. The slot of admission.Invitation must be held.
func (s *Service) queueInvitations(
	ctx context.Context,
	caller meeting.PersonID,
	inv invitationWithDeliveries,
	mailingID string,
	selected []roster.PersonID,
) error {
	recipients, err := inv.recipients(selected)
	if err != nil || len(recipients) == 0 {
		return err
	}

	o, isCurrent, err := s.currentInvitation(ctx, caller, inv.Meeting)
	if err == nil && isCurrent { // otherwise the attachment would contradict the e-mail
		inv.IssuedFile, err = s.distribution.Attachment(ctx, o.state, meeting.OfficialVersion{Ref: o.Ref, Version: o.document.Latest()})
	}
	if err != nil {
		return err
	}

	inv.OmitsFile = !isCurrent && hasIssuedInvitation(inv.State) && !inv.attachesUnsigned
	return s.mailInvitations(ctx, caller, inv, mailingID, recipients)
}

// mailIssuedInvitation sends the due invitations, if the invitation was just issued with e-mail. If the server stops before
// that, the invitees get only the announcement of the document, and their invitations stay due.
func (s *Service) mailIssuedInvitation(ctx context.Context, caller meeting.PersonID, meetingID string) error {
	ticket, err := s.Admission.Enter(ctx, admission.Invitation, string(caller))
	if err != nil {
		return err
	}
	defer ticket.Close()

	inv, err := s.loadInvitationWithDeliveries(ctx, caller, meetingID)
	v := inv.State.OfficialDocument(invitationRef).Latest()
	if err != nil || !v.Mail || inv.State.Phase == meeting.Closed {
		return err
	}

	var recipients []roster.PersonID
	for _, p := range inv.people { // a queued e-mail has an older file, and is replaced
		hasQueuedInvitation := p.LastDelivery.State == sendqueue.Waiting && p.OnGuestList && p.Address != ""
		if p.NeedsEmail(inv.Revision) || hasQueuedInvitation {
			recipients = append(recipients, p.Person)
		}
	}

	if len(recipients) == 0 {
		return nil
	}

	return s.queueInvitations(ctx, caller, inv, distribution.InviteesMailingID(inv.Meeting, v.Version), recipients)
}

// recipients returns the people who should get an invitation email. These are the people whose IDs are in selected. If
// selected is empty, they are all participants who have not been sent the current version of the invitation.
func (inv invitationWithDeliveries) recipients(selected []roster.PersonID) (recipients []invite.Status, err error) {
	for _, p := range inv.people {
		isDefaultRecipient := len(selected) == 0 && p.NeedsEmail(inv.Revision)
		isSelectedRecipient := slices.Contains(selected, p.Person) && p.AddressFor(inv.Revision) != ""
		if isDefaultRecipient || isSelectedRecipient {
			recipients = append(recipients, p)
		}
	}

	for _, id := range selected {
		if !slices.ContainsFunc(recipients, func(p invite.Status) bool { return p.Person == id }) {
			return nil, invalid("people")
		}
	}

	return recipients, nil
}

// PhoneList returns the participants' phone numbers to the meeting's secretaries, as a workbook.
func (s *Service) PhoneList(ctx context.Context, caller meeting.PersonID, meetingID string) (File, error) {
	inv, err := s.loadInvitationWithDeliveries(ctx, caller, meetingID)
	if err != nil {
		return File{}, err
	}
	return File{Name: "Danh bạ đại biểu.xlsx", Write: generator.ContactList{Meeting: inv.State, Contacts: inv.contacts}.XLSX}, nil
}

// CalendarFile returns the meeting as an iCalendar file to its participants. It records the download, so that the file of the
// next version gets a higher sequence number.
func (s *Service) CalendarFile(ctx context.Context, caller meeting.PersonID, meetingID string) ([]byte, error) {
	state, err := s.Registry.Meetings().MainStreamState(ctx, caller, meetingID)
	if err != nil {
		return nil, err
	}

	s.copiesMu.Lock()
	defer s.copiesMu.Unlock()

	inv, err := s.loadInvitationHistory(ctx, meetingID, state)
	if err != nil {
		return nil, err
	}

	entry, err := inv.BuildCalendarFile(s.Mail.Sender())
	if err != nil {
		return nil, err
	}
	if entry == nil {
		return nil, refuse(meeting.BadState, "starts")
	}

	holder := caller
	if state.People[holder].HasRole(meeting.Secretary) {
		holder = "" // a secretary passes the file on
	}

	return entry, s.saveInvitationCopy(ctx, caller, &inv, protocol.InvitationAsCalendar, holder)
}
