package uitest

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/draw"
	"image/png"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
)

// Environment variables, set by `make snapshots` and `make screenshots`.
const (
	updateSnapshotsEnvVar = "UPDATE_SNAPSHOTS" // if not empty, golden files are rewritten instead of compared
	screenshotDirEnvVar   = "SCREENSHOT_DIR"   // an existing folder that receives a PNG of every screen
)

// positionsHeader is the first line of a snapshot that holds positions, sizes and colours.
const positionsHeader = "# positions\n"

// These constants limit how long a test waits for background work. The limits apply only to time in which no work is
// running, so a slow or busy machine cannot make a test fail.
const (
	pollInterval           = 20 * time.Millisecond
	idleTimeBeforeCompare  = 500 * time.Millisecond // without any activity, before a screen is saved; longer than the UI's debounce timers
	idleTimeBeforeMismatch = 3 * time.Second        // in total, before a difference is reported
	maxWaitForIdleScreen   = 2 * time.Minute        // for a screen that never becomes idle
)

// RunQueuedFunc runs one function that is queued for the UI goroutine. The wait argument is the longest time to wait
// for such a function. The result reports whether a function was run.
type RunQueuedFunc func(wait time.Duration) bool

// AssertSnapshot compares c with the text snapshot testdata/NAME.snap. A mismatch prints a diff and saves the screen as
// testdata/failed/NAME.png.
//
// For a screen that loads in the background, pump must run its queued work; otherwise it is nil. If screenshots are not
// compared in this run, AssertSnapshot only drains that queue. Call it on the UI goroutine.
func AssertSnapshot(t testing.TB, name string, c fyne.Canvas, pump RunQueuedFunc) {
	t.Helper()
	if !ComparesScreenshots {
		for pump != nil && pump(30*time.Millisecond) {
		}
		return
	}

	g := readGolden(name)
	update := os.Getenv(updateSnapshotsEnvVar) != ""

	renderDir := os.Getenv(screenshotDirEnvVar)
	if update || renderDir != "" {
		WaitUntilIdle(pump)
	}

	SaveScreenshot(t, name, c)

	var err error
	if update {
		err = errors.Join(err, g.update(c))
	} else if diff := g.waitForMatch(c, pump); diff != "" {
		failed := filepath.Join("testdata", "failed", name+".png")
		err = errors.Join(err, writePNG(".", failed, c.Capture()))
		actual, _ := filepath.Abs(failed)
		t.Errorf("%s\nThe actual screen is in %s. If the change is intended, run `make snapshots`.", diff, actual)
	}

	if err != nil {
		t.Error(err)
	}
}

// SaveScreenshot saves c as a PNG file if `make screenshots` runs the test.
func SaveScreenshot(t testing.TB, name string, c fyne.Canvas) {
	t.Helper()
	folder := os.Getenv(screenshotDirEnvVar)
	if folder == "" {
		return
	}

	dir, _ := os.Getwd()
	if err := writePNG(folder, filepath.Join(filepath.Base(dir), name+".png"), c.Capture()); err != nil {
		t.Error(err)
	}
}

// goldenSnapshot holds the expected state of one screen.
type goldenSnapshot struct {
	path         string
	text         string // without the header
	hasPositions bool
}

// readGolden loads the snapshot of a screen. A file that cannot be read is treated as empty, so a comparison with it fails.
func readGolden(name string) goldenSnapshot {
	g := goldenSnapshot{path: filepath.Join("testdata", name+".snap")}
	data, _ := os.ReadFile(g.path)
	g.text, g.hasPositions = strings.CutPrefix(string(data), positionsHeader)
	return g
}

// diff describes how c differs from g, or returns "" if it does not.
func (g goldenSnapshot) diff(c fyne.Canvas) string {
	if got := outline(c, g.hasPositions); got != g.text {
		return fmt.Sprintf("the screen differs from %s (- expected, + actual):\n%s", g.path, diffLines(g.text, got))
	}
	return ""
}

