package desktest

import (
	"slices"
	"testing"
	"time"
)

// MaxUIBlockTime is how long the UI may block before the user notices.
const MaxUIBlockTime = 50 * time.Millisecond

// BenchmarkUIBlockTime runs step repeatedly and reports how long it blocks the UI: the median and maximum in 60 Hz
// frames, and the median relative to limit.
func BenchmarkUIBlockTime(b *testing.B, name string, limit time.Duration, step func(n int)) {
	b.Run(name, func(b *testing.B) {
		const frame = float64(time.Second) / 60
		var all []time.Duration
		for n := 0; b.Loop(); n++ {
			at := time.Now()
			step(n)
			all = append(all, time.Since(at))
		}

		slices.Sort(all)
		b.ReportMetric(float64(all[len(all)/2])/frame, "frames")
		b.ReportMetric(float64(all[len(all)-1])/frame, "worst-frames")
		b.ReportMetric(float64(all[len(all)/2])/float64(limit), "of-limit")
	})
}
