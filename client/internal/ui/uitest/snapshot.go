package uitest

import (
	"bytes"
	"fmt"
	"image"
	"image/draw"
	"image/png"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
)

// Environment variables, set by `make snapshots` and `make screenshots`.
const (
	updateSnapshotsEnvVar = "UPDATE_SNAPSHOTS" // if not empty, golden files are rewritten instead of compared
	screenshotDirEnvVar   = "SCREENSHOT_DIR"   // an existing folder that receives a PNG of every screen
)

// positionsHeader is the first line of a snapshot that holds positions, sizes and colours.
const positionsHeader = "# positions\n"

// AssertSnapshot compares c with the text snapshot testdata/NAME.snap. A mismatch prints a diff and saves the screen as
// testdata/failed/NAME.png.
//
// It does nothing if screenshots are not compared in this run. Call it on the UI goroutine.
func AssertSnapshot(t testing.TB, name string, c fyne.Canvas) {
	t.Helper()
	if !ComparesScreenshots {
		return
	}

	SaveScreenshot(t, name, c)

	var err error
	g := readGolden(name)
	if os.Getenv(updateSnapshotsEnvVar) != "" {
		err = g.update(c)
	} else if diff := g.diff(c); diff != "" {
		failed := filepath.Join("testdata", "failed", name+".png")
		err = writePNG(".", failed, c.Capture())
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

// update rewrites the snapshot, even if it is unchanged: `make snapshots` deletes the files that no test has written.
func (g goldenSnapshot) update(c fyne.Canvas) error {
	text := outline(c, g.hasPositions)
	if g.hasPositions {
		text = positionsHeader + text
	}
	return writeFile(".", g.path, []byte(text))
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
