package replica_test

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/replica"
)

// checkStreamState checks that a device's state of a stream equals the server's at the same sequence number. [R3]
func (w *simulation) checkStreamState(d *device, stream string) {
	at, ok := d.replica.Position(stream)
	if !ok {
		return
	}
	name, _ := protocol.ParseStream(stream)
	held := must(d.replica.Roster().Snapshot())
	if name.Meeting != "" {
		s, _ := d.replica.Confirmed(name.Meeting)
		held = must(s.Snapshot())
		if name.Person != "" {
			held = must(s.InboxSnapshot(meeting.PersonID(name.Person)))
		} else if name.Absence {
			held = must(s.AbsenceSnapshot())
		} else if name.Desk {
			held = must(s.SecretariatSnapshot(meeting.ItemID(name.Item)))
		} else if name.Item != "" {
			held = must(s.ItemSnapshot(meeting.ItemID(name.Item)))
		}
	}
	want := w.server.folded[stateKey(at.Epoch, stream, at.Seq)]
	if (name.Desk || name.Absence || name.Person != "") && at.Seq == 0 {
		want = "{}" // nothing was written yet
	}
	if string(held) != want {
		w.failf("%s: %s at %d\ngot  %s\nwant %s", d.name, stream, at.Seq, held, want)
	}
}

// checkCaughtUp checks that a command is reported as done only once the device shows its events. [C9]
func (w *simulation) checkCaughtUp(d *device, command string) {
	for _, want := range w.server.receipts[d.name+"/"+command].positions {
		status, _ := d.replica.Status(want.Stream)
		at, _ := d.replica.Position(want.Stream)
		if status == replica.Subscribing || status == replica.Live && at.Epoch == w.server.epoch && at.Seq < want.Seq {
			w.failf("%s: %s is done, but %s is at %d of %d", d.name, command, want.Stream, at.Seq, want.Seq)
		}
	}
}

func (w *simulation) check() {
	for who, all := range w.server.turns {
		if !slices.IsSortedFunc(all, func(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) }) {
			w.failf("%s: commands were overtaken: %v", who, all) // [C9]
		}
	}
	for _, d := range w.devices {
		if n := d.replica.PendingCount(); n > 0 {
			w.failf("%s: %d commands wait: %+v", d.name, n, d.replica.Pending())
		}
		for id := range d.asked {
			n := w.server.applied[id]
			done := n == 1 || w.server.empty[id] || w.server.undone[id]
			if d.answers[id] == "" || n > 1 || n > 0 && d.answers[id] != "done" || d.answers[id] == "done" && !done {
				w.failf("%s: %s applied %d times, answered %q", d.name, id, n, d.answers[id])
			}
		}
		if got, want := toJSON(d.replica.Roster()), toJSON(w.server.roster); got != want {
			w.failf("%s: roster\ngot  %s\nwant %s", d.name, got, want)
		}
		for _, id := range meetings {
			w.checkMeeting(d, id)
		}
	}
}

func (w *simulation) checkMeeting(d *device, id string) {
	truth := w.server.state(id)
	confirmed, _ := d.replica.Confirmed(id)
	predicted, _ := d.replica.Meeting(id)
	if !truth.MaySeeMeeting(d.person) {
		truth = meeting.State{}
	}
	for item := range truth.Contents {
		if !truth.MaySee(d.person, item) {
			truth = truth.EvictItem(item)
		}
	}
	for item := range truth.Secretariat {
		if !truth.MaySeeSecretariat(d.person, item) {
			truth = truth.EvictSecretariat(item)
		}
	}
	for who := range truth.Inboxes {
		if !truth.MaySeeInbox(d.person, who) {
			truth = truth.EvictInbox(who)
		}
	}
	if got, want := fingerprint(confirmed), fingerprint(truth); got != want {
		w.failf("%s(%s): %s\ngot  %s\nwant %s", d.name, d.person, id, got, want)
	}
	if got, want := fingerprint(predicted), fingerprint(truth); got != want {
		w.failf("%s(%s): prediction of %s\ngot  %s\nwant %s", d.name, d.person, id, got, want)
	}
}

func toJSON(v any) string {
	b, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return string(b)
}

func fingerprint(s meeting.State) string {
	if len(s.Contents) == 0 {
		s.Contents = nil
	}
	notes := ""
	for _, item := range append([]meeting.ItemID{""}, items...) {
		notes += toJSON(s.Secretariat[item])
	}
	for _, who := range people {
		notes += toJSON(s.Inboxes[who])
	}
	return toJSON(s) + toJSON(s.Contents) + notes
}
