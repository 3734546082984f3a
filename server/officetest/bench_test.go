//go:build unix

package officetest

import (
	"cmp"
	"flag"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"phonghop/server/internal/store/codec"
	"phonghop/server/servertest"
	"phonghop/shared/discovery"
	"phonghop/test/harness"
)

var historyDir = flag.String("history", "", "a folder in which BenchmarkFiveYears keeps its data for later runs")

// A request meets its target if it takes at most maxRatio times the bare SQL, or less than fastEnough.
const maxRatio, fastEnough = 3, 200 * time.Millisecond

// The bare SQL reads the rows that an answer is made from, without permissions, decoding or HTTP.
const (
	lastYear     = "from=2026-01-01&until=2026-12-31"
	summariesSQL = `SELECT body FROM meeting_summary WHERE json_extract(CAST(body AS TEXT), '$.starts') LIKE '%s%%' ORDER BY json_extract(CAST(body AS TEXT), '$.starts') DESC`
	// eventsOfYear selects the events of the meetings of 2026.
	eventsOfYear = ` FROM meeting_summary m CROSS JOIN owner o ON o.name = 'meeting/' || m.meeting CROSS JOIN stream s ON s.owner = o.id CROSS JOIN entry e ON e.stream = s.id
		WHERE json_extract(CAST(m.body AS TEXT), '$.starts') LIKE '2026%'`
	countEventsSQL = `SELECT count(*)` + eventsOfYear + ` GROUP BY e.by, json_extract(CAST(e.body AS TEXT), '$.kind')`
)

var timedRequests = []struct {
	name, path, sql string
	hasTarget       bool
}{
	{"list of all meetings, which is also the secretary's calendar", "/v1/meetings", fmt.Sprintf(summariesSQL, ""), true},
	{"list of all meetings of the top unit", "/v1/units/u0/meetings", fmt.Sprintf(summariesSQL, ""), true},
	{"calendar of a unit for a month", "/v1/units/u1/meetings?from=2026-11-01&to=2026-11-30", fmt.Sprintf(summariesSQL, "2026-11"), true},
	{"list of 5,000 people", "/v1/room", `SELECT e.body FROM entry e JOIN stream s ON s.id = e.stream WHERE s.name = 'room'`, true},
	{"counts of 2,000 tasks", "/v1/task-stats", `SELECT body FROM task`, true},
	{"search in all meetings", "/v1/search?q=ke+hoach", fmt.Sprintf(summariesSQL, ""), true},
	{"erasable files", "/v1/erasable-files", `SELECT body FROM entry WHERE instr(body, X'2268617368223A22') > 0`, true},
	{"statistics of a year", "/v1/statistics?" + lastYear, countEventsSQL, true},
	{"statistics of a year for one body", "/v1/statistics?body=b0&" + lastYear, countEventsSQL, true},
	{"statistics of a year as XLSX", "/v1/statistics/report?format=xlsx&" + lastYear, countEventsSQL, false},
	{"statistics of a year as PDF", "/v1/statistics/report?format=pdf&" + lastYear, countEventsSQL, false},
}

func signIn(b *testing.B, room *servertest.Room, person string) *harness.Client {
	address, err := discovery.ParseAddress(room.URL)
	if err != nil {
		b.Fatal(err)
	}

	client := harness.NewClient(address)
	if err := client.SignIn(b.Context(), harness.Person{ID: person, PIN: servertest.PIN}); err != nil {
		b.Fatal(err)
	}

	return client
}

// cpuTime returns the CPU time that the process has used.
func cpuTime() time.Duration {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // fails only for invalid arguments
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// timeRuns runs f the given number of times. It returns the median duration, and the mean CPU time, which depends less
// on other programs.
func timeRuns(b *testing.B, runs int, f func() error) (median, cpu time.Duration) {
	const precision = 100 * time.Microsecond
	durations := make([]time.Duration, runs)
	cpuBefore := cpuTime()

	for i := range durations {
		start := time.Now()
		if err := f(); err != nil {
			b.Fatal(err)
		}
		durations[i] = time.Since(start)
	}

	slices.Sort(durations)
	return durations[runs/2].Round(precision), ((cpuTime() - cpuBefore) / time.Duration(runs)).Round(precision)
}

// BenchmarkFiveYears prints a Markdown table with the time of lists, calendars and statistics over HTTPS, for a person
// who takes part in all of 1,000 meetings. Run it with -benchtime 1x.
func BenchmarkFiveYears(b *testing.B) {
	room := servertest.OpenSQLite(b, cmp.Or(*historyDir, b.TempDir()), historyStart)
	writeHistory(b, room)
	room.Stop()
	room.AdvanceClock(date(time.January, 4, 8, 0).Sub(room.Now()))
	room.Start()
	client := signIn(b, room, secretary)

	measure := func(name, path, sql string, hasTarget bool, runs int) {
		var answer []byte
		ours, oursCPU := timeRuns(b, runs, func() error { return client.Call(b.Context(), http.MethodGet, path, nil, &answer) })
		bare, bareCPU := timeRuns(b, runs, func() error {
			return room.Query(sql, nil, func(scan codec.ScanFunc) error { return scan(new(any)) })
		})

		verdict := "–"
		if hasTarget {
			verdict = map[bool]string{true: "yes", false: "**no**"}[ours <= maxRatio*bare || ours < fastEnough]
		}

		fmt.Printf("| %s | %d KB | %v | %v | %.2f | %s | %v | %v |\n",
			name, len(answer)/1000, ours, bare, float64(ours)/float64(bare), verdict, oursCPU, bareCPU)
	}

	fmt.Print("\n| Request | Answer | Ours | Bare SQL | Ratio | Target met | Our CPU | SQL CPU |\n|---|---|---|---|---|---|---|---|\n")
	measure("statistics of a year, once, with an empty cache", "/v1/statistics?"+lastYear, countEventsSQL, true, 1)
	room.Services().Registry.SearchIndex().WarmSearchCache(b.Context()) // as the real server does after a start

	for _, r := range timedRequests {
		measure(r.name, r.path, r.sql, r.hasTarget, map[bool]int{true: 5, false: 1}[r.hasTarget])
	}

	if load, err := os.ReadFile("/proc/loadavg"); err == nil {
		fmt.Println("\nLoad average:", strings.Fields(string(load))[0])
	}
}
