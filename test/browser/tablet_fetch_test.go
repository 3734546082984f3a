package browser

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/test/fixtures"
	"phonghop/test/prereq"
)

const pdftotext subject = "pdftotext"

var (
	rowAhead       = &row{"Fetch 755 pages ahead, ms (wall / main / all)", "", false, 0, 0}
	rowServerStart = &row{"Memory after the start, MB", "", false, 0, 0}
	rowServerRest  = &row{"Memory at rest after use, with child processes, MB", "", false, 0, 0}
	rowFirstUpload = &row{"100 pages, upload until searchable, first after a pause, ms", pdftotext, false, 0, 0}
	rowUpload      = &row{"100 pages, upload until searchable, ms", pdftotext, true, 4, 0}
)

const serverTable = "server"

// largePack is fixtures.Pack with two long annexes: 755 pages.
var largePack = append(slices.Clone(fixtures.Pack),
	fixtures.PackDocument{ID: "annex", Title: "Phụ lục số liệu", Item: 2, Pages: 300},
	fixtures.PackDocument{ID: "plan", Title: "Thuyết minh quy hoạch", Item: 3, Pages: 120})

// startLargePackServer is like startPackServer for largePack. Its scans are not recognised, which would take minutes.
func (tb *tabletBench) startLargePackServer(b *testing.B, binDir string) *testServer {
	program := filepath.Join(binDir, "phonghop-server")
	serve := func(dir string) *testServer {
		defer b.Setenv("PATH", os.Getenv("PATH"))
		b.Setenv("PATH", "") // hides Tesseract
		return servePrepared(b, program, dir)
	}

	_, _, checksum := tb.files.totals()
	prepared := cachedDir(b, fmt.Sprintf("large-%s-%s", checksum, time.Now().Format(time.DateOnly)), func(dir string) {
		runShell(b, `rm -rf "$1/../large-"*; "$2" demo --data "$1/data" --json >"$1/people.json"`, dir, program)
		srv := serve(dir)
		srv.signInAs("secretary")

		items := srv.removeDocuments()
		for _, d := range largePack {
			file := tb.files[d.ID]
			err := error(nil)
			if file == nil {
				file, err = d.PDF()
			}
			check(b, err)
			srv.attachPDF(items[d.Item], d.ID, d.Title, file)
		}

		srv.waitUntilServerIsIdle()
		srv.stop()
	})

	dir := b.TempDir()
	runShell(b, `cp -a "$1/." "$2"`, prepared, dir)
	srv := serve(dir)
	srv.waitUntilServerIsIdle()

	return srv
}

// holdDocumentsScript delays the requests for documents until releaseDocuments is called.
const holdDocumentsScript = `(() => {
	const send = window.fetch, released = new Promise(done => { window.releaseDocuments = done });
	window.fetch = (url, options) => String(url).includes("/documents/") ? released.then(() => send(url, options)) : send(url, options);
})()`

// measureFetchingAhead measures a new device from its first request for a document until it has all of them.
func (tb *tabletBench) measureFetchingAhead(b *testing.B, binDir string) {
	srv := tb.startLargePackServer(b, binDir)
	srv.signInChair()
	srv.openMeeting()
	srv.markAllPresent()

	for _, slowdown := range slowdowns() {
		b.Run(fmt.Sprint(slowdown), func(b *testing.B) {
			r := &readerBench{tabletBench: tb, subject: ours, deviceName: devicesFlag.selected[0], srv: srv}
			r.meter = newMeter(newTab(b, startFullBrowser(b, srv), benchDevices[r.deviceName]))
			r.addInitScript(holdDocumentsScript + ";" + watchPDFWorkerScript)
			r.signInByCookie()
			r.waitFor("the PDF worker has started", func() bool { return eval[bool](r.browserTab, `!!window.pdfWorkerStarted`) })
			r.waitUntilReadyForOffline()
			r.attach()
			r.throttle(slowdown)
			var fetching span

			recorded := r.recordRow("ahead", func() {
				fetching.from = time.Now()
				eval[int](r.browserTab, `(releaseDocuments(), 0)`)
				progress("%d requests", len(r.waitForPack(largePack)))
				r.settle()
				fetching.to = time.Now()
			})

			cost := recorded.cost(fetching)
			cost[0] -= float64((packQuietPeriod + settlePeriod).Milliseconds())
			r.saveScreenshot("ahead")
			r.report(rowAhead, cost...)
			r.assertNoConsoleErrors()
		})
	}
}

// serverRestPeriod is longer than the server keeps an idle PDF worker.
const serverRestPeriod = 190 * time.Second

