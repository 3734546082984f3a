package browser

import (
	"cmp"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/profiler"
	"github.com/chromedp/cdproto/tracing"
	"github.com/chromedp/chromedp"
)

// A page has one thread for the client, drawing and input, so a long task blocks everything. The browser's trace gives
// each task's wall time and thread CPU time. The difference is time spent waiting for the emulated GPU process and for
// other programs. Only the CPU time is due to the client, and it does not depend on machine load.

// threadTask is one task of a page's main thread, with times in ms.
type threadTask struct {
	wallMillis, cpuMillis   float64
	earlierTraceMarkerCount int
}

// thread identifies a browser thread in the trace.
type thread struct {
	PID int64 `json:"pid"`
	TID int64 `json:"tid"`
}

// traceEvent is an event of the browser's trace. Times are in µs; CPUMicros is the thread's CPU time.
type traceEvent struct {
	thread
	Name            string  `json:"name"`
	Phase           string  `json:"ph"`
	TimestampMicros float64 `json:"ts"`
	DurationMicros  float64 `json:"dur"`
	CPUMicros       float64 `json:"tdur"`
	Args            struct {
		Name string `json:"name"`
	} `json:"args"`
}

// Names of the trace events in use.
const (
	eventThreadName = "thread_name"
	eventRunTask    = "RunTask"
	eventTimeStamp  = "TimeStamp"
)

// addTraceMarker adds a mark to the trace.
func (b *browserTab) addTraceMarker() {
	b.t.Helper()
	eval[int](b, `(console.timeStamp("mark"), 0)`)
}

// traceThreadTasks calls the function do and returns, in order, the tasks that the tab's main thread ran during the
// call. It picks the busiest thread in the trace, so this tab must be the busiest tab in its browser.
func (b *browserTab) traceThreadTasks(do func()) []threadTask {
	b.t.Helper()
	return busiestThreadTasks(b.trace([]string{"disabled-by-default-devtools.timeline"}, []string{eventRunTask}, do))
}

// trace calls the function do and returns the thread names, the markers and the named events that the browser recorded
// meanwhile. categories adds to the trace categories that the first two need.
func (b *browserTab) trace(categories, eventNames []string, do func()) []traceEvent {
	b.t.Helper()
	var mu sync.Mutex
	var all []traceEvent
	done := make(chan struct{})
	finish := sync.OnceFunc(func() { close(done) })
	ctx, stop := context.WithCancel(b.ctx)
	defer stop()
	err := chromedp.Listen(ctx, func(e any) {
		switch e := e.(type) {
		case *tracing.EventDataCollected:
			mu.Lock()
			defer mu.Unlock()
			for _, v := range e.Value {
				var t traceEvent
				if json.Unmarshal(v, &t) == nil && (t.Name == eventThreadName || t.Name == eventTimeStamp || slices.Contains(eventNames, t.Name)) {
					all = append(all, t)
				}
			}
		case *tracing.EventTracingComplete:
			finish()
		}
	})
	if err != nil {
		b.t.Fatal(err)
	}
	callCDP(b, tracing.Start, tracing.StartParams{
		TransferMode: tracing.StartTransferModeReportEvents,
		TraceConfig: &tracing.TraceConfig{
			IncludedCategories: append([]string{"__metadata", "devtools.timeline"}, categories...), ExcludedCategories: []string{"*"},
		},
	})
	do()
	callCDP(b, tracing.End, cdp.Empty{})
	select {
	case <-done:
	case <-time.After(waitTimeout):
		b.t.Fatal("timed out waiting for the trace")
	}
	mu.Lock()
	defer mu.Unlock()
	return all
}

