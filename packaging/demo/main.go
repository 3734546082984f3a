// Command demo shows the sample meeting. It creates a new data directory, starts the server, prints its address and
// the PINs, builds the native client, and opens windows for the chair, a delegate and the projector.
//
// Without a display it creates a virtual screen for each window and runs a short meeting over the server's public API
// (opening, page turns, a late delegate, closing). It waits until every window shows each step, saves screenshots, and
// fails if a window does not follow.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"phonghop/test/harness"
)

// initialWindows open when the demo starts. lateDelegateWindow opens later.
var (
	initialWindows = []harness.WindowSpec{
		{Name: "chair", Role: "chair", Width: 1280, Height: 800},
		{Name: "delegate", Role: "delegate", Width: 1280, Height: 800},
		{Name: "projector", Role: "projector", Width: 1920, Height: 1080},
	}
	lateDelegateWindow = harness.WindowSpec{Name: "late-delegate", Role: "delegate", Index: 1, Width: 800, Height: 1280}
)

// options holds the command-line flags.
type options struct {
	binDir        string // the directory of phonghop-server and phonghop
	screenshotDir string
	listenAddr    string        // the server's address
	stepTimeout   time.Duration // generous, for slow machines
	buildClient   string        // a shell command, or "" if the client is built
	headless      bool
	browserOnly   bool
}

func main() {
	o := options{}
	flag.StringVar(&o.binDir, "programs", "bin", "folder that contains phonghop-server and phonghop")
	flag.StringVar(&o.screenshotDir, "pictures", "demo-pictures", "folder for the screenshots")
	flag.StringVar(&o.listenAddr, "listen", ":8443", "the server's listen address; if its port is taken, another is used")
	flag.StringVar(&o.buildClient, "build-client", "", "shell command that builds the native client once the server runs")
	flag.BoolVar(&o.browserOnly, "browser", false, "only serve the browser client, until Ctrl-C")
	flag.DurationVar(&o.stepTimeout, "timeout", 2*time.Minute, "timeout of each step")

	flag.BoolVar(
		&o.headless,
		"headless",
		os.Getenv("DISPLAY") == "" && os.Getenv("WAYLAND_DISPLAY") == "",
		"run a scripted meeting on virtual displays",
	)

	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	if err := run(ctx, o); err != nil {
		fmt.Fprintf(os.Stderr, "demo: %v\n", err)
		stop()
		os.Exit(1)
	}
}

