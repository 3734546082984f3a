package api

import (
	"net/http"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// listDeliveries tells a meeting's secretaries and chairs which devices received a confidential document, and which have
// confirmed its recall.
func (h *DocumentHandler) listDeliveries(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	id, item := r.PathValue("meeting"), meeting.ItemID(r.PathValue("item"))
	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, caller, id)
	if err != nil {
		return 0, nil, err
	}
	if me := state.People[caller.Person.ID]; !me.HasRole(meeting.Secretary) && !me.HasRole(meeting.Chair) {
		return 0, nil, httpx.ErrNotAllowed
	}
	doc, ok := state.Contents[item].Document(meeting.DocumentID(r.PathValue("document")))
	if !ok {
		return 0, nil, httpx.ErrNotFound
	}
	var hashes []string
	for _, v := range doc.Versions {
		hashes = append(hashes, v.Hash)
	}
	return http.StatusOK, protocol.Deliveries{Devices: h.Confidential.Deliveries(id, item, hashes...)}, nil
}

func (h *DocumentHandler) confirmRecall(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.RecallConfirmation](w, r)
	if err != nil {
		return 0, nil, err
	}
	if len(body.Hashes) > protocol.MaxRecalledFiles {
		return 0, nil, httpx.NewBadRequestError("hashes")
	}
	return http.StatusNoContent, nil, h.Confidential.ConfirmRecall(r.Context(), caller.ID(), caller.Session.Device.ID, body.Hashes)
}

// requireStaff admits people who have a role in the room or prepare a meeting.
func (h *DocumentHandler) requireStaff(handle httpx.SignedInHandlerFunc) httpx.SignedInHandlerFunc {
	return func(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
		if !caller.Person.HasAnyRole() && !h.Registry.MayPrepareMeetings(caller.ID()) {
			return 0, nil, httpx.ErrNotAllowed
		}
		return handle(w, r, caller)
	}
}

func (h *DocumentHandler) serveSecretRegister(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	register, err := h.Confidential.Register(r.Context(), caller.ID())
	return http.StatusOK, register, err
}

func (h *DocumentHandler) serveIndependentLAN(_ http.ResponseWriter, r *http.Request, _ httpx.Caller) (int, any, error) {
	return http.StatusOK, h.Confidential.LAN.Refresh(r.Context()), nil
}

func (h *DocumentHandler) declareIndependentLAN(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.LANDeclaration](w, r)
	if err != nil {
		return 0, nil, err
	}
	status, err := h.Confidential.LAN.Declare(r.Context(), body.Declared, caller.Person.Name)
	return http.StatusOK, status, err
}
