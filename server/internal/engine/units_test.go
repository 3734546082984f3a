package engine_test

import (
	"testing"
	"testing/synctest"
	"time"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func TestShownPositionChangesOnTheDayOfATransfer(t *testing.T) { // [U2]
	for name, isServerOff := range map[string]bool{"server keeps running": false, "the server was off": true} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				const day = 24 * time.Hour
				do := func(c roster.Command) {
					if err := fx.registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, c); err != nil {
						t.Fatal(err)
					}
				}

				do(roster.SetPerson{Person: roster.Person{ID: "new", Name: "Vũ Thị Chi"}})
				do(roster.ChangeOrg{Change: org.Change{Units: []org.Unit{{ID: "u", Name: "Văn phòng"}}, Positions: []org.Position{
					{Person: "new", Unit: "u", Title: "Chuyên viên", Period: org.Period{Until: org.DateOf(time.Now())}},
					{Person: "new", Unit: "u", Title: "Chánh Văn phòng", Period: org.Period{From: org.DateOf(time.Now().Add(day))}}}}})
				assertEqual(t, "title before", fx.registry.Roster().State().People["new"].Position, "Chuyên viên")
				if isServerOff {
					fx.registry.Close()
				}

				time.Sleep(day)
				if isServerOff {
					fx.open()
				}

				synctest.Wait()
				assertEqual(t, "title after", fx.registry.Roster().State().People["new"].Position, "Chánh Văn phòng")
			})
		})
	}
}
