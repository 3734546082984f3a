package admin

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
)

// AuditQuery filters the audit log.
type AuditQuery = session.AuditQuery

// AuditLog fetches one page of the audit log, for the room's auditors. done is called once, on any goroutine.
func (svc *RoomService) AuditLog(q AuditQuery, done func(protocol.AuditLog, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.AuditLog, error) {
		return s.AuditLog(ctx, q)
	})
}

// AuditLogCSV fetches all matching records as CSV. done is called once, on any goroutine.
func (svc *RoomService) AuditLogCSV(q AuditQuery, done func([]byte, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) ([]byte, error) {
		return s.AuditLogCSV(ctx, q)
	})
}

// ReportPrinted reports to the audit log that the user printed a file.
func (svc *RoomService) ReportPrinted(name string, file []byte) {
	if login := svc.device.CurrentLogin(); login != nil {
		svc.device.Go(func() { login.Session.ReportPrinted(name, file) })
	}
}
