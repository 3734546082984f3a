package meeting

import (
	"slices"

	"phonghop/shared/domain/seating"
	"phonghop/shared/text"
)

// Seating commands. Only the meeting's secretaries may give them.
type (
	// ArrangeSeats sets the seating layout. People keep their seat numbers, unless ByPrecedence is true: then everyone
	// is seated again by rank. If Seats is 0, there is one seat per participant. An empty Shape removes the plan.
	// FromHall applies the saved seat map of the meeting's hall instead, and the other fields are ignored.
	ArrangeSeats struct {
		Shape        seating.Shape `json:"shape,omitempty"`
		Seats        int           `json:"seats,omitempty"`
		ByPrecedence bool          `json:"by_precedence,omitempty"`
		FromHall     bool          `json:"from_hall,omitempty"`
	}
	// AssignSeat assigns a seat to Person; seat 0 leaves Person without a seat. ExpectedOccupant is the person whom the
	// sender saw in the target seat. That person moves to Person's former seat. The command is refused if the seat now
	// has a different occupant.
	AssignSeat struct {
		Person           PersonID `json:"person"`
		Seat             int      `json:"seat,omitempty"`
		ExpectedOccupant PersonID `json:"expected_occupant,omitempty"`
	}
)

// Seating events in the meeting stream.
type (
	// SeatsArranged replaces the whole seating plan.
	SeatsArranged struct {
		seating.Plan
	}
	// SeatAssigned moves a person to a seat, or leaves the person without a seat. If the target seat is occupied, the
	// two people swap seats.
	SeatAssigned struct {
		Person PersonID `json:"person"`
		Seat   int      `json:"seat,omitempty"`
	}
)

// Kind implements Command.
func (ArrangeSeats) Kind() string { return "seats.arrange" }

// Kind implements Command.
func (AssignSeat) Kind() string { return "seat.assign" }

// Kind implements Body. The value is persisted and must never change.
func (SeatsArranged) Kind() string { return "seats.arranged" }

// Kind implements Body. The value is persisted and must never change.
func (SeatAssigned) Kind() string { return "seat.assigned" }

var (
	_ = declare(command[ArrangeSeats]{decide: (*decision).arrangeSeats, by: (*decision).requireSecretary})
	_ = declare(command[AssignSeat]{decide: (*decision).assignSeat, by: (*decision).requireSecretary})
)

// PeopleByPrecedence returns all participants except projectors in seating order: the presiding chair, the members,
// then everyone else, each group by precedence.
func (s State) PeopleByPrecedence() []PersonID {
	first := s.Presiding
	if !s.isSittingInProgress() || first == "" {
		first = s.defaultChair()
	}

	people := make([]Participant, 0, len(s.People))
	for _, p := range s.People {
		if !p.HasRole(Projector) {
			people = append(people, p)
		}
	}

	text.SortPeople(people, func(p Participant) (int, string, string) { return p.Order, p.Name, string(p.Person) })
	rank := func(p Participant) int {
		switch {
		case p.Person == first:
			return 0
		case p.Member:
			return 1
		}
		return 2
	}

	slices.SortStableFunc(people, func(a, b Participant) int { return rank(a) - rank(b) })
	out := make([]PersonID, len(people))
	for i, p := range people {
		out[i] = p.Person
	}

	return out
}

// PeopleInSeatOrder returns the participants in seat order, followed by those without a seat.
func (s State) PeopleInSeatOrder() []PersonID {
	out := slices.DeleteFunc(slices.Clone(s.Seating.People), func(who PersonID) bool { return who == "" })
	for _, who := range s.PeopleByPrecedence() {
		if s.Seating.SeatOf(who) == 0 {
			out = append(out, who)
		}
	}
	return out
}

