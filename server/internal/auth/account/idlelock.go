package account

import (
	"context"
	"slices"
	"time"
)

// IdleLock is what is stored about the idle lock of a session (SPEC [G35]). It is kept with the account, so it outlasts a
// restart and applies in all rooms of a cluster.
type IdleLock struct {
	SessionID string    `json:"session_id"`
	Deadline  time.Time `json:"deadline"`
	// KeyDigest is the DeviceKeyDigest of the key that lifts the lock, or "" if only the PIN does.
	KeyDigest string `json:"key_digest,omitempty"`
}

// IdleLock returns the stored lock of a session, or the zero value.
func (s *Service) IdleLock(ctx context.Context, session Session) (IdleLock, error) {
	st, _, err := s.loadState(ctx, session.Person)
	if i := slices.IndexFunc(st.IdleLocks, func(l IdleLock) bool { return l.SessionID == session.ID }); i >= 0 {
		return st.IdleLocks[i], err
	}
	return IdleLock{}, err
}

// SaveIdleLock stores the lock of a session. An account keeps those of the MaxSessionsPerPerson sessions used last.
func (s *Service) SaveIdleLock(ctx context.Context, session Session, deadline time.Time, keyDigest string) error {
	return s.updateState(ctx, session.Person, func(st *accountSignInState) error {
		others := slices.DeleteFunc(st.IdleLocks, func(l IdleLock) bool { return l.SessionID == session.ID })
		st.IdleLocks = append(others[max(0, len(others)-MaxSessionsPerPerson+1):], IdleLock{
			SessionID: session.ID,
			Deadline:  deadline.UTC(),
			KeyDigest: keyDigest,
		})
		return nil
	})
}
