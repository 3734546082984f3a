package ink_test

import (
	"fmt"
	"math"
	"math/rand/v2"

	"phonghop/shared/domain/ink"
)

// simulateHandwriting returns the points of a handwritten word as a tablet reports them: 120 per second, with letters
// of the given height in points, hand jitter and digitizer rounding (0.01 mm).
func simulateHandwriting(seed uint64, letters int, height float64) []ink.Point {
	r := rand.New(rand.NewPCG(seed, 7))
	x, y := 60+400*r.Float64(), 60+700*r.Float64()

	a := height / 2
	var out []ink.Point
	t := 0.0
	for range letters {
		speed := 4 + 3*r.Float64() // loops a second
		lean, wide := 0.3*r.Float64(), 0.5+0.4*r.Float64()
		tall := a * (0.8 + 0.9*r.Float64())
		n := int(120 / speed)
		for k := range n {
			u := 2 * math.Pi * float64(k) / float64(n)
			px := x + a*wide*(1-math.Cos(u)) + lean*tall*math.Sin(u) + a*1.1*float64(k)/float64(n)
			py := y - tall*math.Sin(u)
			px += 0.06 * r.NormFloat64()
			py += 0.06 * r.NormFloat64()
			const grid = 72 / 25.4 / 100

			out = append(out, ink.Point{
				X:        math.Round(px/grid) * grid,
				Y:        math.Round(py/grid) * grid,
				Millis:   int(t),
				Pressure: 0.4 + 0.2*math.Sin(u),
			})

			t += 1000.0 / 120
		}

		x += a * 1.1
	}

	return out
}

// smooth filters a stroke as a client does: point by point, and ending where the pen lifts.
func smooth(points []ink.Point) (out []ink.Point) {
	var f ink.OneEuroFilter
	for _, p := range points[:len(points)-1] {
		out = append(out, f.Next(p))
	}
	return append(out, points[len(points)-1])
}

// handwrittenStroke returns a smoothed and simplified handwriting stroke, as a client stores it.
func handwrittenStroke(seed uint64, letters int) ink.Stroke {
	points := ink.Simplify(smooth(simulateHandwriting(seed, letters, 8.5)), ink.SimplifyTolerance)
	return newStroke(fmt.Sprintf("s%d", seed), ink.Pen, points...)
}

func newStroke(id string, tool ink.Tool, points ...ink.Point) ink.Stroke {
	packed, err := ink.Pack(points, false)
	if err != nil {
		panic(err)
	}

	s := ink.Stroke{ID: id, Page: 1, Version: 1, Tool: tool, Width: 1, Ink: packed}
	if tool == ink.Note {
		s.Text = "Đề nghị làm rõ số liệu"
	}

	return s
}

func pt(x, y float64) ink.Point { return ink.Point{X: x, Y: y} }

func polylineDistance(p ink.Point, line []ink.Point) float64 {
	minDist := math.Inf(1)
	for i, b := range line {
		a := line[max(i-1, 0)]
		dx, dy := b.X-a.X, b.Y-a.Y
		u := 0.0
		if l := dx*dx + dy*dy; l > 0 {
			u = min(max(((p.X-a.X)*dx+(p.Y-a.Y)*dy)/l, 0), 1)
		}
		minDist = min(minDist, math.Hypot(p.X-a.X-u*dx, p.Y-a.Y-u*dy))
	}

	return minDist
}

func hausdorffDistance(a, b []ink.Point) float64 {
	far := 0.0
	for _, p := range a {
		far = max(far, polylineDistance(p, b))
	}
	for _, p := range b {
		far = max(far, polylineDistance(p, a))
	}
	return far
}
