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
	httpx.Handle(r, protocol.ConfirmRecall, h.confirmRecall,
		httpx.Route{Summary: "Confirm that this device deleted recalled files", Routine: true})
	httpx.Handle(r, protocol.GetSecretRegister, h.serveSecretRegister,
		httpx.Route{Summary: "Read the register of state secrets", Allow: h.isStaff})
	httpx.Handle(r, protocol.GetIndependentLAN, h.serveIndependentLAN,
		httpx.Route{Summary: "Check the independent LAN mode", Allow: h.isStaff})
	httpx.Handle(r, protocol.DeclareIndependentLAN, h.declareIndependentLAN,
		httpx.Route{Summary: "Declare or end the independent LAN mode", Role: roster.Administrator})
}

// listDeliveries tells a meeting's secretaries and chairs which devices received a confidential document, and which have
// confirmed its recall.
func (h *DocumentHandler) listDeliveries(r httpx.Request) (out protocol.Deliveries, err error) {
	id := r.PathValue("meeting")
	item := meeting.ItemID(r.PathValue("item"))

	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, r.Caller, id)
	if err != nil {
		return out, err
	}
	if me := state.People[r.Caller.Person.ID]; !me.HasRole(meeting.Secretary) && !me.HasRole(meeting.Chair) {
		return out, httpx.ErrNotAllowed
	}

	doc, ok := state.Contents[item].Document(meeting.DocumentID(r.PathValue("document")))
	if !ok {
		return out, httpx.ErrNotFound
	}

	var hashes []string
	for _, v := range doc.Versions {
		hashes = append(hashes, v.Hash)
	}

	return protocol.Deliveries{Devices: h.Confidential.Deliveries(id, item, hashes...)}, nil
}

func (h *DocumentHandler) confirmRecall(r httpx.Request, body protocol.RecallConfirmation) error {
	if len(body.Hashes) > protocol.MaxRecalledFiles {
		return httpx.NewBadRequestError("hashes")
	}
	return h.Confidential.ConfirmRecall(r.Context(), r.Caller.ID(), r.Caller.Session.Device.ID, body.Hashes)
}

// isStaff reports whether the caller administers or audits the room, or prepares a meeting.
func (h *DocumentHandler) isStaff(caller httpx.Caller) bool {
	return caller.Person.IsAdmin() || caller.Person.IsAuditor() || h.mayPrepareMeetings(caller)
}

func (h *DocumentHandler) mayPrepareMeetings(caller httpx.Caller) bool {
	return h.Registry.Catalog().MayPrepareMeetings(caller.ID())
}

func (h *DocumentHandler) serveSecretRegister(r httpx.Request) (protocol.SecretRegister, error) {
	return h.Confidential.Register(r.Context(), r.Caller.ID())
}

func (h *DocumentHandler) serveIndependentLAN(r httpx.Request) (protocol.IndependentLAN, error) {
	return h.Confidential.LAN.Refresh(r.Context()), nil
}

func (h *DocumentHandler) declareIndependentLAN(r httpx.Request, body protocol.LANDeclaration) (protocol.IndependentLAN, error) {
	return h.Confidential.LAN.Declare(r.Context(), body.Declared, r.Caller.Person.Name)
}
