package api

import (
	"context"
	"net/http"
	"slices"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/notify/distribution"
	"phonghop/server/internal/notify/invite"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// invitationWithDeliveries is a meeting with the invitation emails sent for it so far.
type invitationWithDeliveries struct {
	invite.Invitation
	people   []invite.Status
	emails   []mailqueue.Delivery
	copies   invite.Copies
	contacts map[roster.PersonID]roster.Contact
}

func (h *OfficialHandler) registerInvitations(r *httpx.Router) {
	httpx.Handle(r, protocol.ListInvitations, h.listInvitations, httpx.Route{Summary: "List the invitations"})
	httpx.Handle(r, protocol.MailInvitations, h.sendInvitations, httpx.Route{Summary: "Send invitations by e-mail"})
	httpx.Handle(r, protocol.AddInvitationCopy, h.recordInvitationCopy, httpx.Route{Summary: "Record that an invitation was copied"})
	httpx.Handle(r, protocol.GetPhoneList, h.servePhoneList,
		httpx.Route{Summary: "Get the participants' phone numbers", Produces: "xlsx"})
	httpx.Handle(r, protocol.GetMeetingCalendar, h.serveMeetingCalendar,
		httpx.Route{Summary: "Get the meeting as a calendar entry", Produces: "ics"})
}

// loadInvitationWithDeliveries loads the invitation state. The caller must be a secretary of the meeting.
func (h *OfficialHandler) loadInvitationWithDeliveries(r httpx.Request) (inv invitationWithDeliveries, err error) {
	id := r.PathValue("meeting")
	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, r.Caller, id)
	if err != nil {
		return inv, err
	}
	if state.Purpose != meeting.ForMeeting {
		return inv, httpx.ErrNotFound
	}
	if !state.People[r.Caller.Person.ID].HasRole(meeting.Secretary) {
		return inv, httpx.ErrNotAllowed
	}

	return h.loadEditedInvitation(r.Context(), id, state)
}

// loadEditedInvitation is like loadInvitationHistory, and adds the passages that were edited by hand.
func (h *OfficialHandler) loadEditedInvitation(
	ctx context.Context,
	id string,
	state meeting.State,
) (inv invitationWithDeliveries, err error) {
	if inv, err = h.loadInvitationHistory(ctx, id, state); err != nil {
		return inv, err
	}
	inv.Edits, err = h.loadEditedInvitationTexts(ctx, id, state)
	inv.Revision = inv.Revision.WithEdits(inv.Edits)
	return inv, err
}

// loadInvitationHistory loads the emails and copies of a meeting's invitation, and derives its current revision. It
// checks no permissions.
func (h *OfficialHandler) loadInvitationHistory(
	ctx context.Context,
	id string,
	state meeting.State,
) (inv invitationWithDeliveries, err error) {
	inv.Invitation = invite.Invitation{Data: h.invitationData(state), State: state, Meeting: id, At: h.Now()}
	if inv.emails, err = h.Mail.Deliveries(ctx, id); err != nil {
		return inv, err
	}

	if !state.IsUnitDraft { // its author could add anybody, only to learn their address
		if inv.contacts, err = h.Mail.Store.Contacts(ctx); err != nil {
			return inv, err
		}
	}

	if inv.people, inv.Previous, err = invite.RecipientStatuses(state, inv.contacts, inv.emails); err != nil {
		return inv, err
	}

	inv.copies, _, err = invitationCopiesKeyPrefix.Key(id).Get(ctx, h.KV)
	inv.Previous = inv.copies.Latest(inv.Previous)
	inv.Revision = inv.Previous.Next(state, false).WithMinSequence(h.Restore.MinCalendarSequence())
	return inv, err
}

// invitationCopiesKeyPrefix, followed by a meeting ID, is the storage key of the meeting's invite.Copies.
const invitationCopiesKeyPrefix kvstore.Prefix[invite.Copies] = "invitation-copies/"

// saveInvitationCopy adds a copy to inv and stores it. The caller must have held h.copiesMu since it loaded inv.
func (h *OfficialHandler) saveInvitationCopy(r httpx.Request, inv *invitationWithDeliveries, form string, person roster.PersonID) error {
	inv.copies = inv.copies.With(inv.Invitation, form, person)
	return invitationCopiesKeyPrefix.Key(inv.Meeting).Put(r.Context(), h.KV, inv.copies, kvstore.Metadata{By: r.Caller.ID(), At: inv.At})
}

