package app

import (
	"context"
	"log/slog"

	"phonghop/server/internal/auth/apikey"
	"phonghop/server/internal/notify/webhook"
	"phonghop/server/internal/web/integration"
)

// OpenIntegrations loads the room's service accounts and webhooks. Call it once, and then run the webhook service.
func (s *Services) OpenIntegrations(ctx context.Context, roomID string, log *slog.Logger) (*apikey.Service, *webhook.Service, error) {
	keys, err := apikey.Open(ctx, s.KV, s.Registry.Now)
	if err != nil {
		return nil, nil, err
	}

	source := &integration.EventSource{Registry: s.Registry, Gate: s.Gate, RoomID: roomID}
	webhooks, err := webhook.Open(ctx, webhook.Config{
		KV:     s.KV,
		Source: source,
		Client: webhook.NewClient(),
		Now:    s.Clock.Now,
		Log:    log,
	})

	return keys, webhooks, err
}
