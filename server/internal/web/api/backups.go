package api

import (
	"context"
	"net/http"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/ops/backup/sheet"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// BackupScheduler is implemented by backup.Scheduler. Its methods do not wait for a disk.
type BackupScheduler interface {
	State() protocol.Backups
	RequestBackup()
}

// RecoveryKeyStore gives access to the key that decrypts the backups, for as long as the server still holds it.
type RecoveryKeyStore interface {
	// Sheet returns the printable page with the key, or nil if the server does not hold the key.
	Sheet() (*sheet.Sheet, error)
	// Confirm deletes the key from the server if code equals the last characters of the key.
	Confirm(code string) (ok bool, err error)
}

// BackupHandler serves the state of the backups and the recovery sheet to administrators.
type BackupHandler struct {
	Scheduler BackupScheduler  // nil if the server makes no backups
	Recovery  RecoveryKeyStore // nil if there is no key
	// LastPostgresBackup returns when a backup was last recorded, or zero. It is nil unless the room is in PostgreSQL.
	LastPostgresBackup func(context.Context) (time.Time, error)
	Registry           *engine.Registry
	AuditLog           *audit.Log
	Now                func() time.Time
}

// Register adds h's routes.
func (h *BackupHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.GetBackups, h.state, httpx.Route{Summary: "List the backups", Role: roster.Administrator})
	httpx.Handle(r, protocol.StartBackup, h.start, httpx.Route{Summary: "Make a backup now", Role: roster.Administrator})
	httpx.Handle(r, protocol.GetRecoverySheet, h.sendSheet,
		httpx.Route{Summary: "Get the recovery sheet for backups", Role: roster.Administrator, Produces: "pdf"})
	httpx.Handle(r, protocol.ConfirmRecoverySheet, h.confirmSheet,
		httpx.Route{Summary: "Confirm that the recovery sheet is stored", Role: roster.Administrator})
}

func (h *BackupHandler) state(r httpx.Request) (out protocol.Backups, err error) {
	if h.Scheduler != nil {
		out = h.Scheduler.State()
	} else {
		out.Postgres = h.LastPostgresBackup != nil
		if out.Postgres {
			out.Last, err = h.LastPostgresBackup(r.Context())
		}
	}

	return out, err
}

func (h *BackupHandler) start(r httpx.Request) (protocol.Backups, error) {
	if h.Scheduler == nil {
		return protocol.Backups{}, httpx.ErrNotFound
	}
	h.Scheduler.RequestBackup()
	h.AuditLog.Enqueue(r.Context(), audit.Entry{Action: protocol.AuditBackupRequested})
	return h.state(r)
}

// pendingSheet returns the sheet, or an error if the connection is not encrypted or the server does not hold the key.
func (h *BackupHandler) pendingSheet(r httpx.Request) (pending *sheet.Sheet, err error) {
	if httpx.IsPlainHTTP(r.Request) {
		return nil, httpx.ErrNotAllowed
	}
	if h.Recovery != nil {
		pending, err = h.Recovery.Sheet()
	}
	if pending == nil && err == nil {
		err = httpx.ErrNotFound
	}

	return pending, err
}

// sendSheet sends the key only after the audit log has recorded that.
func (h *BackupHandler) sendSheet(r httpx.Request) error {
	pending, err := h.pendingSheet(r)
	if err != nil {
		return err
	}
	if err := h.AuditLog.Record(r.Context(), audit.Entry{Action: protocol.AuditRecoveryKeyShown, Object: pending.KeyID}); err != nil {
		return err
	}

	data, err := pending.PDF(h.Now())
	if err == nil {
		sendDownload(r, "Phiếu khôi phục.pdf", data)
	}

	return err
}

func (h *BackupHandler) confirmSheet(r httpx.Request, body protocol.RecoveryConfirmation) error {
	pending, err := h.pendingSheet(r)
	if err != nil {
		return err
	}

	ok := false
	if len(body.Code) <= protocol.MaxRecoveryCode {
		if ok, err = h.Recovery.Confirm(body.Code); err != nil {
			return err
		}
	}

	if !ok {
		return httpx.NewError(http.StatusUnprocessableEntity, protocol.CodeInvalid, "code")
	}

	h.Registry.Roster().NotifyMeetingListChanged() // clears the administrators' warning
	return h.AuditLog.Record(r.Context(), audit.Entry{Action: protocol.AuditRecoveryKeyStored, Object: pending.KeyID})
}
