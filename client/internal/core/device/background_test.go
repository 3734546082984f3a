//go:build !js

package device

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda/agendatest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

func TestBackgroundMeetings(t *testing.T) {
	v := session.View{MeetingList: []protocol.MeetingSummary{
		{ID: "runs", Phase: "open"}, {ID: "tomorrow", Phase: "published", Starts: agendatest.Noon.Add(20 * time.Hour)},
		{ID: "later", Phase: "published", Starts: agendatest.Noon.Add(15 * 24 * time.Hour)}, {ID: "past", Phase: "published", Starts: agendatest.Noon.Add(-49 * time.Hour)}, {ID: "draft", Phase: "draft", Starts: agendatest.Noon},
		{ID: "was closed", Phase: "closed"}, {ID: "is closed", Phase: "closed"},
	}}
	held := map[string]meeting.Phase{"was closed": meeting.Open, "is closed": meeting.Closed}
	if got := backgroundMeetings(v, held, agendatest.Noon); !slices.Equal(got, []string{"runs", "was closed", "tomorrow"}) {
		t.Errorf("followed: %v", got)
	}
	for range 50 {
		v.MeetingList = append(v.MeetingList, protocol.MeetingSummary{ID: "x", Phase: "open"})
	}
	if got := backgroundMeetings(v, held, agendatest.Noon); len(got) != maxBackgroundMeetings {
		t.Errorf("%d meetings are subscribed", len(got))
	}
}
