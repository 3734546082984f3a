package browser

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"image/png"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"
)

// meter measures a tab from outside, so that the same method applies to every program: the trace gives CPU times, and a
// screencast tells when the screen changed.
type meter struct {
	*browserTab
	rendererPID, gpuPID int
	slowdown            float64 // CPU throttling; 1 means none

	eventsMu   sync.Mutex
	frameHash  uint32
	lastChange time.Time // when the middle of the screen last changed
	frames     []frame   // the last ones that changed it
	requests   []documentRequest
	pending    map[network.RequestID]bool
}

// frame is a PNG file of the screencast.
type frame struct {
	at   time.Time
	file []byte
}

const maxFrames = 200

// takeFrames returns the frames since the previous call, beginning with the last one of that call.
func (m *meter) takeFrames() []frame {
	m.eventsMu.Lock()
	defer m.eventsMu.Unlock()
	all := m.frames
	m.frames = slices.Clone(all[max(len(all)-1, 0):])
	return all
}

// documentRequest is a request for a PDF, a page image or a page's text.
type documentRequest struct{ path, byteRange string }

// newMeter starts recording the tab's requests.
func newMeter(tab *browserTab) *meter {
	m := &meter{browserTab: tab, slowdown: 1, pending: map[network.RequestID]bool{}}
	// By default the DevTools keep a copy of every response in the tab, which would count as the program's memory.
	callCDP(tab, network.Enable, network.EnableParams{MaxTotalBufferSize: new(int64(1)), MaxResourceBufferSize: new(int64(1))})
	check(tab.t, chromedp.Listen(tab.ctx, m.onMeterEvent))
	return m
}

func (m *meter) onMeterEvent(e any) {
	m.eventsMu.Lock()
	defer m.eventsMu.Unlock()

	switch e := e.(type) {
	case *network.EventRequestWillBeSent:
		if parts := strings.SplitN(e.Request.URL, "/", 4); strings.Contains(e.Request.URL, "/documents/") {
			r := documentRequest{path: "/" + parts[3], byteRange: rangeHeader(e.Request.Headers)}
			m.requests = append(m.requests, r)
			m.pending[e.RequestID] = true
		}
	case *network.EventLoadingFinished:
		delete(m.pending, e.RequestID)
	case *network.EventLoadingFailed:
		delete(m.pending, e.RequestID)
	case *page.EventScreencastFrame:
		go func() { // a listener must not wait for the browser
			_, _ = chromedp.Call(m.ctx, page.ScreencastFrameAck, page.ScreencastFrameAckParams{SessionID: e.SessionID})
		}()
		if hash := hashFrameMiddle(e.Data); hash != m.frameHash {
			m.frameHash = hash
			m.lastChange = time.UnixMicro(int64(float64(e.Metadata.Timestamp) * 1e6))
			m.frames = append(m.frames[max(len(m.frames)-maxFrames, 0):], frame{m.lastChange, e.Data})
		}
	}
}

func rangeHeader(headers network.Headers) string {
	for name, value := range headers {
		if text, ok := value.(string); ok && strings.EqualFold(name, "Range") {
			return text
		}
	}
	return ""
}

// hashFrameMiddle hashes the part of a frame that shows only the page. The frames are scaled down, but a blurred and a
// sharp page still differ in them.
func hashFrameMiddle(file []byte) (hash uint32) {
	decoded, err := png.Decode(bytes.NewReader(file))
	if err != nil {
		return 0
	}

	img := toRGBA(decoded)
	w, h := img.Rect.Dx(), img.Rect.Dy()
	for y := h * 25 / 100; y < h*70/100; y++ {
		hash = crc32.Update(hash, crc32.IEEETable, img.Pix[img.PixOffset(w*15/100, y):img.PixOffset(w*85/100, y)])
	}

	return hash
}

// attach finds the processes of the loaded page and starts the screencast.
func (m *meter) attach() {
	m.t.Helper()
	m.rendererPID = int(m.record(func() {}).main.PID)
	for _, pid := range processTree(os.Getpid()) { // only one browser runs at a time
		if strings.Contains(readProc(fmt.Sprintf("/proc/%d/cmdline", pid)), "--type=gpu-process") {
			m.gpuPID = pid
		}
	}

	callCDP(m.browserTab, performance.Disable, cdp.Empty{})
	callCDP(m.browserTab, performance.Enable, performance.EnableParams{TimeDomain: "threadTicks"})
	callCDP(m.browserTab, page.Enable, page.EnableParams{})
	callCDP(m.browserTab, page.StopScreencast, cdp.Empty{}) // of an earlier call
	callCDP(m.browserTab, page.StartScreencast, page.StartScreencastParams{Format: "png", MaxWidth: 320, MaxHeight: 320})
	m.settle()
}

func (m *meter) throttle(slowdown float64) {
	m.t.Helper()
	m.slowdown = slowdown
	callCDP(m.browserTab, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: slowdown})
}

// traffic returns the requests for documents so far, and how many of them are unfinished.
func (m *meter) traffic() (all []documentRequest, pending int) {
	m.eventsMu.Lock()
	defer m.eventsMu.Unlock()
	return slices.Clone(m.requests), len(m.pending)
}

func (m *meter) changedAt() time.Time {
	m.eventsMu.Lock()
	defer m.eventsMu.Unlock()
	return m.lastChange
}

// waitForChange reports whether the screen changes after since, within a timeout.
func (m *meter) waitForChange(since time.Time, timeout time.Duration) bool {
	for !m.changedAt().After(since) {
		if time.Since(since) > timeout {
			return false
		}
		time.Sleep(2 * time.Millisecond)
	}
	return true
}

