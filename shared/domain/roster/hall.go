package roster

import (
	"maps"
	"slices"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/seating"
)

// MaxHalls is the maximum number of halls with a seat map in one room.
const MaxHalls = 30

// SetHall is the command to save the seat map of a hall. A plan without a shape deletes the map.
type SetHall struct {
	// Place is the hall's name, as it is entered for a meeting. Case is ignored.
	Place string       `json:"place"`
	Plan  seating.Plan `json:"plan,omitzero"`
}

func (SetHall) isCommand() {}

// HallSet is the event that saves or deletes the seat map of a hall.
type HallSet SetHall

// Kind implements Event.
func (HallSet) Kind() string { return "hall.set" }

// SeatMap returns the seat map of a hall, and whether it has one.
func (s State) SeatMap(place string) (seating.Plan, bool) {
	plan, ok := s.Halls[org.NameKey(place)]
	return plan, ok
}

func decideSetHall(s State, c SetHall) ([]Event, error) {
	old, exists := s.SeatMap(c.Place)
	plan, place := seating.New(c.Plan.Shape, c.Plan.Seats, c.Plan.People), org.NameKey(c.Place)
	switch {
	case place == "":
		return nil, &Refusal{"invalid", "hall.place"}
	case plan.Shape != c.Plan.Shape || plan.Seats != c.Plan.Seats:
		return nil, &Refusal{"invalid", "hall.plan"}
	case slices.ContainsFunc(plan.People, func(id PersonID) bool { return id != "" && s.People[id].ID == "" && !s.RemovedPersonIDs[id] }):
		return nil, &Refusal{"not_found", "person"}
	case plan.Equal(old):
		return nil, nil
	case !exists && len(s.Halls) >= MaxHalls:
		return nil, &Refusal{"too_many", "halls"}
	}
	return []Event{HallSet{place, plan}}, nil
}

func (s State) withHall(e HallSet) State {
	halls := map[string]seating.Plan{}
	maps.Copy(halls, s.Halls)
	if halls[e.Place] = e.Plan; e.Plan.Shape == seating.NoSeatingPlan {
		delete(halls, e.Place)
	}
	if s.Halls = halls; len(halls) == 0 {
		s.Halls = nil // as after Restore
	}
	return s
}
