package meeting_test

import (
	"os"
	"regexp"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/domain/meeting"
)

// In the meeting of newDraftMeeting, "alpha" is open and has a guest, and "beta" is restricted to the secretary, the vice
// chair and the member.
func TestWhoMayReadEachStream(t *testing.T) { // [S1]
	type people = []meeting.PersonID
	var (
		secretaries  = people{secretary, secondSecretary}
		officers     = append(people{chair, viceChair}, secretaries...)
		withoutGuest = append(people{member, delegate, meetingProjector}, officers...)
		ofAlpha      = append(people{invitedPerson}, withoutGuest...)
		ofBeta       = people{secretary, viceChair, member}
		everyone     = append(people{guest, roomProjector}, ofAlpha...)
		inSitting    = append(people{roomProjector}, ofAlpha...)
	)

	layer := func(item meeting.ItemID, document meeting.DocumentID) meeting.Stream {
		return meeting.InkStream(meeting.LayerID{Item: item, Document: document})
	}
	_, states := statesByPhase(t)
	tested := map[meeting.StreamKind]bool{}
	for _, row := range []struct {
		stream                         meeting.Stream
		draft, published, open, closed people
	}{
		{meeting.MeetingStream(), secretaries, everyone, everyone, everyone},
		{meeting.ItemStream("alpha"), secretaries, ofAlpha, inSitting, withoutGuest},
		{meeting.ItemStream("beta"), people{secretary}, ofBeta, ofBeta, ofBeta},
		{layer("alpha", "report"), secretaries, ofAlpha, inSitting, withoutGuest},
		{layer("beta", "report"), people{secretary}, ofBeta, ofBeta, ofBeta},
		{meeting.SecretariatStream(""), nil, secretaries, secretaries, secretaries},
		{meeting.SecretariatStream("alpha"), secretaries, secretaries, secretaries, secretaries},
		{meeting.SecretariatStream("beta"), people{secretary}, people{secretary}, people{secretary}, people{secretary}},
		{meeting.AbsenceStream(), nil, officers, officers, officers},
		{meeting.ScriptStream("alpha"), secretaries, officers, officers, officers},
		{meeting.ScriptStream("beta"), people{secretary}, ofBeta[:2], ofBeta[:2], ofBeta[:2]},
		{meeting.InboxStream(member), nil, people{member}, people{member}, people{member}},
		{meeting.InboxStream(guest), nil, people{guest}, people{guest}, people{guest}},
		// Nobody may read these.
		{stream: meeting.SealedStream("alpha")},
		{stream: meeting.SealedStream("beta")},
		{stream: meeting.InboxStream(meetingProjector)},
		{stream: meeting.InboxStream(roomProjector)},
		{stream: meeting.InboxStream(outsider)},
		{stream: meeting.ItemStream("missing")},
		{stream: meeting.ItemStream("")},
		{stream: meeting.SecretariatStream("missing")},
		{stream: meeting.ScriptStream("missing")},
		{stream: layer("alpha", "missing")},
		{stream: meeting.Stream{}},
		{stream: meeting.Stream{Kind: "unknown", Item: "alpha"}},
		{stream: meeting.Stream{Kind: meeting.StreamMeeting, Item: "beta"}},
	} {
		tested[row.stream.Kind] = true
		for phase, readers := range map[string]people{
			"none":      nil,
			"draft":     row.draft,
			"published": row.published,
			"open":      row.open,
			"closed":    row.closed,
		} {
			for _, who := range allPeople {
				if got := states[phase].MayRead(who, row.stream); got != slices.Contains(readers, who) {
					t.Errorf("%s: %s may read %v = %t", phase, who, row.stream, got)
				}
			}
		}
	}

	for _, kind := range declaredStreamKinds(t) {
		if !tested[kind] {
			t.Errorf("add a row for the stream kind %q", kind)
		}
	}
}

func declaredStreamKinds(t *testing.T) (kinds []meeting.StreamKind) {
	source, err := os.ReadFile("streams.go")
	for _, m := range regexp.MustCompile(`StreamKind = "(\w+)"`).FindAllSubmatch(source, -1) {
		kinds = append(kinds, meeting.StreamKind(m[1]))
	}
	if len(kinds) == 0 {
		t.Fatal("found no stream kind:", err)
	}
	return kinds
}

// Without and Restore change the part of one stream, and no other.
func TestEveryStreamCanBeDroppedAndRestored(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, chair, addStroke("alpha", "s"))
	w.mustDo(t, secretary, meeting.TakeNote{Item: "alpha", Note: "n", Text: "Ghi chép"})
	w.mustDo(t, secretary, meeting.SetScript{Item: "alpha", Text: "Lời dẫn"})

	written := map[meeting.Stream]bool{}
	for _, e := range w.events {
		written[e.Stream] = true
	}

	for stream, body := range map[meeting.Stream]meeting.Body{
		meeting.SealedStream("alpha"): meeting.BallotSealed{Vote: "v", Person: member},
		meeting.AbsenceStream():       meeting.AbsenceExplained{Person: member, Reason: "Ốm"},
		meeting.InboxStream(member):   meeting.AbsenceExplained{Person: member, Reason: "Ốm"},
	} {
		w.state = meeting.Apply(w.state, meeting.Event{Stream: stream, Body: body})
		written[stream] = true
	}

	tested := map[meeting.StreamKind]bool{}
	for stream := range written {
		tested[stream.Kind] = true
		snapshot := snapshotOf(t, w.state, stream)
		dropped := w.state.Without(stream)

		restored, err := dropped.Restore(stream, []byte(snapshot))
		if err != nil ||
			snapshotOf(t, dropped, stream) != snapshotOf(t, meeting.State{}, stream) ||
			snapshot == snapshotOf(t, dropped, stream) {
			t.Errorf("%v is not dropped, or not restored: %v", stream, err)
		}

		for other := range written {
			want := snapshotOf(t, w.state, other)
			if snapshotOf(t, restored, other) != want || (other != stream && snapshotOf(t, dropped, other) != want) {
				t.Errorf("dropping and restoring %v changes %v", stream, other)
			}
		}

		if same, err := w.state.Restore(stream, []byte("[1]")); err == nil || snapshotOf(t, same, stream) != snapshot {
			t.Errorf("%v takes a damaged snapshot", stream)
		}
	}

	if kinds := declaredStreamKinds(t); len(tested) != len(kinds) {
		t.Errorf("tested %v of %v", tested, kinds)
	}
}

func snapshotOf(t rapid.TB, s meeting.State, stream meeting.Stream) string {
	t.Helper()
	data, err := s.Snapshot(stream)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// generalStream returns the item's stream, or the meeting stream if item is "".
func generalStream(item meeting.ItemID) meeting.Stream {
	if item == "" {
		return meeting.MeetingStream()
	}
	return meeting.ItemStream(item)
}
