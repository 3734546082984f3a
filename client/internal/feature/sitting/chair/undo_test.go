//go:build !js

package chair

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/meeting"
)

// A command that was queued offline may arrive after other users have changed the meeting. The chair's commands
// therefore include the state that the chair saw, so that the server can detect an outdated command.
func TestCommandsCarryPreconditions(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.AddItem("2", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	d := devicetest.New(t, m.View("tuong"), agendatest.CommandTime)
	c := New(d, nil, nil)
	c.SubmitWithUndo("m", meeting.SetItemState{Item: "2", To: meeting.Running})
	c.PerformStep("m", consoleView(m.View("tuong"), "m", agendatest.CommandTime).NextStep)
	c.HandOverChair("m", "ngan")
	c.SubmitForSitting("m", meeting.PauseSitting{Until: agendatest.CommandTime})
	c.SubmitForSitting("m", meeting.EndSitting{})
	c.SubmitForSitting("m", meeting.Close{})
	next := meeting.SetItemState{Item: "2", To: meeting.Running, ExpectedState: meeting.Waiting, ExpectedCurrent: "1"}

	want := []meeting.Command{next, next, meeting.PassChair{To: "ngan", ExpectedChair: "tuong"},
		meeting.PauseSitting{Until: agendatest.CommandTime, Sitting: 1}, meeting.EndSitting{Sitting: 1}, meeting.Close{Sitting: 1}}
	if diff := cmp.Diff(want, d.TakeCommands()); diff != "" {
		t.Error(diff)
	}
}
