package ink

import "math"

// DrawTolerance is the maximum error, in points, when a curve is drawn as straight segments. It equals a seventh of a
// pixel at 400 % zoom.
const DrawTolerance = 0.03

// Vertex is a point (X, Y) on a line. R is half the line's width at that point. The unit is 1/72 inch.
type Vertex struct{ X, Y, R float64 }

// Path is a polyline with round caps and joins, or a filled area. A path with one vertex is a dot.
type Path struct {
	Vertices []Vertex
	Closed   bool // the last vertex joins the first
	Filled   bool // an area; widths are ignored
}

// Paths returns the stroke's geometry as polylines within tolerance of the curve. It returns nothing for a note, which
// is drawn as text, or for an invalid stroke.
func (s Stroke) Paths(tolerance float64) []Path {
	points, pressure, err := unpack(s.Ink)
	if err != nil || !s.Tool.acceptsPointCount(len(points)) {
		return nil
	}

	r := s.Thickness() / 2
	if s.Tool.IsCurved() {
		return []Path{{Vertices: toVertices(splineToPolyline(points, tolerance), r, pressure)}}
	}

	a, b := points[0], points[min(1, len(points)-1)]
	switch s.Tool {
	case TextHighlight:
		out := make([]Path, 0, len(points)/2)
		for i := 0; i+1 < len(points); i += 2 {
			p := rectanglePath(points[i], points[i+1], 0)
			p.Filled = true
			out = append(out, p)
		}
		return out
	case Line:
		return []Path{{Vertices: []Vertex{{a.X, a.Y, r}, {b.X, b.Y, r}}}}
	case Arrow:
		return arrowPaths(a, b, r)
	case Rect:
		return []Path{rectanglePath(a, b, r)}
	case Ellipse:
		return []Path{ellipsePath(a, b, r, tolerance)}
	}

	return nil
}

// SmoothPolyline returns a polyline that follows the smooth curve through the given pen points, with an error of at
// most tolerance.
func SmoothPolyline(points []Point, tolerance float64) []Point {
	if len(points) == 0 {
		return nil
	}
	return splineToPolyline(points, tolerance)
}

// CurveBetween returns the part of a pen or highlighter stroke that leads from points[from] to points[to], within tolerance.
// The result is final once points[to+1] is known. It is used to draw a stroke that has no Ink yet.
func (s Stroke) CurveBetween(points []Point, from, to int, tolerance float64) Path {
	line := []Point{points[from]}
	for i := from; i < to; i++ {
		line = appendCurveSegment(line, points, i, tolerance)
	}
	return Path{Vertices: toVertices(line, s.Thickness()/2, points[to].Pressure > 0)}
}

func splineToPolyline(points []Point, tolerance float64) []Point {
	out, _ := flattenSpline(points, tolerance)
	return out
}

// toVertices converts points to vertices by giving each point a radius. If usePressure is true, the radius varies from
// 0.4 to 1.6 times the given radius, depending on pen pressure. Otherwise it is constant.
func toVertices(line []Point, radius float64, usePressure bool) []Vertex {
	out := make([]Vertex, 0, len(line))
	for i, p := range line {
		v := Vertex{p.X, p.Y, radius}
		if usePressure {
			v.R = radius * (0.4 + 1.2*p.Pressure)
		}
		if i > 0 && v.X == out[len(out)-1].X && v.Y == out[len(out)-1].Y {
			out[len(out)-1].R = max(out[len(out)-1].R, v.R) // the pen did not move
			continue
		}
		out = append(out, v)
	}

	return out
}

func rectanglePath(a, b Point, r float64) Path {
	x0, x1 := min(a.X, b.X), max(a.X, b.X)
	y0, y1 := min(a.Y, b.Y), max(a.Y, b.Y)
	return Path{Closed: true, Vertices: []Vertex{{x0, y0, r}, {x1, y0, r}, {x1, y1, r}, {x0, y1, r}}}
}

func ellipsePath(a, b Point, r, tolerance float64) Path {
	cx, cy := (a.X+b.X)/2, (a.Y+b.Y)/2
	rx, ry := math.Abs(b.X-a.X)/2, math.Abs(b.Y-a.Y)/2
	n := circleSegments(max(rx, ry), tolerance)
	p := Path{Closed: true, Vertices: make([]Vertex, 0, n)}
	for i := range n {
		sin, cos := math.Sincos(2 * math.Pi * float64(i) / float64(n))
		p.Vertices = append(p.Vertices, Vertex{cx + rx*cos, cy + ry*sin, r})
	}

	return p
}

// circleSegments returns how many segments a circle needs to stay within tolerance.
func circleSegments(r, tolerance float64) int {
	if r <= tolerance {
		return 8
	}
	return min(max(int(math.Ceil(math.Pi/math.Acos(1-tolerance/r))), 8), 1024)
}

// arrowPaths returns the paths of an arrow's shaft and head. The sides of the head are long enough to be visible, but
// never longer than the shaft.
func arrowPaths(a, b Point, r float64) []Path {
	shaft := Path{Vertices: []Vertex{{a.X, a.Y, r}, {b.X, b.Y, r}}}
	length := math.Hypot(b.X-a.X, b.Y-a.Y)
	if length == 0 {
		return []Path{shaft}
	}

	side := min(6+8*r, length)
	ux, uy := (a.X-b.X)/length, (a.Y-b.Y)/length
	const cos, sin = 0.8660254037844387, 0.5 // 30 degrees
	left := Vertex{b.X + side*(ux*cos-uy*sin), b.Y + side*(ux*sin+uy*cos), r}
	right := Vertex{b.X + side*(ux*cos+uy*sin), b.Y + side*(-ux*sin+uy*cos), r}

	return []Path{shaft, {Vertices: []Vertex{left, {b.X, b.Y, r}, right}}}
}

