package browser

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// BenchmarkVisits measures the downloaded bytes and the time until the client is displayed, and the time until a page
// turn is on screen. Each metric is also reported relative to its limit. To emulate a slow device, the CPU is throttled
// to a quarter of its speed. Each time is the median over several browsers, which run one at a time.
func BenchmarkVisits(b *testing.B) {
	h := startServerWithAllDocuments(b)
	h.signInChair()
	h.openMeeting()

	all := h.renderReferencePages()
	for b.Loop() {
		var took, slow [len(loadLimitsByVisit)][]float64
		for range browsersPerSample {
			withIdleBrowser(b, h, func(browser context.Context) {
				for visit := range loadLimitsByVisit {
					t := newTab(b, browser, portraitTablet)
					took[visit] = append(took[visit], t.measureVisitTime(h))
					t.do("wait for background downloads", chromedp.Sleep(3*time.Second))
					reportWithLimit(b, t.receivedBytes()/1e3, "kB-"+visitOrdinalNames[visit], loadLimitsByVisit[visit].kB)
					t.closeTab()
				}
			})

			withIdleBrowser(b, h, func(browser context.Context) {
				for visit := range loadLimitsByVisit[:2] {
					t := newTab(b, browser, portraitTablet)
					callCDP(t, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: 4})
					slow[visit] = append(slow[visit], t.measureVisitTime(h))
					t.do("wait for background downloads", chromedp.Sleep(5*time.Second))
					t.closeTab()
				}
			})
		}

		for visit, name := range visitOrdinalNames {
			reportWithLimit(b, median(took[visit]), "ms-"+name, loadLimitsByVisit[visit].ms)
			if len(slow[visit]) > 0 {
				reportWithLimit(b, median(slow[visit]), "ms-slow-device-"+name, 5000)
			}
		}

		withIdleBrowser(b, h, func(browser context.Context) {
			t := newTab(b, browser, portraitTablet)
			t.visit(h.proxyURL + "/")
			t.signIn(h.personWithRole("delegate"))
			t.followPresenter(all, 1)
			h.presentPage(2)
			from := time.Now()
			t.waitForPage(all, 2)
			reportWithLimit(b, float64(time.Since(from).Milliseconds()), "ms-turned", 1000)
			h.presentPage(1)
		})
	}
}

// BenchmarkFirstVisit compares the client's first load on a slow device with the first load of an empty, unpatched Fyne
// program. The two programs are measured with one HTML page and one browser.
func BenchmarkFirstVisit(b *testing.B) {
	ours := startServerWithAllDocuments(b)
	b.Setenv("PHONGHOP_SERVER_PROGRAM", buildServerWithEmptyClient(b))

	empty := startServerWithAllDocuments(b)
	for b.Loop() {
		took := map[*testServer][]float64{}
		for _, h := range slices.Repeat([]*testServer{ours, empty}, 3*browsersPerSample) { // single visits vary by a third
			withIdleBrowser(b, h, func(browser context.Context) {
				t := newTab(b, browser, portraitTablet)
				callCDP(t, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: 4})
				took[h] = append(took[h], t.measureVisitTime(h))
			})
		}
		b.ReportMetric(median(took[empty]), "ms-empty")
		reportWithLimit(b, median(took[ours]), "ms", 1.5*median(took[empty]))
	}
}

// buildServerWithEmptyClient builds a server whose web client is an empty window.
func buildServerWithEmptyClient(b *testing.B) (program string) {
	b.Helper()
	wasm := filepath.Join(b.TempDir(), "empty.wasm")
	folder := b.TempDir()
	build := exec.Command(
		"go", "build", "-trimpath", "-tags", "no_emoji,no_metadata", "-ldflags", "-s -w", "-o", wasm,
		"./testdata/empty",
	) //nolint:gosec // a fixed program
	build.Env = append(os.Environ(), "GOFLAGS=", "GOWORK=off", "GOOS=js", "GOARCH=wasm")

	pack := exec.Command(
		"go",
		"run",
		"../../packaging/browser",
		"-quality",
		"5",
		wasm,
		filepath.Join(webClientDir, "wasm_exec.js"),
		folder,
	) //nolint:gosec // likewise

	for _, cmd := range []*exec.Cmd{build, pack} {
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%s: %v\n%s", cmd, err, out)
		}
	}

	s := buildOverlay{}
	s.useWebClient(b, folder)
	return s.buildServer(b)
}

// browsersPerSample is the number of browsers over which the median is taken.
const browsersPerSample = 3

// withIdleBrowser starts a browser, waits until the browser is idle, and calls the function do. It then closes the
// browser, so that later measurements are not slowed down.
func withIdleBrowser(b *testing.B, srv *testServer, do func(browser context.Context)) {
	b.Helper()
	browser, end := launchBrowser(b, chromiumPath(b), chromedp.Flag("ignore-certificate-errors-spki-list", srv.spkiHash()))
	defer end()
	time.Sleep(3 * time.Second)
	do(browser)
}

// measureVisitTime returns the milliseconds until the client is displayed.
func (b *browserTab) measureVisitTime(srv *testServer) float64 {
	b.t.Helper()
	from := time.Now()
	b.visit(srv.proxyURL + "/")
	return float64(time.Since(from).Milliseconds())
}

func median(values []float64) float64 {
	values = slices.Sorted(slices.Values(values))
	return values[len(values)/2]
}

// closeTab closes the tab, so that it does not take CPU time from the next tab that is measured.
func (b *browserTab) closeTab() {
	b.t.Helper()
	if err := chromedp.Cancel(b.ctx); err != nil {
		b.t.Fatal(err)
	}
}

// reportWithLimit reports a metric and its ratio to the limit.
func reportWithLimit(b *testing.B, value float64, unit string, limit float64) {
	b.Helper()
	b.ReportMetric(value, unit)
	b.ReportMetric(value/limit, unit+"/limit")
}

var visitOrdinalNames = [len(loadLimitsByVisit)]string{"first", "second", "third"}

// loadLimitsByVisit holds the maximum load time (ms) and download size (kB) for the first, second and third visit to
// the page.
var loadLimitsByVisit = [3]struct{ ms, kB float64 }{{5000, 10_000}, {2000, 200}, {2000, 200}}

// receivedBytes returns the number of bytes received from the network.
func (b *browserTab) receivedBytes() float64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.bytesReceived
}
