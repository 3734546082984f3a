package seating_test

import (
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
)

// In every shape, no seats overlap, and no seat is closer to the top of the layout than the chair's seat.
func TestSeatsDoNotOverlap(t *testing.T) {
	for _, shape := range seating.Shapes() {
		for seats := 1; seats <= shape.MaxSeatCount(); seats += 1 + seats/40 {
			r := seating.NewLayout(shape, seats)
			if len(r.Seats) != seats {
				t.Fatalf("%s with %d seats has %d", shape, seats, len(r.Seats))
			}

			for i, a := range r.Seats {
				if a.X < 0.5-1e-9 || a.Y < 0.5-1e-9 || a.X > r.Width-0.5+1e-9 || a.Y > r.Height-0.5+1e-9 || a.Y < r.Seats[0].Y-1e-9 {
					t.Fatalf("%s with %d seats: seat %d is at %v in %v x %v", shape, seats, i+1, a, r.Width, r.Height)
				}
				for j, b := range r.Seats[:i] {
					if max(math.Abs(a.X-b.X), math.Abs(a.Y-b.Y)) < 1-1e-9 {
						t.Fatalf("%s with %d seats: %d is at %v and %d at %v", shape, seats, i+1, a, j+1, b)
					}
				}
			}
		}
	}

	if r := seating.NewLayout("star", 5); len(r.Seats) != 0 {
		t.Errorf("a room that is not known has %v", r)
	}
}

// The second person sits on the chair's right, which is the layout's left, and the third on the other side.
func TestSeatOrderAlternatesSidesFromTheMiddle(t *testing.T) {
	for _, shape := range seating.Shapes() {
		r := seating.NewLayout(shape, 19)
		first := r.Seats[0]
		second := r.Seats[1]
		third := r.Seats[2]
		if math.Abs(first.X-r.Width/2) > 1e-9 || second.X >= first.X || third.X <= first.X || math.Abs(second.Y-third.Y) > 1e-9 {
			t.Errorf("%s: %v, %v, %v in a room %v wide", shape, first, second, third, r.Width)
		}
	}
}

var testPeople = []roster.PersonID{"an", "binh", "chi", "dung", "giang"}

func TestPlanInvariants(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		seats := rapid.IntRange(1, 7).Draw(rt, "seats")
		p := seating.New(seating.UShape, seats, rapid.SliceOfN(rapid.SampledFrom(append(testPeople, "")), 0, 9).Draw(rt, "people"))
		for range rapid.IntRange(0, 20).Draw(rt, "steps") {
			was := p
			before := fmt.Sprint(p)
			who := rapid.SampledFrom(testPeople).Draw(rt, "who")
			seat := rapid.IntRange(0, seats).Draw(rt, "seat")

			p = p.Assign(who, seat)
			if p.SeatOf(who) != seat ||
				(was.SeatOf(who) > 0 && seat > 0 && p.Occupant(was.SeatOf(who)) != was.Occupant(seat) && was.SeatOf(who) != seat) {
				rt.Fatalf("%s to %d: %v became %v", who, seat, was, p)
			}

			if !p.Assign(who, seat).Equal(p) || fmt.Sprint(was) != before {
				rt.Fatalf("given again, or the old plan was changed: %v", p)
			}
		}

		for i, who := range p.People {
			if (who != "" && p.SeatOf(who) != i+1) || len(p.People) > seats || p.Occupant(len(p.People)) == "" {
				rt.Fatalf("%s sits twice, or the plan is too long: %v", who, p)
			}
		}

		data, err := json.Marshal(p)
		var again seating.Plan
		if err != nil || json.Unmarshal(data, &again) != nil || !reflect.DeepEqual(p, again) {
			rt.Fatalf("%+v came back as %+v, %v", p, again, err)
		}
	})
}