// run runs the demo in a temporary directory.
func run(ctx context.Context, o options) (err error) {
	dir, err := os.MkdirTemp("", "phonghop-demo-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()

	h := &harness.Env{Dir: dir, BinDir: o.binDir, StepTimeout: o.stepTimeout, DumpOnTimeout: true, Logf: logf}
	// Stop all processes before their directory is removed.
	defer h.StopAll()

	logf("creating the sample room (under a minute); its data is deleted when the demo ends, so use make run for a room of your own")
	if err := h.CreateSampleData(ctx, "--history"); err != nil {
		return err
	}
	if err := h.StartServer(ctx, o.listenAddr, true); err != nil {
		return err
	}

	printInvitation(h)
	if o.browserOnly {
		return serveUntilInterrupted(ctx, h)
	}

	if err := prepareWindows(ctx, o); err != nil && ctx.Err() == nil {
		logf("cannot open the native client: %v", err)
		if o.headless && os.Getenv("CI") != "" {
			return err
		}
		return serveUntilInterrupted(ctx, h)
	}

	switch {
	case ctx.Err() != nil:
		return nil
	case o.headless:
		return runHeadless(ctx, h, o)
	}

	return runInteractive(ctx, h)
}

// prepareWindows builds the native client, and checks that there is a screen for it.
func prepareWindows(ctx context.Context, o options) error {
	if o.headless {
		if err := harness.CheckScreenTools(); err != nil {
			return err
		}
	}

	if o.buildClient == "" {
		return nil
	}

	logf("building the native client (about 1 minute); the address above works already")
	build := exec.CommandContext(ctx, "sh", "-c", "exec "+o.buildClient) //nolint:gosec // given by whoever runs the demo
	build.Stdout, build.Stderr = os.Stdout, os.Stderr
	return build.Run()
}

func serveUntilInterrupted(ctx context.Context, testEnv *harness.Env) error {
	printSuggestions(testEnv)
	logf("serving the browser client; press Ctrl-C to end the demo")
	select {
	case <-testEnv.Server.Done:
		if ctx.Err() == nil {
			return fmt.Errorf("the server exited: %w\n%s\nRun make demo again for a new sample meeting",
				testEnv.Server.Err, testEnv.Server.LogTail())
		}
	case <-ctx.Done():
	}

	return nil
}

// runInteractive opens the windows on the real display and waits until they are closed.
func runInteractive(ctx context.Context, testEnv *harness.Env) error {
	var windows []*harness.Process
	for _, w := range initialWindows {
		p, err := testEnv.StartClient(w, os.Environ())
		if err != nil {
			return err
		}
		windows = append(windows, p)
	}

	printSuggestions(testEnv)
	logf("three windows open: the chair, a delegate and the projector; close them all, or press Ctrl-C, to end the demo")
	for _, p := range windows {
		select {
		case <-p.Done:
			if p.Err != nil && ctx.Err() == nil {
				return fmt.Errorf("%s exited: %w\n%s", p.Name, p.Err, p.LogTail())
			}
		case <-ctx.Done():
			return nil
		}
	}

	return nil
}

// runHeadless runs the scripted meeting on virtual screens.
func runHeadless(ctx context.Context, testEnv *harness.Env, o options) error {
	logf("there is no display, so a script plays the meeting; to try it in a browser instead, run: make demo DEMO=-browser")
	screenshotDir, err := filepath.Abs(o.screenshotDir)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(screenshotDir, 0o755); err != nil { //nolint:gosec // screenshots are not secret
		return err
	}

	// Delete old screenshots, which could be mistaken for the screenshots of this run.
	old, err := filepath.Glob(filepath.Join(screenshotDir, "*.png"))
	if err != nil {
		return err
	}

	for _, f := range old {
		if err := os.Remove(f); err != nil {
			return err
		}
	}

	if err := runScenario(ctx, testEnv, screenshotDir); err != nil {
		return err
	}

	logf("to use the room yourself, run: make demo DEMO=-browser")
	printSuggestions(testEnv)
	return nil
}

func logf(format string, args ...any) { fmt.Printf("demo: "+format+"\n", args...) }

// printInvitation prints the sample users, their PINs and the address.
func printInvitation(testEnv *harness.Env) {
	fmt.Println()
	for _, p := range testEnv.People {
		fmt.Printf("  %-10s PIN %s  %s  %s\n", p.Role, p.PIN, p.Name, p.Position)
	}
	port := testEnv.API.Address.Port
	fmt.Printf("\n  Open https://localhost:%d in a browser, and accept the room's own certificate.\n", port)
	fmt.Printf("  https://localhost:%d/join shows the address for other devices on this network.\n\n", port)
}

// printSuggestions prints five things to try, with the people to sign in as.
func printSuggestions(testEnv *harness.Env) {
	fmt.Println("\n  Five things to try (the screens are in Vietnamese; Cài đặt has English):")
	for i, s := range []struct{ role, text string }{
		{"chair", "Xem tài liệu, then Điều hành phiên họp. The large button is always the next step."},
		{"delegate", "Open a document and write with Bút. On a phone, turn Wi-Fi off and keep reading."},
		{"delegate", "Answer the written poll in Lấy ý kiến, and look for \"dau tu cong\" with Tìm kiếm."},
		{"secretary", "In the meeting's tab Diễn biến, mark everybody present. The chair can then hold the vote of item 2."},
		{"secretary", "Read last month's signed minutes in Văn bản, then see Nhiệm vụ, Thư viện and Thống kê."},
	} {
		if p, err := testEnv.PersonFor(harness.WindowSpec{Role: s.role}); err == nil {
			fmt.Printf("  %d. As the %s, %s (PIN %s):\n     %s\n", i+1, s.role, p.Name, p.PIN, s.text)
		}
	}

	fmt.Println()
}
