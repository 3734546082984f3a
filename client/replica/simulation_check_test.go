package replica_test

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// checkStreamState checks that a device's state of a stream equals the state that the server had at the device's
// sequence number. [R3]
func (sim *simulation) checkStreamState(d *device, stream string) {
	at, ok := d.replica.Position(stream)
	if !ok {
		return
	}

	name, _ := protocol.ParseStream(stream)
	held := must(d.replica.Roster().Snapshot())
	if name.Meeting != "" {
		s, _ := d.replica.ConfirmedMeeting(name.Meeting)
		held = must(s.Snapshot(name.Stream))
	}

	want := sim.server.stateByPosition[stateKey(at.Epoch, stream, at.Seq)]
	if name.HasLimitedReaders() && at.Seq == 0 {
		want = "{}" // nothing was written yet
	}
	if string(held) != want {
		sim.failf("%s: %s at %d\ngot  %s\nwant %s", d.name, stream, at.Seq, held, want)
	}
}

// checkDoneCommandIsVisible checks that a command is reported as done only once the device shows its events. [C9]
func (sim *simulation) checkDoneCommandIsVisible(d *device, command string) {
	for _, want := range sim.server.resultsByCommandID[d.name+"/"+command].positions {
		status, _ := d.replica.Status(want.Stream)
		at, _ := d.replica.Position(want.Stream)
		if status == replica.Subscribing || (status == replica.Live && at.Epoch == sim.server.epoch && at.Seq < want.Seq) {
			sim.failf("%s: %s is done, but %s is at %d of %d", d.name, command, want.Stream, at.Seq, want.Seq)
		}
	}
}

func (sim *simulation) check() {
	for who, all := range sim.server.decisionOrder {
		if !slices.IsSortedFunc(all, func(a, b string) int { return cmp.Or(len(a)-len(b), strings.Compare(a, b)) }) {
			sim.failf("%s: commands were overtaken: %v", who, all) // [C9]
		}
	}

	for _, d := range sim.devices {
		if n := d.replica.PendingCount(); n > 0 {
			sim.failf("%s: %d commands wait: %+v", d.name, n, d.replica.PendingCommands())
		}

		for id := range d.submittedCommands {
			n := sim.server.applyCountByCommandID[id]
			done := n == 1 || sim.server.noOpCommands[id] || sim.server.rolledBackCommands[id]
			if d.commandOutcomes[id] == "" ||
				n > 1 ||
				(n > 0 && d.commandOutcomes[id] != "done") ||
				(d.commandOutcomes[id] == "done" && !done) {
				sim.failf("%s: %s applied %d times, answered %q", d.name, id, n, d.commandOutcomes[id])
			}
		}

		if got, want := toJSON(d.replica.Roster()), toJSON(sim.server.roster); got != want {
			sim.failf("%s: roster\ngot  %s\nwant %s", d.name, got, want)
		}

		for _, id := range simulatedMeetingIDs {
			sim.checkMeeting(d, id)
		}
	}
}

func (sim *simulation) checkMeeting(d *device, id string) {
	truth := sim.server.state(id)
	confirmed, _ := d.replica.ConfirmedMeeting(id)
	predicted, _ := d.replica.Meeting(id)
	if !truth.MaySeeMeeting(d.person) {
		truth = meeting.State{}
	}

	for item := range truth.Contents {
		if !truth.MaySeeItem(d.person, item) {
			truth = truth.Without(meeting.ItemStream(item)).Without(meeting.SealedStream(item))
		}
	}

	for item := range truth.Secretariat {
		if !truth.MayRead(d.person, meeting.SecretariatStream(item)) {
			truth = truth.Without(meeting.SecretariatStream(item))
		}
	}

	for who := range truth.Inboxes {
		if !truth.MayRead(d.person, meeting.InboxStream(who)) {
			truth = truth.Without(meeting.InboxStream(who))
		}
	}

	if got, want := stateFingerprint(confirmed), stateFingerprint(truth); got != want {
		sim.failf("%s(%s): %s\ngot  %s\nwant %s", d.name, d.person, id, got, want)
	}
	if got, want := stateFingerprint(predicted), stateFingerprint(truth); got != want {
		sim.failf("%s(%s): prediction of %s\ngot  %s\nwant %s", d.name, d.person, id, got, want)
	}
}

func toJSON(v any) string {
	b, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return string(b)
}

func stateFingerprint(s meeting.State) string {
	if len(s.Contents) == 0 {
		s.Contents = nil
	}

	notes := ""
	for _, item := range append([]meeting.ItemID{""}, simulatedItemIDs...) {
		notes += toJSON(s.Secretariat[item])
	}

	for _, who := range simulatedPeople {
		notes += toJSON(s.Inboxes[who])
	}

	return toJSON(s) + toJSON(s.Contents) + notes
}
