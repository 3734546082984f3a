package inkview

import (
	"math"
	"runtime"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"golang.org/x/sys/unix"

	"phonghop/client/internal/platform/pointer"
	"phonghop/shared/domain/ink"
)

// frameDuration is one frame at 60 Hz.
const frameDuration = time.Second / 60

// threadCPUTime returns the CPU time that the current OS thread has used. The caller must have called
// runtime.LockOSThread.
func threadCPUTime(t testing.TB) time.Duration {
	var ts unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_THREAD_CPUTIME_ID, &ts); err != nil {
		t.Fatal(err)
	}
	return time.Duration(ts.Nano())
}

// reportTimePerPoint reports the CPU time needed to draw one point of a stroke. It reports the median, the 99th
// percentile, and the 99th percentile as a share of frameDuration.
func reportTimePerPoint(b *testing.B, durations []time.Duration) {
	slices.Sort(durations)
	p50 := durations[len(durations)/2]
	p99 := durations[(len(durations)-1)*99/100]
	b.ReportMetric(float64(p50)/1e3, "p50-µs/point")
	b.ReportMetric(float64(p99)/1e3, "p99-µs/point")
	b.ReportMetric(100*float64(p99)/float64(frameDuration), "p99-%-of-frame")
}

// BenchmarkAddPointOnPageWith5000Strokes measures the time from a pen event to updated canvas objects, on a page with
// 5,000 strokes. Each stroke has 50 points. Its last point causes the stroke to be drawn onto the tiles.
func BenchmarkAddPointOnPageWith5000Strokes(b *testing.B) {
	d := newFixture(b, fyne.NewSize(1180, 760))
	var all []time.Duration
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()

	i := 0
	for b.Loop() {
		if i%10_000 == 0 { // keep the page between 5,000 and 5,200 strokes
			b.StopTimer()
			d.model.Private = ink.Layer{}
			for _, s := range randomStrokes(b, 5000) {
				d.model.Private = d.model.Private.Apply(ink.StrokeAdded{Stroke: s}, "me", time.Time{})
			}
			d.Show(d.model)
			d.waitUntilIdle()
			d.runUntil("tiles", func() bool { return !d.tiles.jobRunning })
			b.StartTimer()
		}

		x := 100 + float64(i%50)*6
		y := 300 + 20*math.Sin(float64(i)/6)

		phase := pointer.Move
		switch i % 50 {
		case 0:
			phase = pointer.Down
		case 49:
			phase = pointer.Up
		}

		before := threadCPUTime(b)
		d.sendEvent(pointer.KindPen, phase, x, y)
		all = append(all, threadCPUTime(b)-before)
		i++
	}

	reportTimePerPoint(b, all)
}

// BenchmarkAddPointAfterTwoHours simulates ten people who draw for two hours. It reports the CPU time per drawn point
// in the last minute, and the ratio of this time to the time in the first minute.
func BenchmarkAddPointAfterTwoHours(b *testing.B) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()

	var first, last []time.Duration
	for b.Loop() {
		d := newFixture(b, fyne.NewSize(1180, 760))
		d.simulateDrawing(0, longMeetingMinutes, func(minute int, feed func()) {
			before := threadCPUTime(b)
			feed()
			switch took := threadCPUTime(b) - before; minute {
			case 0:
				first = append(first, took)
			case longMeetingMinutes - 1:
				last = append(last, took)
			}
		})
	}

	b.ReportMetric(float64(percentile99(last))/float64(percentile99(first)), "last/first")
	reportTimePerPoint(b, last)
}