// busiestThreadTasks returns the tasks of the busiest renderer thread, in order.
func busiestThreadTasks(all []traceEvent) (out []threadTask) {
	pages, sums := map[thread]bool{}, map[thread]float64{}
	for _, e := range all {
		if e.Name == eventThreadName && e.Args.Name == "CrRendererMain" {
			pages[e.thread] = true
		}
	}
	for _, e := range all {
		if e.Name == eventRunTask && pages[e.thread] {
			sums[e.thread] += e.CPUMicros
		}
	}
	var best thread
	for at, sum := range sums {
		if sum > sums[best] {
			best = at
		}
	}
	slices.SortStableFunc(all, func(a, b traceEvent) int { return cmp.Compare(a.TimestampMicros, b.TimestampMicros) })
	marks := 0
	for _, e := range all {
		switch {
		case e.Name == eventTimeStamp:
			marks++
		case e.Name == eventRunTask && e.Phase == "X" && e.thread == best:
			out = append(out, threadTask{e.DurationMicros / 1000, e.CPUMicros / 1000, marks})
		}
	}
	return out
}

// longestTaskPerTraceMarker returns one value for each trace marker: the CPU time of the longest task that follows the
// marker. The values are sorted in ascending order.
func longestTaskPerTraceMarker(all []threadTask) (out []float64) {
	longest := map[int]float64{}
	for _, t := range all {
		if t.earlierTraceMarkerCount > 0 {
			longest[t.earlierTraceMarkerCount] = max(longest[t.earlierTraceMarkerCount], t.cpuMillis)
		}
	}
	for _, own := range longest {
		out = append(out, own)
	}
	slices.Sort(out)
	return out
}

// quantile returns a quantile (0 to 1) of sorted values, or 0 if there are none.
func quantile(sorted []float64, q float64) float64 {
	if len(sorted) == 0 {
		return 0
	}
	return sorted[min(int(q*float64(len(sorted))), len(sorted)-1)]
}

// saveProfile runs do under the CPU profiler and saves the profile, but only if PHONGHOP_PICTURES is set. Profiling
// slows the page, so do not use it for measurements.
func (b *browserTab) saveProfile(name string, do func()) {
	b.t.Helper()
	folder := os.Getenv("PHONGHOP_PICTURES")
	if folder == "" {
		return
	}
	callCDP(b, profiler.Enable, cdp.Empty{})
	callCDP(b, profiler.Start, cdp.Empty{})
	do()
	profile, err := json.Marshal(callCDP(b, profiler.Stop, cdp.Empty{}).Profile)
	if err != nil {
		b.t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(folder, name+".cpuprofile"), profile, 0o600); err != nil {
		b.t.Fatal(err)
	}
}

func TestBusiestThreadTasks(t *testing.T) {
	one, other, gpu := thread{1, 1}, thread{2, 1}, thread{3, 1}
	named := func(at thread, name string) (e traceEvent) {
		e.thread, e.Name, e.Phase, e.Args.Name = at, eventThreadName, "M", name
		return e
	}
	ran := func(at thread, from, wall, own float64) traceEvent {
		return traceEvent{thread: at, Name: eventRunTask, Phase: "X", TimestampMicros: from, DurationMicros: wall, CPUMicros: own}
	}
	got := busiestThreadTasks([]traceEvent{
		ran(gpu, 0, 90_000, 90_000), named(one, "CrRendererMain"), named(other, "CrRendererMain"), named(gpu, "CrGpuMain"),
		ran(other, 1, 70_000, 2000), ran(one, 40, 9000, 6000), {thread: one, Name: eventTimeStamp, Phase: "I", TimestampMicros: 30}, ran(one, 20, 8000, 7000),
		ran(one, 50, 4000, 3000), {thread: one, Name: eventTimeStamp, Phase: "I", TimestampMicros: 60}, ran(one, 70, 1000, 1000),
	})
	if want := []threadTask{{8, 7, 0}, {9, 6, 1}, {4, 3, 1}, {1, 1, 2}}; !slices.Equal(got, want) {
		t.Fatalf("the tasks are %v, want %v", got, want)
	}
	if got, want := longestTaskPerTraceMarker(got), []float64{1, 6}; !slices.Equal(got, want) {
		t.Errorf("longest task after each mark: got %v, want %v", got, want)
	}
	if got := quantile([]float64{1, 2, 3, 4}, 0.5); got != 3 {
		t.Errorf("median: got %v, want 3", got)
	}
}