// waitForMatch runs background work until the canvas c matches the golden snapshot. If the canvas never matches,
// waitForMatch returns the remaining difference.
func (g goldenSnapshot) waitForMatch(c fyne.Canvas, pump RunQueuedFunc) string {
	if pump == nil {
		return g.diff(c)
	}

	var idle time.Duration
	for deadline := time.Now().Add(maxWaitForIdleScreen); ; {
		for pump(0) {
		}

		diff := g.diff(c)
		if diff == "" || idle >= idleTimeBeforeMismatch || time.Now().After(deadline) {
			return diff
		}

		for idle < idleTimeBeforeMismatch && time.Now().Before(deadline) && !pump(pollInterval) {
			if !otherGoroutinesRunning() {
				idle += pollInterval
			}
		}
	}
}

// update rewrites the snapshot, even if it is unchanged: `make snapshots` deletes the files that no test has written.
func (g goldenSnapshot) update(c fyne.Canvas) error {
	text := outline(c, g.hasPositions)
	if g.hasPositions {
		text = positionsHeader + text
	}
	return writeFile(".", g.path, []byte(text))
}

// WaitUntilIdle runs background work until no new work has arrived for the duration idleTimeBeforeCompare.
func WaitUntilIdle(pump RunQueuedFunc) {
	var idle time.Duration
	for deadline := time.Now().Add(maxWaitForIdleScreen); pump != nil && idle < idleTimeBeforeCompare && time.Now().Before(deadline); {
		idle += pollInterval
		if pump(pollInterval) || otherGoroutinesRunning() {
			idle = 0
		}
	}
}

// otherGoroutinesRunning reports whether any goroutine except the caller has work to do. It reads a dump of all stacks.
// The dump pauses running goroutines, so they appear in it as "runnable".
func otherGoroutinesRunning() bool {
	stacks := make([]byte, 1<<18)
	stacks = stacks[:runtime.Stack(stacks, true)]
	return bytes.Contains(stacks, []byte(" [runnable")) || bytes.Contains(stacks, []byte(" [GC assist"))
}

// diffLines lists the lines that occur in want or in got but not in both, with their line numbers.
func diffLines(want, got string) string {
	const maxLines = 20 // per side
	var out strings.Builder
	list := func(sign, text, other string) {
		remaining := map[string]int{}
		for line := range strings.Lines(other) {
			remaining[line]++
		}

		number, listed := 0, 0
		for line := range strings.Lines(text) {
			number++
			remaining[line]--
			if remaining[line] >= 0 {
				continue
			}
			listed++
			if listed <= maxLines {
				fmt.Fprintf(&out, "%s%4d %s", sign, number, line)
			}
		}

		if listed > maxLines {
			fmt.Fprintf(&out, "%s and %d more lines\n", sign, listed-maxLines)
		}
	}

	list("-", want, got)
	list("+", got, want)
	if out.Len() == 0 {
		return "the same objects are painted in another order"
	}

	return strings.TrimSuffix(out.String(), "\n")
}

func toNRGBA(img image.Image) *image.NRGBA {
	if n, ok := img.(*image.NRGBA); ok {
		return n
	}
	out := image.NewNRGBA(img.Bounds())
	draw.Draw(out, out.Rect, img, img.Bounds().Min, draw.Src)
	return out
}

func writePNG(dir, path string, img image.Image) error {
	var b bytes.Buffer
	if err := png.Encode(&b, img); err != nil {
		return err
	}
	return writeFile(dir, path, b.Bytes())
}

// writeFile writes a file and creates its parent folders. path is relative to dir and must not leave it.
func writeFile(dir, path string, data []byte) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()

	if err := root.MkdirAll(filepath.Dir(path), 0o750); err != nil {
		return err
	}

	return root.WriteFile(path, data, 0o600)
}
