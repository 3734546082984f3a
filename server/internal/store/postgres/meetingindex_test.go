package postgres_test

import (
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// A meeting in one room is listed in a second room for participants who belong to both rooms. The meeting is no longer
// listed after it ends.
func TestCrossRoomMeetingIndex(t *testing.T) {
	tc := newTestCluster(t, "a", "b")
	a := tc.registry.SharedDirectory("a")
	b := tc.registry.SharedDirectory("b")
	dbA, dbB := tc.openRoom("a"), tc.openRoom("b")
	tc.must(tc.appendRosterEvent(dbA, "a", roster.PersonSet{Person: personLam}))
	tc.must(tc.appendRosterEvent(dbB, "b", roster.PersonSet{Person: personDung}))
	_, _, err := b.AdmitGuest(t.Context(), personLam.ID)
	tc.must(err)
	tc.must(tc.appendRosterEvent(dbB, "b", roster.PersonSet{Person: personLam}))
	tc.must(b.PublishRoom(t.Context(), "room-b", "Phòng b", "key"))

	for phase, want := range map[string]int{"published": 1, "closed": 0} {
		replayed := engine.MeetingReplayer{ID: "m"}
		replayed.State.Phase = meeting.Phase(phase)
		replayed.State.People = map[meeting.PersonID]meeting.Participant{"lam": {}, "dung": {Roles: []meeting.Role{meeting.Chair}}}
		body, err := replayed.Summary()
		tc.must(err)
		tc.must(dbB.Log().Append(t.Context(), engine.LogWriteBatch{
			Owner:   "meeting/m",
			Summary: &engine.StoredMeetingSummary{MeetingID: "m", Body: body},
		}))

		found, err := a.RemoteMeetings(t.Context())
		if err != nil || len(found) != want {
			t.Errorf("%s: %+v, %v", phase, found, err)
			continue
		}

		if want > 0 &&
			(found[0].Room != protocol.OtherRoom{ID: "room-b", Name: "Phòng b", Port: 9102, Fingerprint: "key"} ||
				len(found[0].People) != 1 ||
				found[0].People[0] != "lam") {
			t.Errorf("%+v", found[0])
		}
	}
}
