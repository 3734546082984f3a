package desktest

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// Driver operates the UI on a test canvas as a user would. Its methods fail the test if a control is missing.
type Driver struct {
	T      *testing.T
	Fake   *Fake
	Host   *pane.Host
	Canvas fyne.Canvas
}

// mainThreadCallQueue holds the functions that timers schedule for the main thread while the test is sleeping. The test
// runs these functions afterwards, in order.
var mainThreadCallQueue struct {
	sync.Mutex
	sleeping bool
	queued   []func()
}

// runOrQueue runs f at once, or queues it while the test sleeps.
func runOrQueue(f func()) {
	mainThreadCallQueue.Lock()
	if mainThreadCallQueue.sleeping {
		mainThreadCallQueue.queued = append(mainThreadCallQueue.queued, f)
		mainThreadCallQueue.Unlock()
		return
	}
	mainThreadCallQueue.Unlock()
	f()
}

func setTestSleeping(enabled bool) (queued []func()) {
	mainThreadCallQueue.Lock()
	defer mainThreadCallQueue.Unlock()
	queued = mainThreadCallQueue.queued
	mainThreadCallQueue.sleeping = enabled
	mainThreadCallQueue.queued = nil
	return queued
}

// AdvanceTime advances the fake clock by d and runs the work that becomes due.
func AdvanceTime(d time.Duration) {
	const step = 5 * time.Millisecond
	for ; d > 0; d -= step {
		setTestSleeping(true)
		time.Sleep(min(d, step))
		synctest.Wait()
		for _, f := range setTestSleeping(false) {
			f()
		}
	}
}

// PressButton waits until the double-tap protection has ended, and then taps the button with the given label.
func (d Driver) PressButton(label string) {
	d.T.Helper()
	AdvanceTime(2 * widget.DoubleTapGuardDelay)
	for _, x := range FindAll[*widget.Button](d.Canvas) {
		if x.Label() == label {
			test.Tap(x)
			return
		}
	}

	d.T.Fatalf("no button %q among %q", label, ButtonLabels(d.Canvas))
}

// TapCard taps the card with the given title, or the first cell of the table row that has this text.
func (d Driver) TapCard(title string) {
	d.T.Helper()
	for _, x := range FindAll[*widget.Card](d.Canvas) {
		if x.Data().Title == title {
			test.Tap(x)
			return
		}
	}
	d.PressCell(title, 0)
}

// TapIconButton taps the icon button with the given label.
func (d Driver) TapIconButton(label string) {
	d.T.Helper()
	for _, x := range FindAll[*widget.IconButton](d.Canvas) {
		if x.Name() == label {
			test.Tap(x)
			return
		}
	}
	d.T.Fatalf("no icon button %q", label)
}

// TextFieldAt returns the visible text field with the given index.
func (d Driver) TextFieldAt(index int) *input.TextField {
	d.T.Helper()
	fields := FindAll[*input.TextField](d.Canvas)
	if index >= len(fields) {
		d.T.Fatalf("%d fields", len(fields))
	}
	return fields[index]
}

// FocusedInput returns the focused widget. On a tablet nothing has the focus initially, so it focuses the first field.
func (d Driver) FocusedInput() fyne.Focusable {
	if uitest.OnTablet && d.Canvas.Focused() == nil {
		d.Canvas.Focus(d.TextFieldAt(0).Focusable())
	}
	return d.Canvas.Focused()
}

// AssertCalls fails the test unless the fake has recorded exactly the given calls. See devicetest.Call for their types.
func (d Driver) AssertCalls(calls ...any) {
	d.T.Helper()
	if want := devicetest.Calls(calls...); !slices.Equal(d.Fake.RecordedCalls, want) {
		d.T.Errorf("calls = %q, want %q", d.Fake.RecordedCalls, want)
	}
}

// ShowsText reports whether a visible text contains text.
func (d Driver) ShowsText(text string) bool {
	return slices.ContainsFunc(FindAll[*widget.Text](d.Canvas), func(x *widget.Text) bool { return strings.Contains(x.Text(), text) })
}

// DragHandleAlongPath drags a handle through the given canvas positions. As in Fyne's drivers, the relative position of
// each event refers to where the handle started.
func DragHandleAlongPath(handle *sortable.DragHandle, path ...fyne.Position) {
	from := fyne.CurrentApp().Driver().AbsolutePositionForObject(handle)
	for _, at := range path {
		handle.Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{Position: at.Subtract(from), AbsolutePosition: at}})
	}
}

// FindAll returns the visible objects of type T on a canvas, or in its top overlay if there is one.
func FindAll[T fyne.CanvasObject](c fyne.Canvas) []T {
	root := c.Content()
	if top := c.Overlays().Top(); top != nil {
		root = top
	}

	var out []T
	var walk func(o fyne.CanvasObject)
	walk = func(o fyne.CanvasObject) {
		if !o.Visible() {
			return
		}
		if _, isCovered := o.(*pane.Covered); isCovered {
			return
		}
		if t, ok := o.(T); ok {
			out = append(out, t)
		}

		switch o := o.(type) {
		case *fyne.Container:
			for _, child := range o.Objects {
				walk(child)
			}
		case fyne.Widget:
			for _, child := range test.WidgetRenderer(o).Objects() {
				walk(child)
			}
		}
	}

	walk(root)
	return out
}

// ButtonLabels returns the labels of the visible buttons.
func ButtonLabels(c fyne.Canvas) []string {
	var out []string
	for _, b := range FindAll[*widget.Button](c) {
		out = append(out, b.Label())
	}
	return out
}

// WidgetTexts returns the texts that a widget displays.
func WidgetTexts(w fyne.Widget) []string {
	var out []string
	for _, o := range test.WidgetRenderer(w).Objects() {
		if text, ok := o.(*widget.Text); ok {
			out = append(out, text.Text())
		}
	}
	return out
}

// PressEnter sends the Enter key to the focused widget.
func (d Driver) PressEnter() {
	d.T.Helper()
	f := d.Canvas.Focused()
	if f == nil {
		d.T.Fatal("nothing has the focus")
	}
	f.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
}

// RowCard returns the card of a list's row, or nil if the row is not rendered.
func RowCard(l *sortable.List, id string) *widget.Card {
	card, _ := l.RowWidgets(id)
	return card
}

// RowDragHandle returns the drag handle of a list's row, or nil if the row is not rendered.
func RowDragHandle(l *sortable.List, id string) *sortable.DragHandle {
	_, grip := l.RowWidgets(id)
	return grip
}

// CountRenderedRows returns the number of rows of a list that have widgets.
func CountRenderedRows(l *sortable.List) int {
	_, n := l.RowCounts()
	return n
}
