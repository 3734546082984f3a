package app

import (
	"context"
	"strings"
	"sync/atomic"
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
	return roomclock.Open(ctx, deps.ClockSource, withoutBackup{Store: deps.KV}, deps.Logger)
}

// maxClockReadingDelay is the longest query whose reading of the database's time replaces an earlier one.
const maxClockReadingDelay = time.Second

// databaseClock follows the clock of a cluster's database, so that all nodes agree on the time even if their own clocks
// are wrong. Between readings it advances with the monotonic clock. It is safe for concurrent use.
type databaseClock struct {
	last atomic.Pointer[clockReading]
}

type clockReading struct {
	databaseTime time.Time
	receivedAt   time.Time // has a monotonic reading
}

// synchronize takes a new reading. It must succeed once before now is called.
func (c *databaseClock) synchronize(ctx context.Context, read func(context.Context) (time.Time, error)) error {
	sentAt := time.Now()
	databaseTime, err := read(ctx)
	if err != nil {
		return err
	}

	receivedAt := time.Now()
	if receivedAt.Sub(sentAt) <= maxClockReadingDelay || c.last.Load() == nil {
		c.last.Store(&clockReading{databaseTime: databaseTime, receivedAt: receivedAt})
	}

	return nil
}

func (c *databaseClock) now() time.Time {
	last := c.last.Load()
	return last.databaseTime.Add(time.Since(last.receivedAt))
}

// withoutBackup saves the files whose names start with prefix without causing a backup. It is for those that an idle server
// saves every few minutes.
type withoutBackup struct {
	kvstore.Store
	prefix string
}

func (s withoutBackup) Put(ctx context.Context, f kvstore.File) error {
	if strings.HasPrefix(f.Name, s.prefix) {
		ctx = sqlite.WithoutCommitCount(ctx)
	}
	return s.Store.Put(ctx, f)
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
	s.Registry.Roster().NotifyMeetingListChanged()
}
