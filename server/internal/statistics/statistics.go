package statistics

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Service computes the statistics of one room. It is safe for concurrent use.
type Service struct {
	registry        *engine.Registry
	kv              kvstore.Store
	program         string
	replaySemaphore chan struct{} // one event log is replayed at a time, so that running meetings stay responsive

	mu    sync.Mutex
	cache map[string]cachedFigures // by meeting ID
}

type cachedFigures struct {
	*figures
	revision uint64 // see engine.MeetingReader.Revision
}

// New returns a Service with an empty cache. It ignores the figures in kv that another program version stored. Run its Job
// to store figures ahead of the requests.
func New(registry *engine.Registry, kv kvstore.Store, programVersion string) *Service {
	return &Service{
		registry:        registry,
		kv:              kv,
		program:         programVersion,
		replaySemaphore: make(chan struct{}, 1),
		cache:           map[string]cachedFigures{},
	}
}

// Compute returns the statistics of the meetings and written opinions that match q (SPEC [H41]). Unless
// protocol.GetsOfficeStatistics is true for person, it counts only those in which they are a secretary or chair. It returns a
// *meeting.Refusal for an invalid period or an unknown body or unit. It fails if any of these meetings cannot be read,
// because the figures would be wrong without it.
func (s *Service) Compute(ctx context.Context, person string, q protocol.StatisticsQuery) (protocol.Statistics, error) {
	room := s.registry.Roster().State()
	if err := validate(q, room.Org); err != nil {
		return protocol.Statistics{}, err
	}

	isWholeOffice := protocol.GetsOfficeStatistics(room.People[roster.PersonID(person)])
	list := slices.DeleteFunc(s.meetingsOf(person, isWholeOffice), func(m protocol.MeetingSummary) bool { return !selects(q, room.Org, m) })
	slices.SortStableFunc(list, func(a, b protocol.MeetingSummary) int { return a.Since.Compare(b.Since) })

	names := room.Org.On(q.Until)
	total := newSum(q, names, room.DaysOff, s.registry.Now())
	total.out.WholeOffice = isWholeOffice
	total.respell = room.RespellName

	for _, m := range list {
		if err := s.addIfInPeriod(ctx, total, m); err != nil {
			return protocol.Statistics{}, fmt.Errorf("statistics of meeting %s: %w", m.ID, err)
		}
	}

	if err := s.addOtherTasks(ctx, total, list); err != nil {
		return protocol.Statistics{}, fmt.Errorf("statistics of unfinished tasks: %w", err)
	}

	return total.finish(), nil
}

// addOtherTasks sets Statistics.OtherTasks, after the period's meetings were added. visible has all the meetings that may be counted.
func (s *Service) addOtherTasks(ctx context.Context, total *sum, visible []protocol.MeetingSummary) error {
	open, err := s.registry.Tasks().ListOpen(ctx)
	if err != nil {
		return err
	}

	isCounted := map[task.ID]bool{}
	for _, t := range total.tasks {
		isCounted[t.ID] = true
	}

	isVisible := map[string]bool{"": total.out.WholeOffice && total.out.Body == "" && total.out.Unit == ""}
	for _, m := range visible {
		isVisible[m.ID] = true
	}

	var others []task.Task
	for _, t := range open {
		if isCounted[t.ID] || t.IsForInformation || !isVisible[t.Source.Meeting] || org.DateOf(t.AssignedAt) > total.out.Until {
			continue
		}

		source := &figures{}
		if t.Source.Meeting != "" {
			if source, err = s.figuresOf(ctx, t.Source.Meeting); err != nil {
				return err
			}
		}
		if source.countsTask(t) {
			others = append(others, t)
		}
	}

	for _, u := range total.taskFigures(others) {
		total.out.OtherTasks = total.out.OtherTasks.Plus(u)
	}

	return nil
}

// selects reports whether a meeting is of the body and the unit that q asks for.
func selects(q protocol.StatisticsQuery, structure org.State, m protocol.MeetingSummary) bool {
	return (q.Body == "" || m.Body == q.Body) && (q.Unit == "" || structure.IsWithin(m.HostUnit, q.Unit))
}

// PlannedStarts returns when the office's announced meetings that match q will start, from now until a month after the period,
// earliest first (SPEC [H91]). Show them only to those for whom protocol.GetsOfficeStatistics is true.
func (s *Service) PlannedStarts(q protocol.StatisticsQuery) (out []time.Time) {
	until, _ := time.Parse(time.DateOnly, string(q.Until)) // an invalid period has no coming meetings
	end := org.Date(until.AddDate(0, 0, 1).AddDate(0, 1, 0).Format(time.DateOnly))
	structure := s.registry.Roster().State().Org
	now := s.registry.Now()

	for _, m := range s.registry.Catalog().PublishedMeetings() {
		isMeeting := m.Purpose != string(meeting.ForOpinions)
		isPending := m.Since.IsZero() && m.Phase != string(meeting.Closed) && m.Cancelled == "" && !m.IsPostponed
		if isMeeting && isPending && m.Starts.After(now) && org.DateOf(m.Starts) < end && selects(q, structure, m) {
			out = append(out, m.Starts)
		}
	}

	slices.SortFunc(out, time.Time.Compare)
	return out
}

func (s *Service) meetingsOf(person string, isWholeOffice bool) []protocol.MeetingSummary {
	if isWholeOffice {
		return s.registry.Catalog().PublishedMeetings()
	}
	all := s.registry.Catalog().List(person, meeting.ForMeeting, meeting.ForOpinions)
	return slices.DeleteFunc(all, func(m protocol.MeetingSummary) bool {
		manages := slices.Contains(m.Roles, string(meeting.Secretary)) || slices.Contains(m.Roles, string(meeting.Chair))
		return !manages || m.Phase == string(meeting.Draft)
	})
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
		if m.Phase != string(meeting.Closed) || org.DateOf(m.Changed) < total.out.From { // the end changes the summary
			return nil
		}
	case m.Cancelled != "" && inPeriod(m.Starts):
		total.out.Cancelled++
		return nil
	case isAwaitingWriteUp(m, total.out.At) && inPeriod(m.Starts):
		total.out.Unfinished++
		return nil
	case !inPeriod(m.Since):
		return nil
	case m.Phase != string(meeting.Closed):
		total.out.Unfinished++
		return nil
	}

	f, err := s.figuresOf(ctx, m.ID)
	if err != nil || (isOpinion && !inPeriod(f.LastVoteClosed)) {
		return err
	}

	tasks, err := s.registry.Tasks().OfMeeting(ctx, m.ID)
	if err == nil {
		total.add(m, f, slices.DeleteFunc(tasks, func(t task.Task) bool { return !t.IsOfMeeting() }))
	}

	return err
}

// isAwaitingWriteUp reports whether the day of a meeting has passed, and nobody has recorded whether it was held.
func isAwaitingWriteUp(m protocol.MeetingSummary, now time.Time) bool {
	return m.Since.IsZero() && m.Phase != string(meeting.Closed) && !m.IsPostponed && org.DateOf(m.Starts) < org.DateOf(now)
}

// figuresOf returns the current figures of a meeting, from the cache if possible.
func (s *Service) figuresOf(ctx context.Context, id string) (*figures, error) {
	revision := s.registry.Meetings().Revision(id)
	s.mu.Lock()
	entry := s.cache[id]
	s.mu.Unlock()

	if entry.figures != nil && entry.revision == revision {
		return entry.figures, nil
	}

	f, err := s.loadOrBuild(ctx, id)
	if err != nil {
		return nil, err
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	s.cache[id] = cachedFigures{f, revision}
	return f, nil
}
