package admin

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
)

// Integrations lists or changes the room's service accounts and webhooks. done is called once, on any goroutine. If a
// field is invalid, the error is a *session.Error whose Detail is the field's JSON name.
func (svc *RoomService) Integrations(r session.IntegrationRequest, done func(protocol.Integrations, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.Integrations, error) {
		return s.Integrations(ctx, r)
	})
}

// IdentityProvider reads or changes the settings and the links of the office's identity provider. done is called once,
// on any goroutine. If a setting is invalid, the error is a *session.Error whose Detail names it, such as "ldap.url".
func (svc *RoomService) IdentityProvider(r session.IdentityRequest, done func(protocol.IdentityProvider, error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (protocol.IdentityProvider, error) {
		return s.IdentityProvider(ctx, r)
	})
}