// demand returns a time that grows while the tab works. The main thread's share comes from the browser, because
// throttling keeps that thread spinning between its tasks.
func (m *meter) demand() time.Duration {
	m.t.Helper()
	sum := threadDemand(m.gpuPID, "") + threadDemand(m.rendererPID, "DedicatedWorker") + threadDemand(m.rendererPID, "ThreadPoolFore")
	for _, metric := range callCDP(m.browserTab, performance.GetMetrics, cdp.Empty{}).Metrics {
		if metric.Name == "TaskDuration" {
			sum += time.Duration(metric.Value / m.slowdown * float64(time.Second))
		}
	}
	return sum
}

// settlePeriod is how long a tab must be idle before its work counts as finished. It exceeds the delays after which
// the measured programs replace a preview or prepare the next page.
const settlePeriod = 400 * time.Millisecond

// settle waits until the tab is idle, has no unfinished request, and shows a still screen.
func (m *meter) settle() {
	m.t.Helper()
	for deadline := time.Now().Add(waitTimeout); time.Now().Before(deadline); {
		from := time.Now()
		before := m.demand()
		time.Sleep(settlePeriod)
		if _, pending := m.traffic(); m.demand()-before < settlePeriod/10 && pending == 0 && m.changedAt().Before(from) {
			return
		}
	}

	m.t.Fatalf("the tab is still busy after %v", waitTimeout)
}

// span is a period of time.
type span struct{ from, to time.Time }

// recording is the trace of a tab.
type recording struct {
	main       thread
	tasks      []traceEvent // of all threads of the tab's process
	timers     int          // timer and animation frame callbacks
	epochShift float64      // added to a time in the trace, it gives Unix time in µs
	slowdown   float64
}

// taskEventNames are the trace events that enclose one task, on a thread with an event loop or in the thread pool.
var taskEventNames = []string{"ThreadControllerImpl::RunTask", "ThreadPool_RunTask"}

// record traces the tab while do runs.
func (m *meter) record(do func()) recording {
	m.t.Helper()
	var markedAt float64
	events := m.trace([]string{"toplevel"}, append([]string{"TimerFire", "FireAnimationFrame"}, taskEventNames...), func() {
		markedAt = eval[float64](m.browserTab, `(console.timeStamp("mark"), 1000 * (performance.timeOrigin + performance.now()))`)
		do()
	})
	r := newRecording(events, markedAt)
	r.slowdown = m.slowdown
	if len(r.tasks) == 0 {
		m.t.Fatal("the trace has no tasks of the tab")
	}

	return r
}

// newRecording selects the events of the process that wrote the trace marker, at the Unix time markedAt in µs.
func newRecording(events []traceEvent, markedAt float64) (r recording) {
	for _, e := range events {
		if e.Name == eventTimeStamp {
			r.main = e.thread
			r.epochShift = markedAt - e.TimestampMicros
			break
		}
	}

	for _, e := range events {
		switch {
		case e.PID != r.main.PID || e.Phase != "X":
		case slices.Contains(taskEventNames, e.Name):
			r.tasks = append(r.tasks, e)
		default:
			r.timers++
		}
	}

	return r
}

// cost returns, in ms, the length of a span, the main thread's CPU time in it, and the CPU time of all threads. Chromium
// throttles only the main thread, so the time of the others is multiplied by the slowdown.
func (r recording) cost(s span) values {
	from := float64(s.from.UnixMicro()) - r.epochShift
	to := float64(s.to.UnixMicro()) - r.epochShift
	var main, others float64
	for _, e := range r.tasks {
		overlap := min(to, e.TimestampMicros+e.DurationMicros) - max(from, e.TimestampMicros)
		switch {
		case overlap <= 0:
		case e.thread == r.main:
			main += e.CPUMicros * overlap / e.DurationMicros
		default:
			others += e.CPUMicros * overlap / e.DurationMicros
		}
	}

	return values{(to - from) / 1000, main / 1000, (main + others*r.slowdown) / 1000}
}

// medianCost returns the median of each value of cost.
func (r recording) medianCost(spans []span) (out values) {
	var columns [3][]float64
	for _, s := range spans {
		for i, v := range r.cost(s) {
			columns[i] = append(columns[i], v)
		}
	}
	return values{median(columns[0]), median(columns[1]), median(columns[2])}
}

// longestTaskMillis returns the CPU time of the main thread's longest task.
func (r recording) longestTaskMillis() (longest float64) {
	for _, e := range r.tasks {
		if e.thread == r.main {
			longest = max(longest, e.CPUMicros/1000)
		}
	}
	return longest
}

func TestRecordingCost(t *testing.T) {
	main := thread{1, 1}
	worker := thread{1, 2}
	gpu := thread{2, 2}
	task := func(at thread, from, wall, cpu float64) traceEvent {
		return traceEvent{thread: at, Name: taskEventNames[0], Phase: "X", TimestampMicros: from, DurationMicros: wall, CPUMicros: cpu}
	}

	r := newRecording([]traceEvent{
		task(gpu, 1000, 9000, 9000),
		{thread: main, Name: eventTimeStamp, Phase: "I", TimestampMicros: 1000},
		task(main, 0, 900, 900),
		task(main, 2000, 4000, 3000),
		task(worker, 7000, 8000, 4000),
		{thread: main, Name: "TimerFire", Phase: "X"},
	}, 501_000)

	r.slowdown = 4
	// Half of the worker's task lies in the span.
	if got, want := r.cost(span{time.UnixMicro(501_000), time.UnixMicro(511_000)}), (values{10, 3, 3 + 4*2}); !slices.Equal(got, want) {
		t.Errorf("cost: got %v, want %v", got, want)
	}
	if r.timers != 1 || r.longestTaskMillis() != 3 {
		t.Errorf("got %d timers and a longest task of %v ms, want 1 and 3", r.timers, r.longestTaskMillis())
	}
}