// measureServerMemory measures the server when it has started, and again some time after it was used.
func (tb *tabletBench) measureServerMemory(b *testing.B, binDir string) {
	srv := tb.startLargePackServer(b, binDir)
	report := func(r *row) {
		var sum float64
		for _, pid := range processTree(srv.pid) {
			sum += residentMB(b, pid)
		}
		tb.table(serverTable).set(r, ours, sum)
	}

	report(rowServerStart)
	srv.downloadClient()
	for _, role := range []string{"delegate", "chair", "secretary"} {
		srv.signInAs(role)
	}

	state := srv.meetingState()
	for item, content := range state.Contents {
		for _, d := range content.Documents {
			path := srv.documentPath(item, d.LatestVersion().Hash)
			srv.call("GET", path+"/pages/1?width=1600", nil, nil)
			for page := 1; page <= d.LatestVersion().Pages; page++ {
				srv.call("GET", fmt.Sprintf("%s/pages/%d/text", path, page), nil, nil)
			}
		}
	}

	time.Sleep(serverRestPeriod)
	report(rowServerRest)
}

// downloadClient requests every file that the start page names, as a browser does.
func (srv *testServer) downloadClient() {
	for _, path := range regexp.MustCompile(`/client/[\w.-]+`).FindAllString(string(srv.fetchBody("/")), -1) {
		req, err := http.NewRequestWithContext(srv.t.Context(), http.MethodGet, srv.url+path, nil)
		check(srv.t, err)
		req.Header.Set("Accept-Encoding", "br")
		resp, err := srv.http.Do(req)
		check(srv.t, err)
		_, err = io.Copy(io.Discard, resp.Body)
		check(srv.t, err)
		check(srv.t, resp.Body.Close())
	}
}

// officePDF returns the path of 100 typed pages that LibreOffice has written. The pack's own PDFs would flatter the result:
// pdftotext takes six times as long for them.
func (tb *tabletBench) officePDF(b *testing.B) string {
	prereq.RequirePrograms(b, "soffice", "pdftotext")
	return filepath.Join(cachedDir(b, "office-100", func(dir string) {
		check(b, os.WriteFile(filepath.Join(dir, "source.pdf"), tb.files[typedDocument.ID], 0o600))
		runShell(b, `cd "$1"
			{ echo '<meta charset=utf-8>'; pdftotext source.pdf - | tr '\n\f' '  ' | fold -s -w 900 |
				sed 's/.*/<p align=justify style="font-family: DejaVu Serif; font-size: 14pt">&<\/p>/'; } >report.html
			soffice "-env:UserInstallation=file://$1/profile" --headless --infilter='HTML (StarWriter)' \
				--convert-to 'pdf:writer_pdf_Export:{"PageRange":{"type":"string","value":"1-100"}}' report.html
			pdfinfo report.pdf | grep -q '^Pages: *100$'`, dir)
	}), "report.pdf")
}

// measureUpload measures from the start of an upload until the text of all pages is in the search index.
func (tb *tabletBench) measureUpload(b *testing.B, binDir string) {
	path := tb.officePDF(b)
	file, err := os.ReadFile(path) //nolint:gosec // in the cache directory
	check(b, err)
	srv := tb.startLargePackServer(b, binDir)
	srv.signInAs("secretary")

	item := srv.meetingState().Agenda[0]
	var uploads, references []float64
	for i := range 1 + *stepsFlag {
		from := time.Now()
		check(b, exec.CommandContext(b.Context(), "pdftotext", path, os.DevNull).Run()) //nolint:gosec // in the cache directory
		references = append(references, float64(time.Since(from).Milliseconds()))
		file = append(file, '\n') // another hash, so that nothing is reused
		from = time.Now()

		hash := srv.attachPDF(item, fmt.Sprint("upload-", i), "Báo cáo", file)
		for state := (protocol.Recognition{Running: true}); state.Running; time.Sleep(20 * time.Millisecond) {
			state = protocol.Recognition{}
			srv.call("GET", srv.documentPath(item, hash)+"/recognition", nil, &state)
		}

		uploads = append(uploads, float64(time.Since(from).Milliseconds()))
		srv.waitUntilServerIsIdle()
	}

	results := tb.table(serverTable)
	reference := median(references)
	results.set(rowFirstUpload, ours, uploads[0])
	results.set(rowFirstUpload, pdftotext, reference)
	results.set(rowUpload, ours, median(uploads[1:]))
	results.set(rowUpload, pdftotext, reference)
}

// removeDocuments empties the published meeting, and returns its unrestricted items.
func (srv *testServer) removeDocuments() (items []meeting.ItemID) {
	state := srv.meetingState()
	for _, item := range state.Agenda {
		for _, d := range state.Contents[item].Documents {
			srv.sendAsChair(meeting.RemoveDocument{Item: item, Document: d.ID})
		}
		if !state.Items[item].Restricted {
			items = append(items, item)
		}
	}

	return items
}
