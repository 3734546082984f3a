package api

import (
	"phonghop/server/internal/ops/restoredfiles"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// RestoredFilesHandler serves the files that are withheld after a restore.
type RestoredFilesHandler struct{ Service *restoredfiles.Service }

// Register adds h's routes.
func (h *RestoredFilesHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.ListRestoredFiles, h.list,
		httpx.Route{Summary: "List the files that are withheld after a restore", Role: roster.Administrator})
	httpx.Handle(r, protocol.DecideRestoredFiles, h.decide,
		httpx.Route{Summary: "Apply or dismiss what happened to files after the restored backup", Role: roster.Administrator})
}

func (h *RestoredFilesHandler) list(r httpx.Request) (protocol.RestoredFiles, error) {
	return h.Service.List(r.Context(), r.Caller.Person)
}

func (h *RestoredFilesHandler) decide(r httpx.Request, body protocol.RestoredFilesDecision) (protocol.RestoredFiles, error) {
	if err := h.Service.Decide(r.Context(), r.Caller.Person, body); err != nil {
		return protocol.RestoredFiles{}, err
	}
	return h.list(r)
}
