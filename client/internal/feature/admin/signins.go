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
func (svc *RoomService) SignIns(q SignInQuery, done func(found protocol.SignInLog, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.SignInLog, error) {
		return s.SignIns(ctx, q)
	})
}

// SignInsCSV fetches the sign-in audit log as CSV. done is called once, on any goroutine.
func (svc *RoomService) SignInsCSV(q SignInQuery, done func(data []byte, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) ([]byte, error) {
		return s.SignInsCSV(ctx, q)
	})
}

// Devices lists the devices on which a person is signed in, for the room's secretaries. done is called once, on any
// goroutine.
func (svc *RoomService) Devices(person meeting.PersonID, done func(found []protocol.SignedInDevice, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) ([]protocol.SignedInDevice, error) {
		found, err := s.Devices(ctx, person)
		return found.Devices, err
	})
}

// ReportDeviceLost revokes the sign-in of a lost device. The device wipes the person's data when it next connects.
func (svc *RoomService) ReportDeviceLost(person meeting.PersonID, signInID string, done func(error)) {
	svc.runRequest(done, func(ctx context.Context, s *session.Server) error { return s.ReportDeviceLost(ctx, person, signInID) })
}

// RequestAdmissionCode fetches a code that lets a locked-out person try the PIN again. done is called once, on any
// goroutine.
func (svc *RoomService) RequestAdmissionCode(person meeting.PersonID, done func(admission protocol.SignInUnblockCode, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.SignInUnblockCode, error) {
		return s.RequestAdmissionCode(ctx, person)
	})
}
