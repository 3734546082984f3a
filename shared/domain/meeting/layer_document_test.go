package meeting_test

import (
	"testing"

	"phonghop/shared/domain/meeting"
)

func TestEarlierDraftIsWithheldOnceOneOfItsItemsIsRestricted(t *testing.T) { // [W7]
	w := newClosedMeeting(t)
	first := submitCommand(minutesRef, 1)
	first.Until = commentDeadline
	second := first
	second.File = fakeFile("2", 100)
	second.TextDigest = fakeHash("e")
	w.mustDoTrusted(t, secretary, first)
	w.mustDoTrusted(t, secretary, second)

	id := meeting.LayerID{Item: minutesRef.RouteItem(), Document: meeting.DocumentID(second.File.Hash)}
	expect := func(who meeting.PersonID, mayRead bool) {
		t.Helper()
		_, isFound := w.state.FindOfficialFile(who, "", first.File.Hash)
		if d := w.state.DocumentOfLayer(who, id); isFound != mayRead || d.HasFile(first.File.Hash) != mayRead {
			t.Errorf("%s finds it: %t, and has the versions %+v", who, isFound, d.Versions)
		}
	}
	expect(delegate, true)
	expect(outsider, false)

	restrict := meeting.AudienceSet{ID: "alpha", Restricted: true, Audience: []meeting.PersonID{secretary}}
	w.state = meeting.Apply(w.state, meeting.Event{Stream: meeting.Stream{Kind: meeting.StreamMeeting}, At: w.now, Body: restrict})
	expect(delegate, false)
	expect(secretary, true)
}

func TestMemberGetsOnlyTheDraftsThatWereSentForComments(t *testing.T) { // [W7]
	w := newClosedMeeting(t)
	forChair := submitCommand(minutesRef, 1)
	forComments := forChair
	forComments.File = fakeFile("2", 100)
	forComments.TextDigest = fakeHash("e")
	forComments.Until = commentDeadline
	w.mustDoTrusted(t, secretary, forChair)
	w.mustDoTrusted(t, secretary, forComments)

	for who, versions := range map[meeting.PersonID]int{delegate: 1, secretary: 2} {
		id := meeting.LayerID{Item: minutesRef.RouteItem(), Document: meeting.DocumentID(forComments.File.Hash)}
		_, isFound := w.state.FindOfficialFile(who, "", forChair.File.Hash)
		if d := w.state.DocumentOfLayer(who, id); len(d.Versions) != versions || isFound != (versions == 2) {
			t.Errorf("%s finds the first draft: %t, and has the versions %+v", who, isFound, d.Versions)
		}
	}
}
