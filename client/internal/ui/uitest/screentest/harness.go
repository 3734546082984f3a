// Package screentest runs the user interface in a test window. A Fake replaces all feature services, a Harness taps
// and inspects the screen, and the Sample and Fake* functions provide data that several packages share.
//
// The tests of an area use its unexported names, so this package cannot import package app, which imports every area.
// Instead, each test package calls fakeapp.Main from a TestMain in an external test file.
package screentest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
)

// BuildApp assembles the application in a window and fills in the Shell, Areas and Open functions of h. fakeapp.Main
// sets it.
var BuildApp func(h *Harness, w fyne.Window, o shell.Options)

// Harness is the application in a test window. The test goroutine acts as the main goroutine.
type Harness struct {
	*shell.Shell
	T    *testing.T
	Fake *Fake
	// ScreenGroups holds a pointer to the App and to each of its areas; see ScreensOf.
	ScreenGroups []any
	// OpenAgenda and OpenReader open the screens from which many tests start.
	OpenAgenda, OpenReader func(meetingID string)
	OpenSettings           func()

	mainQueue chan func()
}

// New starts the application in a window of the given size and closes it when the test ends.
func New(t *testing.T, f *Fake, o shell.Options, size fyne.Size) *Harness {
	t.Helper()
	uitest.App(theme.Options{Mode: o.Preferences.Mode}) // the Shell applies the other theme options
	queue := make(chan func(), 4096)

	// Registered first, so that it runs after the cleanups that cancel background work.
	t.Cleanup(mainthread.ReplaceRunner(func(f func()) { queue <- f }))
	w := test.NewTempWindow(t, nil)
	w.SetPadded(false)
	w.Resize(size)
	s := (&Harness{T: t, Fake: f, mainQueue: queue}).start(w, o)
	t.Cleanup(func() {
		s.Close()
		i18n.SetLanguage(i18n.Vietnamese)
	})

	return s
}

// StartAppInWindow starts the application in an existing window, for benchmarks. The caller must close it.
func StartAppInWindow(f *Fake, w fyne.Window, o shell.Options) *Harness {
	return (&Harness{Fake: f}).start(w, o)
}

func (s *Harness) start(w fyne.Window, o shell.Options) *Harness {
	if BuildApp == nil {
		panic("screentest: the package's TestMain must call fakeapp.Main")
	}
	BuildApp(s, w, o)
	return s
}

// ScreensOf returns the application's area of type A, such as *agendascreen.Area.
func ScreensOf[A any](s *Harness) A {
	for _, area := range s.ScreenGroups {
		if a, ok := area.(A); ok {
			return a
		}
	}
	panic(fmt.Sprintf("screentest: no area of type %T", *new(A)))
}

// AssertScreenshot waits for background work and compares a screenshot of the window with the snapshots stored
// under the given name.
func (s *Harness) AssertScreenshot(name string) {
	s.T.Helper()
	uitest.AssertSnapshot(s.T, name, s.Window.Canvas(), s.RunOneQueuedFunc)
}

// TopViewTypeName returns the type of the top view, such as "*agendascreen.Page", for tests outside its package.
func (s *Harness) TopViewTypeName() string { return fmt.Sprintf("%T", s.TopView()) }

// LastDrawnObject returns the object that the top view drew last.
func (s *Harness) LastDrawnObject() fyne.CanvasObject { return s.Host.Stack.Base() }

// PressShortcut sends a key combination to the window.
func (s *Harness) PressShortcut(key fyne.KeyName, modifier fyne.KeyModifier) {
	if c, ok := s.Window.Canvas().(fyne.Shortcutable); ok {
		c.TypedShortcut(&desktop.CustomShortcut{KeyName: key, Modifier: modifier})
	}
}

// TypeText sends runes as Fyne does: to the focused widget, or else to the canvas.
func (s *Harness) TypeText(text string) {
	for _, r := range text {
		if field := s.Window.Canvas().Focused(); field != nil {
			field.TypedRune(r)
			continue
		}
		s.Window.Canvas().OnTypedRune()(r)
	}
}

// TapIcon taps the icon button with the given label and reports whether it exists.
func (s *Harness) TapIcon(label string) bool {
	for _, b := range FindAll[*widget.IconButton](s) {
		if b.LabelText() == label || b.Name() == label {
			b.Tapped(nil)
			return true
		}
	}
	return false
}

