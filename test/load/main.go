// prints latencies next to targets, baselines and other programs measured in the same run. In soak mode it runs one
// long meeting and reports whether the server's resource use grows.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"phonghop/shared/discovery"
	"phonghop/test/harness"
)

type options struct {
	binDir, serverAddr, benchmarkFilter, outputDir string
	devices, rounds, oldMeetings                   int
	skipComparisonServers                          bool
	soakDuration, idleTime                         time.Duration
	cluster                                        bool
	rooms                                          int
}

// testPIN is the PIN of every user.
const testPIN = "205814"

func main() {
	if len(os.Args) == 4 && os.Args[1] == "-bare" { // child process: the baseline server
		fmt.Fprintln(os.Stderr, runBaselineServer(os.Args[2], os.Args[3]))
		os.Exit(1)
	}

	if len(os.Args) == 2 && os.Args[1] == "-arrive" { // child process: arriving devices
		if err := runArrivalsProcess(os.Stdin, os.Stdout); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}

	var names []string
	for _, w := range benchmarks {
		names = append(names, w.name)
	}

	o := options{}
	flag.StringVar(&o.binDir, "programs", "bin", "`folder` that contains the phonghop-server to measure")
	flag.StringVar(
		&o.serverAddr,
		"at",
		"",
		"`address` of a running local server to measure, with its secretary's name in PHONGHOP_SECRETARY and PIN in PHONGHOP_PIN. This adds people and meetings: never use a real room",
	)

	flag.StringVar(&o.benchmarkFilter, "only", "", "run only these `benchmarks`: "+strings.Join(names, ","))
	flag.StringVar(&o.outputDir, "out", "", "also write the results to this `folder`")
	flag.IntVar(&o.devices, "devices", 0, "maximum number of devices (default 1000; 200 with -soak; 40 per room with -cluster)")
	flag.IntVar(&o.rounds, "rounds", 0, "repetitions of each fast measurement (default 200; 60 per room with -cluster)")
	flag.IntVar(&o.oldMeetings, "old-meetings", 30, "number of stored meetings in the growth benchmark, each with one stroke per device")
	flag.DurationVar(&o.idleTime, "idle", 0, "measure memory again after this idle time; idle meetings are evicted within 10 minutes")
	flag.BoolVar(&o.skipComparisonServers, "no-peers", false, "do not install other programs to compare with")
	flag.DurationVar(&o.soakDuration, "soak", 0, "run one meeting for this long instead, and check the server for leaks")
	flag.BoolVar(&o.cluster, "cluster", false, "compare three nodes on PostgreSQL and S3 with one server instead, then kill a node")
	flag.IntVar(&o.rooms, "rooms", 20, "number of rooms with -cluster")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := o.run(ctx)
	stop()

	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func logf(format string, args ...any) { fmt.Fprintf(os.Stderr, format+"\n", args...) }

func (o *options) run(ctx context.Context) error {
	dir, err := os.MkdirTemp("", "phonghop-load-")
	if err != nil {
		return err
	}

	programs, err := filepath.Abs(o.binDir)
	if err != nil {
		return err
	}

	env := &harness.Env{Dir: dir, BinDir: programs, StepTimeout: stepTimeout, Logf: logf}
	defer func() {
		env.StopAll()
		_ = os.RemoveAll(dir)
	}()

	if o.cluster {
		return o.measureCluster(ctx, env)
	}

	c, err := o.openRoom(ctx, env)
	if err != nil {
		return err
	}

	if o.soakDuration > 0 {
		if o.devices == 0 {
			o.devices = 200
		}
		return runSoakTest(ctx, c, o)
	}

	return o.measure(ctx, &benchRun{
		room:                        c,
		comparisonServers:           &comparisonServerSet{dir: dir, env: env},
		deviceCount:                 cmp.Or(o.devices, 1000),
		repetitionsPerMeasurement:   cmp.Or(o.rounds, 200),
		oldMeetingCount:             o.oldMeetings,
		waitBeforeIdleMemoryCheck:   o.idleTime,
		joinDevicesAtLowCPUPriority: true,
		logf:                        logf,
	})
}

func (o *options) measureCluster(ctx context.Context, env *harness.Env) error {
	if o.serverAddr != "" {
		return errors.New("the cluster benchmark starts its own servers and cannot use -at")
	}
	if err := setRoomEnv("Phòng họp"); err != nil {
		return err
	}

	c := &clusterBench{env: env, roomCount: o.rooms, deviceCount: cmp.Or(o.devices, 40), rounds: cmp.Or(o.rounds, 60)}
	t, err := c.measure(ctx)
	return errors.Join(err, o.printAndSaveTable(t))
}

// setRoomEnv sets the environment variables that the servers started by this program read to create their room.
func setRoomEnv(name string) error {
	for key, value := range map[string]string{"ROOM": name, "SECRETARY": "Thư Ký", "PIN": testPIN, "BACKUPS": "-"} { //nolint:gosec // a temporary room for the benchmark
		if err := os.Setenv("PHONGHOP_"+key, value); err != nil {
			return err
		}
	}
	return nil
}

// openRoom starts or connects to the room to measure.
func (o *options) openRoom(ctx context.Context, env *harness.Env) (*testRoom, error) {
	if o.serverAddr == "" {
		if err := setRoomEnv("Phòng họp lớn"); err != nil {
			return nil, err
		}
		if err := env.StartServer(ctx, "127.0.0.1:0", false); err != nil {
			return nil, err
		}
		return newTestRoom(ctx, env, env.API, testPIN)
	}

	at, err := discovery.ParseAddress(o.serverAddr)
	if err != nil {
		return nil, err
	}
	if !isLocalHost(at.Host) {
		return nil, errors.New("-at must name a server on this machine: " + o.serverAddr)
	}

	return newTestRoom(ctx, nil, harness.NewClient(at), os.Getenv("PHONGHOP_PIN"))
}

// measure runs the selected benchmarks, prints the table and returns all failures.
func (o *options) measure(ctx context.Context, r *benchRun) error {
	t := &ResultTable{MeasuredAt: time.Now().UTC(), Commit: gitCommit(ctx), Machine: describeMachine()}
	if err := r.comparisonServers.createCertificate(); err != nil {
		return err
	}
	if !o.skipComparisonServers {
		r.isInstalledByServerName, t.MissingPrograms = r.comparisonServers.install(ctx, logf)
	}

	t.Versions = r.versions()
	var failed error
	for _, w := range benchmarks {
		if o.benchmarkFilter != "" && !slices.Contains(strings.Split(o.benchmarkFilter, ","), w.name) {
			continue
		}
		if ctx.Err() != nil {
			break
		}

		logf("%s", w.name)
		rows, err := w.run(r, ctx)
		t.Rows = append(t.Rows, rows...)

		if err != nil {
			t.MissingPrograms = append(t.MissingPrograms, fmt.Sprintf("%s: %.300v", w.name, err))
			if !errors.Is(err, errExternalServer) {
				failed = errors.Join(failed, fmt.Errorf("%s: %w", w.name, err))
			}
		}
	}

	return errors.Join(failed, o.printAndSaveTable(t))
}

// printAndSaveTable prints the table and, with -out, saves it as Markdown and JSON.
func (o *options) printAndSaveTable(t *ResultTable) error {
	if err := t.writeMarkdown(os.Stdout); err != nil || o.outputDir == "" {
		return err
	}
	if err := os.MkdirAll(o.outputDir, 0o750); err != nil {
		return err
	}

	for name, write := range map[string]func(*os.File) error{
		"bench.md":   func(f *os.File) error { return t.writeMarkdown(f) },
		"bench.json": func(f *os.File) error { return t.writeJSON(f) },
	} {
		f, err := os.Create(filepath.Join(o.outputDir, name))
		if err != nil {
			return err
		}
		if err := errors.Join(write(f), f.Close()); err != nil {
			return err
		}
	}

	return nil
}
