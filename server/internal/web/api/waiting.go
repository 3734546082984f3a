package api

import (
	"phonghop/server/internal/notify/notice"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

// WaitingHandler serves what people owe the caller, and the contacts with them.
type WaitingHandler struct {
	Notices *notice.Service
}

// Register adds h's routes.
func (h *WaitingHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.ListWaiting, h.listWaiting, httpx.Route{Summary: "List what others owe the caller"})
	httpx.Handle(r, protocol.SendReminders, h.sendReminders, httpx.Route{Summary: "Remind people of what they owe"})
	httpx.Handle(r, protocol.RecordCalls, h.recordCalls, httpx.Route{Summary: "Record that people were called"})
	httpx.Handle(r, protocol.MarkSeen, h.markSeen, httpx.Route{Summary: "Report that the caller has opened what they owe", Routine: true})
}

func (h *WaitingHandler) listWaiting(r httpx.Request) (protocol.Waiting, error) {
	return h.Notices.Waiting(r.Context(), r.Caller.Person.ID)
}

func (h *WaitingHandler) sendReminders(r httpx.Request, body protocol.ContactRequest) (protocol.Waiting, error) {
	return h.Notices.Remind(r.Context(), r.Caller.Person.ID, body)
}

func (h *WaitingHandler) recordCalls(r httpx.Request, body protocol.ContactRequest) (protocol.Waiting, error) {
	return h.Notices.RecordCalls(r.Context(), r.Caller.Person.ID, body)
}

func (h *WaitingHandler) markSeen(r httpx.Request, body protocol.SeenObligations) error {
	return h.Notices.MarkSeen(r.Context(), r.Caller.Person.ID, body.Obligations)
}
