package api

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"slices"

	"phonghop/server/internal/docgen/record"
	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/notify/distribution"
	"phonghop/server/internal/notify/invite"
	"phonghop/server/internal/notify/mailqueue"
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

// loadInvitationWithDeliveries loads the invitation state. The caller must be a secretary of the meeting.
func (h *ReportHandler) loadInvitationWithDeliveries(r *http.Request, caller httpx.Caller) (inv invitationWithDeliveries, err error) {
	id := r.PathValue("meeting")
	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, caller, id)
	if err != nil {
		return inv, err
	}
	if state.Purpose != meeting.ForMeeting {
		return inv, httpx.ErrNotFound
	}
	if !state.People[caller.Person.ID].HasRole(meeting.Secretary) {
		return inv, httpx.ErrNotAllowed
	}
	return h.loadEditedInvitation(r.Context(), id, state)
}

// loadEditedInvitation is like loadInvitationHistory, and adds the passages that were edited by hand.
func (h *ReportHandler) loadEditedInvitation(ctx context.Context, id string, state meeting.State) (inv invitationWithDeliveries, err error) {
	if inv, err = h.loadInvitationHistory(ctx, id, state); err != nil {
		return inv, err
	}
	inv.Edits, err = h.loadEditedInvitationTexts(ctx, id, state)
	inv.Revision = inv.Revision.WithEdits(inv.Edits)
	return inv, err
}

// loadInvitationHistory loads the emails and copies of a meeting's invitation, and derives its current revision. It
// checks no permissions.
func (h *ReportHandler) loadInvitationHistory(ctx context.Context, id string, state meeting.State) (inv invitationWithDeliveries, err error) {
	inv.Invitation = invite.Invitation{Data: h.toMeetingReportData(record.BuildPlannedMeeting(state)), State: state, Meeting: id, At: h.Now()}
	if inv.emails, err = h.Mail.Deliveries(ctx, id); err != nil {
		return inv, err
	}
	if inv.contacts, err = h.Mail.Store.Contacts(ctx); err != nil {
		return inv, err
	}
	if inv.people, inv.Previous, err = invite.RecipientStatuses(state, inv.contacts, inv.emails); err != nil {
		return inv, err
	}
	stored, found, err := h.KV.Open(ctx, invitationCopiesKeyPrefix+id)
	if found {
		err = json.Unmarshal(stored.Data, &inv.copies)
	}
	inv.Previous = inv.copies.Latest(inv.Previous)
	inv.Revision = inv.Previous.Next(state, false)
	return inv, err
}

// invitationCopiesKeyPrefix, followed by a meeting ID, is the storage key of the meeting's invite.Copies.
const invitationCopiesKeyPrefix = "invitation-copies/"

// saveInvitationCopy adds a copy to inv and stores it. The caller must have held h.copiesMu since it loaded inv.
func (h *ReportHandler) saveInvitationCopy(r *http.Request, caller httpx.Caller, inv *invitationWithDeliveries, form string, person roster.PersonID) error {
	inv.copies = inv.copies.With(inv.Invitation, form, person)
	data, err := json.Marshal(inv.copies)
	if err != nil {
		return err
	}
	return h.KV.Put(r.Context(), kvstore.File{Name: invitationCopiesKeyPrefix + inv.Meeting, By: caller.ID(), At: inv.At, Data: data})
}

// recordInvitationCopy records that a secretary took the invitation to pass it on outside the system.
func (h *ReportHandler) recordInvitationCopy(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.RecordInvitationCopy](w, r)
	if err != nil {
		return 0, nil, err
	}
	h.copiesMu.Lock()
	defer h.copiesMu.Unlock()
	inv, err := h.loadInvitationWithDeliveries(r, caller)
	switch {
	case err != nil:
		return 0, nil, err
	case body.Form != protocol.InvitationAsText && body.Form != protocol.InvitationAsDocument:
		return 0, nil, httpx.NewBadRequestError("form")
	case body.Person != "" && !slices.ContainsFunc(inv.people, func(p invite.Status) bool { return p.Person == body.Person }):
		return 0, nil, httpx.NewBadRequestError("person")
	}
	if err := h.saveInvitationCopy(r, caller, &inv, body.Form, body.Person); err != nil {
		return 0, nil, err
	}
	return http.StatusOK, h.toProtocolInvitations(inv), nil
}

