package api

import (
	"context"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/files/erasure"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// ErasureHandler serves the requests to erase files. The service checks all permissions.
type ErasureHandler struct {
	Service   *erasure.Service
	Admission *admission.Controller
}

// Register adds h's routes.
func (h *ErasureHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.FindErasableFiles, h.findFiles, httpx.Route{Summary: "Find the files that the caller may erase"})
	httpx.Handle(r, protocol.ListErasures, h.list, httpx.Route{Summary: "List erasures"})
	httpx.Handle(r, protocol.RequestErasure, h.request, httpx.Route{Summary: "Erase a file, or ask for that"})
	httpx.Handle(r, protocol.ApproveErasure, h.review(h.Service.Approve), httpx.Route{Summary: "Approve an erasure"})
	httpx.Handle(r, protocol.AllowErasedUpload, h.review(h.Service.AllowUpload), httpx.Route{
		Summary: "Allow an erased file to be uploaded again",
	})
	httpx.Handle(r, protocol.WithdrawErasure, h.review(h.Service.Withdraw),
		httpx.Route{Summary: "Withdraw a request to erase a file"})
}

func (h *ErasureHandler) findFiles(r httpx.Request) (out protocol.ErasableFiles, err error) {
	const maxQueryBytes = 1000
	query := r.Query("q")
	if len(query) > maxQueryBytes {
		return out, httpx.NewBadRequestError("q")
	}

	ticket, err := h.Admission.Enter(r.Context(), admission.FileSearch, r.Caller.ID())
	if err != nil {
		return out, err
	}
	defer ticket.Close()

	return h.Service.FindFiles(r.Context(), r.Caller.Person, query)
}

func (h *ErasureHandler) list(r httpx.Request) (protocol.Erasures, error) {
	return h.Service.List(r.Context(), r.Caller.Person)
}

func (h *ErasureHandler) request(r httpx.Request, body protocol.EraseFileRequest) (protocol.Erasures, error) {
	return h.review(func(ctx context.Context, by roster.Person, hash string) error {
		return h.Service.Request(ctx, by, hash, body)
	})(r)
}

// review returns a handler that applies change to the file in the URL path, and responds with the list of erasures.
func (h *ErasureHandler) review(change func(
	ctx context.Context,
	by roster.Person,
	hash string,
) error) func(httpx.Request) (protocol.Erasures, error) {
	return func(r httpx.Request) (out protocol.Erasures, err error) {
		if !blob.ValidHash(r.PathValue("hash")) {
			return out, httpx.ErrNotFound
		}
		if err := change(r.Context(), r.Caller.Person, r.PathValue("hash")); err != nil {
			return out, err
		}
		return h.list(r)
	}
}
