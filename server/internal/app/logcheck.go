package app

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/codec"
	"phonghop/server/internal/store/sqlite"
)

const (
	// firstLogCheckDelay keeps the check away from the start, when many devices connect.
	firstLogCheckDelay = 10 * time.Minute
	logCheckInterval   = 24 * time.Hour
	// logCheckRetryDelay follows a check that failed to read the database.
	logCheckRetryDelay = time.Hour
	// maxLogCheckDelay is how long sittings may postpone a check. It applies to a sitting that was left open.
	maxLogCheckDelay = 48 * time.Hour
	// overwrittenAlertDuration is how long a changed record is reported after the server has saved over it.
	overwrittenAlertDuration = 14 * 24 * time.Hour
)

// logChecker verifies a room's log in the background, as verify-log does. It leaves out the document files, whose hashes
// are checked when they are read and by the daily backup.
type logChecker struct {
	// verify returns a description of the first difference, or "" if there is none.
	verify   func(context.Context) (string, error)
	onChange func() // called when hasMismatch changes
	log      *slog.Logger

	hasMismatch atomic.Bool // the result of the last completed check
}

// roomName returns the room's name in a cluster, and otherwise "".
func (l RoomStorageLocation) roomName() string {
	if l.Room.Claim == nil {
		return ""
	}
	return l.Room.Claim.Name
}

// isLogIntact reports whether the hash chain of the room's events is unbroken.
func (l RoomStorageLocation) isLogIntact(ctx context.Context) (bool, error) {
	chains, err := verifyChains(ctx, l, l.roomName(), nil, func(codec.View) error { return nil })
	return chains.Events.FirstBreak == nil, err
}

func (f *DataDir) newLogChecker(location RoomStorageLocation, log *slog.Logger) *logChecker {
	room := location.roomName()

	verify := func(ctx context.Context) (string, error) {
		if db, ok := f.db.(*sqlite.DB); ok {
			var end context.CancelFunc
			ctx, end = db.BeginLongRead(ctx)
			defer end()
		}

		result, _, err := verifyDatabase(ctx, location, room, nil)
		switch {
		case ctx.Err() != nil: // a cancelled read can look like a difference
			return "", ctx.Err()
		case errors.Is(err, sqlite.ErrDamaged):
			return err.Error(), nil
		}

		return result.firstProblem(f.Registry.Now()), err
	}

	return &logChecker{
		verify:   verify,
		onChange: f.Registry.Roster().NotifyMeetingListChanged,
		log:      log,
	}
}

// firstProblem describes the first difference that was found. It returns "" if there is none.
func (r VerifyResult) firstProblem(now time.Time) string {
	for _, chain := range []codec.HashChainReport{r.Events, r.AuditLog} {
		if b := chain.FirstBreak; b != nil {
			return fmt.Sprintf("line %d of a hash chain was modified, or an earlier line is missing: %s", b.Index, b.Description)
		}
	}

	for _, problem := range r.Problems {
		if at, isOver := r.OverwrittenAt[problem]; !isOver || now.Sub(at) < overwrittenAlertDuration {
			return problem
		}
	}

	if r.HasOutdatedLists { // this server has rebuilt them
		return "the lists of meetings and tasks are of another program version"
	}

	return ""
}

// job returns the job that checks the log once a day outside sittings.
func (c *logChecker) job() jobs.Job {
	return jobs.Job{
		Name:             "verify-log",
		Delay:            firstLogCheckDelay,
		Every:            logCheckInterval,
		Retry:            logCheckRetryDelay,
		WaitsForSittings: maxLogCheckDelay,
		StopsForSittings: true,
		Run:              c.check,
	}
}

// check verifies the log once. It returns an error if it could not finish; a difference sets hasMismatch instead.
func (c *logChecker) check(ctx context.Context) error {
	problem, err := c.verify(ctx)
	if ctx.Err() != nil {
		return ctx.Err()
	}

	if problem != "" {
		c.log.Error("the stored data does not match the room's log; run phonghop-server verify-log, and see docs/admin/verify-log.md",
			"first", problem,
		)
	} else if err != nil {
		return err
	}

	if found := problem != ""; c.hasMismatch.Swap(found) != found {
		c.onChange()
	}

	return nil
}
