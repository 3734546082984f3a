package admin

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// SignInQuery filters the sign-in audit log.
type SignInQuery = session.SignInQuery

// SignIns fetches one page of the sign-in audit log, for the room's secretaries. done is called once, on any
// goroutine.
func (c *RoomAdminService) SignIns(q SignInQuery, done func(found protocol.SignInLog, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		found, err := s.SignIns(ctx, q)
		done(found, device.ErrorCode(err))
	}, func(code string) { done(protocol.SignInLog{}, code) })
}

// SignInsCSV fetches the sign-in audit log as CSV. done is called once, on any goroutine.
func (c *RoomAdminService) SignInsCSV(q SignInQuery, done func(data []byte, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		data, err := s.SignInsCSV(ctx, q)
		done(data, device.ErrorCode(err))
	}, func(code string) { done(nil, code) })
}

// Devices lists the devices on which a person is signed in, for the room's secretaries. done is called once, on any
// goroutine.
func (c *RoomAdminService) Devices(person meeting.PersonID, done func(found []protocol.SignedInDevice, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		found, err := s.Devices(ctx, person)
		done(found.Devices, device.ErrorCode(err))
	}, func(code string) { done(nil, code) })
}

// ReportDeviceLost revokes the sign-in with the ID lost. The device wipes the person's data when it next connects.
func (c *RoomAdminService) ReportDeviceLost(person meeting.PersonID, lost string, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.ReportDeviceLost(ctx, person, lost) })
}

// Admit fetches an admission code for a blocked person. done is called once, on
// any goroutine, with the refusal code or "".
func (c *RoomAdminService) Admit(person meeting.PersonID, done func(admission protocol.Admission, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		admission, err := s.Admit(ctx, person)
		done(admission, device.ErrorCode(err))
	}, func(code string) { done(protocol.Admission{}, code) })
}
