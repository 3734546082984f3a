//go:build !js

package desk

import (
	"testing"

	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func TestCheckInCountsAsAttending(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	before := buildEditorView(m.View("van"), "m", nil, agendatest.CommandTime).InvitationResponses
	m.MustExecute("ngan", meeting.RecordPresence{As: attendance.Present})
	m.MustExecute("ngan", meeting.RecordPresence{As: attendance.Left})

	after := buildEditorView(m.View("van"), "m", nil, agendatest.CommandTime).InvitationResponses
	if after.UnansweredCount != before.UnansweredCount-1 || after.AttendingCount != before.AttendingCount+1 {
		t.Errorf("%+v became %+v", before, after)
	}
}
