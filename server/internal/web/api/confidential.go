package api

import (
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func (h *DocumentHandler) registerConfidential(r *httpx.Router) {
	httpx.Handle(r, protocol.ListDeliveries, h.listDeliveries,
		httpx.Route{Summary: "List the devices that received a confidential document"})
	httpx.Handle(r, protocol.GetFileStates, h.serveFileStates,
		httpx.Route{Summary: "Get the states of this device's files", Routine: true})
	httpx.Handle(r, protocol.ListRecalls, h.listRecalls,
		httpx.Route{Summary: "List the removed documents whose rules still apply", Allow: h.mayPrepareMeetings})
	httpx.Handle(r, protocol.LiftRecall, h.liftRecall,
		httpx.Route{Summary: "Lift the rules of a removed document", Allow: h.mayPrepareMeetings})
	httpx.Handle(r, protocol.ConfirmRecall, h.confirmRecall,
		httpx.Route{Summary: "Confirm that this device deleted recalled files", Routine: true})
	httpx.Handle(r, protocol.GetSecretRegister, h.serveSecretRegister,
		httpx.Route{Summary: "Read the register of state secrets", Allow: h.isStaff})
	httpx.Handle(r, protocol.GetIndependentLAN, h.serveIndependentLAN,
		httpx.Route{Summary: "Check the independent LAN mode", Allow: h.isStaff})
	httpx.Handle(r, protocol.DeclareIndependentLAN, h.declareIndependentLAN,
		httpx.Route{Summary: "Declare or end the independent LAN mode", Role: roster.Administrator})
}

func (h *DocumentHandler) listDeliveries(r httpx.Request) (protocol.Deliveries, error) {
	item := meeting.ItemID(r.PathValue("item"))
	return h.Gate.Deliveries(r.Context(), r.Caller.Person.ID, r.PathValue("meeting"), item, meeting.DocumentID(r.PathValue("document")))
}

func (h *DocumentHandler) serveFileStates(r httpx.Request, body protocol.FileStatesRequest) (protocol.FileStates, error) {
	if max(len(body.Files), len(body.Stored)) > protocol.MaxFilesPerRequest {
		return protocol.FileStates{}, httpx.NewBadRequestError("files, stored")
	}
	return h.Gate.FileStates(r.Context(), recipientOf(r.Caller), body)
}

func (h *DocumentHandler) confirmRecall(r httpx.Request, body protocol.RecallConfirmation) error {
	if len(body.Deleted) > protocol.MaxFilesPerRequest {
		return httpx.NewBadRequestError("deleted")
	}
	return h.Gate.ConfirmDeletion(r.Context(), recipientOf(r.Caller), body.Deleted)
}

func (h *DocumentHandler) listRecalls(r httpx.Request) (protocol.Recalls, error) {
	return h.Gate.Recalls(r.Context(), r.Caller.Person.ID)
}

func (h *DocumentHandler) liftRecall(r httpx.Request) (out protocol.Recalls, err error) {
	id := r.PathValue("meeting")
	if _, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, r.Caller, id); err != nil {
		return out, err
	}

	lift := meeting.LiftRecall{Item: meeting.ItemID(r.PathValue("item")), Document: meeting.DocumentID(r.PathValue("document"))}
	if err := h.Registry.ExecuteTrusted(r.Context(), id, r.Caller.Person.ID, lift); err != nil {
		return out, err
	}

	return h.listRecalls(r)
}

// isStaff reports whether the caller administers or audits the room, or prepares a meeting.
func (h *DocumentHandler) isStaff(caller httpx.Caller) bool {
	return caller.Person.IsAdmin() || caller.Person.IsAuditor() || h.mayPrepareMeetings(caller)
}

func (h *DocumentHandler) mayPrepareMeetings(caller httpx.Caller) bool {
	return h.Registry.Catalog().MayPrepareMeetings(caller.ID())
}

func (h *DocumentHandler) serveSecretRegister(r httpx.Request) (protocol.SecretRegister, error) {
	return h.Gate.Register(r.Context(), r.Caller.ID())
}

func (h *DocumentHandler) serveIndependentLAN(r httpx.Request) (protocol.IndependentLAN, error) {
	return h.Gate.LAN.Refresh(r.Context()), nil
}

func (h *DocumentHandler) declareIndependentLAN(r httpx.Request, body protocol.LANDeclaration) (protocol.IndependentLAN, error) {
	return h.Gate.LAN.Declare(r.Context(), body.Declared, r.Caller.Person.Name)
}