// hallSeating returns the plan that the seat map of the meeting's hall gives. Participants keep their saved seats, and
// the others fill the free seats by precedence. ok is false if there is no seat map.
func (d *decision) hallSeating() (plan seating.Plan, ok bool) {
	hall := d.actor.Roster.Halls[d.withHall(d.state.Description).Hall].Plan
	participants := d.state.PeopleByPrecedence()
	unseated := slices.DeleteFunc(slices.Clone(participants), func(who PersonID) bool { return hall.SeatOf(who) > 0 })
	people := make([]PersonID, hall.Seats)
	for i := range people {
		if who := hall.Occupant(i + 1); slices.Contains(participants, who) {
			people[i] = who
		} else if len(unseated) > 0 {
			people[i] = unseated[0]
			unseated = unseated[1:]
		}
	}

	return seating.New(hall.Shape, hall.Seats, people), hall.Shape != seating.NoSeatingPlan
}

// moveSeats follows a change of venue before a sitting. The seat map of the new hall replaces the plan. Without one, a plan that has the
// shape and size of the old hall's map is removed.
func (d *decision) moveSeats(desc Description) {
	old := d.state
	if desc.Hall == old.Hall || old.Phase == Closed || old.isSittingInProgress() {
		return
	}

	moved := *d
	moved.state.Description = desc
	plan, hasMap := moved.hallSeating()
	oldMap := d.actor.Roster.Halls[old.Hall].Plan
	hasPlan := old.Seating.Shape != seating.NoSeatingPlan

	switch {
	case hasMap && (hasPlan || old.Phase != Draft):
		d.emit("", SeatsArranged{plan})
	case hasPlan && old.Seating.Shape == oldMap.Shape && old.Seating.Seats == oldMap.Seats:
		d.emit("", SeatsArranged{})
	}
}

func (d *decision) arrangeSeats(c ArrangeSeats) error {
	now := d.state.Seating
	people := now.People
	if c.FromHall {
		plan, ok := d.hallSeating()
		if !ok {
			return newRefusal(NotFound, "hall")
		}
		c = ArrangeSeats{Shape: plan.Shape, Seats: plan.Seats}
		people = plan.People
	}

	if c.Shape == seating.NoSeatingPlan {
		c.Seats = 0
	} else if c.Shape.MaxSeatCount() == 0 {
		return newRefusal(Invalid, "shape")
	}

	if c.ByPrecedence {
		people = d.state.PeopleByPrecedence()
	}
	if c.Seats == 0 && c.Shape != seating.NoSeatingPlan {
		c.Seats = max(1, len(d.state.PeopleByPrecedence()), len(people))
	}

	switch {
	case c.Seats < 0:
		return newRefusal(Invalid, "seats")
	case c.Seats > c.Shape.MaxSeatCount():
		return newRefusal(TooMany, "seats")
	}

	if next := seating.New(c.Shape, c.Seats, people); !next.Equal(now) {
		d.emit("", SeatsArranged{next})
	}

	return nil
}

func (d *decision) assignSeat(c AssignSeat) error {
	p, ok := d.state.People[c.Person]
	switch {
	case !ok:
		return newRefusal(NotFound, "person")
	case p.HasRole(Projector):
		return newRefusal(NotAllowed, "person")
	case d.state.Seating.SeatOf(c.Person) == c.Seat:
		return nil
	case c.Seat < 0 || c.Seat > d.state.Seating.Seats:
		return newRefusal(NotFound, "seat")
	case c.Seat > 0 && d.state.Seating.Occupant(c.Seat) != c.ExpectedOccupant:
		return newRefusal(IDAlreadyUsed, "seat")
	}

	d.emit("", SeatAssigned{c.Person, c.Seat})
	return nil
}

var _ = declareEvents(StreamMeeting, State.applySeatingEvent, SeatsArranged{}, SeatAssigned{})

func (s State) applySeatingEvent(e Event) State {
	switch b := e.Body.(type) {
	case SeatsArranged:
		people := slices.Clone(b.People)
		for i, who := range people {
			if p, ok := s.People[who]; !ok || p.HasRole(Projector) {
				people[i] = ""
			}
		}
		s.Seating = seating.New(b.Shape, b.Seats, people)
	case SeatAssigned:
		if p, ok := s.People[b.Person]; ok && !p.HasRole(Projector) {
			s.Seating = s.Seating.Assign(b.Person, b.Seat)
		}
	}

	return s
}
