package ink

import "math"

// Erase erases the part of a pen or highlighter stroke that the eraser passes over, cutting at the eraser's edge, and
// returns the remaining pieces in order. newPieceID supplies each piece's ID. touched is false if the eraser misses the
// stroke. Strokes of other tools are erased whole.
func (s Stroke) Erase(fromX, fromY, toX, toY, radius float64, newPieceID func(i int) string) (pieces []Stroke, touched bool) {
	points, pressure, err := unpack(s.Ink)
	if err != nil || !allFinite(fromX, fromY, toX, toY, radius) || radius < 0 {
		return nil, false
	}

	tip := Path{Vertices: []Vertex{{fromX, fromY, radius}, {toX, toY, radius}}}
	paths := s.Paths(DrawTolerance)
	if s.Tool == Note {
		box := s.Bounds()
		p := rectanglePath(Point{X: box.MinX, Y: box.MinY}, Point{X: box.MaxX, Y: box.MaxY}, 0)
		p.Filled = true
		paths = []Path{p}
	}

	if !touchesAnyPath(paths, tip) {
		return nil, false
	}
	if !s.Tool.IsCurved() {
		return nil, true
	}

	// Cut the smoothed curve that appears on screen, not the straight lines between the stored points. This keeps the
	// remaining pieces in place.
	reach := radius + s.Thickness()/2
	away := func(p Point) float64 {
		return distanceToSegment(p, Point{X: fromX, Y: fromY}, Point{X: toX, Y: toY}) - reach
	}
	for _, run := range partsOutsideEraser(addPointsNearEraser(splineToPolyline(points, DrawTolerance), tip, reach), away) {
		piece := s
		piece.ID = newPieceID(len(pieces))
		if piece.Ink, err = Pack(simplifyRemainingPiece(run), pressure); err == nil {
			pieces = append(pieces, piece)
		}
	}

	return pieces, true
}

// addPointsNearEraser adds points to the line segments near the eraser, so that the eraser cannot pass undetected
// between two points.
func addPointsNearEraser(line []Point, toolPath Path, reach float64) []Point {
	step := max(reach/4, 0.05)
	out := line[:1:1]
	for i := 1; i < len(line); i++ {
		a, b := line[i-1], line[i]
		if segmentDistance(Vertex{X: a.X, Y: a.Y}, Vertex{X: b.X, Y: b.Y}, toolPath.Vertices[0], toolPath.Vertices[1]) <= reach {
			n := int(min(math.Hypot(b.X-a.X, b.Y-a.Y)/step, 20_000))
			for k := 1; k < n; k++ {
				u := float64(k) / float64(n)
				out = append(out, Point{
					X:        a.X + u*(b.X-a.X),
					Y:        a.Y + u*(b.Y-a.Y),
					Millis:   a.Millis + int(u*float64(b.Millis-a.Millis)),
					Pressure: a.Pressure + u*(b.Pressure-a.Pressure),
				})
			}
		}

		out = append(out, b)
	}

	return out
}

// simplifyRemainingPiece simplifies a piece of a partly erased stroke and shifts its timestamps to start at zero.
func simplifyRemainingPiece(points []Point) []Point {
	out := append([]Point{}, Simplify(points, SimplifyTolerance/2)...)
	for i := len(out) - 1; i >= 0; i-- {
		out[i].Millis -= out[0].Millis
	}
	if len(out) > MaxStrokePoints {
		out = out[:MaxStrokePoints]
	}
	return out
}

// partsOutsideEraser returns the parts of a polyline outside the eraser (distanceToEraser > 0), each extended to the
// eraser's edge.
func partsOutsideEraser(line []Point, distanceToEraser func(Point) float64) [][]Point {
	var out [][]Point
	var run []Point
	end := func() {
		if len(run) > 1 {
			out = append(out, run)
		}
		run = nil
	}

	for i, p := range line {
		in := distanceToEraser(p) > 0
		if i > 0 {
			q := line[i-1]
			was := distanceToEraser(q) > 0
			switch {
			case was && !in:
				run = append(run, findEraserEdgeCrossing(q, p, distanceToEraser))
				end()
			case !was && in:
				run = append(run, findEraserEdgeCrossing(p, q, distanceToEraser))
			}
		}

		if in {
			run = append(run, p)
		}
	}

	if len(line) == 1 && len(run) == 1 {
		return [][]Point{run}
	}

	end()
	return out
}

func midpoint(a, b Point) Point {
	return Point{
		X:        (a.X + b.X) / 2,
		Y:        (a.Y + b.Y) / 2,
		Millis:   (a.Millis + b.Millis) / 2,
		Pressure: (a.Pressure + b.Pressure) / 2,
	}
}

// findEraserEdgeCrossing finds by bisection where the line crosses the eraser's edge between a point outside and one
// inside.
func findEraserEdgeCrossing(outside, inside Point, distanceToEraser func(Point) float64) Point {
	for range 24 {
		m := midpoint(outside, inside)
		if distanceToEraser(m) > 0 {
			outside = m
		} else {
			inside = m
		}
	}

	return outside
}

// Translate returns a copy of the stroke moved by dx and dy, for example when the user drags a selection. The caller
// supplies a new ID for the copy, because an existing stroke never changes.
func (s Stroke) Translate(id string, dx, dy float64) (Stroke, error) {
	points, pressure, err := unpack(s.Ink)
	if err != nil {
		return s, err
	}

	for i := range points {
		points[i].X += dx
		points[i].Y += dy
	}

	s.ID = id
	s.Ink, err = Pack(points, pressure)
	return s, err
}