// Polygon is the outline of an area, to be filled by the nonzero winding rule.
type Polygon [][2]float64

// Outline returns the area that the path covers, with round caps and joins accurate to tolerance. A closed path yields
// two polygons.
func (p Path) Outline(tolerance float64) []Polygon {
	v := p.Vertices
	switch {
	case len(v) == 0:
		return nil
	case p.Filled:
		out := make(Polygon, len(v))
		for i, c := range v {
			out[i] = [2]float64{c.X, c.Y}
		}
		return []Polygon{out}
	case len(v) == 1:
		return []Polygon{appendArc(nil, v[0], 0, 2*math.Pi, tolerance)}
	case p.Closed:
		ring := append(append([]Vertex{}, v...), v[0], v[1])
		back := make([]Vertex, len(ring))
		for i, c := range ring {
			back[len(ring)-1-i] = c
		}
		return []Polygon{appendLeftEdge(nil, ring, tolerance), appendLeftEdge(nil, back, tolerance)}
	}

	back := make([]Vertex, len(v))
	for i, c := range v {
		back[len(v)-1-i] = c
	}

	out := appendLeftEdge(make(Polygon, 0, 6*len(v)+32), v, tolerance)
	out = appendRoundCap(out, v, tolerance)
	out = appendLeftEdge(out, back, tolerance)
	return []Polygon{appendRoundCap(out, back, tolerance)}
}

// OutlineIn is like Outline, but exact only inside clip. It leaves out the segments that do not reach clip.
func (p Path) OutlineIn(clip Box, tolerance float64) (out []Polygon) {
	v := p.Vertices
	if p.Filled || len(v) < 2 {
		return p.Outline(tolerance)
	}
	if p.Closed {
		v = append(v[:len(v):len(v)], v[0])
	}

	for from := 0; from < len(v)-1; {
		to := from
		for to < len(v)-1 && mayReach(v[to], v[to+1], clip) {
			to++
		}
		if to > from {
			out = append(out, Path{Vertices: v[from : to+1]}.Outline(tolerance)...)
		}
		from = to + 1
	}

	return out
}

// mayReach reports false only if the segment from a to b, with its width, lies outside box.
func mayReach(a, b Vertex, box Box) bool {
	box = box.Grow(max(a.R, b.R))
	if !box.Overlaps(Box{MinX: min(a.X, b.X), MinY: min(a.Y, b.Y), MaxX: max(a.X, b.X), MaxY: max(a.Y, b.Y)}) {
		return false
	}
	// The separating axis test, with the segment's normal.
	nx, ny := a.Y-b.Y, b.X-a.X
	distance := nx*((box.MinX+box.MaxX)/2-a.X) + ny*((box.MinY+box.MaxY)/2-a.Y)
	return 2*math.Abs(distance) <= math.Abs(nx)*(box.MaxX-box.MinX)+math.Abs(ny)*(box.MaxY-box.MinY)
}

// Bounds returns the bounding box of the drawn path, which must have a vertex.
func (p Path) Bounds() Box {
	box := EmptyBox()
	for _, v := range p.Vertices {
		box = box.Union(Box{MinX: v.X, MinY: v.Y, MaxX: v.X, MaxY: v.Y}.Grow(v.R))
	}
	return box
}

func directionAngle(a, b Vertex) float64 { return math.Atan2(b.Y-a.Y, b.X-a.X) }

// appendLeftEdge appends the left edge of a polyline to out. The edge has an arc at each outer corner, and passes
// through the vertex at each inner corner.
func appendLeftEdge(out Polygon, v []Vertex, tolerance float64) Polygon {
	if len(v) < 2 {
		return out
	}

	next := directionAngle(v[0], v[1]) - math.Pi/2
	for i := range len(v) - 1 {
		h := next
		a := v[i]
		b := v[i+1]
		sin, cos := math.Sincos(h)
		out = append(out, [2]float64{a.X + a.R*cos, a.Y + a.R*sin}, [2]float64{b.X + b.R*cos, b.Y + b.R*sin})

		if i+2 >= len(v) {
			break
		}

		next = directionAngle(b, v[i+2]) - math.Pi/2
		turn := math.Remainder(next-h, 2*math.Pi)
		if turn > 0 {
			out = appendArc(out, v[i+1], h, turn, tolerance)
		} else if turn < 0 {
			out = append(out, [2]float64{v[i+1].X, v[i+1].Y})
		}
	}

	return out
}

// appendRoundCap appends the cap at the end of a polyline.
func appendRoundCap(out Polygon, v []Vertex, tolerance float64) Polygon {
	n := len(v)
	return appendArc(out, v[n-1], directionAngle(v[n-2], v[n-1])-math.Pi/2, math.Pi, tolerance)
}

func pointOnCircle(v Vertex, angle float64) [2]float64 {
	sin, cos := math.Sincos(angle)
	return [2]float64{v.X + v.R*cos, v.Y + v.R*sin}
}

// appendArc appends an arc around a vertex, without its starting point.
func appendArc(out Polygon, v Vertex, startAngle, sweepAngle, tolerance float64) Polygon {
	n := max(1, int(math.Ceil(float64(circleSegments(v.R, tolerance))*math.Abs(sweepAngle)/(2*math.Pi))))
	for i := 1; i <= n; i++ {
		out = append(out, pointOnCircle(v, startAngle+sweepAngle*float64(i)/float64(n)))
	}
	return out
}
