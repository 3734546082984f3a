package thumbgrid

import (
	"fmt"
	"runtime"
	"slices"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// frameDuration is the time budget of one frame at 60 Hz.
const frameDuration = time.Second / 60

// threadCPUTime returns the CPU time used by the current thread. The caller must be locked to its OS thread.
func threadCPUTime(t testing.TB) time.Duration {
	var ts unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_THREAD_CPUTIME_ID, &ts); err != nil {
		t.Fatal(err)
	}
	return time.Duration(ts.Nano())
}

// BenchmarkThumbsScroll scrolls through all thumbnails faster than a user can. It reports the main goroutine's CPU
// time per step as a share of a frame, the steps that exceed a frame, and the cache usage.
func BenchmarkThumbsScroll(b *testing.B) {
	for _, pages := range []int{1000, 5000} {
		b.Run(fmt.Sprint(pages), func(b *testing.B) {
			runtime.LockOSThread()
			defer runtime.UnlockOSThread()

			g := showGrid(b, pages)
			var all []time.Duration
			saved := 0
			for b.Loop() {
				for offset := float32(0); offset < 40*float32(pages) && len(all) < 4000; offset += 60 {
					began := threadCPUTime(b)
					g.ScrollToOffset(offset)
					g.runQueuedWork()

					all = append(all, threadCPUTime(b)-began)
					saved = max(saved, len(g.imagesByPage))
				}
			}

			slices.Sort(all)
			late := 0
			for _, d := range all {
				if d > frameDuration {
					late++
				}
			}

			b.ReportMetric(100*float64(all[len(all)/2])/float64(frameDuration), "p50-%-of-frame")
			b.ReportMetric(100*float64(all[(len(all)-1)*99/100])/float64(frameDuration), "p99-%-of-frame")
			b.ReportMetric(100*float64(late)/float64(len(all)), "%-dropped")
			b.ReportMetric(float64(saved)/maxCachedThumbnails, "kept/bound")
		})
	}
}
