package app

import (
	"context"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/roomclock"
	"phonghop/server/internal/store/kvstore"
	"phonghop/server/internal/store/sqlite"
	"phonghop/shared/protocol"
)

// clockChangeTimeout limits the work that follows a change of the clock.
const clockChangeTimeout = time.Minute

// openClock opens the room's clock, or a simulated one if deps.Now is set.
func openClock(ctx context.Context, deps Dependencies) (*roomclock.Clock, error) {
	switch {
	case deps.Now != nil:
		return roomclock.Simulated(deps.Now), nil
	case deps.ClockSource.System == nil:
		deps.ClockSource = roomclock.Host()
	}
	return roomclock.Open(ctx, deps.ClockSource, clockStore{deps.KV}, deps.Logger)
}

// clockStore saves the clock's record without causing a backup. An idle server saves it every few minutes.
type clockStore struct{ kvstore.Store }

func (s clockStore) Put(ctx context.Context, f kvstore.File) error {
	return s.Store.Put(sqlite.WithoutCommitCount(ctx), f)
}

// followClock brings the sessions and the meetings up to date with a change of the clock, and tells the devices.
func (s *Services) followClock(change roomclock.Change) {
	ctx, cancel := context.WithTimeout(context.Background(), clockChangeTimeout)
	defer cancel()
	for _, shift := range change.Shifts {
		if err := s.Accounts.ShiftSessions(ctx, shift.From, shift.To, shift.By); err != nil {
			s.AuditLog.Logger.Error("cannot correct the times of sessions; some may end too early or too late", "err", err)
		}
	}
	if change.Step != 0 && change.IsAutomatic { // the handler records what an administrator does
		s.AuditLog.Enqueue(ctx, audit.Entry{Action: protocol.AuditClockSet, Detail: change.Step.String()})
	}
	s.Registry.FollowClock(ctx)
	s.Registry.NotifyListChanged()
}
