package annotate

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// linePath is the geometry of a line, a polygon or a stroke of ink.
type linePath struct {
	points  []vec // at least two
	width   float64
	endings [2]string // such as "OpenArrow"; "" or "None" for none
	closed  bool
	filled  bool // it has an interior colour
}

// arrowSize returns the length of an arrowhead. The PDF standard does not define this length, so each viewer chooses
// one.
func (l linePath) arrowSize() float64 { return 4 + 5*l.width }

// padding returns how far the drawing can extend beyond its points.
func (l linePath) padding() float64 { return l.arrowSize() + 2*l.width }

// drawingOperators returns the content stream operators that draw the path.
func (l linePath) drawingOperators() string {
	var out strings.Builder
	fmt.Fprintf(&out, "%.2f w 1 j 1 J ", l.width)

	path := slices.Clone(l.points)
	if l.closed {
		out.WriteString(l.closedPathOperators(path))
		return out.String()
	}

	last := len(path) - 1
	first, firstBack := l.lineEndingOperators(l.endings[0], path[0], path[1])
	final, finalBack := l.lineEndingOperators(l.endings[1], path[last], path[last-1])
	path[0], path[last] = firstBack, finalBack
	out.WriteString(pathOperators(path) + "S " + first + final)

	return out.String()
}

// vec is a position or direction in page points.
type vec struct{ x, y float64 }

func (s vec) addScaled(k float64, d vec) vec { return vec{s.x + k*d.x, s.y + k*d.y} }

func (s vec) rotated(degrees float64) vec {
	sin, cos := math.Sincos(degrees * math.Pi / 180)
	return vec{s.x*cos - s.y*sin, s.x*sin + s.y*cos}
}

// lineEndingOperators returns the PDF operators that draw a line ending, such as an arrowhead (ISO 32000-1, table
// 176). The second result tells where the line must stop, so that the line is not visible inside the ending.
func (l linePath) lineEndingOperators(endingName string, at, from vec) (drawn string, back vec) {
	long := math.Hypot(at.x-from.x, at.y-from.y)
	if long == 0 {
		return "", at
	}

	out := vec{(at.x - from.x) / long, (at.y - from.y) / long}
	size := l.arrowSize()

	arms := func(tip, towards vec) []vec {
		return []vec{tip.addScaled(size, towards.rotated(30)), tip, tip.addScaled(size, towards.rotated(-30))}
	}
	inwards := out.rotated(180)
	half := size / 2
	switch endingName {
	case "OpenArrow":
		return pathOperators(arms(at, inwards)) + "S ", at
	case "ROpenArrow":
		return pathOperators(arms(at, out)) + "S ", at
	case "ClosedArrow":
		return l.closedPathOperators(arms(at, inwards)), at.addScaled(min(size*math.Cos(math.Pi/6), long), inwards)
	case "RClosedArrow":
		return l.closedPathOperators(arms(at, out)), at
	case "Butt":
		return pathOperators([]vec{at.addScaled(half, out.rotated(90)), at.addScaled(half, out.rotated(-90))}) + "S ", at
	case "Slash":
		return pathOperators([]vec{at.addScaled(half, out.rotated(60)), at.addScaled(half, out.rotated(-120))}) + "S ", at
	case "Square":
		return l.closedPathOperators(regularPolygon(at, out.rotated(45), half*math.Sqrt2, 4)), at.addScaled(min(half, long), inwards)
	case "Diamond":
		return l.closedPathOperators(regularPolygon(at, out, half, 4)), at.addScaled(min(half, long), inwards)
	case "Circle":
		return l.closedPathOperators(regularPolygon(at, out, half, 24)), at.addScaled(min(half, long), inwards)
	}

	return "", at
}

// regularPolygon returns the corners of a regular polygon with the given centre (at) and radius.
func regularPolygon(at, first vec, radius float64, corners int) []vec {
	out := make([]vec, corners)
	for i := range out {
		out[i] = at.addScaled(radius, first.rotated(360*float64(i)/float64(corners)))
	}
	return out
}

// closedPathOperators returns the operators for a closed outline, filled if there is an interior colour.
func (l linePath) closedPathOperators(corners []vec) string {
	switch { // a width of 0 would draw the thinnest line, but for an annotation it means none (ISO 32000-1, 12.5.4)
	case l.width == 0 && l.filled:
		return pathOperators(corners) + "f "
	case l.width == 0:
		return ""
	case l.filled:
		return pathOperators(corners) + "b "
	}

	return pathOperators(corners) + "s "
}

func pathOperators(path []vec) string {
	var out strings.Builder
	for i, p := range path {
		fmt.Fprintf(&out, "%.2f %.2f %c ", p.x, p.y, "ml"[min(i, 1)])
	}
	return out.String()
}
