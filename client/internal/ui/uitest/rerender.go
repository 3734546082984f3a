package uitest

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
	_ "unsafe" // for go:linkname

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"
)

// DropRenderers destroys the renderers of all widgets on c, as Fyne does for widgets that were hidden for a minute.
// They are recreated on next use.
func DropRenderers(c fyne.Canvas) {
	var all []fyne.Widget
	walkVisible(c, func(o fyne.CanvasObject, _ fyne.Position, _ bool) {
		if w, ok := o.(fyne.Widget); ok {
			all = append(all, w)
		}
	})

	for _, w := range all {
		destroyRenderer(w)
	}

	walkVisible(c, func(o fyne.CanvasObject, _ fyne.Position, _ bool) {
		if w, ok := o.(fyne.Widget); ok {
			if r := test.WidgetRenderer(w); !isProjectRenderer(r) {
				r.Layout(w.Size())
				r.Refresh()
			}
		}
	})
}

// Fyne exports this only as the cleanup of a subtest, and a synctest bubble cannot have subtests.
//
//go:linkname destroyRenderer fyne.io/fyne/v2/internal/cache.DestroyRenderer
func destroyRenderer(fyne.Widget)

// isProjectRenderer reports whether r belongs to this project rather than to Fyne. The difference matters when
// renderers are recreated: the window lays out Fyne's renderers automatically, but does not lay out a project renderer
// that is recreated empty.
func isProjectRenderer(r fyne.WidgetRenderer) bool {
	kind := reflect.TypeOf(r)
	if kind.Kind() == reflect.Pointer {
		kind = kind.Elem()
	}
	return strings.HasPrefix(kind.PkgPath(), "phonghop/")
}

// AssertSurvivesRendererDrop fails the test if c is drawn differently after its renderers are recreated.
func AssertSurvivesRendererDrop(t *testing.T, c fyne.Canvas) {
	t.Helper()
	before := describeDrawnObjects(c)
	DropRenderers(c)

	after := describeDrawnObjects(c)
	for i, s := range before {
		if i >= len(after) || after[i] != s {
			now := "nothing"
			if i < len(after) {
				now = after[i]
			}
			t.Errorf("drawn once more, part %d of %d is\n%s\nwhere there was\n%s", i, len(before), now, s)
			return
		}
	}

	if len(after) > len(before) {
		t.Errorf("drawn once more, there is also %s", after[len(before)])
	}
}

// describeDrawnObjects describes the drawn primitives of c in paint order, except those of Fyne's own widgets.
func describeDrawnObjects(c fyne.Canvas) (out []string) {
	walkVisible(c, func(o fyne.CanvasObject, at fyne.Position, own bool) {
		if !own {
			return
		}

		look := ""
		switch o := o.(type) {
		case *canvas.Text:
			look = fmt.Sprintf("%q %v %v %v", o.Text, o.Color, o.TextSize, o.TextStyle)
		case *canvas.Rectangle:
			if o.Size().IsZero() {
				return // draws nothing
			}
			look = fmt.Sprint(o.FillColor, o.StrokeColor, o.StrokeWidth, o.CornerRadius)
		case *canvas.Circle:
			look = fmt.Sprint(o.FillColor, o.StrokeColor, o.StrokeWidth)
		case *canvas.Line:
			look = fmt.Sprint(o.Position1, o.Position2, o.StrokeColor, o.StrokeWidth)
		case *fyne.Container, fyne.Widget:
			return // draws nothing itself
		}

		out = append(out, fmt.Sprintf("%T at %.1f, %.1f of %.1f x %.1f %s", o, at.X, at.Y, o.Size().Width, o.Size().Height, look))
	})

	return out
}

// walkVisible visits every visible object of c. isProjectObject is false for the parts of Fyne's widgets.
func walkVisible(c fyne.Canvas, visit func(o fyne.CanvasObject, pos fyne.Position, isProjectObject bool)) {
	var walk func(o fyne.CanvasObject, at fyne.Position, own bool)
	walk = func(o fyne.CanvasObject, at fyne.Position, own bool) {
		if o == nil || !o.Visible() {
			return
		}

		at = at.Add(o.Position())
		visit(o, at, own)
		switch o := o.(type) {
		case *fyne.Container:
			for _, child := range o.Objects {
				walk(child, at, true)
			}
		case fyne.Widget:
			r := test.WidgetRenderer(o)
			for _, child := range r.Objects() {
				walk(child, at, isProjectRenderer(r))
			}
		}
	}

	walk(c.Content(), fyne.Position{}, true)
	for _, o := range c.Overlays().List() {
		walk(o, fyne.Position{}, true)
	}
}
