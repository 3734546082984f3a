package statistics

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
)

// figuresPrefix names the stored figures, by meeting ID.
const figuresPrefix kvstore.Prefix[*figures] = kvstore.StatisticsKeyPrefix

// figuresVersion must be raised when the same record gives other figures.
const figuresVersion = 2

// load returns a meeting's stored figures, or nil if they are missing, unreadable or outdated. version names everything
// that the current figures depend on, and is the title of their entry in the key-value store.
func (s *Service) load(ctx context.Context, id string) (f *figures, version string, err error) {
	count, err := s.registry.Meetings().EventCount(ctx, id)
	if err != nil {
		return nil, "", err
	}

	version = fmt.Sprintf("%s, figures %d, reducer %d, %d events", s.program, figuresVersion, meeting.ReducerVersion, count)
	stored, _, err := figuresPrefix.Key(id).Record(ctx, s.kv)
	if errors.Is(err, kvstore.ErrDecode) {
		return nil, version, nil
	}
	if err != nil || stored.Title != version {
		return nil, version, err
	}

	return stored.Value, version, nil
}

// loadOrBuild returns the current figures of a meeting. If they are not stored, it replays the meeting and stores them.
func (s *Service) loadOrBuild(ctx context.Context, id string) (*figures, error) {
	if f, _, err := s.load(ctx, id); f != nil || err != nil {
		return f, err
	}

	select {
	case s.replaySemaphore <- struct{}{}:
		defer func() { <-s.replaySemaphore }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	f, version, err := s.load(ctx, id) // another goroutine may have stored them meanwhile
	if f != nil || err != nil {
		return f, err
	}

	events, err := s.registry.Meetings().Events(ctx, id)
	if err != nil {
		return nil, err
	}

	f = figuresOf(record.Build(events))
	err = figuresPrefix.Key(id).Put(ctx, s.kv, f, kvstore.Metadata{Title: version, At: s.registry.Now()})
	if err != nil && ctx.Err() == nil { // statistics must work with a full disk too
		slog.Warn("cannot store the statistics of a meeting", "meeting", id, "err", err)
	}

	return f, nil
}

// Job returns the job that stores the figures of all closed meetings, and then those of each meeting that closes. Requests are
// correct without it, but slower.
func (s *Service) Job() jobs.Job {
	checkedRevisions := map[string]uint64{}
	return jobs.Job{
		Name:  "statistics",
		Retry: time.Hour,
		Wake:  []<-chan struct{}{s.registry.Signals().ClosedMeetingChanged()},
		Run:   func(ctx context.Context) error { return s.storeChanged(ctx, checkedRevisions) },
	}
}

// storeChanged updates the stored figures of the closed meetings whose revision is not in checkedRevisions, and adds it.
// A meeting that cannot be read does not hold up the others.
func (s *Service) storeChanged(ctx context.Context, checkedRevisions map[string]uint64) error {
	var errs []error
	for _, id := range s.registry.Catalog().ClosedMeetings() {
		revision := s.registry.Meetings().Revision(id)
		if checked, ok := checkedRevisions[id]; ok && checked == revision {
			continue
		}

		_, err := s.loadOrBuild(ctx, id)
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil:
			errs = append(errs, fmt.Errorf("meeting %s: %w", id, err))
		default:
			checkedRevisions[id] = revision
		}
	}

	return errors.Join(errs...)
}
