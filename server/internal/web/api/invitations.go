package api

import (
	"bytes"
	"net/http"
	"slices"

	"phonghop/server/internal/docgen/record"
	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/notify/invite"
	"phonghop/server/internal/notify/mailqueue"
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
	contacts map[roster.PersonID]roster.Contact
}

// loadInvitationWithDeliveries loads the invitation state. The caller must be a secretary of the meeting.
func (h *ReportHandler) loadInvitationWithDeliveries(r *http.Request, caller httpx.Caller) (inv invitationWithDeliveries, err error) {
	id := r.PathValue("meeting")
	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, caller, id)
	if err != nil {
		return inv, err
	}
	if !state.People[caller.Person.ID].HasRole(meeting.Secretary) {
		return inv, httpx.ErrNotAllowed
	}
	if inv.emails, err = h.Mail.Deliveries(r.Context(), id); err != nil {
		return inv, err
	}
	if inv.contacts, err = h.Mail.Store.Contacts(r.Context()); err != nil {
		return inv, err
	}
	edits, err := h.loadEditedInvitationTexts(r, state)
	if err != nil {
		return inv, err
	}
	inv.Invitation = invite.Invitation{Data: h.toMeetingReportData(record.BuildPlannedMeeting(state)), State: state, Edits: edits, Meeting: id, At: h.Now()}
	if inv.people, inv.Previous, err = invite.RecipientStatuses(state, inv.contacts, inv.emails); err != nil {
		return inv, err
	}
	inv.Revision = inv.Previous.Next(state.Description, false)
	return inv, nil
}

// listInvitations reports which participants were invited by email. For each participant who was not invited, it gives
// the reason.
func (h *ReportHandler) listInvitations(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	inv, err := h.loadInvitationWithDeliveries(r, caller)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, h.toProtocolInvitations(inv), nil
}

func (h *ReportHandler) toProtocolInvitations(inv invitationWithDeliveries) protocol.Invitations {
	shown := inv.Invitation
	if inv.Previous.Cancelled { // show the cancellation until new invitations are sent
		shown.Revision = inv.Previous
	}
	out := protocol.Invitations{Mail: h.Mail.Enabled(), Withdrawn: inv.Previous.Cancelled, Text: shown.TextForSMSOrChat(), People: []protocol.Invitee{}}
	for _, p := range inv.people {
		if p.NeedsEmail(inv.Revision) {
			out.Due++
		}
		invitee := protocol.Invitee{Person: p.Person, Name: p.Name, Mail: p.Address, Phone: inv.contacts[p.Person].Phone,
			State: string(p.LastDelivery.State), At: p.LastDelivery.At, Code: p.LastDelivery.Code, ServerReply: p.LastDelivery.ServerReply}
		if p.LastDelivery.State != "" {
			invitee.Outdated = p.LastRevision.Sequence != inv.Revision.Sequence && !p.LastRevision.Cancelled
		}
		if p.LastDelivery.State == mailqueue.Sent && p.LastRevision.Cancelled {
			invitee.State = protocol.EmailWithdrawn
		}
		out.People = append(out.People, invitee)
	}
	return out
}

// sendInvitations queues invitation emails. The queue is durably stored before the HTTP response is written. The emails
// are then sent in the background.
func (h *ReportHandler) sendInvitations(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.SendInvitations](w, r)
	if err != nil {
		return 0, nil, err
	}
	release, err := h.acquireRenderSlot(r) // also prevents two secretaries from sending duplicate invitations
	if err != nil {
		return 0, nil, err
	}
	defer release()
	inv, err := h.loadInvitationWithDeliveries(r, caller)
	if err != nil {
		return 0, nil, err
	}
	switch phase := inv.State.Phase; {
	case !h.Mail.Enabled():
		return 0, nil, httpx.NewError(http.StatusConflict, string(meeting.BadState), "mail")
	case phase == meeting.Draft, phase == meeting.Closed:
		return 0, nil, httpx.NewError(http.StatusConflict, string(meeting.BadState), string(phase))
	case !text.ValidID(body.ID):
		return 0, nil, httpx.NewBadRequestError("id")
	case slices.ContainsFunc(inv.emails, func(email mailqueue.Delivery) bool { return email.MailingID == body.ID }):
		return http.StatusOK, h.toProtocolInvitations(inv), nil // a retry of the same request
	}
	if body.Withdraw {
		inv.Revision = inv.Previous.Next(inv.State.Description, true)
	}
	recipients, err := inv.recipients(body.People)
	if err != nil {
		return 0, nil, err
	}
	if len(recipients) > 0 {
		if inv.IssuedFile, err = h.issuedInvitation(r, caller); err != nil {
			return 0, nil, err
		}
		mailing, err := inv.BuildMailing(body.ID, h.Mail.Sender(), recipients)
		if err != nil {
			return 0, nil, err
		}
		if err := h.Mail.Send(r.Context(), mailing); err != nil {
			return 0, nil, err
		}
	}
	return h.listInvitations(w, r, caller)
}

// recipients returns the people who should get an invitation email. These are the people whose IDs are in selected. If
// selected is empty, they are all participants who have not been sent the current version of the invitation.
func (inv invitationWithDeliveries) recipients(selected []roster.PersonID) (recipients []invite.Status, err error) {
	for _, p := range inv.people {
		if len(selected) == 0 && p.NeedsEmail(inv.Revision) || slices.Contains(selected, p.Person) && p.AddressFor(inv.Revision) != "" {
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
func (h *ReportHandler) servePhoneList(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	inv, err := h.loadInvitationWithDeliveries(r, caller)
	if err != nil {
		return 0, nil, err
	}
	var out bytes.Buffer
	if err := (report.ContactList{Meeting: inv.State, Contacts: inv.contacts}).XLSX(&out); err != nil {
		return 0, nil, err
	}
	sendDownload(w, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "Danh bạ đại biểu.xlsx", out.Bytes())
	return 0, nil, nil
}

// serveMeetingCalendar sends the meeting as an iCalendar file to its participants.
func (h *ReportHandler) serveMeetingCalendar(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	id := r.PathValue("meeting")
	state, err := h.meetingStateFromMainStream(r, caller, id)
	if err != nil {
		return 0, nil, err
	}
	emails, err := h.Mail.Store.Deliveries(r.Context(), id)
	if err != nil {
		return 0, nil, err
	}
	invitation := invite.Invitation{Data: h.toMeetingReportData(record.BuildPlannedMeeting(state)), State: state, Meeting: id, At: h.Now()}
	if _, invitation.Previous, err = invite.RecipientStatuses(state, nil, emails); err != nil {
		return 0, nil, err
	}
	invitation.Revision = invitation.Previous.Next(state.Description, false)
	entry, err := invitation.BuildCalendarFile()
	if err != nil {
		return 0, nil, err
	}
	if entry == nil {
		return 0, nil, httpx.NewError(http.StatusConflict, string(meeting.BadState), "starts")
	}
	sendDownload(w, "text/calendar; charset=utf-8", "Lịch họp.ics", entry)
	return 0, nil, nil
}
