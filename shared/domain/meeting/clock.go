package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/attendance"

	"phonghop/shared/domain/official"
)

// These events record that the room's clock was in doubt, and what its error turned out to be (SPEC [E15]). The server
// writes them without a command. Stored events never change: CorrectTimes derives the true times when the log is read.
type (
	// ClockDoubted goes to the meeting stream. The times of the events after it, in all streams, belong to the period
	// of doubt that began at Since. That lasts until the period's ClockCorrected or the next ClockDoubted.
	ClockDoubted struct {
		Period string    `json:"period"`
		Since  time.Time `json:"since"`
	}
	// ClockCorrected gives the seconds to add to the times of a period. It goes to the meeting stream and, unless Seconds
	// is 0, to the meeting's other streams. A state that was built by Apply must then be replaced by a snapshot.
	ClockCorrected struct {
		Period  string `json:"period"`
		Seconds int64  `json:"seconds,omitempty"`
	}
)

// Kind implements Body.
func (ClockDoubted) Kind() string   { return "clock.doubted" }
func (ClockCorrected) Kind() string { return "clock.corrected" }

// ChangesTimes reports whether the event changes the times of earlier events.
func (e Event) ChangesTimes() bool {
	b, ok := e.Body.(ClockCorrected)
	return ok && b.Seconds != 0
}

// OpenClockPeriod returns the period of doubt that the next event would belong to, or "".
func (s State) OpenClockPeriod() string {
	if n := len(s.ClockPeriods); n > 0 {
		return s.ClockPeriods[n-1]
	}
	return ""
}

var _ = declareEvents(StreamMeeting, State.applyClockEvent, ClockDoubted{}, ClockCorrected{})

func (s State) applyClockEvent(e Event) State {
	switch b := e.Body.(type) {
	case ClockDoubted:
		s.ClockPeriods = append(slices.Clip(s.ClockPeriods), b.Period)
	case ClockCorrected:
		s.ClockPeriods = slices.DeleteFunc(slices.Clone(s.ClockPeriods), func(p string) bool { return p == b.Period })
		if len(s.ClockPeriods) == 0 {
			s.ClockPeriods = nil // as after decoding
		}
	}

	return s
}

// CorrectTimes returns the events with their true times. It takes a meeting's log from its start, in log order; streams
// other than the meeting's and the items' may be left out. It does not modify events, and must not be given its own result.
func CorrectTimes(events []Event) []Event {
	correctionByPeriod := map[string]time.Duration{}
	for _, e := range events {
		if b, ok := e.Body.(ClockCorrected); ok && b.Seconds != 0 {
			correctionByPeriod[b.Period] = time.Duration(b.Seconds) * time.Second
		}
	}

	if len(correctionByPeriod) == 0 {
		return events
	}

	out := slices.Clone(events)
	var open ClockDoubted
	var s State
	for i, e := range events {
		switch b := e.Body.(type) {
		case ClockDoubted:
			open = b
		case ClockCorrected:
			if b.Period == open.Period {
				open = ClockDoubted{}
			}
			continue // it has the time at which the error was known
		}

		if by := correctionByPeriod[open.Period]; by != 0 {
			out[i].At = e.At.Add(by)
			out[i].Body = s.shiftBody(e, func(t time.Time) time.Time {
				if t.Before(open.Since) { // zero, or from before the doubt
					return t
				}
				return t.Add(by)
			})
		}

		if e.Stream.Kind == StreamItem {
			s = Apply(s, e) // for the plans of votes
		}
	}

	return out
}

// shiftBody returns the event's body with shift applied to the times that were read from the room's clock. Dates that a
// person chose or was told, such as the deadline of a written poll, stay as they are.
func (s State) shiftBody(e Event, shift func(time.Time) time.Time) Body {
	isCountdown := func(id VoteID) bool {
		v, _ := s.Contents[e.Item].FindVote(id)
		return !v.Plan.InAdvance
	}
	switch b := e.Body.(type) {
	case VoteOpened:
		if isCountdown(b.Vote) {
			b.Deadline = shift(b.Deadline)
		}
		return b
	case VoteExtended:
		if isCountdown(b.Vote) {
			b.Until = shift(b.Until)
		}
		return b
	case SittingPaused:
		b.Until = shift(b.Until)
		return b
	case NoteTaken:
		b.At = shift(b.At)
		return b
	case NotePlaced:
		b.At = shift(b.At)
		return b
	case SittingStarted:
		b.At = shift(b.At)
		return b
	case SittingRecorded:
		b.Started = shift(b.Started)
		b.Ended = shift(b.Ended)
		b.Handovers = slices.Clone(b.Handovers)
		for i, at := range b.Handovers {
			b.Handovers[i] = shift(at)
		}
		return b
	case official.VersionApproved:
		b.OnPaper.At = shift(b.OnPaper.At)
		return b
	case ConsultationSent:
		b.OnPaper.At = shift(b.OnPaper.At)
		return b
	case EntryMade:
		b.Source.At = shift(b.Source.At)
		return b
	case VoteDated:
		b.At = shift(b.At)
		return b
	case AnswerRecorded:
		b.Answer.At = shift(b.Answer.At)
		return b
	case AttendanceCorrected:
		b.Spans = slices.Clone(b.Spans)
		for i, span := range b.Spans {
			b.Spans[i] = attendance.Span{From: shift(span.From), To: shift(span.To)}
		}
		return b
	}

	return e.Body
}

// isPastDeadline reports whether the time of an open vote has run out. The deadline of a written poll is a date, so it
// does not pass while the clock is in doubt.
func (d *decision) isPastDeadline(v Voting) bool {
	if v.Plan.InAdvance && d.actor.IsClockInDoubt {
		return false
	}
	return !v.Deadline.IsZero() && !d.now.Before(v.Deadline)
}

// earliestNow returns the time against which a date is judged to have passed. In doubt, none has.
func (d *decision) earliestNow() time.Time {
	if d.actor.IsClockInDoubt {
		return time.Time{}
	}
	return d.now
}

// acceptsAnswers is State.AcceptsAnswers for the time of the decision.
func (d *decision) acceptsAnswers() bool {
	v := d.state.firstQuestion()
	return v.State == AcceptingBallots && !d.isPastDeadline(v)
}
