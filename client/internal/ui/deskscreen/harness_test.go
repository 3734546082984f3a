package deskscreen

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// harness drives a Screen on a test canvas.
type harness struct {
	t *testing.T
	r *fakeActions
	s *Screen
	c fyne.Canvas
}

// withDesk runs f in a synctest bubble with the desk of one meeting, or with the meeting list if id is "".
func withDesk(t *testing.T, id string, view admin.EditorView, f func(b harness)) {
	t.Helper()
	withSizedDesk(t, id, view, fyne.NewSize(1280, 800), f)
}

func withSizedDesk(t *testing.T, id string, view admin.EditorView, size fyne.Size, f func(b harness)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		restore := mainthread.Replace(runOrQueue)
		defer restore()
		uitest.App(theme.Options{Mode: theme.Light})
		r := newFakeActions(view)
		s := New(r, id, fakeFiles{[]admin.File{{Name: "Báo cáo.pdf"}, {Name: "Phụ lục.pdf"}}}, Callbacks{})
		s.now = func() time.Time { return meetingStart.AddDate(0, 0, 1) }
		defer s.Close()
		w := test.NewWindow(s.Object())
		defer w.Close()
		w.SetPadded(false)
		w.Resize(size)
		f(harness{t, r, s, w.Canvas()})
	})
}

// mainQueue holds the main-thread calls that timers make while the test sleeps. The test runs them in order.
var mainQueue struct {
	sync.Mutex
	rests bool
	wants []func()
}

// runOrQueue runs f at once, or queues it while the test sleeps.
func runOrQueue(f func()) {
	mainQueue.Lock()
	if mainQueue.rests {
		mainQueue.wants = append(mainQueue.wants, f)
		mainQueue.Unlock()
		return
	}
	mainQueue.Unlock()
	f()
}

func setSleeping(on bool) (wants []func()) {
	mainQueue.Lock()
	defer mainQueue.Unlock()
	wants = mainQueue.wants
	mainQueue.rests, mainQueue.wants = on, nil
	return wants
}

// advanceTime advances the fake clock by d and runs the work that becomes due.
func advanceTime(d time.Duration) {
	const step = 5 * time.Millisecond
	for ; d > 0; d -= step {
		setSleeping(true)
		time.Sleep(min(d, step))
		synctest.Wait()
		for _, f := range setSleeping(false) {
			f()
		}
	}
}

// press taps the button with the given label after its guard delay.
func (b harness) press(label string) {
	b.t.Helper()
	advanceTime(2 * widget.PressGuardDelay)
	for _, x := range findAll[*widget.Button](b.c) {
		if x.Label() == label {
			test.Tap(x)
			return
		}
	}
	b.t.Fatalf("no button %q among %q", label, buttonLabels(b.c))
}

func (b harness) tapCard(title string) {
	b.t.Helper()
	for _, x := range findAll[*widget.Card](b.c) {
		if x.Data().Title == title {
			test.Tap(x)
			return
		}
	}
	b.t.Fatalf("no row %q", title)
}

// tapIconButton taps the icon button with the given label.
func (b harness) tapIconButton(label string) {
	b.t.Helper()
	for _, x := range findAll[*widget.IconButton](b.c) {
		for _, o := range test.WidgetRenderer(x).Objects() {
			if text, ok := o.(*widget.Text); ok && text.Text() == label {
				test.Tap(x)
				return
			}
		}
	}
	b.t.Fatalf("no choice %q", label)
}

func (b harness) field(n int) *input.TextField {
	b.t.Helper()
	fields := findAll[*input.TextField](b.c)
	if n >= len(fields) {
		b.t.Fatalf("%d fields", len(fields))
	}
	return fields[n]
}

// focusedInput returns the focused widget. On a tablet nothing has the focus initially, so it focuses the first field.
func (b harness) focusedInput() fyne.Focusable {
	if uitest.OnTablet && b.c.Focused() == nil {
		b.c.Focus(b.field(0).Focusable())
	}
	return b.c.Focused()
}

func (b harness) wantCalls(asked ...string) {
	b.t.Helper()
	if !slices.Equal(b.r.calls, asked) {
		b.t.Errorf("asked for %q, want %q", b.r.calls, asked)
	}
}

func (b harness) showsText(text string) bool {
	return slices.ContainsFunc(findAll[*widget.Text](b.c), func(x *widget.Text) bool { return strings.Contains(x.Text(), text) })
}

// drag drags a grip through the given canvas positions as Fyne's drivers do: events have a position relative to the
// grip's start and, except on tablets, an absolute position.
func drag(g *widget.DragHandle, over ...fyne.Position) {
	from := fyne.CurrentApp().Driver().AbsolutePositionForObject(g)
	for _, at := range over {
		e := &fyne.DragEvent{PointEvent: fyne.PointEvent{Position: at.Subtract(from)}}
		if !uitest.OnTablet {
			e.AbsolutePosition = at
		}
		g.Dragged(e)
	}
}
