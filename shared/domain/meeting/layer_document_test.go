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
