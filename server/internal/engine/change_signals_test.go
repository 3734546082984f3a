package engine

import (
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestChangeSignals(t *testing.T) {
	entry := func(phase meeting.Phase, place string) meetingSummaryBody {
		return meetingSummaryBody{MeetingSummary: protocol.MeetingSummary{Phase: string(phase), Place: place}}
	}
	type signals struct{ schedule, closed, urgent bool }

	for _, c := range []struct {
		name              string
		previous, current meetingSummaryBody
		want              signals
	}{
		{"a draft is moved", entry(meeting.Draft, "A"), entry(meeting.Draft, "B"), signals{}},
		{"a published meeting is moved", entry(meeting.Published, "A"), entry(meeting.Published, "B"), signals{schedule: true}},
		{"a sitting opens", entry(meeting.Published, "A"), entry(meeting.Open, "A"), signals{}},
		{"a sitting pauses", entry(meeting.Open, "A"), entry(meeting.Paused, "A"), signals{urgent: true}},
		{"a meeting closes", entry(meeting.Open, "A"), entry(meeting.Closed, "A"), signals{closed: true, urgent: true}},
		{"a closed meeting changes", entry(meeting.Closed, "A"), entry(meeting.Closed, "A"), signals{closed: true}},
	} {
		s := newChangeSignals()
		s.entryChanged(c.previous, c.current)

		got := signals{len(s.ScheduleChanged()) > 0, len(s.ClosedMeetingChanged()) > 0, s.UrgentChangeCount() > 0}
		if got != c.want || len(s.SummaryChanged()) != 1 {
			t.Errorf("%s: got %+v and %d general signals, want %+v and 1", c.name, got, len(s.SummaryChanged()), c.want)
		}
	}
}
