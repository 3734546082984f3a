package admin

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

// Security reads or changes the room's security settings. done is called once, on any goroutine.
func (svc *RoomService) Security(r session.SecurityRequest, done func(protocol.Security, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.Security, error) {
		return s.Security(ctx, r)
	})
}

// AccountListFile downloads the list of all accounts as CSV. done is called once, on any goroutine.
func (svc *RoomService) AccountListFile(done func([]byte, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) ([]byte, error) {
		return s.AccountListFile(ctx)
	})
}

// SignInAgainToSetProfile calls device.Login.SignInAgainToSetProfile if a user is signed in.
func (svc *RoomService) SignInAgainToSetProfile(profile security.Profile) {
	if login := svc.device.CurrentLogin(); login != nil {
		login.SignInAgainToSetProfile(profile)
	}
}
