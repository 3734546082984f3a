package seating

import "math"

// Point is the centre of a seat, measured in seat widths from the top left of the room as seen from above. The head
// table is at the top.
type Point struct{ X, Y float64 }

// Layout holds the seat positions of a room, starting with seat 1. Any two seats are at least one unit apart
// horizontally or vertically. Seats drawn as 1×1 squares therefore never overlap, even if the layout is stretched.
type Layout struct {
	Width, Height float64
	Seats         []Point
}

// NewLayout computes the layout of a room with the given shape and number of seats.
//
// The chair sits in the middle of the head table. By custom, the second person sits on the chair's right, the third on
// the left, and so on outwards; the side tables, or the rows from the front, continue in the same way. With the head
// at the top, the chair's right is the layout's left.
func NewLayout(shape Shape, seats int) Layout {
	seats = min(max(seats, 0), shape.MaxSeatCount())
	if seats == 0 {
		return Layout{}
	}

	var at []Point
	switch shape {
	case UShape:
		at = uShapeSeatPositions(seats)
	case Round:
		at = circleSeatPositions(seats)
	case Rows:
		at = rowSeatPositions(seats, 3, 0)
	default:
		at = rowSeatPositions(seats, 9, 1)
	}

	return layoutFromPositions(at)
}

// offsetFromCentre returns the offset from the centre of the nth seat (0-based) in a row of the given length,
// alternating between the chair's right and left.
func offsetFromCentre(n, rowLength int) float64 {
	if rowLength%2 == 0 {
		n++
	}

	out := float64((n + 1) / 2)
	if rowLength%2 == 0 {
		out -= 0.5
	}
	if n%2 == 1 {
		return -out
	}

	return out
}

func uShapeSeatPositions(seats int) (positions []Point) {
	head := seats
	if seats > 3 {
		head = max(3, seats/4|1)
	}

	for n := range head {
		positions = append(positions, Point{offsetFromCentre(n, head), 0})
	}

	side := float64(head+1) / 2
	for n := range seats - head {
		positions = append(positions, Point{side * float64(n%2*2-1), float64(n/2 + 1)})
	}

	return positions
}

func circleSeatPositions(seats int) (positions []Point) {
	step := 2 * math.Pi / float64(seats)

	// Neighbouring seats are √2 apart. At any angle, they are therefore at least one unit apart horizontally or
	// vertically.
	radius := max(1, math.Sqrt2/2/math.Sin(step/2))
	if seats == 1 {
		radius = 1
	}

	for n := range seats {
		turn := float64((n+1)/2) * step
		if n%2 == 1 {
			turn = -turn
		}
		positions = append(positions, Point{radius * math.Sin(turn), -radius * math.Cos(turn)})
	}

	return positions
}

// rowSeatPositions lays out a head table and rows that face it, with a central aisle.
func rowSeatPositions(seats, headSeats int, aisleWidth float64) (positions []Point) {
	headSeats = min(headSeats, seats)
	for n := range headSeats {
		positions = append(positions, Point{offsetFromCentre(n, headSeats), 0})
	}

	rest := seats - headSeats
	row := max(6, int(math.Ceil(math.Sqrt(float64(rest))/2))*2)
	for n := range rest {
		x := offsetFromCentre(n%row, row)
		positions = append(positions, Point{x + math.Copysign(aisleWidth/2, x), 1.5 + float64(n/row)})
	}

	return positions
}

// layoutFromPositions shifts the points so that their bounding box starts at the origin. It returns a Layout with the
// shifted points and the size of that box.
func layoutFromPositions(positions []Point) Layout {
	left := math.Inf(1)
	top := math.Inf(1)
	right := math.Inf(-1)
	bottom := math.Inf(-1)
	for _, p := range positions {
		left, right = min(left, p.X), max(right, p.X)
		top, bottom = min(top, p.Y), max(bottom, p.Y)
	}

	for i := range positions {
		positions[i].X += 0.5 - left
		positions[i].Y += 0.5 - top
	}

	return Layout{Width: right - left + 1, Height: bottom - top + 1, Seats: positions}
}
