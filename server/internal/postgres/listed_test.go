package postgres_test

import (
	"testing"

	"phonghop/server/internal/room"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// A meeting is listed for the people whom both rooms have, until it is over.
func TestMeetingsAreListedElsewhere(t *testing.T) {
	i := install(t, "a", "b")
	a, b := i.register.Common("a"), i.register.Common("b")
	dbA, dbB := i.room("a"), i.room("b")
	i.must(i.happens(dbA, "a", roster.PersonSet{Person: lam}))
	i.must(i.happens(dbB, "b", roster.PersonSet{Person: dung}))
	_, _, err := b.Welcome(t.Context(), lam.ID)
	i.must(err)
	i.must(i.happens(dbB, "b", roster.PersonSet{Person: lam}))
	i.must(b.Present(t.Context(), "room-b", "Phòng b", "key"))
	for phase, want := range map[string]int{"published": 1, "closed": 0} {
		body := `{"id":"m","title":"Họp","phase":"` + phase + `","items":0,"people":{"lam":[],"dung":["chair"]}}`
		i.must(dbB.Log().Append(t.Context(), room.Batch{Owner: "meeting/m", Summary: &room.Summary{Meeting: "m", Body: []byte(body)}}))
		found, err := a.Elsewhere(t.Context())
		if err != nil || len(found) != want {
			t.Errorf("%s: %+v, %v", phase, found, err)
			continue
		}
		if want > 0 && (found[0].Room != protocol.OtherRoom{ID: "room-b", Name: "Phòng b", Port: 9102, Fingerprint: "key"} || len(found[0].People) != 1 || found[0].People[0] != "lam") {
			t.Errorf("%+v", found[0])
		}
	}
}
