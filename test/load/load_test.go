package main

import (
	"bytes"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/discovery"
	"phonghop/shared/protocol"
	"phonghop/test/harness"
)

// The tests start the test binary again as a child process, to run the baseline server or to simulate joining devices.
// TestMain handles those cases.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && (os.Args[1] == "-bare" || os.Args[1] == "-arrive") {
		main()
		return
	}
	os.Exit(m.Run())
}

// This test runs the steps that all benchmarks use, to check that the load generator matches the current protocol.
func TestBenchmarksRunAgainstRealServer(t *testing.T) {
	room := servertest.New(t)
	at, err := discovery.ParseAddress(room.URL)
	if err != nil {
		t.Fatal(err)
	}

	t.Setenv("PHONGHOP_SECRETARY", room.Services().Registry.Roster().State().People[servertest.Secretary].Name)
	ctx := t.Context()

	c, err := newTestRoom(ctx, nil, harness.NewClient(at), servertest.PIN)
	if err != nil {
		t.Fatal(err)
	}

	c.newDocument = func() ([]byte, error) { return servertest.PDF("Tờ trình", pageCount), nil }
	env := &harness.Env{Dir: t.TempDir(), StepTimeout: stepTimeout}
	defer env.StopAll()

	r := &benchRun{
		room:                      c,
		comparisonServers:         &comparisonServerSet{dir: env.Dir, env: env},
		deviceCount:               3,
		repetitionsPerMeasurement: 3,
		logf:                      t.Logf,
	}
	if err := r.comparisonServers.createCertificate(); err != nil {
		t.Fatal(err)
	}

	for _, w := range []struct {
		name string
		do   func(context.Context) ([]ResultRow, error)
		rows int
	}{
		{"arrivals", r.benchArrivalBurst, 4},
		{"ballots", r.benchBallots, 1},
		{"long", r.benchLongMeeting, 2},
		{"floor requests and votes", func(ctx context.Context) ([]ResultRow, error) { return runBroadcastSteps(ctx, r) }, 2},
	} {
		rows, err := w.do(ctx)
		if err != nil {
			t.Fatalf("%s: %v", w.name, err)
		}
		if len(rows) != w.rows {
			t.Fatalf("%s: %d rows, want %d", w.name, len(rows), w.rows)
		}

		for _, row := range rows {
			if row.OurResult.Value <= 0 {
				t.Errorf("%s: nothing was measured: %+v", w.name, row)
			}
		}
	}
}

func runBroadcastSteps(ctx context.Context, r *benchRun) ([]ResultRow, error) {
	id, err := r.room.createMeeting(ctx, r.deviceCount)
	if err != nil {
		return nil, err
	}

	f, err := r.newBroadcaster(ctx, id, r.deviceCount)
	if err != nil {
		return nil, err
	}
	defer f.close()

	long := &backgroundLoad{run: r, meetingID: id}
	if err := errors.Join(long.tick(ctx, 30), long.runVote(ctx)); err != nil {
		return nil, err
	}

	late, err := r.room.join(ctx, r.room.people[1], id, nil)
	if err != nil {
		return nil, err
	}
	defer late.close()

	if _, err := late.sendAndWait(protocol.MeetingStream(id), showPageCommand(1)); err == nil {
		return nil, errors.New("a rejected command was reported as successful")
	}

	return r.measureVoteAndSpeakRequestBroadcasts(ctx, id, f)
}

func TestDeliveryCounterWaitsForLastDelivery(t *testing.T) {
	var g deliveryCounter
	g.add(1) // no countdown yet
	r := g.startCountdown(4)

	onMessage := g.countingHandler("page.shown", "vote.opened")
	for _, messages := range []string{
		`{"kind":"page.shown"}`,
		`{"kind":"live_strokes"}`,
		`[{"kind":"vote.opened"},{"kind":"page.shown"}]`,
	} {
		onMessage([]byte(messages))
	}

	if _, err := r.wait(0); err == nil || !strings.HasPrefix(err.Error(), "1 deliveries still missing") {
		t.Fatalf("after three of four deliveries: %v", err)
	}

	onMessage([]byte(`page.shown`))
	if _, err := r.wait(time.Minute); err != nil {
		t.Fatal(err)
	}
}

func TestLatencyQuantiles(t *testing.T) {
	var all latencies
	for i := 100; i > 0; i-- {
		all = append(all, time.Duration(i))
	}

	if got := [3]time.Duration{all.quantile(0.5), all.quantile(0.99), all.quantile(1)}; got != [3]time.Duration{51, 100, 100} {
		t.Error(got)
	}
	if got := (latencies)(nil).quantile(0.5); got != 0 {
		t.Error(got)
	}
}

