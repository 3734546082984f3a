package uitest

import (
	"fmt"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/a11y"
)

// ScreenReader uses a canvas through an a11y.Mirror, as the browser does.
type ScreenReader struct {
	*a11y.Mirror
	Tree      a11y.Tree // the latest one
	Announced []string  // all messages so far

	t       *testing.T
	focusID int
}

// NewScreenReader mirrors a canvas until the test ends. screen may be nil if the screen never changes.
func NewScreenReader(t *testing.T, c fyne.Canvas, screen func() a11y.Screen) *ScreenReader {
	if screen == nil {
		screen = func() a11y.Screen { return a11y.Screen{Title: "Title"} }
	}

	r := &ScreenReader{t: t}
	r.Mirror = a11y.NewMirror(a11y.Options{
		Canvas:     c,
		Screen:     screen,
		Show:       r.show,
		ChildrenOf: func(w fyne.Widget) []fyne.CanvasObject { return test.WidgetRenderer(w).Objects() },
	})

	t.Cleanup(r.Close)
	r.Update()
	return r
}

func (r *ScreenReader) show(tree a11y.Tree) {
	r.Tree = tree
	r.Announced = append(r.Announced, tree.Announcements...)
	if tree.MoveFocusTo != 0 {
		r.focusID = tree.MoveFocusTo
	}
}

func describeNode(n *a11y.Node) string { return fmt.Sprintf("%s %s", n.Role, n.Name) }

// Lines returns "role name" for every node, in reading order.
func (r *ScreenReader) Lines() (lines []string) {
	for n := range r.Tree.All() {
		lines = append(lines, describeNode(n))
	}
	return lines
}

// Focused returns "role name" for the node that has the browser's focus, or "".
func (r *ScreenReader) Focused() string {
	for n := range r.Tree.All() {
		if n.ID == r.focusID {
			return describeNode(n)
		}
	}
	return ""
}

// Find returns the first node whose "role name" starts with prefix, or fails the test.
func (r *ScreenReader) Find(prefix string) *a11y.Node {
	r.t.Helper()
	for n := range r.Tree.All() {
		if strings.HasPrefix(describeNode(n), prefix) {
			return n
		}
	}
	r.t.Fatalf("no %q in %q", prefix, r.Lines())
	return nil
}

// MoveTo focuses the node that Find returns, as the Tab key does.
func (r *ScreenReader) MoveTo(prefix string) {
	r.t.Helper()
	r.focusID = r.Find(prefix).ID
	r.Focus(r.focusID)
	r.Update()
}

// PressButton focuses and presses the first button whose name starts with prefix.
func (r *ScreenReader) PressButton(prefix string) {
	r.t.Helper()
	r.MoveTo("button " + prefix)
	r.Press(r.focusID)
	r.Update()
}
