package preparing

import (
	"context"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// SignInQuery says which lines of the log of sign-ins are asked for.
type SignInQuery = session.SignInQuery

// SignIns fetches a part of the log of sign-ins, for the room's secretaries.
// done is called once, on any goroutine.
func (c *Office) SignIns(q SignInQuery, done func(found protocol.SignInLog, code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		found, err := s.SignIns(ctx, q)
		done(found, device.Code(err))
	}, func(code string) { done(protocol.SignInLog{}, code) })
}

// SignInTable fetches the log as a table that spreadsheets read. done is
// called once, on any goroutine.
func (c *Office) SignInTable(q SignInQuery, done func(data []byte, code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		data, err := s.SignInTable(ctx, q)
		done(data, device.Code(err))
	}, func(code string) { done(nil, code) })
}

// Devices tells where a person is signed in, for the room's secretaries. done
// is called once, on any goroutine.
func (c *Office) Devices(person meeting.PersonID, done func(found []protocol.SignedInDevice, code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		found, err := s.Devices(ctx, person)
		done(found.Devices, device.Code(err))
	}, func(code string) { done(nil, code) })
}

// LoseDevice says that a device is lost, by the id of its sign-in: it is signed
// out, and drops everything of the person when it connects again.
func (c *Office) LoseDevice(person meeting.PersonID, lost string, done func(code string)) {
	c.request(done, func(ctx context.Context, s *session.Server) error { return s.LoseDevice(ctx, person, lost) })
}

// Admit fetches an admission code for a blocked person. done is called once, on
// any goroutine, with the refusal code or "".
func (c *Office) Admit(person meeting.PersonID, done func(admission protocol.Admission, code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		admission, err := s.Admit(ctx, person)
		done(admission, device.Code(err))
	}, func(code string) { done(protocol.Admission{}, code) })
}
