package roster_test

import (
	"testing"

	"phonghop/shared/domain/roster"
)

func TestRemovedPersonIDIsRefusedInCommandsButAllowedInReplay(t *testing.T) {
	owner := roster.Actor{IsOwner: true}
	p := roster.Person{ID: "an", Kind: roster.KindPerson, Name: "An"}
	before := roster.Apply(roster.State{}, roster.PersonSet{Person: p})

	removed := roster.Apply(before, roster.PersonRemoved{Person: p.ID})
	if _, err := roster.Decide(removed, owner, roster.SetPerson{Person: p}); err == nil {
		t.Error("the id is given again")
	}
	if _, err := roster.Decide(removed, owner, roster.SetPerson{Person: p, Returning: true}); err != nil {
		t.Errorf("the same person cannot return: %v", err)
	}

	reused := roster.Apply(removed, roster.PersonSet{Person: p}) // the person has returned
	p.Name = "Bình"
	if events, err := roster.Decide(reused, owner, roster.SetPerson{Person: p}); err != nil || len(events) == 0 {
		t.Errorf("the present holder of a reused id cannot be edited: %v", err)
	}
	if before.RemovedPersonIDs[p.ID] || !removed.RemovedPersonIDs[p.ID] || reused.RemovedPersonIDs[p.ID] {
		t.Errorf("removed: %v, %v, %v", before.RemovedPersonIDs, removed.RemovedPersonIDs, reused.RemovedPersonIDs)
	}
}
