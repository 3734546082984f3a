package browser

import (
	"slices"
	"testing"
	"time"
)

// penSettleTime is long enough for the client to finish all work that follows a key press.
const penSettleTime = 5 * time.Second

// BenchmarkPickUpPen measures the CPU time of the browser's main thread from the key that enables annotating until the
// client is idle. It subtracts the time of an equally long period without input, and reports the first time and the
// median of the later times separately.
func BenchmarkPickUpPen(b *testing.B) {
	srv := startServer(b)
	srv.signInChair()
	srv.openMeeting()
	tab := newTab(b, startFullBrowser(b, srv), landscapeTablet)
	tab.visit(srv.proxyURL + "/")
	tab.signIn(srv.personWithRole("delegate"))
	tab.tapPrimaryButtonUntilPage(srv.renderReferencePages(), 1)
	tab.waitStableThreeSeconds()
	cpuMillis := func(keys string) (sum float64) {
		for _, task := range tab.traceThreadTasks(func() { tab.pressRepeatedly(keys, 1, penSettleTime) }) {
			sum += task.cpuMillis
		}
		return sum
	}
	for b.Loop() {
		idle := cpuMillis("")
		for previous := 2 * idle; idle < 0.8*previous; { // until the downloads have ended
			previous, idle = idle, cpuMillis("")
		}
		var times []float64
		for range 4 {
			times = append(times, cpuMillis("p")-idle)
			tab.pressRepeatedly("p", 1, penSettleTime)
		}
		slices.Sort(times[1:])
		b.ReportMetric(times[0], "first-cpu-ms")
		b.ReportMetric(quantile(times[1:], 0.5), "later-cpu-ms")
		b.ReportMetric(idle, "idle-cpu-ms")
	}
	tab.saveProfile("pen", func() { tab.pressRepeatedly("p", 4, penSettleTime) })
}
