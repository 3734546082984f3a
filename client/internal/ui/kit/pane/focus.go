package pane

import (
	"reflect"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/widget"
)

// tabStop is a focusable object and the label that identifies it after a rebuild.
type tabStop struct {
	target fyne.Focusable
	label  string
}

// tabStops returns the tab stops inside o, in Tab order.
func tabStops(o fyne.CanvasObject) (out []tabStop) {
	if o == nil || !o.Visible() {
		return nil
	}
	if d, ok := o.(fyne.Disableable); ok && d.Disabled() {
		return nil
	}

	switch o := o.(type) {
	case *fyne.Container:
		for _, x := range o.Objects {
			out = append(out, tabStops(x)...)
		}
	case *widget.Scroll:
		return tabStops(o.Content)
	case interface{ Parts() []fyne.CanvasObject }:
		for _, x := range o.Parts() {
			out = append(out, tabStops(x)...)
		}
	case interface{ Focusable() fyne.Focusable }:
		return []tabStop{{o.Focusable(), labelOf(o)}}
	case fyne.Focusable:
		return []tabStop{{o, labelOf(o)}}
	}

	return out
}

func labelOf(o any) string {
	switch o := o.(type) {
	case *widget.Card:
		return o.Data().Title
	case interface{ Label() string }:
		return o.Label()
	case interface{ LabelText() string }:
		return o.LabelText()
	}

	return ""
}

// focusState records which control has the focus. It also describes the control, so the focus can
// be restored after the controls are rebuilt or the user returns to the page.
type focusState struct {
	canvas fyne.Canvas
	target fyne.Focusable
	label  string
	index  int
}

// saveFocus returns the focus position inside o; ok is false if the focus is elsewhere.
func saveFocus(o fyne.CanvasObject) (state focusState, ok bool) {
	// CanvasOf would not find an object that was built after the last frame.
	for _, w := range fyne.CurrentApp().Driver().AllWindows() {
		c := w.Canvas()
		if c.Focused() == nil {
			continue
		}
		for n, s := range tabStops(o) {
			if s.target == c.Focused() {
				return focusState{canvas: c, target: s.target, label: s.label, index: n}, true
			}
		}
	}

	return state, false
}

// restore focuses the control in o that has the saved type and label. If several controls match, it picks the one
// closest to the saved index in Tab order. If none matches, it picks the control at the saved index.
func (h focusState) restore(o fyne.CanvasObject) {
	all := tabStops(o)
	best := -1
	bestDistance := 0
	for n, s := range all {
		d := max(n-h.index, h.index-n)
		isSameControl := s.label == h.label && reflect.TypeOf(s.target) == reflect.TypeOf(h.target)
		if isSameControl && (best < 0 || d < bestDistance) {
			best = n
			bestDistance = d
		}
	}

	if best < 0 {
		best = min(h.index, len(all)-1)
	}
	if best >= 0 {
		h.canvas.Focus(all[best].target)
	}
}

// isLostIn reports whether the saved control still has the focus, although it is no longer part of o.
func (h focusState) isLostIn(o fyne.CanvasObject) bool {
	_, isInside := saveFocus(o)
	return !isInside && h.canvas.Focused() == h.target
}
