package screen

import (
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

// assertScreenshot compares the window with the golden files of that name, waiting for background work.
func (s *harness) assertScreenshot(name string) {
	s.t.Helper()
	uitest.AssertSnapshot(s.t, name, s.window.Canvas(), s.runPending)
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
