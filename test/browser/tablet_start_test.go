package browser

import (
	"bytes"
	"fmt"
	"image/png"
	"math"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/chromedp"
)

const scriptFreePages subject = "the script-free pages"

var (
	rowUntilNames  = &row{"First visit on 1.25 Mbit/s, until the names, ms", scriptFreePages, true, 3, 0}
	rowUntilPage   = &row{"First visit on 1.25 Mbit/s, until the presented page, ms", scriptFreePages, true, 2, 0}
	rowUntilSharp  = &row{"First visit on 1.25 Mbit/s, until that page is sharp, ms", scriptFreePages, false, 0, 0}
	rowUntilClient = &row{"First visit on 1.25 Mbit/s, until the client takes over, ms", "", false, 0, 0}
	rowReload      = &row{"Reload, until the page is visible, ms (wall / main / all)", pdfjs, true, 1, 0}
	rowOpenMemory  = &row{"Memory at rest on the first page, with the GPU process, MB", pdfjs, true, 2, 0}
)

// startSampleForBench starts the server in binDir with the sample meeting, in which the chair presents a page.
func startSampleForBench(b *testing.B, binDir string) *testServer {
	b.Helper()
	b.Setenv("PHONGHOP_SERVER_PROGRAM", filepath.Join(binDir, "phonghop-server"))
	srv := startServer(b)
	srv.signInChair()
	srv.openMeeting()
	srv.markAllPresent()
	srv.renderPage(1, 1600)
	srv.waitUntilServerIsIdle()

	return srv
}

// measureFirstVisit reports medians of alternating visits. Only the last visit waits for the client, which takes a minute.
func measureFirstVisit(tb *tabletBench, b *testing.B, binDir string) {
	srv := startSampleForBench(b, binDir)
	name := devicesFlag.selected[0]
	for _, slowdown := range slowdowns() {
		samples := map[subject]map[*row][]float64{ours: {}, scriptFreePages: {}}
		for i := range *stepsFlag {
			for _, s := range []subject{ours, scriptFreePages} {
				waitsForClient := s == ours && slowdown == 1 && i == *stepsFlag-1
				for r, millis := range visitFirstTime(b, srv, s, benchDevices[name], slowdown, waitsForClient) {
					samples[s][r] = append(samples[s][r], millis)
				}
			}
		}

		for _, r := range []*row{rowUntilNames, rowUntilPage, rowUntilSharp, rowUntilClient} {
			for s, byRow := range samples {
				if len(byRow[r]) > 0 {
					tb.deviceTable(name, slowdown).set(r, s, median(byRow[r]))
				}
			}
		}
	}
}

// visitFirstTime signs in with a new browser and without a pause for typing, on one device's share of a link.
func visitFirstTime(b *testing.B, srv *testServer, s subject, d device, slowdown float64, waitsForClient bool) (millis map[*row]float64) {
	browser, end := launchBrowser(b, chromiumPath(b), chromedp.Flag("ignore-certificate-errors-spki-list", srv.spkiHash()))
	defer end()

	tab := newTab(b, browser, d)
	member := srv.personWithRole("delegate")
	callCDP(tab, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: slowdown})
	time.Sleep(3 * time.Second) // the browser is still starting
	srv.proxy.setSharedBandwidth(roomBitsPerSecond / roomDevices / 8)
	defer srv.proxy.setSharedBandwidth(0)

	from := time.Now()
	until := func(expression string) float64 {
		for !eval[bool](tab, `!!(`+expression+`)`) {
			time.Sleep(10 * time.Millisecond)
			if time.Since(from) > 2*waitTimeout {
				b.Fatalf("timed out waiting for %s", expression)
			}
		}
		return float64(time.Since(from).Milliseconds())
	}

	card := inPages(`a[href$="person=` + member.ID + `"]`)
	eval[int](tab, fmt.Sprintf(`location.assign(%q), 0`, srv.proxyURL+map[subject]string{ours: "/", scriptFreePages: "/read"}[s]))
	millis = map[*row]float64{rowUntilNames: until(card)}
	eval[int](tab, card+`.click(), 0`)
	until(inPages("#sign-in button"))
	eval[int](tab, fmt.Sprintf(`%s?.click(), %s.value = %q, %s.click(), 0`,
		inPages("[value=personal]"), inPages("#pin"), member.PIN, inPages("#sign-in button")))

	if s == scriptFreePages {
		until(inPages("[data-now]"))
		eval[int](tab, `location.assign(`+inPages("[data-now]")+`.dataset.now), 0`)
	}

	millis[rowUntilPage] = until(hasLoadedSheet(1))
	millis[rowUntilSharp] = until(hasLoadedSheet(1) + ` && ` + inPages(".sheet") + `.srcset.includes("1600w")`)
	if waitsForClient {
		millis[rowUntilClient] = until(`document.querySelector("#boot.gone")`)
	}

	return millis
}

// measureOpenMemory measures after the pause in which the programs free their caches.
func (r *readerBench) measureOpenMemory() {
	time.Sleep(idlePause + idlePeriod)
	callCDP(r.browserTab, heapprofiler.CollectGarbage, cdp.Empty{})
	time.Sleep(time.Second) // freed memory is returned in the background
	tab := residentMB(r.t, r.rendererPID)
	gpu := residentMB(r.t, r.gpuPID)
	progress("%s at rest: the tab has %.0f MB and the GPU process %.0f MB", r.subject.title(), tab, gpu)
	r.report(rowOpenMemory, tab+gpu)
}

// measureReload blanks and reloads the tab, and finds the first frame that is like the one before.
func (r *readerBench) measureReload() {
	if r.srv == nil {
		eval[int](r.browserTab, fmt.Sprintf(`history.replaceState(null, "", "#%s/%d"), 0`, typedDocument.ID, r.position))
	}

	spans := make([]span, 3)
	recorded := r.recordRow("reload", func() {
		for i := range spans {
			shown := r.takeFrames()
			r.step(func() { eval[int](r.browserTab, `document.documentElement.style.opacity = 0, 0`) })
			blank := r.takeFrames()
			want := shown[len(shown)-1].file
			limit := frameDifference(r.t, want, blank[len(blank)-1].file) / 3
			spans[i].from = time.Now()
			eval[int](r.browserTab, `window.isOldPage = true, setTimeout(() => location.reload(), 0), 0`)

			r.waitFor("the page is visible", func() bool {
				for _, f := range r.takeFrames() {
					if spans[i].to.IsZero() && frameDifference(r.t, want, f.file) < limit {
						spans[i].to = f.at
					}
				}
				return !spans[i].to.IsZero()
			})

			if r.srv != nil {
				r.waitForClient()
			}

			r.settle()
		}
	})

	r.report(rowReload, recorded.medianCost(spans)...)
}

// frameDifference returns the mean difference of the middle of two frames, from 0 to 255.
func frameDifference(t testing.TB, a, b []byte) float64 {
	t.Helper()
	first, err := png.Decode(bytes.NewReader(a))
	check(t, err)
	second, err := png.Decode(bytes.NewReader(b))
	check(t, err)

	size := first.Bounds().Size()
	sum := 0.0
	count := 0.0
	for y := size.Y * 25 / 100; y < size.Y*70/100; y++ {
		for x := size.X * 15 / 100; x < size.X*85/100; x++ {
			_, one, _ := colourAt(first, x, y)
			_, other, _ := colourAt(second, x, y)
			sum += math.Abs(float64(one - other))
			count++
		}
	}

	return sum / count
}
