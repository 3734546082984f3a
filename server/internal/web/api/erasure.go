package api

import (
	"context"
	"net/http"

	"phonghop/server/internal/erasure"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// ErasureHandler serves the requests to erase files. The service checks all permissions.
type ErasureHandler struct{ Service *erasure.Service }

func (h *ErasureHandler) findFiles(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	const maxQueryBytes = 1000
	query := r.URL.Query().Get("q")
	if len(query) > maxQueryBytes {
		return 0, nil, httpx.NewBadRequestError("q")
	}
	files, err := h.Service.FindFiles(r.Context(), caller.Person, query)
	return http.StatusOK, files, err
}

func (h *ErasureHandler) list(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	all, err := h.Service.List(r.Context(), caller.Person)
	return http.StatusOK, all, err
}

func (h *ErasureHandler) request(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.EraseFileRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	return h.review(func(ctx context.Context, by roster.Person, hash string) error {
		return h.Service.Request(ctx, by, hash, body)
	})(w, r, caller)
}

// review returns a handler that applies change to the file in the URL path, and responds with the list of erasures.
func (h *ErasureHandler) review(change func(ctx context.Context, by roster.Person, hash string) error) httpx.SignedInHandlerFunc {
	return func(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
		if !blob.ValidHash(r.PathValue("hash")) {
			return 0, nil, httpx.ErrNotFound
		}
		if err := change(r.Context(), caller.Person, r.PathValue("hash")); err != nil {
			return 0, nil, err
		}
		return h.list(w, r, caller)
	}
}
