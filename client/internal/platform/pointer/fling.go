package pointer

import (
	"math"
	"time"
)

// Fling models inertial scrolling with exponential decay. Times are measured from when the finger lifts. The zero
// value does not move.
type Fling struct {
	speed float64 // initial speed in canvas units per second
}

// Fling parameters, similar to those on phones.
const (
	flingTimeConstant = 0.45 // seconds for the speed to fall to 1/e
	minFlingSpeed     = 120  // canvas units per second
	maxFlingSpeed     = 6000 // canvas units per second
	flingStopSpeed    = 12   // canvas units per second
)

// NewFling returns the fling for a release speed in canvas units per second. ok is false if the speed is too low.
func NewFling(speed float32) (fling Fling, ok bool) {
	v := float64(speed)
	if math.IsNaN(v) || math.Abs(v) < minFlingSpeed {
		return Fling{}, false
	}
	return Fling{min(max(v, -maxFlingSpeed), maxFlingSpeed)}, true
}

// Duration returns the time until the fling stops.
func (g Fling) Duration() time.Duration {
	v := math.Abs(g.speed)
	if v <= flingStopSpeed {
		return 0
	}
	return time.Duration(flingTimeConstant * math.Log(v/flingStopSpeed) * float64(time.Second))
}

// Distance returns the signed distance covered after the given time, in canvas units.
func (g Fling) Distance(elapsed time.Duration) float32 {
	t := min(max(elapsed, 0), g.Duration()).Seconds()
	return float32(g.speed * flingTimeConstant * (1 - math.Exp(-t/flingTimeConstant)))
}

// endVelocity returns the velocity at the end of a series of positions, in canvas units per second. It uses the events'
// timestamps. The velocity is 0 if the pointer stopped before lifting.
func endVelocity(trail []positionSample, end positionSample) (vx, vy float32) {
	if len(trail) == 0 || end.at-trail[len(trail)-1].at > velocitySampleWindow {
		return 0, 0
	}

	first := trail[len(trail)-1]
	for i := len(trail) - 1; i >= 0 && end.at-trail[i].at <= velocitySampleWindow; i-- {
		first = trail[i]
	}

	d := float32((end.at - first.at).Seconds())
	if d <= 0.001 {
		return 0, 0
	}

	return (end.x - first.x) / d, (end.y - first.y) / d
}
