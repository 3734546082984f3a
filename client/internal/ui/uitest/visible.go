package uitest

import (
	"fmt"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/widget"
)

// Element is a visible line of text, or a widget with all its text. Its coordinates are in canvas pixels. They describe
// only the part of the element that no scroll container clips.
type Element struct {
	Kind string `json:"kind"` // the widget's type, or "line" for a line of text
	Text string `json:"text"` // its text, joined by spaces; may be empty for a widget
	X    int    `json:"x"`
	Y    int    `json:"y"`
	W    int    `json:"w"`
	H    int    `json:"h"`
	// Name is the accessible name of an icon button, which may show no text.
	Name string `json:"name,omitempty"`
	// Focused reports whether the element or a descendant has focus.
	Focused bool `json:"focused,omitempty"`
}

// VisibleElements returns the visible elements of c in paint order. If there is an overlay, only its elements are
// listed. Call it on the UI goroutine.
func VisibleElements(c fyne.Canvas) []Element {
	s := &elementCollector{scale: c.Scale(), focused: c.Focused()}
	root := c.Content()
	if top := c.Overlays().Top(); top != nil {
		root = top
	}
	s.walk(root, fyne.Position{}, rect{bottomRight: fyne.NewPos(c.Size().Width, c.Size().Height)})
	return s.elements
}

type elementCollector struct {
	scale      float32
	focused    fyne.Focusable
	focusFound bool // the focused object has been visited
	elements   []Element
}

// rect is a rectangle on the canvas.
type rect struct{ topLeft, bottomRight fyne.Position }

func (r rect) clipTo(pos fyne.Position, size fyne.Size) rect {
	return rect{
		topLeft:     fyne.NewPos(max(r.topLeft.X, pos.X), max(r.topLeft.Y, pos.Y)),
		bottomRight: fyne.NewPos(min(r.bottomRight.X, pos.X+size.Width), min(r.bottomRight.Y, pos.Y+size.Height)),
	}
}

func (r rect) empty() bool { return r.bottomRight.X-r.topLeft.X < 1 || r.bottomRight.Y-r.topLeft.Y < 1 }

// walk collects o and its descendants, and returns their text.
func (s *elementCollector) walk(o fyne.CanvasObject, pos fyne.Position, clip rect) string {
	if !a11y.IsReachable(o) {
		return ""
	}

	pos = pos.Add(o.Position())
	seen := clip.clipTo(pos, o.Size())
	switch o := o.(type) {
	case *canvas.Text:
		if seen.empty() || strings.TrimSpace(o.Text) == "" {
			return ""
		}
		s.add("line", o.Text, seen)
		return o.Text
	case *fyne.Container:
		return s.walkAll(o.Objects, pos, clip)
	case fyne.Widget:
		switch o.(type) {
		case *container.Scroll, *widget.Scroll:
			clip = seen
		}

		i := len(s.elements)
		s.elements = append(s.elements, Element{})
		before := s.focusFound
		keyboard, _ := s.focused.(fyne.CanvasObject)
		s.focusFound = keyboard != nil && fyne.CanvasObject(o) == keyboard
		words := s.walkAll(test.WidgetRenderer(o).Objects(), pos, clip)
		held := s.focusFound && !seen.empty() // focus on an invisible object does not count
		s.focusFound = before || held

		if seen.empty() {
			s.elements = append(s.elements[:i], s.elements[i+1:]...)
			return words
		}

		s.elements[i] = s.newElement(strings.TrimPrefix(fmt.Sprintf("%T", o), "*"), words, seen)
		s.elements[i].Focused = held
		if b, ok := o.(*widget.IconButton); ok {
			s.elements[i].Name = b.Name()
		}

		return words
	}

	return ""
}

func (s *elementCollector) walkAll(objects []fyne.CanvasObject, pos fyne.Position, clip rect) string {
	var words []string
	for _, o := range objects {
		if w := s.walk(o, pos, clip); w != "" {
			words = append(words, w)
		}
	}
	return strings.Join(words, " ")
}

func (s *elementCollector) add(kind, text string, visible rect) {
	s.elements = append(s.elements, s.newElement(kind, text, visible))
}

func (s *elementCollector) newElement(kind, text string, visible rect) Element {
	px := func(v float32) int { return int(v * s.scale) }
	return Element{
		Kind: kind,
		Text: strings.Join(strings.Fields(text), " "),
		X:    px(visible.topLeft.X),
		Y:    px(visible.topLeft.Y),
		W:    px(visible.bottomRight.X - visible.topLeft.X),
		H:    px(visible.bottomRight.Y - visible.topLeft.Y),
	}
}
