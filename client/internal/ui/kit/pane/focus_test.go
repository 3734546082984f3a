package pane

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/widget"
)

// appBeforeFrame has a driver that knows no object's canvas. Fyne's real drivers learn it only when they paint the object.
type appBeforeFrame struct{ fyne.App }

type driverBeforeFrame struct{ fyne.Driver }

func (a appBeforeFrame) Driver() fyne.Driver { return driverBeforeFrame{a.App.Driver()} }

func (driverBeforeFrame) CanvasForObject(fyne.CanvasObject) fyne.Canvas { return nil }

func TestFocusSurvivesRebuildsBetweenTwoFrames(t *testing.T) {
	var button *widget.Button
	draw := func() fyne.CanvasObject {
		button = widget.NewButton("second", widget.ButtonTinted, func() {})
		return widget.Column(0, widget.NewButton("first", widget.ButtonTinted, func() {}), button)
	}
	s := NewStack()
	s.OpenScreen(&Page{Build: draw})
	part := NewSpaceFillingComponent()
	c := test.NewTempWindow(t, s.Object()).Canvas()
	s.Refresh()
	app := fyne.CurrentApp()
	fyne.SetCurrentApp(appBeforeFrame{app})
	defer fyne.SetCurrentApp(app)

	c.Focus(button)
	s.Invalidate()
	s.Refresh()
	if c.Focused() != button {
		t.Error("a new base page loses the focus")
	}

	s.Push(&Page{Object: part.Object()})
	part.RebuildIfChanged(1, draw)
	c.Focus(button)
	part.RebuildIfChanged(2, draw)
	if c.Focused() != button {
		t.Error("a rebuilt component loses the focus")
	}
}
