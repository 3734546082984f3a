package layer

import (
	"cmp"

	"fyne.io/fyne/v2"
)

// Placement is an object's position on the canvas, and the range of Y in which the scrolling containers around it show it.
type Placement struct {
	fyne.Position
	Top, Bottom float32
}

// Locate returns an object's placement, and whether it is in the top layer. Fyne's AbsolutePositionForObject cannot
// tell a removed object from one that has not been painted yet, which takes long on a slow tablet. Without the patched
// Fyne, shown is always true.
func Locate(c fyne.Canvas, object fyne.CanvasObject) (at Placement, shown bool) {
	whole := Placement{Bottom: c.Size().Height}

	tree, isPatched := c.(interface {
		ChildrenOf(fyne.Widget) []fyne.CanvasObject
	})
	if !isPatched {
		whole.Position = fyne.CurrentApp().Driver().AbsolutePositionForObject(object)
		return whole, true
	}

	var search func(objects []fyne.CanvasObject, parent Placement)
	search = func(objects []fyne.CanvasObject, parent Placement) {
		for _, o := range objects {
			if shown || o == nil || !o.Visible() {
				continue
			}

			at = Placement{parent.Add(o.Position()), parent.Top, parent.Bottom}
			shown = o == object
			if _, clips := o.(fyne.Scrollable); clips {
				at.Top = max(at.Top, at.Y)
				at.Bottom = min(at.Bottom, at.Y+o.Size().Height)
			}

			switch o := o.(type) {
			case *fyne.Container:
				search(o.Objects, at)
			case fyne.Widget:
				search(tree.ChildrenOf(o), at)
			}
		}
	}

	search([]fyne.CanvasObject{cmp.Or(TopObject(c), c.Content())}, whole)
	return at, shown
}
