package admin

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// AllDevices lists all devices of the room, connected ones first. It is for the room's secretaries. done is called
// once, on any goroutine.
func (svc *RoomService) AllDevices(done func(found protocol.AllDevices, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.AllDevices, error) { return s.AllDevices(ctx) })
}

// HealthReport runs the server's health checks, which take a few seconds. language is "vi" or "en". done is called
// once, on any goroutine.
func (svc *RoomService) HealthReport(language string, done func(found protocol.HealthReport, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.HealthReport, error) {
		return s.HealthReport(ctx, language)
	})
}

// ServerLog fetches the server's recent warnings and errors. done is called once, on any goroutine.
func (svc *RoomService) ServerLog(done func(found protocol.ServerLog, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.ServerLog, error) { return s.ServerLog(ctx) })
}

// SignOutDevice ends a person's sign-in on one device without wiping its data.
func (svc *RoomService) SignOutDevice(person meeting.PersonID, signInID string, done func(error)) {
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error { return s.SignOutDevice(ctx, person, signInID) })
}
