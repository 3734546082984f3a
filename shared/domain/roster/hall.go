package roster

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/seating"
	"phonghop/shared/text"
)

// MaxHalls is the maximum number of halls in one room.
const MaxHalls = 30

// HallID identifies a hall: 1 to 64 characters from [A-Za-z0-9_-].
type HallID string

// Hall is one of the office's own meeting rooms.
type Hall struct {
	ID HallID `json:"id"`
	// Name has at most org.MaxText runes, and is unique by org.NameKey.
	Name string `json:"name,omitempty"`
	// Plan is the seat map. It has no shape if none was saved.
	Plan seating.Plan `json:"plan,omitzero"`
}

// SetHall is the command to add, change or remove a hall. The meetings in a removed hall keep its name.
type SetHall struct {
	ID   HallID `json:"id"`
	Name string `json:"name,omitempty"`
	// Plan replaces the seat map, unless it is nil. A plan without a shape deletes the map.
	Plan   *seating.Plan `json:"plan,omitempty"`
	Remove bool          `json:"remove,omitempty"`
}

func (SetHall) requiredRole() Role { return Secretary }

// HallSet is the event that adds or replaces a hall. An empty Name removes it.
type HallSet Hall

// Kind implements Event.
func (HallSet) Kind() string { return "hall.set" }

var _ = eventTypes.Declare(HallSet{})

// HallNamed returns the hall with a name, or the zero Hall.
func (s State) HallNamed(name string) Hall {
	for _, h := range s.Halls {
		if org.NameKey(h.Name) == org.NameKey(name) {
			return h
		}
	}
	return Hall{}
}

// SortedHalls returns the halls ordered by name.
func (s State) SortedHalls() []Hall {
	return slices.SortedStableFunc(maps.Values(s.Halls), func(a, b Hall) int {
		return text.Compare(a.Name, b.Name)
	})
}

func (c SetHall) decide(s State, _ Actor) ([]Event, error) {
	old, exists := s.Halls[c.ID]
	name, ok := text.CleanLine(c.Name, 1, org.MaxText)
	given := cmp.Or(c.Plan, &old.Plan)
	plan := seating.New(given.Shape, given.Seats, given.People)
	switch {
	case !text.ValidID(string(c.ID)):
		return nil, &Refusal{"invalid", "hall.id"}
	case c.Remove && exists:
		return []Event{HallSet{ID: c.ID}}, nil
	case c.Remove:
		return nil, nil
	case !ok || org.NameKey(name) == "":
		return nil, &Refusal{"invalid", "hall.name"}
	case cmp.Or(s.HallNamed(name).ID, c.ID) != c.ID:
		return nil, &Refusal{"id_already_used", "hall.name"}
	case plan.Shape != given.Shape || plan.Seats != given.Seats:
		return nil, &Refusal{"invalid", "hall.plan"}
	case slices.ContainsFunc(plan.People, func(id PersonID) bool { return id != "" && s.People[id].ID == "" && !s.RemovedPersonIDs[id] }):
		return nil, &Refusal{"not_found", "person"}
	case name == old.Name && plan.Equal(old.Plan):
		return nil, nil
	case !exists && len(s.Halls) >= MaxHalls:
		return nil, &Refusal{"too_many", "halls"}
	}

	return []Event{HallSet{ID: c.ID, Name: name, Plan: plan}}, nil
}

func (e HallSet) apply(s State) State {
	halls := map[HallID]Hall{}
	maps.Copy(halls, s.Halls)
	halls[e.ID] = Hall(e)

	if e.Name == "" {
		delete(halls, e.ID)
	}

	s.Halls = halls
	if len(halls) == 0 {
		s.Halls = nil // as after Restore
	}

	return s
}
