// Package seating computes seat positions for common room shapes (Layout) and records who sits where (Plan). Seats are
// numbered from 1 by precedence, so the order of people is the order of seats in every shape. The package is pure.
package seating

import (
	"slices"

	"phonghop/shared/domain/org"
)

// Shape is the arrangement of a room's seats.
type Shape string

// Room shapes. None means that there is no seating plan.
const (
	NoSeatingPlan Shape = ""
	UShape        Shape = "u"     // a head table with a side table at each end
	Round         Shape = "round" // one round table
	Rows          Shape = "rows"  // a head table that faces rows of tables
	Hall          Shape = "hall"  // a long head table that faces rows with an aisle
)

// Shapes returns all shapes except None.
func Shapes() []Shape { return []Shape{UShape, Round, Rows, Hall} }

// MaxSeats is the maximum number of seats in any plan.
const MaxSeats = 2000

// MaxSeatCount returns the maximum number of seats for the shape, or 0 for an unknown shape.
func (s Shape) MaxSeatCount() int {
	return map[Shape]int{UShape: 200, Round: 60, Rows: 400, Hall: MaxSeats}[s]
}

// Plan assigns people to seats. It is immutable: methods return modified copies.
type Plan struct {
	Shape Shape `json:"shape,omitempty"`
	Seats int   `json:"seats,omitempty"`
	// People holds the occupant of each seat, from seat 1. Empty entries and seats beyond the end are free.
	People []org.PersonID `json:"people,omitempty"`
}

// New creates a plan that seats the people in order. Duplicates and people beyond the last seat are left out.
func New(shape Shape, seats int, people []org.PersonID) Plan {
	p := Plan{Shape: shape, Seats: min(max(seats, 0), shape.MaxSeatCount())}
	if p.Seats == 0 {
		return Plan{}
	}

	sits := make(map[org.PersonID]bool, len(people))
	for _, who := range people[:min(len(people), p.Seats)] {
		if sits[who] {
			who = ""
		}
		sits[who] = who != ""
		p.People = append(p.People, who)
	}

	return p.withoutTrailingFreeSeats()
}

// Occupant returns who sits on the seat, or "".
func (p Plan) Occupant(seat int) org.PersonID {
	if seat < 1 || seat > len(p.People) {
		return ""
	}
	return p.People[seat-1]
}

// SeatOf returns the person's seat number, or 0 if they have none.
func (p Plan) SeatOf(who org.PersonID) int {
	if who == "" {
		return 0
	}
	return slices.Index(p.People, who) + 1
}

// Assign returns a plan in which the person has the given seat. The previous occupant of that seat gets the person's
// former seat, or no seat if the person had none. Seat 0 removes the person from the plan.
func (p Plan) Assign(who org.PersonID, seat int) Plan {
	if who == "" || seat < 0 || seat > p.Seats || p.SeatOf(who) == seat {
		return p
	}

	people := make([]org.PersonID, p.Seats)
	copy(people, p.People)
	before := p.SeatOf(who)

	other := p.Occupant(seat)
	if before > 0 {
		people[before-1] = other
	}
	if seat > 0 {
		people[seat-1] = who
	}

	p.People = people
	return p.withoutTrailingFreeSeats()
}

// Equal reports whether plans p and q are equal.
func (p Plan) Equal(q Plan) bool {
	return p.Shape == q.Shape && p.Seats == q.Seats && slices.Equal(p.People, q.People)
}

// withoutTrailingFreeSeats removes the empty entries at the end of People, so that equal plans are always encoded
// identically.
func (p Plan) withoutTrailingFreeSeats() Plan {
	n := len(p.People)
	for n > 0 && p.People[n-1] == "" {
		n--
	}

	p.People = slices.Clip(p.People[:n])
	if n == 0 {
		p.People = nil
	}

	return p
}
