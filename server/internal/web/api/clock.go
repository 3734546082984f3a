package api

import (
	"errors"
	"net/http"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/roomclock"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// ClockHandler lets administrators confirm or correct the room's time.
type ClockHandler struct {
	Clock    *roomclock.Clock
	AuditLog *audit.Log
}

// Register adds h's routes.
func (h *ClockHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.SetClock, h.set, httpx.Route{Summary: "Confirm or correct the room's time", Role: roster.Administrator})
}

func (h *ClockHandler) set(r httpx.Request, body protocol.SetClockRequest) error {
	by, err := h.Clock.Set(body.Now)
	switch {
	case errors.Is(err, roomclock.ErrCountdownRunning):
		return httpx.NewError(http.StatusConflict, protocol.CodeCountdownRunning, "")
	case errors.Is(err, roomclock.ErrImplausibleTime):
		return httpx.NewBadRequestError("now")
	case err != nil:
		return err
	case by == 0:
		return h.AuditLog.Record(r.Context(), audit.Entry{Action: protocol.AuditClockConfirmed})
	}

	return h.AuditLog.Record(r.Context(), audit.Entry{Action: protocol.AuditClockSet, Detail: by.String()})
}
