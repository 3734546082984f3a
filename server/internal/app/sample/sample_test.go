package sample

import (
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
)

func TestSampleOffice(t *testing.T) {
	s := servertest.New(t).Services()
	if _, err := addPeople(t.Context(), s); err != nil {
		t.Fatal(err)
	}
	if err := addOffice(t.Context(), s); err != nil {
		t.Fatal(err)
	}
	room := s.Registry.Roster().State()
	for body, want := range map[org.BodyID]string{
		official.CommitteeBody: "Phó Bí thư Thành ủy, Chủ tịch UBND thành phố Hải Lam",
		official.CouncilBody:   "Bí thư Thành ủy, Chủ tịch HĐND thành phố Hải Lam",
	} {
		b := room.Org.Bodies[body]
		if p := room.People[b.Members[0].Person]; p.FullPosition() != want || p.Honorific == "" || !room.Org.BelongsTo(p.ID, b.Unit, room.Day) {
			t.Errorf("the chairman of %s: %+v", body, p)
		}
	}
}
