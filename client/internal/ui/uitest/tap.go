package uitest

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/widget"
)

// TapText taps the first control that shows exactly text, at the position of that text, and reports whether there was
// one. Use it for controls that act on the position, such as the rows of a table. If there is an overlay, only it is
// searched.
func TapText(c fyne.Canvas, text string) bool {
	return tapControlWithText(c, text, func(at fyne.Position) fyne.Position { return at })
}

// TapRowCheckbox is like TapText, but taps the selection checkbox of the table row that shows text.
func TapRowCheckbox(c fyne.Canvas, text string) bool {
	return tapControlWithText(c, text, func(at fyne.Position) fyne.Position { return fyne.NewPos(1, at.Y) })
}

func tapControlWithText(c fyne.Canvas, text string, adjust func(fyne.Position) fyne.Position) bool {
	root := c.Content()
	if top := c.Overlays().Top(); top != nil {
		root = top
	}

	control, at := findControlWithText(root, text, nil, fyne.Position{})
	if control != nil {
		control.Tapped(&fyne.PointEvent{Position: adjust(at)})
	}

	return control != nil
}

// findControlWithText searches o, which is at the given offset in the enclosing control. It returns the innermost
// control around the text, and a position in that control.
func findControlWithText(o fyne.CanvasObject, text string, control fyne.Tappable, offset fyne.Position) (fyne.Tappable, fyne.Position) {
	if !a11y.IsReachable(o) {
		return nil, offset
	}

	offset = offset.Add(o.Position())
	if _, isBackdrop := o.(*widget.Dialog); !isBackdrop {
		if t, ok := o.(fyne.Tappable); ok {
			control = t
			offset = fyne.Position{}
		}
	}

	var children []fyne.CanvasObject
	switch o := o.(type) {
	case *widget.Text:
		if o.Text() == text {
			return control, offset.AddXY(1, 1)
		}
	case *fyne.Container:
		children = o.Objects
	case fyne.Widget:
		children = test.WidgetRenderer(o).Objects()
	}

	for _, child := range children {
		if found, at := findControlWithText(child, text, control, offset); found != nil {
			return found, at
		}
	}

	return nil, offset
}

// CountWholeTableRows returns how many table rows are completely visible on c, not counting headers.
func CountWholeTableRows(c fyne.Canvas) int {
	const rowHeight = 33 // with a mouse
	n := 0
	for _, e := range VisibleElements(c) {
		if e.Kind == "table.Table" {
			n-- // its header
		}
		if e.Kind == "table.rowView" && e.H >= rowHeight {
			n++
		}
	}

	return n
}

// Press stands in for the patched Fyne's report of a press on a control. Start is zero while nothing is pressed.
type Press struct {
	fyne.Window
	Start time.Time
}

// TapStart returns p.Start.
func (p *Press) TapStart() time.Time { return p.Start }

type pressApp struct {
	fyne.App
	driver pressDriver
}

func (a pressApp) Driver() fyne.Driver { return a.driver }

type pressDriver struct {
	fyne.Driver
	press *Press
}

func (d pressDriver) AllWindows() []fyne.Window { return append(d.Driver.AllWindows(), d.press) }

// ReportPress makes the current application report a press on a control in w, until the test ends.
func ReportPress(t testing.TB, w fyne.Window, start time.Time) *Press {
	app := fyne.CurrentApp()
	press := &Press{w, start}
	fyne.SetCurrentApp(pressApp{app, pressDriver{app.Driver(), press}})
	t.Cleanup(func() { fyne.SetCurrentApp(app) })
	return press
}
