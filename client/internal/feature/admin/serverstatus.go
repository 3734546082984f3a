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
func (c *RoomAdminService) AllDevices(done func(found protocol.AllDevices, code string)) {
	fetchAsync(c, done, (*session.Server).AllDevices)
}

// HealthReport runs the server's health checks, which take a few seconds. language is "vi" or "en". done is called
// once, on any goroutine.
func (c *RoomAdminService) HealthReport(language string, done func(found protocol.HealthReport, code string)) {
	fetchAsync(c, done, func(s *session.Server, ctx context.Context) (protocol.HealthReport, error) {
		return s.HealthReport(ctx, language)
	})
}

// ServerLog fetches the server's recent warnings and errors. done is called once, on any goroutine.
func (c *RoomAdminService) ServerLog(done func(found protocol.ServerLog, code string)) {
	fetchAsync(c, done, (*session.Server).ServerLog)
}

// SignOutDevice ends a person's sign-in on one device without wiping its data.
func (c *RoomAdminService) SignOutDevice(person meeting.PersonID, signIn string, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.SignOutDevice(ctx, person, signIn) })
}

// fetchAsync runs a server request in the background and passes its result to done.
func fetchAsync[T any](c *RoomAdminService, done func(found T, code string), ask func(*session.Server, context.Context) (T, error)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		found, err := ask(s, ctx)
		done(found, device.ErrorCode(err))
	}, func(code string) {
		var none T
		done(none, code)
	})
}
