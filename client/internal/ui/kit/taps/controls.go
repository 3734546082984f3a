package taps

import (
	"reflect"
	"slices"
	"time"

	"fyne.io/fyne/v2"
)

// Meaningful is a control that says what a tap on it means. For other controls, that is their first text and whether they
// are selected. Whether a control is enabled always counts.
type Meaningful interface {
	// TapMeaning returns a comparable value that changes when a tap would do something else.
	TapMeaning() any
}

// Repeater is a control that is tapped many times in a row, although each tap may rebuild it.
type Repeater interface{ RepeatsTaps() bool }

// DrawObserver is a control that is told of each frame in which a tap can reach it.
type DrawObserver interface{ Drawn(at time.Time) }

// control is a tappable object in one frame.
type control struct {
	object   fyne.CanvasObject
	from, to fyne.Position // the corners of its visible part
	meaning  meaning
	// caption is the text in front of it. It tells the equal buttons of a list's rows apart.
	caption string
}

type meaning struct {
	kind                   reflect.Type
	stated                 any
	firstText              string
	isSelected, isDisabled bool
}

func meaningOf(o fyne.CanvasObject) meaning {
	m := meaning{kind: reflect.TypeOf(o)}
	if d, ok := o.(fyne.Disableable); ok {
		m.isDisabled = d.Disabled()
	}

	switch o := o.(type) {
	case Meaningful:
		m.stated = o.TapMeaning()
	case interface{ Selected() bool }:
		m.isSelected = o.Selected()
	}

	return m
}

// appendControls appends the controls that are on the screen now, in paint order.
func appendControls(controls []control, screen Screen) []control {
	var open []int // indexes of the controls around the visited object
	caption := ""
	enter := func(o fyne.CanvasObject, at, clipAt fyne.Position, clip fyne.Size) {
		if _, ok := o.(fyne.Tappable); ok {
			end := at.Add(o.Size())
			open = append(open, len(controls))
			controls = append(controls, control{
				object:  o,
				from:    fyne.NewPos(max(at.X, clipAt.X), max(at.Y, clipAt.Y)),
				to:      fyne.NewPos(min(end.X, clipAt.X+clip.Width), min(end.Y, clipAt.Y+clip.Height)),
				meaning: meaningOf(o),
				caption: caption,
			})
		}

		text, ok := o.(interface{ Text() string })
		if !ok || text.Text() == "" {
			return
		}

		if len(open) == 0 {
			caption = text.Text()
			return
		}

		around := &controls[open[len(open)-1]].meaning
		if around.stated == nil { // a button's label is no caption for its neighbour
			caption = text.Text()
		}
		if around.stated == nil && around.firstText == "" {
			around.firstText = text.Text()
		}
	}

	leave := func(o fyne.CanvasObject) {
		if len(open) > 0 && controls[open[len(open)-1]].object == o {
			open = open[:len(open)-1]
		}
	}

	screen.WalkReachable(enter, leave)
	return controls
}

// controlAt returns the topmost control at a position, or the zero value.
func controlAt(controls []control, at fyne.Position) control {
	for _, c := range slices.Backward(controls) {
		if at.X >= c.from.X && at.X < c.to.X && at.Y >= c.from.Y && at.Y < c.to.Y {
			return c
		}
	}
	return control{}
}

// controlOf returns the control of an object, or the zero value.
func controlOf(controls []control, o fyne.CanvasObject) control {
	for _, c := range controls {
		if c.object == o {
			return c
		}
	}
	return control{}
}

func countMeaning(controls []control, m meaning) int {
	n := 0
	for _, c := range controls {
		if c.meaning == m {
			n++
		}
	}
	return n
}
