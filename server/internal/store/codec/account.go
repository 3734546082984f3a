package codec

import (
	"time"

	"phonghop/server/internal/auth/account"
)

// SessionColumns lists the columns of a SessionRow.
const SessionColumns = `token_hash, public_id, person, device, device_name, shared, started_at, expires_at, pending_wipe`

// SessionRow is the database row of a session.
type SessionRow struct {
	token            []byte
	started, expires int64 // Unix milliseconds
	record           account.StoredSession
}

// ScanDestinations returns the scan destinations for SessionColumns.
func (s *SessionRow) ScanDestinations() []any {
	r := &s.record
	return []any{&s.token, &r.ID, &r.Person, &r.Device.ID, &r.Device.Name, &r.Device.Shared, &s.started, &s.expires, &r.PendingWipe}
}

// Record converts the row to an account.StoredSession.
func (s *SessionRow) Record() account.StoredSession {
	copy(s.record.TokenHash[:], s.token)
	s.record.StartedAt = time.UnixMilli(s.started).UTC()
	s.record.ExpiresAt = time.UnixMilli(s.expires).UTC()
	return s.record
}
