//go:build !js

package agenda

import (
	"testing"

	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func TestPersonWhoCameAndLeftIsNotAskedToReply(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("ngan", meeting.RecordPresence{As: attendance.Present})
	m.MustExecute("ngan", meeting.RecordPresence{As: attendance.Left})
	if NewMeetingContext(m.View("ngan"), "m", agendatest.CommandTime).invitation().NeedsAnswer() {
		t.Error("the device asks for a reply")
	}
}
