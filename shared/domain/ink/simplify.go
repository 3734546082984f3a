package ink

import "math"

// SimplifyTolerance is the largest error in points allowed when simplifying handwriting: 0.04 mm, which is invisible on paper.
const SimplifyTolerance = 0.12

// Simplify removes unnecessary points from a stroke. The curve through the remaining points (drawn with a tolerance of
// maxError/4) stays within maxError, in 1/72 inch, of the original line and of each original point. The end points are
// kept, and so are changes of pressure that move the edge by more than maxError.
func Simplify(points []Point, maxError float64) []Point {
	if len(points) < 3 || !(maxError > 0) {
		return points
	}

	keep := make([]bool, len(points))
	keep[0], keep[len(points)-1] = true, true
	douglasPeucker(points, keep, maxError)

	// The straight segments are now within tolerance, but the smooth curve may deviate where a long segment meets a
	// short one. Each round restores the most distant point of every deviating segment.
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

// radiusPerPressure is how far the edge of the usual pen moves between no pressure and full pressure, in points; see toVertices.
const radiusPerPressure = 0.96

// edgeError returns how far the stroke's edge moves at p if p is replaced by the segment ab. The pressure counts, because a dot
// or a tone mark is straight, and begins and ends with almost none.
func edgeError(p, a, b Point) float64 {
	pressure := a.Pressure + nearestFraction(p, a, b)*(b.Pressure-a.Pressure)
	return max(distanceToSegment(p, a, b), radiusPerPressure*math.Abs(p.Pressure-pressure))
}

// douglasPeucker marks the points that the Ramer-Douglas-Peucker algorithm keeps.
func douglasPeucker(points []Point, keep []bool, maxError float64) {
	stack := [][2]int{{0, len(points) - 1}}
	for len(stack) > 0 {
		from := stack[len(stack)-1][0]
		to := stack[len(stack)-1][1]
		stack = stack[:len(stack)-1]

		worst := 0
		far := maxError
		for i := from + 1; i < to; i++ {
			if d := edgeError(points[i], points[from], points[to]); d > far {
				worst = i
				far = d
			}
		}

		if worst > 0 {
			keep[worst] = true
			stack = append(stack, [2]int{from, worst}, [2]int{worst, to})
		}
	}
}

// restoreDeviatingPoints restores one removed point in each curve segment that deviates by more than maxError. It
// reports whether any segment deviated.
func restoreDeviatingPoints(points []Point, keep []bool, maxError float64) bool {
	var kept []Point
	var index []int
	for i, k := range keep {
		if k {
			kept = append(kept, points[i])
			index = append(index, i)
		}
	}

	changed := false
	var pieces []Point
	for s := range len(kept) - 1 {
		from := index[s]
		to := index[s+1]
		if to-from < 2 {
			continue
		}
		pieces = appendCurveSegment(append(pieces[:0], kept[s]), kept, s, maxError/4)
		if worst := mostDeviatingPointIndex(points[from:to+1], pieces, maxError); worst > 0 {
			keep[from+worst] = true
			changed = true
		}
	}

	return changed
}

// mostDeviatingPointIndex compares the original points of one segment with the drawn curve. It returns the index of
// the removed point to restore, or 0 if none is needed.
func mostDeviatingPointIndex(original, drawn []Point, maxError float64) int {
	worst := 0
	far := maxError
	for i := 1; i < len(original)-1; i++ {
		if d := distanceToPolyline(original[i], drawn); d > far {
			worst = i
			far = d
		}
	}

	if worst > 0 {
		return worst
	}

	for _, p := range drawn {
		if d := distanceToPolyline(p, original); d > far {
			far = d
			worst = nearestPointIndex(original, p)
		}
	}

	return worst
}

// nearestPointIndex returns the index of the element of points that is closest to p. The first and last elements are
// not considered.
func nearestPointIndex(points []Point, p Point) int {
	best := 1
	minDist := math.Inf(1)
	for i := 1; i < len(points)-1; i++ {
		if d := math.Hypot(points[i].X-p.X, points[i].Y-p.Y); d < minDist {
			best = i
			minDist = d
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
	along := nearestFraction(p, a, b)
	return math.Hypot(p.X-a.X-along*(b.X-a.X), p.Y-a.Y-along*(b.Y-a.Y))
}

// nearestFraction returns where the segment ab is nearest to p, from 0 at a to 1 at b.
func nearestFraction(p, a, b Point) float64 {
	dx, dy := b.X-a.X, b.Y-a.Y
	if l := dx*dx + dy*dy; l > 0 {
		return min(max(((p.X-a.X)*dx+(p.Y-a.Y)*dy)/l, 0), 1)
	}
	return 0
}
