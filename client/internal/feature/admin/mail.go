package admin

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
)

// MailSettings fetches the room's mail settings. done is called once, on any goroutine.
func (svc *RoomService) MailSettings(done func(protocol.MailSettings, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.MailSettings, error) {
		return s.MailSettings(ctx)
	})
}

// SaveMailSettings replaces the room's mail settings. done is called once, on any goroutine. If a field is invalid, the
// error is a *session.Error whose Detail is the field's JSON name.
func (svc *RoomService) SaveMailSettings(in protocol.MailSettings, done func(protocol.MailSettings, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.MailSettings, error) {
		return s.SaveMailSettings(ctx, in)
	})
}

// SendTestMail sends a test message to an address. done is called once, on any goroutine.
func (svc *RoomService) SendTestMail(to string, done func(protocol.MailTestResult, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.MailTestResult, error) {
		return s.SendTestMail(ctx, to)
	})
}
