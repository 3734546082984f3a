package browser

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/profiler"
	"github.com/chromedp/cdproto/tracing"
	"github.com/chromedp/chromedp"
)

// A page has one thread for the client, drawing and input, so a long task blocks everything. The browser's trace gives
// each task's wall time and thread CPU time. The difference is time spent waiting for the emulated GPU process and for
// other programs. Only the CPU time is due to the client, and it does not depend on machine load.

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
}

// eventTimeStamp is the name of a marker in the trace.
const eventTimeStamp = "TimeStamp"

// trace calls the function do and returns the markers and the named events that the browser recorded
// meanwhile. categories adds to the trace categories that the markers need.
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
				if json.Unmarshal(v, &t) == nil && (t.Name == eventTimeStamp || slices.Contains(eventNames, t.Name)) {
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
			IncludedCategories: append([]string{"devtools.timeline"}, categories...),
			ExcludedCategories: []string{"*"},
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
