package replica_test

import (
	"encoding/json"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Notes that a restored server lacks are resubmitted exactly once, even across a restart.
func TestLostNotesAreResubmitted(t *testing.T) { // [R9]
	x := newTablet(t, newInkServer(t), "an")
	x.applyEffects(x.OpenMeeting("m1"))
	x.applyEffects(x.OpenNotes("m1"))
	x.connect()

	for _, id := range []string{"s1", "s2", "s3"} {
		x.addStroke(noteStream, id)
	}

	at, _ := x.Position(noteStream)
	saved := must(x.ExportMeeting("m1"))
	for name, c := range map[string]struct {
		before *protocol.Position
		want   int
	}{
		"nothing in common":     {nil, 3},
		"all of it is there":    {&at, 0},
		"the last one is not":   {&protocol.Position{Epoch: at.Epoch, Seq: at.Seq - 1}, 3},
		"after two more epochs": {&protocol.Position{Epoch: "e2", Seq: at.Seq}, 3},
		"it goes on as it was":  {nil, 0},
	} {
		y := newTablet(t, x.server, "an")
		if _, err := y.Import(saved); err != nil {
			t.Fatal(err)
		}

		begin := func(epoch string, before *protocol.Position) {
			y.HandleDisconnected()
			y.OpenNotes("m1")
			y.HandleConnected(midday)
			y.receive(protocol.Message{Type: protocol.TypeWelcome, Person: "an", Room: "r", Now: midday})

			y.receive(protocol.Message{
				Type:             protocol.TypeStream,
				Stream:           noteStream,
				Epoch:            epoch,
				Seq:              1,
				Snapshot:         json.RawMessage(`{"layers":[]}`),
				PreviousEpochEnd: before,
			})
		}

		epoch := "e3"
		if name == "it goes on as it was" {
			epoch = at.Epoch
		}

		begin(epoch, c.before)
		got := y.TakeCommandsToResubmit("m1", 1)
		state := must(y.ExportMeeting("m1"))

		y = newTablet(t, x.server, "an")
		if _, err := y.Import(state); err != nil {
			t.Fatal(err)
		}
		if len(y.TakeCommandsToResubmit("m1", 9)) > 0 {
			t.Errorf("%s: given before the server has told what it has", name)
		}

		begin(epoch, nil)
		got = append(got, y.TakeCommandsToResubmit("m1", 9)...)

		got = append(got, y.TakeCommandsToResubmit("m1", 9)...)
		if len(got) != c.want {
			t.Errorf("%s: %d wishes, want %d", name, len(got), c.want)
		}

		for i, c := range got {
			if add, ok := c.(meeting.AddStroke); !ok || add.Stroke.ID != []string{"s1", "s2", "s3"}[i] {
				t.Errorf("%s: %+v", name, c)
			}
		}
	}
}
