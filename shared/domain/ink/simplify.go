package ink

import "math"

// SimplifyTolerance is the error in points allowed when simplifying handwriting: 0.04 mm, which is invisible.
const SimplifyTolerance = 0.12

// Simplify removes points so that the curve through the rest, flattened to a quarter of maxError, stays within maxError
// points of the original polyline and of each of its points. The end points are kept. A stationary stroke is reduced to
// two points.
func Simplify(points []Point, maxError float64) []Point {
	if len(points) < 3 || !(maxError > 0) {
		return points
	}
	keep := make([]bool, len(points))
	keep[0], keep[len(points)-1] = true, true
	douglasPeucker(points, keep, maxError)
	// The polyline is within tolerance, but the curve may deviate where long spans meet short ones. Each round
	// restores the worst point of every such span.
	for range len(points) {
		if !restoreDeviatingPoints(points, keep, maxError) {
			break
		}
	}
	out := make([]Point, 0, len(points))
	for i, k := range keep {
		if k {
			out = append(out, points[i])
		}
	}
	return out
}

// douglasPeucker marks the points that the Ramer-Douglas-Peucker algorithm keeps.
func douglasPeucker(points []Point, keep []bool, maxError float64) {
	stack := [][2]int{{0, len(points) - 1}}
	for len(stack) > 0 {
		from, to := stack[len(stack)-1][0], stack[len(stack)-1][1]
		stack = stack[:len(stack)-1]
		worst, far := 0, maxError
		for i := from + 1; i < to; i++ {
			if d := distanceToSegment(points[i], points[from], points[to]); d > far {
				worst, far = i, d
			}
		}
		if worst > 0 {
			keep[worst] = true
			stack = append(stack, [2]int{from, worst}, [2]int{worst, to})
		}
	}
}

// restoreDeviatingPoints keeps one more point in every span that deviates, and reports whether any span deviated.
func restoreDeviatingPoints(points []Point, keep []bool, maxError float64) bool {
	var kept []Point
	var index []int
	for i, k := range keep {
		if k {
			kept, index = append(kept, points[i]), append(index, i)
		}
	}
	changed := false
	var pieces []Point
	for s := range len(kept) - 1 {
		from, to := index[s], index[s+1]
		if to-from < 2 {
			continue
		}
		pieces = appendSpan(append(pieces[:0], kept[s]), kept, s, maxError/4)
		if worst := worstPoint(points[from:to+1], pieces, maxError); worst > 0 {
			keep[from+worst] = true
			changed = true
		}
	}
	return changed
}

// worstPoint compares a span's points with its drawn curve. It returns the index of the point to restore, or 0.
func worstPoint(original, drawn []Point, maxError float64) int {
	worst, far := 0, maxError
	for i := 1; i < len(original)-1; i++ {
		if d := distanceToPolyline(original[i], drawn); d > far {
			worst, far = i, d
		}
	}
	if worst > 0 {
		return worst
	}
	for _, p := range drawn {
		if d := distanceToPolyline(p, original); d > far {
			far, worst = d, nearestPointIndex(original, p)
		}
	}
	return worst
}

// nearestPointIndex returns the index of the span's inner point closest to p.
func nearestPointIndex(points []Point, p Point) int {
	best, minDist := 1, math.Inf(1)
	for i := 1; i < len(points)-1; i++ {
		if d := math.Hypot(points[i].X-p.X, points[i].Y-p.Y); d < minDist {
			best, minDist = i, d
		}
	}
	return best
}

func distanceToPolyline(p Point, line []Point) float64 {
	if len(line) == 1 {
		return math.Hypot(p.X-line[0].X, p.Y-line[0].Y)
	}
	minDist := math.Inf(1)
	for i := range len(line) - 1 {
		minDist = min(minDist, distanceToSegment(p, line[i], line[i+1]))
	}
	return minDist
}

// distanceToSegment returns the distance from p to the segment ab.
func distanceToSegment(p, a, b Point) float64 {
	dx, dy := b.X-a.X, b.Y-a.Y
	along := 0.0
	if l := dx*dx + dy*dy; l > 0 {
		along = min(max(((p.X-a.X)*dx+(p.Y-a.Y)*dy)/l, 0), 1)
	}
	return math.Hypot(p.X-a.X-along*dx, p.Y-a.Y-along*dy)
}