// recordInvitationCopy records that a secretary took the invitation to pass it on outside the system.
func (h *OfficialHandler) recordInvitationCopy(r httpx.Request, body protocol.RecordInvitationCopy) (out protocol.Invitations, err error) {
	h.copiesMu.Lock()
	defer h.copiesMu.Unlock()

	inv, err := h.loadInvitationWithDeliveries(r)
	switch {
	case err != nil:
		return out, err
	case body.Form != protocol.InvitationAsText && body.Form != protocol.InvitationAsDocument:
		return out, httpx.NewBadRequestError("form")
	case body.Person != "" && !slices.ContainsFunc(inv.people, func(p invite.Status) bool { return p.Person == body.Person }):
		return out, httpx.NewBadRequestError("person")
	}

	if err := h.saveInvitationCopy(r, &inv, body.Form, body.Person); err != nil {
		return out, err
	}

	return h.toProtocolInvitations(inv), nil
}

// recordIssuedInvitation records which revision of the invitation was issued.
func (h *OfficialHandler) recordIssuedInvitation(r httpx.Request) error {
	state, err := h.meetingStateFromMainStream(r, r.PathValue("meeting"))
	if err != nil {
		return err
	}

	h.copiesMu.Lock()
	defer h.copiesMu.Unlock()

	inv, err := h.loadInvitationHistory(r.Context(), r.PathValue("meeting"), state)
	if err != nil {
		return err
	}

	return h.saveInvitationCopy(r, &inv, protocol.InvitationAsIssued, "")
}

// listInvitations reports which participants were invited by email. For each participant who was not invited, it gives
// the reason.
func (h *OfficialHandler) listInvitations(r httpx.Request) (protocol.Invitations, error) {
	h.schedules.announceChanges(r.Context()) // the desk asks right after a change, possibly before the mail queue woke up
	return h.invitationStatus(r)
}

func (h *OfficialHandler) invitationStatus(r httpx.Request) (out protocol.Invitations, err error) {
	inv, err := h.loadInvitationWithDeliveries(r)
	if err != nil {
		return out, err
	}
	return h.toProtocolInvitations(inv), nil
}

