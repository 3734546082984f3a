package uitest

import (
	"math"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/taps"
)

// Touchscreen stands in for the patched Fyne's driver: it presents frames, and passes taps through a taps.Filter. Fyne's test
// driver does neither.
type Touchscreen struct {
	canvas fyne.Canvas
	filter *taps.Filter
}

// NewTouchscreen returns a Touchscreen that has drawn its first frame.
func NewTouchscreen(c fyne.Canvas) *Touchscreen {
	s := &Touchscreen{canvas: c}
	s.filter = taps.NewFilter(s)
	s.Draw()
	return s
}

// Draw presents a frame.
func (s *Touchscreen) Draw() { s.filter.FramePresented() }

// Tap makes a tap, handles it at once, and draws the result.
func (s *Touchscreen) Tap(at fyne.Position) {
	s.Handle(at, time.Now())
	s.Draw()
}

// Handle handles a tap that was made earlier. It draws nothing.
func (s *Touchscreen) Handle(at fyne.Position, made time.Time) {
	var target fyne.CanvasObject
	event := &fyne.PointEvent{AbsolutePosition: at}
	contains := func(corner fyne.Position, size fyne.Size) bool {
		return at.X >= corner.X && at.Y >= corner.Y && at.X < corner.X+size.Width && at.Y < corner.Y+size.Height
	}

	s.WalkReachable(func(o fyne.CanvasObject, corner, clipAt fyne.Position, clip fyne.Size) {
		_, isTappable := o.(fyne.Tappable)
		if isTappable && contains(corner, o.Size()) && contains(clipAt, clip) {
			target = o
			event.Position = at.Subtract(corner)
		}
	}, func(fyne.CanvasObject) {})

	if tappable, ok := target.(fyne.Tappable); ok {
		s.filter.FilterTap(target, at, made, func() { tappable.Tapped(event) })
	}
}

// CentreOfText returns the centre of the first reachable text that equals text, or the zero value.
func (s *Touchscreen) CentreOfText(text string) (centre fyne.Position) {
	s.WalkReachable(func(o fyne.CanvasObject, at, _ fyne.Position, _ fyne.Size) {
		shown, ok := o.(interface{ Text() string })
		if ok && shown.Text() == text && centre.IsZero() {
			centre = at.AddXY(o.Size().Width/2, o.Size().Height/2)
		}
	}, func(fyne.CanvasObject) {})
	return centre
}

// WalkReachable implements taps.Screen.
func (s *Touchscreen) WalkReachable(
	enter func(o fyne.CanvasObject, at, clipAt fyne.Position, clip fyne.Size), leave func(fyne.CanvasObject),
) {
	var walk func(o fyne.CanvasObject, at, clipAt fyne.Position, clip fyne.Size)
	walk = func(o fyne.CanvasObject, at, clipAt fyne.Position, clip fyne.Size) {
		if o == nil || !o.Visible() {
			return
		}

		at = at.Add(o.Position())
		if _, isClip := o.(fyne.Scrollable); isClip {
			clipAt = at
			clip = o.Size()
		}

		var children []fyne.CanvasObject
		switch o := o.(type) {
		case *fyne.Container:
			children = o.Objects
		case fyne.Widget:
			children = test.WidgetRenderer(o).Objects()
		}

		enter(o, at, clipAt, clip)
		for _, child := range children {
			walk(child, at, clipAt, clip)
		}

		leave(o)
	}

	root := s.canvas.Overlays().Top()
	if root == nil {
		root = s.canvas.Content()
	}

	walk(root, fyne.Position{}, fyne.Position{}, fyne.NewSquareSize(math.MaxInt32))
}
