package ink

import "math"

// OneEuroFilter is the one-euro filter (Casiez, Roussel, Vogel 2012), which removes jitter from slow movements without
// lagging behind fast ones. The zero value is ready to use. Feed it the points of one stroke in order.
type OneEuroFilter struct {
	lastFiltered Point
	lastRaw      Point
	vx, vy       float64
	started      bool
}

// These parameters tune OneEuroFilter for handwriting. Frequencies are in Hz. cutoffGainPerSpeed is in Hz per unit of
// pen speed, and speed is in points (1/72 inch) per second.
const (
	minCutoffHz        = 3.0
	cutoffGainPerSpeed = 0.5
	speedCutoffHz      = 4.0
)

// minSampleMillis is the interval assumed for points that arrive in a batch with one timestamp. It is that of a 250 Hz pen.
const minSampleMillis = 4

// Next returns the smoothed point. The first point is returned unchanged.
func (f *OneEuroFilter) Next(p Point) Point {
	if !f.started {
		f.started = true
		f.lastFiltered = p
		f.lastRaw = p
		return p
	}

	dt := float64(max(p.Millis-f.lastRaw.Millis, minSampleMillis)) / 1000
	a := smoothingFactor(speedCutoffHz, dt)
	f.vx += a * ((p.X-f.lastRaw.X)/dt - f.vx)
	f.vy += a * ((p.Y-f.lastRaw.Y)/dt - f.vy)
	b := smoothingFactor(minCutoffHz+cutoffGainPerSpeed*math.Hypot(f.vx, f.vy), dt)
	f.lastRaw = p
	p.X = f.lastFiltered.X + b*(p.X-f.lastFiltered.X)
	p.Y = f.lastFiltered.Y + b*(p.Y-f.lastFiltered.Y)
	f.lastFiltered = p

	return p
}

func smoothingFactor(cutoff, dt float64) float64 {
	r := 2 * math.Pi * cutoff * dt
	return r / (r + 1)
}

// flattenSpline returns a polyline that approximates the smooth curve through the points to within tolerance. The curve
// is a centripetal Catmull-Rom spline (Barry and Goldman, alpha 0.5), which has no loops or cusps. The part between
// points i and i+1 is out[starts[i]:starts[i+1]+1].
func flattenSpline(points []Point, tolerance float64) (out []Point, starts []int) {
	out = append(out, points[0])
	starts = append(starts, 0)
	for i := range len(points) - 1 {
		out = appendCurveSegment(out, points, i, tolerance)
		starts = append(starts, len(out)-1)
	}
	return out, starts
}

// appendCurveSegment appends the curve from point i to i+1, without its starting point.
func appendCurveSegment(out, points []Point, i int, tolerance float64) []Point {
	a, b := points[i], points[i+1]
	c1, c2 := controlPoints(points, i)
	n := segmentCount(a, c1, c2, b, tolerance)
	for k := 1; k < n; k++ {
		u := float64(k) / float64(n)
		v := 1 - u
		w0 := v * v * v
		w1 := 3 * v * v * u
		w2 := 3 * v * u * u
		w3 := u * u * u

		out = append(out, Point{
			X:        w0*a.X + w1*c1.X + w2*c2.X + w3*b.X,
			Y:        w0*a.Y + w1*c1.Y + w2*c2.Y + w3*b.Y,
			Millis:   a.Millis + int(u*float64(b.Millis-a.Millis)),
			Pressure: a.Pressure + u*(b.Pressure-a.Pressure),
		})
	}

	return append(out, b)
}

// controlPoints returns the two inner Bézier control points of the curve from point i to point i+1.
func controlPoints(points []Point, i int) (c1, c2 Point) {
	a, b := points[i], points[i+1]
	before := a
	after := b
	if i > 0 {
		before = points[i-1]
	}
	if i+2 < len(points) {
		after = points[i+2]
	}

	d1 := centripetalDistance(before, a)
	d2 := centripetalDistance(a, b)
	d3 := centripetalDistance(b, after)

	c1, c2 = a, b
	if d1 > 0 && d2 > 0 {
		m := 3 * d1 * (d1 + d2)
		k := 2*d1*d1 + 3*d1*d2 + d2*d2
		c1.X = (d1*d1*b.X - d2*d2*before.X + k*a.X) / m
		c1.Y = (d1*d1*b.Y - d2*d2*before.Y + k*a.Y) / m
	}

	if d3 > 0 && d2 > 0 {
		m := 3 * d3 * (d3 + d2)
		k := 2*d3*d3 + 3*d3*d2 + d2*d2
		c2.X = (d3*d3*a.X - d2*d2*after.X + k*b.X) / m
		c2.Y = (d3*d3*a.Y - d2*d2*after.Y + k*b.Y) / m
	}

	return c1, c2
}

// centripetalDistance returns the square root of the distance between a and b.
func centripetalDistance(a, b Point) float64 { return math.Sqrt(math.Hypot(a.X-b.X, a.Y-b.Y)) }

// segmentCount returns how many segments approximate a Bézier curve within tolerance (Wang's bound).
func segmentCount(a, c1, c2, b Point, tolerance float64) int {
	bend := max(math.Hypot(a.X-2*c1.X+c2.X, a.Y-2*c1.Y+c2.Y), math.Hypot(c1.X-2*c2.X+b.X, c1.Y-2*c2.Y+b.Y))
	return min(max(int(math.Ceil(math.Sqrt(0.75*bend/tolerance))), 1), 256)
}
