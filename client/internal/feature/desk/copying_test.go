//go:build !js

package desk

import (
	"reflect"
	"testing"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/meeting"
)

// Copying a meeting submits a series of commands. They add the participants first, and then the agenda items that were
// not withdrawn.
func TestCopyMeetingSkipsWithdrawnItems(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 3)
	m.AddItem("2", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "2", To: meeting.Withdrawn, Reason: "trùng"})
	d := devicetest.New(t, m.View("van"), agendatest.CommandTime)
	c := NewMeetingService(d)
	d.SimulateSignIn()
	if n, ok := c.PreviewCopy("m"); !ok || !reflect.DeepEqual(n, CopySummary{PersonCount: 3, ItemCount: 1, DocumentCount: 1}) {
		t.Errorf("copyable: %+v", n)
	}
	if _, err := c.CopyMeeting("m", MeetingForm{Title: "Phiên sau"}, CopyOptions{OtherItems: true, OtherDocuments: true}); err != nil {
		t.Fatalf("refused: %q", err)
	}

	count := map[string]int{}
	for _, w := range d.TakeCommands() {
		count[w.Kind()]++
	}

	for _, want := range []struct {
		of meeting.Command
		n  int
	}{{meeting.Create{}, 1}, {meeting.SetParticipant{}, 3}, {meeting.AddItem{}, 1}, {meeting.AttachDocument{}, 1}} {
		if count[want.of.Kind()] != want.n {
			t.Errorf("%s: %d, want %d", want.of.Kind(), count[want.of.Kind()], want.n)
		}
	}
}