func (h *OfficialHandler) toProtocolInvitations(inv invitationWithDeliveries) protocol.Invitations {
	out := protocol.Invitations{
		Mail:      h.Mail.Enabled(),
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

// sendInvitations queues invitation emails. The queue is durably stored before the HTTP response is written. The emails
// are then sent in the background.
func (h *OfficialHandler) sendInvitations(r httpx.Request, body protocol.SendInvitations) (out protocol.Invitations, err error) {
	ticket, err := h.Admission.Enter(r.Context(), admission.Invitation, r.Caller.ID())
	if err != nil {
		return out, err
	}
	defer ticket.Close()

	inv, err := h.loadInvitationWithDeliveries(r)
	if err != nil {
		return out, err
	}

	switch phase := inv.State.Phase; {
	case !h.Mail.Enabled():
		return out, httpx.NewError(http.StatusConflict, string(meeting.BadState), "mail")
	case phase == meeting.Draft, phase == meeting.Closed && !inv.State.IsCancelled():
		return out, httpx.NewError(http.StatusConflict, string(meeting.BadState), string(phase))
	case !text.ValidID(body.ID):
		return out, httpx.NewBadRequestError("id")
	case slices.ContainsFunc(inv.emails, func(email mailqueue.Delivery) bool { return email.MailingID == body.ID }):
		return h.toProtocolInvitations(inv), nil // a retry of the same request
	}

	// An issued invitation with the old schedule must not arrive after this mailing.
	h.distribution().QueueIssued(r.Context())
	if body.Withdraw {
		inv.Revision = inv.Previous.Next(inv.State, true).WithMinSequence(h.Restore.MinCalendarSequence())
	}

	// The queue may be sending a waiting e-mail right now, so a second one could also arrive.
	selected := slices.DeleteFunc(slices.Clone(body.People), inv.hasCurrentEmailWaiting)
	if len(selected) < len(body.People) {
		h.Mail.RetryNow()
	}

	if len(selected) > 0 || len(body.People) == 0 {
		if err := h.queueInvitations(r, inv, body.ID, selected); err != nil {
			return out, err
		}
	}

	return h.invitationStatus(r)
}

func (inv invitationWithDeliveries) hasCurrentEmailWaiting(id roster.PersonID) bool {
	return slices.ContainsFunc(inv.people, func(p invite.Status) bool {
		if p.Person != id || !p.OnGuestList {
			return false
		}

		isWaiting := p.LastDelivery.State == mailqueue.Waiting && p.LastDelivery.Address == p.Address
		isCurrent := p.LastRevision.Cancelled == inv.Revision.Cancelled && len(inv.Revision.ChangesSince(p.LastRevision)) == 0
		return isWaiting && isCurrent && !p.NeedsEmail(inv.Revision)
	})
}

// queueInvitations queues one mailing for the recipients among selected. The caller must hold the slot of admission.Invitation.
func (h *OfficialHandler) queueInvitations(
	r httpx.Request,
	inv invitationWithDeliveries,
	mailingID string,
	selected []roster.PersonID,
) error {
	recipients, err := inv.recipients(selected)
	if err != nil || len(recipients) == 0 {
		return err
	}
	if inv.IssuedFile, err = h.issuedInvitation(r); err != nil {
		return err
	}

	mailing, err := inv.BuildMailing(mailingID, h.Mail.Sender(), recipients)
	if err != nil {
		return err
	}

	return h.Mail.Send(r.Context(), mailing)
}

// mailIssuedInvitation sends the due invitations, if the invitation was just issued with e-mail. If the server stops before
// that, the invitees get only the announcement of the document, and their invitations stay due.
func (h *OfficialHandler) mailIssuedInvitation(r httpx.Request) error {
	ticket, err := h.Admission.Enter(r.Context(), admission.Invitation, r.Caller.ID())
	if err != nil {
		return err
	}
	defer ticket.Close()

	inv, err := h.loadInvitationWithDeliveries(r)
	v := inv.State.OfficialDocument(invitationRef).Latest()
	if err != nil || !v.Mail || inv.State.Phase == meeting.Closed {
		return err
	}

	var recipients []roster.PersonID
	for _, p := range inv.people { // a queued e-mail has an older file, and is replaced
		hasQueuedInvitation := p.LastDelivery.State == mailqueue.Waiting && p.OnGuestList && p.Address != ""
		if p.NeedsEmail(inv.Revision) || hasQueuedInvitation {
			recipients = append(recipients, p.Person)
		}
	}

	if len(recipients) == 0 {
		return nil
	}

	return h.queueInvitations(r, inv, distribution.InviteesMailingID(inv.Meeting, v.Version), recipients)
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
			return nil, httpx.NewBadRequestError("people")
		}
	}

	return recipients, nil
}

// servePhoneList sends the participants' phone list to the meeting's secretaries.
func (h *OfficialHandler) servePhoneList(r httpx.Request) error {
	inv, err := h.loadInvitationWithDeliveries(r)
	if err != nil {
		return err
	}
	return sendGenerated(r, "Danh bạ đại biểu.xlsx", (generator.ContactList{Meeting: inv.State, Contacts: inv.contacts}).XLSX)
}

// serveMeetingCalendar sends the meeting as an iCalendar file to its participants. It records the download, so that the
// file of the next version gets a higher sequence number.
func (h *OfficialHandler) serveMeetingCalendar(r httpx.Request) error {
	state, err := h.meetingStateFromMainStream(r, r.PathValue("meeting"))
	if err != nil {
		return err
	}

	entry, err := h.buildAndRecordCalendarFile(r, state)
	if err != nil {
		return err
	}

	sendDownload(r, "Lịch họp.ics", entry)
	return nil
}

func (h *OfficialHandler) buildAndRecordCalendarFile(r httpx.Request, state meeting.State) ([]byte, error) {
	h.copiesMu.Lock()
	defer h.copiesMu.Unlock()

	inv, err := h.loadInvitationHistory(r.Context(), r.PathValue("meeting"), state)
	if err != nil {
		return nil, err
	}

	entry, err := inv.BuildCalendarFile(h.Mail.Sender())
	if err != nil {
		return nil, err
	}
	if entry == nil {
		return nil, httpx.NewError(http.StatusConflict, string(meeting.BadState), "starts")
	}

	holder := r.Caller.Person.ID
	if state.People[holder].HasRole(meeting.Secretary) {
		holder = "" // a secretary passes the file on
	}

	return entry, h.saveInvitationCopy(r, &inv, protocol.InvitationAsCalendar, holder)
}