// recordIssuedInvitation records that all invitees now have the invitation as a document.
func (h *ReportHandler) recordIssuedInvitation(r *http.Request, caller httpx.Caller) error {
	state, err := h.meetingStateFromMainStream(r, caller, r.PathValue("meeting"))
	if err != nil {
		return err
	}
	h.copiesMu.Lock()
	defer h.copiesMu.Unlock()
	inv, err := h.loadInvitationHistory(r.Context(), r.PathValue("meeting"), state)
	if err != nil {
		return err
	}
	return h.saveInvitationCopy(r, caller, &inv, protocol.InvitationAsDocument, "")
}

// listInvitations reports which participants were invited by email. For each participant who was not invited, it gives
// the reason.
func (h *ReportHandler) listInvitations(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	h.schedules.announceChanges(r.Context()) // the desk asks right after a change, possibly before the mail queue woke up
	return h.invitationStatus(r, caller)
}

func (h *ReportHandler) invitationStatus(r *http.Request, caller httpx.Caller) (int, any, error) {
	inv, err := h.loadInvitationWithDeliveries(r, caller)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, h.toProtocolInvitations(inv), nil
}

func (h *ReportHandler) toProtocolInvitations(inv invitationWithDeliveries) protocol.Invitations {
	out := protocol.Invitations{Mail: h.Mail.Enabled(), Withdrawn: inv.Previous.Cancelled, Text: inv.TextForSMSOrChat(), People: []protocol.Invitee{},
		Copies: inv.DescribeCopiesForAll(inv.copies)}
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
	case phase == meeting.Draft, phase == meeting.Closed && !inv.State.IsCancelled():
		return 0, nil, httpx.NewError(http.StatusConflict, string(meeting.BadState), string(phase))
	case !text.ValidID(body.ID):
		return 0, nil, httpx.NewBadRequestError("id")
	case slices.ContainsFunc(inv.emails, func(email mailqueue.Delivery) bool { return email.MailingID == body.ID }):
		return http.StatusOK, h.toProtocolInvitations(inv), nil // a retry of the same request
	}
	// An issued invitation with the old schedule must not arrive after this mailing.
	distribution.Service{Registry: h.Registry, Documents: h.Documents, Mail: h.Mail}.QueueIssued(r.Context())
	if body.Withdraw {
		inv.Revision = inv.Previous.Next(inv.State, true)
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
	return h.invitationStatus(r, caller)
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

// serveMeetingCalendar sends the meeting as an iCalendar file to its participants. It records the download, so that the
// file of the next version gets a higher sequence number.
func (h *ReportHandler) serveMeetingCalendar(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	state, err := h.meetingStateFromMainStream(r, caller, r.PathValue("meeting"))
	if err != nil {
		return 0, nil, err
	}
	entry, err := h.buildAndRecordCalendarFile(r, caller, state)
	if err != nil {
		return 0, nil, err
	}
	sendDownload(w, "text/calendar; charset=utf-8", "Lịch họp.ics", entry)
	return 0, nil, nil
}

func (h *ReportHandler) buildAndRecordCalendarFile(r *http.Request, caller httpx.Caller, state meeting.State) ([]byte, error) {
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
	holder := caller.Person.ID
	if state.People[holder].HasRole(meeting.Secretary) {
		holder = "" // a secretary passes the file on
	}
	return entry, h.saveInvitationCopy(r, caller, &inv, protocol.InvitationAsCalendar, holder)
}
