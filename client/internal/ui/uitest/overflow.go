package uitest

import (
	"fmt"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
)

// HorizontalOverflows lists the texts, buttons and fields that cross the left or right edge of c. It also reports
// content whose minimum width is greater than the width of c.
func HorizontalOverflows(c fyne.Canvas) []string {
	var out []string
	root := c.Content()
	if top := c.Overlays().Top(); top != nil {
		root = top
	}

	width := c.Size().Width
	if m := root.MinSize().Width; m > width {
		out = append(out, fmt.Sprintf("the screen asks for %.0f of %.0f", m, width))
	}

	var walk func(o fyne.CanvasObject, x float32)
	walk = func(o fyne.CanvasObject, x float32) {
		if !a11y.IsReachable(o) {
			return
		}

		x += o.Position().X
		w := o.Size().Width
		hasArea := w > 0 && o.Size().Height > 0
		if hasArea && (x < -0.5 || x+w > width+0.5) {
			if what, ok := describe(o); ok {
				out = append(out, fmt.Sprintf("%s from %.0f to %.0f of %.0f", what, x, x+w, width))
			}
		}

		switch o := o.(type) {
		case *pageview.PageView: // a page may be panned beyond the edges
		case *fyne.Container:
			for _, child := range o.Objects {
				walk(child, x)
			}
		case fyne.Widget:
			for _, child := range test.WidgetRenderer(o).Objects() {
				walk(child, x)
			}
		}
	}

	walk(root, 0)
	return out
}

// describe returns a description of o if it is something the user reads or presses.
func describe(o fyne.CanvasObject) (string, bool) {
	switch o := o.(type) {
	case *widget.Text:
		return fmt.Sprintf("%q", o.Text()), o.Text() != ""
	case *widget.Button:
		return fmt.Sprintf("button %q", o.Label()), true
	case *canvas.Text:
		return fmt.Sprintf("line %q", o.Text), o.Text != ""
	case *widget.IconButton, *input.TextField, *input.Choice, *widget.Chip, *widget.Card, *widget.Banner, *input.PINPad:
		return fmt.Sprintf("%T", o), true
	}

	return "", false
}
