package uitest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/widget"
)

// pointerOnlyTypes are tappable widgets that need no element, because another control has the same effect.
var pointerOnlyTypes = []string{
	"*form.Suggestion",
	"*reflowview.CropView",
	"*voteview.inputBlockingBackdrop",
	"*widget.Popover",
	"*widget.Dialog",
}

// AssertAccessible fails the test if a screen reader would miss a tappable widget on c, or find a control without a name.
func AssertAccessible(t *testing.T, c fyne.Canvas) {
	t.Helper()
	r := NewScreenReader(t, c, nil)
	mirrored := map[fyne.CanvasObject]bool{}
	root := c.Content()
	for n := range r.Tree.All() {
		mirrored[n.Object()] = true
		if n.Role == a11y.RoleDialog {
			root = n.Object()
		}
		b, isIcon := n.Object().(interface{ Icon() icons.Name })
		if n.Name == "" || (isIcon && n.Name == string(b.Icon())) {
			t.Errorf("a %s is named %q in %q", n.Role, n.Name, r.Lines())
		}
	}

	for _, w := range unmirroredControls(root, mirrored) {
		t.Errorf("a screen reader cannot reach %s", describeControl(w))
	}
}

// unmirroredControls returns the visible and enabled tappable widgets at or below o that are not in mirrored.
func unmirroredControls(o fyne.CanvasObject, mirrored map[fyne.CanvasObject]bool) (out []fyne.Widget) {
	if !a11y.IsReachable(o) {
		return nil
	}

	var children []fyne.CanvasObject
	switch o := o.(type) {
	case *fyne.Container:
		children = o.Objects
	case fyne.Widget:
		if !mirrored[o] && needsElement(o) {
			out = append(out, o)
		}
		if !handlesKeysItself(o) {
			children = test.WidgetRenderer(o).Objects()
		}
	}

	for _, child := range children {
		out = append(out, unmirroredControls(child, mirrored)...)
	}

	return out
}

func needsElement(w fyne.Widget) bool {
	if d, ok := w.(fyne.Disableable); ok && d.Disabled() {
		return false
	}
	_, isTappable := w.(fyne.Tappable)
	name := fmt.Sprintf("%T", w)
	return isTappable && !slices.Contains(pointerOnlyTypes, name) && !strings.HasPrefix(name, "*widget.scrollBar")
}

// handlesKeysItself reports whether w is a field, table or grid, whose parts are reached with the arrow keys.
func handlesKeysItself(w fyne.Widget) bool {
	_, isFocusable := w.(fyne.Focusable)
	_, isButton := w.(interface{ Enabled() bool })
	_, isDialog := w.(*widget.Dialog)
	return isFocusable && !isButton && !isDialog
}
