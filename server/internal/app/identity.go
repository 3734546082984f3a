package app

import (
	"context"
	"log/slog"
	"time"

	"phonghop/server/internal/auth/identity"
)

// OpenIdentityProvider enables sign-in through the office's directory or OpenID provider, if an administrator has
// configured one. The caller must call Run on the result.
func (s *Services) OpenIdentityProvider(ctx context.Context, now func() time.Time, log *slog.Logger) (*identity.Service, error) {
	return identity.Open(ctx, identity.Config{
		Roster:      s.Registry.Roster(),
		Accounts:    s.Accounts,
		Contacts:    s.Mail,
		KV:          withoutBackup{s.KV, identity.GrantKeyPrefix},
		Cluster:     s.directory,
		AuditLog:    s.AuditLog,
		Now:         now,
		Log:         log,
		EarliestFor: s.Clock.EarliestFor,
		IsInSitting: s.Registry.Catalog().IsInSitting,
	})
}
