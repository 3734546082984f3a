//go:build !js

package device

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestBackgroundMeetings(t *testing.T) {
	v := session.View{List: protocol.Meetings{Meetings: []protocol.MeetingSummary{
		{ID: "runs", Phase: "open"},
		{ID: "tomorrow", Phase: "published", Starts: agendatest.CommandTime.Add(20 * time.Hour)},
		{ID: "later", Phase: "published", Starts: agendatest.CommandTime.Add(15 * 24 * time.Hour)},
		{ID: "past", Phase: "published", Starts: agendatest.CommandTime.Add(-49 * time.Hour)},
		{ID: "draft", Phase: "draft", Starts: agendatest.CommandTime},
		{ID: "was closed", Phase: "closed"},
		{ID: "is closed", Phase: "closed"},
		{ID: "new minutes", Phase: "closed", OfficialAt: agendatest.CommandTime.Add(-time.Hour)},
		{ID: "old minutes", Phase: "closed", OfficialAt: agendatest.CommandTime.Add(-15 * 24 * time.Hour)},
	}}}

	held := map[string]meeting.Phase{"was closed": meeting.Open, "is closed": meeting.Closed}
	got := selectBackgroundMeetingIDs(v, held, agendatest.CommandTime)
	if !slices.Equal(got, []string{"runs", "was closed", "tomorrow", "new minutes"}) {
		t.Errorf("followed: %v", got)
	}

	for range 50 {
		v.List.Meetings = append(v.List.Meetings, protocol.MeetingSummary{ID: "x", Phase: "open"})
	}

	if got := selectBackgroundMeetingIDs(v, held, agendatest.CommandTime); len(got) != maxBackgroundMeetings {
		t.Errorf("%d meetings are subscribed", len(got))
	}
}
