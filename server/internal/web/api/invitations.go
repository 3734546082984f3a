package api

import (
	"phonghop/server/internal/officialdocs"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

// InvitationHandler serves the invitations of meetings.
type InvitationHandler struct {
	Service *officialdocs.Service
}

// Register adds h's routes.
func (h *InvitationHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.ListInvitations, h.listInvitations, httpx.Route{Summary: "List the invitations"})
	httpx.Handle(r, protocol.MailInvitations, h.sendInvitations, httpx.Route{Summary: "Send invitations by e-mail"})
	httpx.Handle(r, protocol.AddInvitationCopy, h.recordInvitationCopy, httpx.Route{Summary: "Record that an invitation was copied"})
	httpx.Handle(r, protocol.GetPhoneList, h.servePhoneList,
		httpx.Route{Summary: "Get the participants' phone numbers", Produces: "xlsx"})
	httpx.Handle(r, protocol.GetMeetingCalendar, h.serveMeetingCalendar,
		httpx.Route{Summary: "Get the meeting as a calendar entry", Produces: "ics"})
}

func (h *InvitationHandler) listInvitations(r httpx.Request) (protocol.Invitations, error) {
	return h.Service.Invitations(r.Context(), r.Caller.Person.ID, r.PathValue("meeting"))
}

func (h *InvitationHandler) sendInvitations(r httpx.Request, body protocol.SendInvitations) (protocol.Invitations, error) {
	return h.Service.SendInvitations(r.Context(), r.Caller.Person.ID, r.PathValue("meeting"), body)
}

func (h *InvitationHandler) recordInvitationCopy(r httpx.Request, body protocol.RecordInvitationCopy) (protocol.Invitations, error) {
	return h.Service.RecordInvitationCopy(r.Context(), r.Caller.Person.ID, r.PathValue("meeting"), body)
}

func (h *InvitationHandler) servePhoneList(r httpx.Request) error {
	file, err := h.Service.PhoneList(r.Context(), r.Caller.Person.ID, r.PathValue("meeting"))
	if err != nil {
		return err
	}
	return sendGenerated(r, file.Name, file.Write)
}

func (h *InvitationHandler) serveMeetingCalendar(r httpx.Request) error {
	entry, err := h.Service.CalendarFile(r.Context(), r.Caller.Person.ID, r.PathValue("meeting"))
	if err != nil {
		return err
	}

	sendDownload(r, "Lịch họp.ics", entry)
	return nil
}
