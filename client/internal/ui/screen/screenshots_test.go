package screen

import (
	"bytes"
	"flag"
	"image"
	"image/draw"
	"image/png"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
)

var update = flag.Bool("update", false, "write the pictures anew: look at them before they are kept")

// harness is a Shell in a test window. The test goroutine acts as the main goroutine.
type harness struct {
	*Shell
	t     *testing.T
	fake  *fakeActions
	queue chan func()
}

func newHarness(t *testing.T, f *fakeActions, o Options, size fyne.Size) *harness {
	t.Helper()
	uitest.App(theme.Options{Mode: o.Preferences.Mode}) // the Shell applies the other theme options
	s := &harness{t: t, fake: f, queue: make(chan func(), 4096)}
	restore := mainthread.Replace(func(f func()) { s.queue <- f })
	w := test.NewTempWindow(t, nil)
	w.SetPadded(false)
	w.Resize(size)
	s.Shell = New(f, w, o)
	t.Cleanup(func() {
		s.Close()
		restore()
		i18n.SetLanguage(i18n.Vietnamese)
	})
	return s
}

// runPending runs one function queued for the main goroutine, waiting up to wait for it, and reports whether there was
// one.
func (s *harness) runPending(wait time.Duration) bool {
	select {
	case f := <-s.queue:
		f()
		return true
	default:
	}
	select {
	case f := <-s.queue:
		f()
		return true
	case <-time.After(wait):
		return false
	}
}

// isLoading reports whether a page is still loading, in which case a screenshot would miss it.
func (s *harness) isLoading() bool {
	return slices.ContainsFunc(uitest.VisibleElements(s.window.Canvas()), func(t uitest.Element) bool { return t.Text == i18n.T("reader.loading") })
}

// assertScreenshot compares the window with the golden image of that name, waiting for pages that are painted in the
// background. If screenshot comparison is disabled, it only drains the queue.
func (s *harness) assertScreenshot(name string) {
	s.t.Helper()
	if !uitest.ComparesScreenshots {
		for s.runPending(30 * time.Millisecond) {
		}
		return
	}
	file := filepath.Join("testdata", name+".png")
	if *update { // a page is painted from its thumbnail first, so wait until the image is stable
		for end := time.Now().Add(20 * time.Second); s.runPending(2500*time.Millisecond) || s.isLoading() && time.Now().Before(end); {
		}
		var b bytes.Buffer
		if err := png.Encode(&b, s.window.Canvas().Capture()); err != nil {
			s.t.Fatal(err)
		}
		if err := os.WriteFile(file, b.Bytes(), 0o644); err != nil {
			s.t.Fatal(err)
		}
		return
	}
	data, err := os.ReadFile(file)
	if err != nil {
		s.t.Fatal(err)
	}
	decoded, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		s.t.Fatal(err)
	}
	want := toNRGBA(decoded)
	for s.runPending(0) { // a capture is slower than running the queued work
	}
	for deadline := time.Now().Add(time.Minute); s.isLoading() || !imagesEqual(s.window.Canvas().Capture(), want); {
		if time.Now().After(deadline) {
			test.AssertImageMatches(s.t, name+".png", s.window.Canvas().Capture())
			if s.isLoading() {
				s.t.Error("a page is still waited for")
			}
			return
		}
		for s.runPending(30 * time.Millisecond) {
		}
	}
}

// imagesEqual reports whether two images from Fyne's software painter have identical pixels.
func imagesEqual(a, b image.Image) bool {
	return a.Bounds() == b.Bounds() && bytes.Equal(toNRGBA(a).Pix, toNRGBA(b).Pix)
}

func toNRGBA(img image.Image) *image.NRGBA {
	if n, ok := img.(*image.NRGBA); ok {
		return n
	}
	out := image.NewNRGBA(img.Bounds())
	draw.Draw(out, out.Rect, img, img.Bounds().Min, draw.Src)
	return out
}

var (
	tablet        = fyne.NewSize(1280, 800)
	phone         = fyne.NewSize(360, 740)
	projectorSize = fyne.NewSize(1280, 720)
)

func viOptions(scale float32) Options {
	return Options{Preferences: Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: scale}, Consoles: stubConsoles}
}

func enOptions(mode theme.Mode) Options {
	return Options{Preferences: Preferences{Language: i18n.English, Mode: mode, Scale: 1}, Consoles: stubConsoles}
}

// The golden images in testdata have been reviewed by a person.
func TestScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, p := range screenCases(t) {
		t.Run(p.name, func(t *testing.T) {
			s := newHarness(t, p.fake(), p.options, p.size)
			if p.setup != nil {
				p.setup(s)
			}
			s.assertScreenshot(p.name)
		})
	}
}

// stubConsoles makes the consoles available. Their content is tested in their own packages.
var stubConsoles = Consoles{
	Pick:  func(fyne.Window, func([]admin.File)) {},
	Chair: func(string, fyne.Window, Navigation) Console { return nil },
	Desk:  func(string, fyne.Window, Navigation) Console { return nil },
}