// FindAll returns all objects of type T in the window.
func FindAll[T fyne.CanvasObject](s *Harness) []T {
	var out []T
	for _, o := range uncoveredObjects(s.Window.Canvas().Content()) {
		if x, ok := o.(T); ok {
			out = append(out, x)
		}
	}
	return out
}

// HasIconButton reports whether an icon button with the given label is visible.
func (s *Harness) HasIconButton(label string) bool {
	return slices.ContainsFunc(uitest.VisibleElements(s.Window.Canvas()), func(t uitest.Element) bool {
		return t.Kind == "widget.IconButton" && t.Text == label
	})
}

// RunOneQueuedFunc runs one function queued for the main goroutine, waiting up to wait for it, and reports whether
// there was one.
func (s *Harness) RunOneQueuedFunc(wait time.Duration) bool {
	select {
	case f := <-s.mainQueue:
		f()
		return true
	default:
	}

	select {
	case f := <-s.mainQueue:
		f()
		return true
	case <-time.After(wait):
		return false
	}
}

func (s *Harness) HasRecordedCommand(command any) bool {
	return slices.Contains(s.Fake.RecordedCommands, devicetest.Call(command))
}

// Tap taps the button, card, table cell or menu option with the given label.
func (s *Harness) Tap(label string) {
	s.T.Helper()
	on := s.Window.Canvas().Content()
	if over := s.Window.Canvas().Overlays().Top(); over != nil {
		on = over
	}

	for _, o := range uncoveredObjects(on) {
		switch w := o.(type) {
		case *widget.Button:
			if w.Label() == label {
				w.Tapped(nil)
				return
			}
		case *widget.Card:
			if w.Data().Title == label {
				w.Tapped(nil)
				return
			}
		}
	}

	if uitest.TapText(s.Window.Canvas(), label) {
		return
	}

	for _, o := range uncoveredObjects(on) {
		if b, ok := o.(*widget.IconButton); ok && b.Name() == label { // its label is not drawn
			b.Tapped(nil)
			return
		}
	}

	s.T.Fatalf("no control is labelled %q", label)
}

// ShowsText reports whether the text is on the screen.
func (s *Harness) ShowsText(text string) bool {
	for _, o := range uncoveredObjects(s.Window.Canvas().Content()) {
		switch w := o.(type) {
		case *widget.Text:
			if strings.Contains(w.Text(), text) {
				return true
			}
		case *widget.Button:
			if w.Label() == text {
				return true
			}
		}
	}

	return false
}

func (s *Harness) PressKey(name fyne.KeyName) {
	s.Window.Canvas().OnTypedKey()(&fyne.KeyEvent{Name: name})
}

// ExpectCommands checks and clears the recorded calls. See devicetest.Call for the types of the arguments.
func (s *Harness) ExpectCommands(calls ...any) {
	s.T.Helper()
	if want := devicetest.Calls(calls...); !slices.Equal(s.Fake.RecordedCommands, want) {
		s.T.Errorf("commands = %q, want %q", s.Fake.RecordedCommands, want)
	}
	s.Fake.RecordedCommands = nil
}

// RunQueuedWork runs all queued main-goroutine work, so that server responses are shown.
func (s *Harness) RunQueuedWork() {
	for s.RunOneQueuedFunc(0) {
	}
}

// DialogShowsText reports whether the open dialog contains the text.
func (s *Harness) DialogShowsText(text string) bool {
	for _, o := range test.LaidOutObjects(s.Window.Canvas().Overlays().Top()) {
		if w, ok := o.(*widget.Text); ok && strings.Contains(w.Text(), text) {
			return true
		}
	}
	return false
}

// TapDialogButton taps the button with the given label in the open dialog.
func (s *Harness) TapDialogButton(label string) {
	s.T.Helper()
	for _, o := range test.LaidOutObjects(s.Window.Canvas().Overlays().Top()) {
		if w, ok := o.(*widget.Button); ok && w.Label() == label {
			w.OnTapped()
			return
		}
	}
	s.T.Fatalf("the dialog has no button %q", label)
}

// uncoveredObjects returns root and its descendants, except those below a side panel.
func uncoveredObjects(root fyne.CanvasObject) []fyne.CanvasObject {
	all := test.LaidOutObjects(root)
	isCovered := map[fyne.CanvasObject]bool{}
	for _, o := range all {
		if _, ok := o.(*pane.Covered); ok {
			for _, below := range test.LaidOutObjects(o) {
				isCovered[below] = true
			}
		}
	}

	return slices.DeleteFunc(all, func(o fyne.CanvasObject) bool { return isCovered[o] })
}
