package api

import (
	"errors"
	"io"
	"net/http"

	"phonghop/server/internal/document/trust"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

// listSignatureTrust returns the room's trusted certificates and revocation lists.
func (h *DocumentHandler) listSignatureTrust(_ http.ResponseWriter, r *http.Request, _ httpx.Caller) (int, any, error) {
	set, err := h.Documents.Trust().Current(r.Context())
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, protocol.SignatureTrust{Entries: set.Entries()}, nil
}

// addSignatureTrust stores the certificates and revocation lists in the request body, and returns the new list.
func (h *DocumentHandler) addSignatureTrust(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	data, err := io.ReadAll(limitBody(w, r, protocol.MaxTrustFileBytes))
	if err != nil {
		return 0, nil, err
	}
	err = h.Documents.Trust().Add(r.Context(), data, caller.ID(), h.Now())
	if reason, rejected := errors.AsType[trust.RejectedError](err); rejected {
		return 0, nil, httpx.NewBadRequestError(string(reason))
	} else if err != nil {
		return 0, nil, err
	}
	return h.listSignatureTrust(w, r, caller)
}

// removeSignatureTrust deletes a certificate or a revocation list, and returns the new list.
func (h *DocumentHandler) removeSignatureTrust(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	id := r.PathValue("entry")
	if !blob.ValidHash(id) {
		return 0, nil, httpx.ErrNotFound
	}
	if err := h.Documents.Trust().Remove(r.Context(), id); err != nil {
		return 0, nil, err
	}
	return h.listSignatureTrust(w, r, caller)
}
