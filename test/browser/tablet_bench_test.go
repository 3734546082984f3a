package browser

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"phonghop/test/fixtures"
)

// choice is a flag that selects some of a fixed set of names, and by default all.
type choice struct{ all, selected []string }

func newChoice(name, usage string, all ...string) *choice {
	c := &choice{all, all}
	flag.Var(c, name, usage)
	return c
}

func (c *choice) String() string { return strings.Join(c.selected, ",") }

func (c *choice) Set(list string) error {
	c.selected = strings.Split(list, ",")
	for _, name := range c.selected {
		if !slices.Contains(c.all, name) {
			return fmt.Errorf("%q is not one of %s", name, strings.Join(c.all, ","))
		}
	}
	return nil
}

func (c *choice) has(names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return slices.Contains(c.selected, name) })
}

// Flags of BenchmarkTablet. See docs/dev/tablet-benchmark.md.
var (
	programsFlag = flag.String("programs", "", "`folder` with phonghop-server and phonghop; without it BenchmarkTablet is skipped")
	devicesFlag  = newChoice("devices", "emulated devices", "landscape", "portrait", "phone")
	subjectsFlag = newChoice("subjects", "measured programs", string(ours), string(pdfjs))
	rowsFlag     = newChoice(
		"rows",
		"measurements",
		slices.Concat(browserRows, []string{"native", "room"}, slices.Sorted(maps.Keys(separateRows())))...,
	)
	slowdownsFlag = newChoice("slowdowns", "CPU throttling rates", "1", "4")
	stepsFlag     = flag.Int("steps", 5, "page turns or jumps per median")
	pagesFlag     = flag.Int("pages", 300, "pages to read before memory is measured")
	noMirrorFlag  = flag.Bool("no-mirror", false, "switch the accessibility mirror off, to measure its cost")
	profileFlag   = flag.Bool("profiles", false, "save a CPU profile of each row in PHONGHOP_PICTURES; this distorts the results")

	browserRows = []string{"pack", "rest", "reload", "jump", "scan", "turn", "pen", "memory", "idle", "scroll"}
)

// separateRows returns the measurements that start their own server and browser, and measure their own reference. They
// use the first selected device.
func separateRows() map[string]func(tb *tabletBench, b *testing.B, binDir string) {
	return map[string]func(*tabletBench, *testing.B, string){
		"large":  (*tabletBench).measureLargeMeeting,
		"start":  measureFirstVisit,
		"ink":    measureInk,
		"ahead":  (*tabletBench).measureFetchingAhead,
		"server": (*tabletBench).measureServerMemory,
		"upload": (*tabletBench).measureUpload,
	}
}

var benchDevices = map[string]device{
	"landscape": landscapeTablet,
	"portrait":  {landscapeTablet.height, landscapeTablet.width, 2, landscapeTablet.userAgent, landscapeTablet.platform},
	"phone":     phone,
}

var processStart = time.Now()

func progress(format string, args ...any) {
	fmt.Fprintf(os.Stderr, "%4.0f s  %s\n", time.Since(processStart).Seconds(), fmt.Sprintf(format, args...))
}

// tabletBench is one run of BenchmarkTablet.
type tabletBench struct {
	files   pack
	tables  []*table
	byTitle map[string]*table
}

func (tb *tabletBench) table(title string) *table {
	if tb.byTitle[title] == nil {
		tb.byTitle[title] = &table{title: title}
		tb.tables = append(tb.tables, tb.byTitle[title])
	}
	return tb.byTitle[title]
}

func (tb *tabletBench) deviceTable(name string, slowdown float64) *table {
	d := benchDevices[name]
	title := fmt.Sprintf("%s, %dx%d at scale %v", name, d.width, d.height, d.scale)
	if slowdown > 1 {
		title += fmt.Sprintf(", %vx throttling", slowdown)
	}
	t := tb.table(title)
	t.isPhone, t.throttled = d == phone, slowdown > 1
	return t
}