func TestResultTableOutput(t *testing.T) {
	table := &ResultTable{
		MeasuredAt: time.Date(2026, 12, 24, 5, 0, 0, 0, time.UTC),
		Commit:     "abc1234",
		Machine:    Machine{Processor: "Some CPU", Cores: 2, System: "linux/amd64", CoresUsedByOtherPrograms: 1.26},
		Versions:   map[string]string{"centrifuge": "0.40.1", "Go": "1.26.8"},
		Rows: []ResultRow{
			newRow("page turn", Measurement{19.84, "ms"}, "centrifuge", Measurement{16.6, "ms"}, 1),
			newRow("memory", Measurement{48.2, "KB"}, "target", Measurement{60, "KB"}, 1),
			newRow("start", Measurement{1532.4, "ms"}, "nothing", Measurement{}, 0),
		},
		MissingPrograms: []string{"socket.io: npm is not installed"},
	}

	const want = `| Benchmark | phonghop | Compared with, in the same run | Ratio | Target |
|---|---|---|---|---|
| page turn | 19.8 ms | centrifuge: 16.6 ms | 1.20 | at most 1: **no** |
| memory | 48.2 KB | target: 60.0 KB | 0.80 | at most 1: yes |
| start | 1532 ms | – | – | – |

Measured on 2026-12-24 at abc1234: 2 cores (Some CPU), linux/amd64, Go 1.26.8, centrifuge 0.40.1. Other programs used 1.3 cores at the start, so times are higher and ratios less reliable than on an idle machine.

Not measured: socket.io: npm is not installed
`

	var text bytes.Buffer
	if err := table.writeMarkdown(&text); err != nil {
		t.Fatal(err)
	}
	if text.String() != want {
		t.Errorf("got\n%s\nwant\n%s", &text, want)
	}

	text.Reset()
	if err := table.writeJSON(&text); err != nil {
		t.Fatal(err)
	}

	var back ResultTable
	if err := json.Unmarshal(text.Bytes(), &back); err != nil || !reflect.DeepEqual(&back, table) {
		t.Errorf("%v: the JSON does not round-trip:\n%s", err, &text)
	}
}

func TestParseSystemMetrics(t *testing.T) {
	got := parseMetrics(
		"# HELP go_goroutines Number.\ngo_goroutines 41\nprocess_resident_memory_bytes 5.8720256e+07\nhttp{code=\"200\"} 3\n",
	)
	if got[metricGoroutines] != 41 || got[metricMemory] != 58720256 {
		t.Error(got)
	}
	if got, ok := parseBusySeconds("cpu  100 20 30 4000 500 6 7 8 0 0\ncpu0 1 2 3 4 5 6 7 8 0 0\n"); !ok || got != 1.71 {
		t.Error(got, ok)
	}
	if _, ok := parseBusySeconds("intr 1"); ok {
		t.Error("a line other than cpu was accepted")
	}
}

// The expected bytes are what Yjs itself produces for the first insertion into a list.
func TestEncodeYjsUpdateMatchesYjsOutput(t *testing.T) {
	const messages = "010107000301077374726f6b65730301020300"
	if got := hex.EncodeToString(encodeYjsUpdate(7, 0, []byte{1, 2, 3})); got != "000213"+messages {
		t.Error(got)
	}
	if got := encodeYjsUpdate(7, 300, make([]byte, 200)); len(got) != 2+2+len(messages)/2-3+200+1+1 {
		t.Error(len(got))
	}
}

func TestIsLocalHost(t *testing.T) {
	for host, want := range map[string]bool{
		"127.0.0.1":    true,
		"::1":          true,
		"localhost":    true,
		"192.168.1.10": false,
		"room.example": false,
	} {
		if isLocalHost(host) != want {
			t.Error(host)
		}
	}
}

func TestCheckResourceGrowth(t *testing.T) {
	run := func(memory func(i int) float64) (string, bool) {
		var all []ServerMetricsSample
		for i := range 100 {
			all = append(all, ServerMetricsSample{
				Elapsed:    time.Duration(i) * time.Second,
				Memory:     memory(i),
				Goroutines: 900,
				OpenFiles:  210,
				P99:        float64(i),
			})
		}

		return checkResourceGrowth(all)
	}

	for name, c := range map[string]struct {
		memory func(i int) float64
		good   bool
	}{
		"stable after warm-up":      {func(i int) float64 { return 200 + 100*float64(min(i, 20)) }, true},
		"garbage collection cycles": {func(i int) float64 { return 200 + 40*float64(i%10) }, true},
		"grows":                     {func(i int) float64 { return 200 + float64(i) }, false},
	} {
		if text, passed := run(c.memory); passed != c.good || strings.Contains(text, "GROWS") == passed {
			t.Errorf("%s: %v\n%s", name, passed, text)
		}
	}

	if text, passed := checkResourceGrowth(make([]ServerMetricsSample, 3)); !passed || !strings.Contains(text, "too few") {
		t.Error(text)
	}
}
