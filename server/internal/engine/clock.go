package engine

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"time"

	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Clock returns the room's clock.
func (reg *Registry) Clock() *roomclock.Clock { return reg.options.Clock }

// Now returns the room's time, which vote deadlines are measured against.
func (reg *Registry) Now() time.Time { return reg.options.Clock.Now() }

// FollowClock must be called after a change of the room's clock. It corrects the times that the meetings recorded in
// doubt, and checks the deadlines of their votes. A meeting that fails here does that with its next command.
func (reg *Registry) FollowClock(ctx context.Context) {
	var ids []string
	for id, s := range reg.catalog.all() {
		if s.body.HasPendingVote || s.body.HasDoubtfulTimes {
			ids = append(ids, id)
		}
	}

	for _, id := range ids {
		if err := reg.actors.queryActor(ctx, id, (*MeetingActor).checkVotes); err != nil && !errors.Is(err, ErrClosed) {
			slog.Error("cannot start a meeting that has a vote in progress or times to correct", "meeting", id, "err", err)
		}
	}
}

// currentState returns the state with the pending batch.
func (a *MeetingActor) currentState() meeting.State {
	if a.batch.started {
		return a.batch.state
	}
	return a.state
}

// eventTime returns the time for the next event, at millisecond precision, and keeps the clock's reading in a.reading.
// After a small step back of the clock, the result stays at the last event's time until the clock catches up. During a
// vote countdown, however, it keeps advancing.
func (a *MeetingActor) eventTime() time.Time {
	a.reading = a.options.Clock.Read()
	now := a.reading.Time.UTC().Truncate(time.Millisecond)
	if open := a.currentState().OpenClockPeriod(); open != "" && a.reading.Period == "" {
		by, _ := a.options.Clock.Correction(open)
		now = now.Add(-by) // the correction is not in the log yet, and will apply to this event too
	}

	if !a.voteScheduler.isCountdownRunning {
		a.clockOffset = roomclock.NotBefore(now, a.lastEventAt).Sub(now)
	}

	return roomclock.NotBefore(now.Add(a.clockOffset), a.lastEventAt)
}

// isInDoubt reports whether the last result of eventTime may be wrong.
func (a *MeetingActor) isInDoubt() bool {
	return a.reading.Period != "" || a.currentState().OpenClockPeriod() != ""
}

// markDoubt adds a ClockDoubted to the batch, unless the last reading was trusted or the log already has its period.
func (a *MeetingActor) markDoubt(at time.Time) error {
	if s := a.batch.state; a.reading.Period == "" || !s.Exists() || s.OpenClockPeriod() == a.reading.Period {
		return nil
	}
	mark := meeting.ClockDoubted{Period: a.reading.Period, Since: a.reading.Since}
	_, err := a.appendEvents("", "", []meeting.Event{{Stream: meeting.MeetingStream(), At: at, Body: mark}})
	return err
}

// correctTimes commits the corrections that the clock has found for the meeting's periods of doubt. It commits the
// pending batch first if there are any.
func (a *MeetingActor) correctTimes() {
	var corrections []meeting.ClockCorrected
	for _, period := range a.currentState().ClockPeriods {
		if by, ok := a.options.Clock.Correction(period); ok {
			corrections = append(corrections, meeting.ClockCorrected{Period: period, Seconds: int64(by / time.Second)})
		}
	}

	if len(corrections) == 0 {
		return
	}

	a.commit()
	if err := a.addCorrectionsToBatch(corrections); err != nil {
		a.batch = pendingBatch{}
		slog.Error("cannot correct the times of a meeting", "owner", a.streamGroupName, "err", err)
	}

	a.commit()
}

func (a *MeetingActor) addCorrectionsToBatch(corrections []meeting.ClockCorrected) error {
	var events []meeting.Event
	now := a.options.Clock.Now().UTC().Truncate(time.Millisecond)
	for _, c := range corrections {
		events = append(events, meeting.Event{Stream: meeting.MeetingStream(), At: now, Body: c})
		for _, name := range slices.Sorted(maps.Keys(a.feedByStream)) {
			if n, _ := protocol.ParseStoredStream(name); c.Seconds != 0 && n.Kind != meeting.StreamMeeting && a.feedByStream[name].seq > 0 {
				events = append(events, meeting.Event{Stream: n.Stream, At: now, Body: c})
			}
		}
	}

	a.startBatch()
	if _, err := a.appendEvents("", "", events); err != nil || !slices.ContainsFunc(events, meeting.Event.ChangesTimes) {
		return err
	}

	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()

	state, err := a.replayLog(ctx, events)
	a.batch.state = state
	return err
}

// replayLog returns the state after all the meeting's stored events and then more, with corrected times.
func (a *MeetingActor) replayLog(ctx context.Context, more []meeting.Event) (meeting.State, error) {
	saved, err := a.options.Log.Load(ctx, a.streamGroupName, noSnapshots)
	if err != nil {
		return meeting.State{}, fmt.Errorf("load %s: %w", a.streamGroupName, err)
	}

	events, err := decodeEntries(saved.Entries)
	if err != nil {
		return meeting.State{}, err
	}

	state := replay(append(events, more...))
	state = accountListsOf(a.state).applyTo(state)
	return state, nil
}

// replay returns the state after a meeting's events, which must begin with the first.
func replay(events []meeting.Event) (s meeting.State) {
	for _, e := range meeting.CorrectTimes(events) {
		s = meeting.Apply(s, e)
	}
	return s
}

func decodeEntries(entries []LogEntry) (events []meeting.Event, err error) {
	events = make([]meeting.Event, len(entries))
	for i, e := range entries {
		if events[i], err = decodeEntry(e); err != nil {
			return nil, err
		}
	}
	return events, nil
}