func slowdowns() (all []float64) {
	for _, text := range slowdownsFlag.selected {
		rate, _ := strconv.ParseFloat(text, 64) // the flag accepts only numbers
		all = append(all, rate)
	}
	return all
}

// BenchmarkTablet compares what reading costs a device with this client and with pdf.js, and prints
// the results as Markdown tables. Run it with make bench-tablet.
func BenchmarkTablet(b *testing.B) {
	if *programsFlag == "" {
		b.Skip("run make bench-tablet")
	}
	if runtime.GOOS != "linux" {
		b.Fatal("this benchmark needs Linux")
	}

	tb := &tabletBench{files: generatePack(b), byTitle: map[string]*table{}}
	bytes, pages, _ := tb.files.totals()
	for _, name := range devicesFlag.selected {
		for _, slowdown := range slowdowns() {
			tb.deviceTable(name, slowdown) // fixes the order of the tables
		}
	}

	load := strings.Fields(readProc("/proc/loadavg"))[0]
	binDir, err := filepath.Abs(*programsFlag)
	check(b, err)

	for _, s := range subjectsFlag.selected {
		if rowsFlag.has(browserRows...) || rowsFlag.has("native", "room") {
			b.Run(s, func(b *testing.B) { tb.measureSubject(b, subject(s), binDir) })
		}
	}

	for _, name := range rowsFlag.selected {
		if measure := separateRows()[name]; measure != nil {
			b.Run(name, func(b *testing.B) { measure(tb, b, binDir) })
		}
	}

	fmt.Printf("\nMeasured on %s in %.0f minutes, on %d cores with a load of %s at the start, with %s and pdf.js %s.\n",
		time.Now().Format(time.DateOnly), time.Since(processStart).Minutes(), runtime.NumCPU(), load,
		strings.TrimSpace(string(runShell(b, `"$1" --version 2>/dev/null | cut -d' ' -f1,2`, chromiumPath(b)))), pdfjsVersion)
	fmt.Printf("The pack has %d pages in %d PDFs of %.1f MB. Memory is measured after %d pages.\n",
		pages, len(fixtures.Pack), float64(bytes)/1e6, *pagesFlag)
	fmt.Println(`"main" is the CPU time of the main thread, to which the targets apply, and "all" that of all threads of the tab.`)

	for _, t := range tb.tables {
		fmt.Print(t.markdown())
	}
}

func (tb *tabletBench) measureSubject(b *testing.B, s subject, binDir string) {
	var srv *testServer
	if s != pdfjs {
		srv = startPackServer(b, binDir, tb.files)
	}

	// run continues with the next measurement after a failure.
	run := func(name string, do func(b *testing.B)) {
		b.Run(name, func(inner *testing.B) {
			if srv != nil {
				srv.t = inner
				defer func() { srv.t = b }()
			}
			do(inner)
		})
	}

	var downloads []documentRequest
	for i, name := range devicesFlag.selected {
		needsDownloads := i == 0 && srv != nil && rowsFlag.has("room")
		if !rowsFlag.has(browserRows...) && !needsDownloads {
			continue
		}

		run(name, func(b *testing.B) {
			r := &readerBench{tabletBench: tb, subject: s, deviceName: name, srv: srv}
			if requests := r.open(b); i == 0 {
				downloads = requests
			}
			r.measureRows()
		})
	}

	if srv != nil && rowsFlag.has("native") {
		run("native", func(b *testing.B) {
			measureNativeClient(b, srv, binDir, s, tb.table("native client, 1180x820 at scale 2"))
		})
	}

	if srv != nil && rowsFlag.has("room") && downloads != nil {
		run("room", func(b *testing.B) {
			measureRoom(b, srv, downloads, s, tb.table(fmt.Sprintf("%d devices behind one link of %d Mbit/s",
				roomDevices, roomBitsPerSecond/1_000_000)))
		})
	}
}
