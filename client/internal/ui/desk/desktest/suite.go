// Package desktest is the test harness for the packages in ui/desk and ui/admin. Fake implements all their service
// interfaces, the View functions return sample meetings, and a Suite shows the UI under test on a canvas that a Driver
// operates.
package desktest

import (
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// Window sizes and themes of the tests.
var (
	WideWindowSize     = fyne.NewSize(1280, 800)
	PortraitWindowSize = fyne.NewSize(800, 1280)
	PhoneWindowSize    = fyne.NewSize(360, 640)
	LightTheme         = theme.Options{Mode: theme.Light}
	DarkTheme          = theme.Options{Mode: theme.Dark}
	LargeTextTheme     = theme.Options{Mode: theme.Light, Scale: 2}
)

// Suite is a function that builds the UI under test from a Fake. It returns the UI, of type U, and the pane.Host that
// displays the UI.
type Suite[U any] func(*Fake) (U, *pane.Host)

// Harness is the UI under test with the driver that operates it.
type Harness[U any] struct {
	Driver
	UI U
}

// NewHost returns a pane.Host whose bottom page is empty, so that a test can open a single page on it.
func NewHost(f *Fake) *pane.Host {
	stack := pane.NewStack(widget.Column(0))
	host := pane.NewHost(f, f, stack.Refresh)
	host.Stack = stack
	return host
}

// NewSession opens the fake's meeting on a pane.Host whose bottom page is empty.
func NewSession(f *Fake) *meetingedit.Session {
	m := meetingedit.New(NewHost(f), "m", f, f.MeetingEditorView)
	m.Host.Refresh = func() {
		m.Reload()
		m.Host.Stack.Refresh()
	}
	m.Reload()
	return m
}

// ShowInWindow builds the UI in a window that is closed when the test ends.
func (s Suite[U]) ShowInWindow(t *testing.T, f *Fake, o theme.Options, size fyne.Size) Harness[U] {
	t.Helper()
	uitest.App(o)
	ui, host := s(f)
	host.Now = func() time.Time { return SampleMeetingStartTime.AddDate(0, 0, 1) }
	t.Cleanup(host.Close)
	w := test.NewTempWindow(t, host.Stack.Object())
	w.SetPadded(false)
	w.Resize(size)

	return Harness[U]{Driver{T: t, Fake: f, Host: host, Canvas: w.Canvas()}, ui}
}

// Run calls run in a synctest bubble, with the given meeting in a wide window.
func (s Suite[U]) Run(t *testing.T, view desk.MeetingEditorView, run func(Harness[U])) {
	t.Helper()
	s.RunWithFake(t, NewFake(view), WideWindowSize, run)
}

// RunWithFake is like Run, with the given fake and window size.
func (s Suite[U]) RunWithFake(t *testing.T, f *Fake, size fyne.Size, run func(Harness[U])) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(mainthread.ReplaceRunner(runOrQueue))
		run(s.ShowInWindow(t, f, LightTheme, size))
	})
}

// TakeScreenshot shows the UI, calls the open function (if not nil) to reach the screen under test, and checks that
// screen with uitest.AssertScreenshot.
func (s Suite[U]) TakeScreenshot(
	t *testing.T,
	name string,
	fake func() *Fake,
	size fyne.Size,
	language i18n.Language,
	o theme.Options,
	open func(Harness[U]),
) {
	uitest.AssertScreenshot(t, name, language, o, size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
		return s.open(t, fake(), o, size, open)
	})
}

// AssertFitsPhone checks that no page is wider than a small phone, in both languages and also at double text size. The
// keys of pages are page names, and each value is a function that opens that page. A nil function means the initial
// page.
func (s Suite[U]) AssertFitsPhone(t *testing.T, pages map[string]func(Harness[U])) {
	uitest.SkipUnderRace(t)
	for _, scale := range []float32{1, 2} {
		for _, language := range []i18n.Language{i18n.Vietnamese, i18n.English} {
			for name, open := range pages {
				t.Run(name, func(t *testing.T) {
					i18n.SetLanguage(language)
					defer i18n.SetLanguage(i18n.Vietnamese)
					c := s.open(t, FakeWithDraftMeeting(), theme.Options{Mode: theme.Light, Scale: scale}, PhoneWindowSize, open)
					for _, overflow := range uitest.HorizontalOverflows(c) {
						t.Errorf("at %.0f %%, %s: %s", 100*scale, language, overflow)
					}
				})
			}
		}
	}
}

// AssertNotClipped checks that pages with the longest possible texts are not clipped on any of uitest.Devices. The keys
// of pages are page names, and each value is a function that opens that page.
func (s Suite[U]) AssertNotClipped(t *testing.T, pages map[string]func(Harness[U])) {
	uitest.RequireScreenshots(t)
	for name, open := range pages {
		for _, d := range uitest.Devices {
			t.Run(name+" "+d.String(), func(t *testing.T) {
				i18n.SetLanguage(d.Language)
				defer i18n.SetLanguage(i18n.Vietnamese)
				d.CheckLayout(
					t,
					s.open(t, fakeWithLongestTexts(), theme.Options{Mode: theme.Light, Scale: d.Scale}, PhoneWindowSize, open),
					nil,
				)
			})
		}
	}
}

func (s Suite[U]) open(t *testing.T, f *Fake, o theme.Options, size fyne.Size, open func(Harness[U])) fyne.Canvas {
	b := s.ShowInWindow(t, f, o, size)
	if open != nil {
		open(b)
	}
	return b.Canvas
}

// NewUndoRedoChecker returns a function that tests one edit of a draft meeting. That function runs the edit, undoes it
// and redoes it. It compares the service calls of the three stages with its done, undone and redone arguments. If
// redone is nil, it skips the redo.
func (s Suite[U]) NewUndoRedoChecker(undo, redo func(Harness[U])) func(
	t *testing.T,
	name string,
	step func(Harness[U]),
	done, undone, redone []any,
) {
	return func(t *testing.T, name string, step func(Harness[U]), done, undone, redone []any) {
		t.Run(name, func(t *testing.T) {
			s.Run(t, DraftMeetingView(), func(b Harness[U]) {
				step(b)
				b.AssertCalls(done...)
				b.Fake.RecordedCalls = nil
				undo(b)
				b.AssertCalls(undone...)

				if redone == nil {
					return
				}

				b.Fake.RecordedCalls = nil
				undo(b) // nothing left to undo
				b.AssertCalls()
				redo(b)
				b.AssertCalls(redone...)
			})
		})
	}
}
