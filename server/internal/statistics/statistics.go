// Package statistics adds up the records of meetings and written opinions over a period. Service is the main type.
//
// The figures of each meeting come from package record, so they agree with its minutes. They are cached in memory, and
// rebuilt from the event log when the meeting changes or the server restarts. They contain nothing from restricted
// items, and of secret ballots only their number, so they are the same for every person who may request them.
package statistics

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/docgen/record"
	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// Service computes the statistics of one room. It is safe for concurrent use.
type Service struct {
	registry      *engine.Registry
	loadSemaphore chan struct{} // one event log is replayed at a time, so that running meetings stay responsive

	mu    sync.Mutex
	cache map[string]cachedFigures // by meeting ID
}

type cachedFigures struct {
	*figures
	revision uint64 // see engine.Registry.Revision
}

// New returns a Service with an empty cache.
func New(registry *engine.Registry) *Service {
	return &Service{registry: registry, loadSemaphore: make(chan struct{}, 1), cache: map[string]cachedFigures{}}
}

// Compute returns the statistics of the meetings and written opinions that match q and in which person is a secretary
// or chair (SPEC [H41]). It returns a *meeting.Refusal for an invalid period or an unknown body or unit. It fails if
// any of these meetings cannot be read, because the figures would be wrong without it.
func (s *Service) Compute(ctx context.Context, person string, q protocol.StatisticsQuery) (protocol.Statistics, error) {
	room := s.registry.Roster().State()
	if err := validate(q, room.Org); err != nil {
		return protocol.Statistics{}, err
	}
	list := slices.DeleteFunc(s.registry.List(person, meeting.ForMeeting, meeting.ForOpinions), func(m protocol.MeetingSummary) bool {
		manages := slices.Contains(m.Roles, string(meeting.Secretary)) || slices.Contains(m.Roles, string(meeting.Chair))
		return !manages || m.Phase == string(meeting.Draft) || q.Body != "" && m.Body != q.Body || q.Unit != "" && !room.Org.IsWithin(m.HostUnit, q.Unit)
	})
	slices.SortStableFunc(list, func(a, b protocol.MeetingSummary) int { return a.Since.Compare(b.Since) })
	total := newSum(q, room.DaysOff, s.registry.Now())
	for _, m := range list {
		if err := s.addIfInPeriod(ctx, total, m); err != nil {
			return protocol.Statistics{}, fmt.Errorf("statistics of meeting %s: %w", m.ID, err)
		}
	}
	return total.finish(), nil
}

func validate(q protocol.StatisticsQuery, structure org.State) error {
	switch {
	case !protocol.IsStatisticsPeriod(q.Period):
		return &meeting.Refusal{Code: meeting.Invalid, What: "from, until"}
	case q.Body != "" && structure.Bodies[q.Body].ID == "":
		return &meeting.Refusal{Code: meeting.NotFound, What: "body"}
	case q.Unit != "" && structure.Units[q.Unit].ID == "":
		return &meeting.Refusal{Code: meeting.NotFound, What: "unit"}
	}
	return nil
}

// addIfInPeriod adds m to total if it belongs to the period. It decides that from the summary where it can, to avoid
// loading the meeting.
func (s *Service) addIfInPeriod(ctx context.Context, total *sum, m protocol.MeetingSummary) error {
	inPeriod := func(t time.Time) bool { return !t.IsZero() && total.out.Contains(org.DateOf(t)) }
	isOpinion := m.Purpose == string(meeting.ForOpinions)
	switch {
	case isOpinion:
		if org.DateOf(m.Changed) < total.out.From { // the end of a vote changes the summary
			return nil
		}
	case m.Cancelled != "" && inPeriod(m.Starts):
		total.out.Cancelled++
		return nil
	case !inPeriod(m.Since):
		return nil
	case m.Phase != string(meeting.Closed):
		total.out.Unfinished++
		return nil
	}
	f, err := s.figuresOf(ctx, m.ID)
	if err != nil || isOpinion && !inPeriod(f.lastVoteClosed) {
		return err
	}
	tasks, err := s.registry.Tasks().OfMeeting(ctx, m.ID)
	if err == nil {
		total.add(m, f, tasks)
	}
	return err
}

func (s *Service) cached(id string, revision uint64) *figures {
	s.mu.Lock()
	defer s.mu.Unlock()
	if entry := s.cache[id]; entry.revision == revision {
		return entry.figures
	}
	return nil
}

// figuresOf returns the current figures of a meeting, from the cache if possible.
func (s *Service) figuresOf(ctx context.Context, id string) (*figures, error) {
	if f := s.cached(id, s.registry.Revision(id)); f != nil {
		return f, nil
	}
	select {
	case s.loadSemaphore <- struct{}{}:
		defer func() { <-s.loadSemaphore }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	revision := s.registry.Revision(id)
	if f := s.cached(id, revision); f != nil { // another request has loaded it
		return f, nil
	}
	events, err := s.registry.Events(ctx, id)
	if err != nil {
		return nil, err
	}
	f := figuresOf(record.Build(events))
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cache[id] = cachedFigures{f, revision}
	return f, nil
}

// WarmCache computes the figures of this year and last year, newest first, so that the first request after a start is
// fast. It returns when it has finished or ctx is done. A meeting that cannot be read is skipped; Compute reports it.
func (s *Service) WarmCache(ctx context.Context) {
	lastYear := s.registry.Now().In(workday.VietnamTimeZone).Year() - 1
	for _, purpose := range []meeting.Purpose{meeting.ForMeeting, meeting.ForOpinions} {
		for _, m := range s.registry.FindMeetings("", engine.MeetingFilter{Purpose: purpose}) {
			isFinished := m.Phase == string(meeting.Closed) || purpose == meeting.ForOpinions
			if !isFinished || cmp.Or(m.Since, m.Changed).In(workday.VietnamTimeZone).Year() < lastYear {
				continue
			}
			if _, err := s.figuresOf(ctx, m.ID); ctx.Err() != nil || errors.Is(err, engine.ErrClosed) {
				return
			}
		}
	}
}
