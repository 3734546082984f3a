package screentest

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// DeskSize is the window for which the secretary's screens are designed.
var DeskSize = fyne.NewSize(1366, 768)

// DeskOptions is VietnameseOptions with mouse density.
func DeskOptions() shell.Options {
	o := VietnameseOptions(1)
	o.Preferences.Mouse = true
	return o
}

// EmptyDesk is a shell.MeetingDesk whose own three tabs are empty. With it, a meeting's page shows the secretary's other tabs.
type EmptyDesk struct{ FakeConsole }

// NewEmptyDesk is a value for agendascreen.Area.NewDesk.
func NewEmptyDesk(string, func(pane.Tab)) shell.MeetingDesk { return EmptyDesk{} }

func (EmptyDesk) Tabs() (agenda, people, invitation pane.Tab) {
	empty := func() pane.Tab {
		return pane.NewTab(func() any { return nil }, func() fyne.CanvasObject { return widget.Column(0) })
	}
	return empty(), empty(), empty()
}

func (EmptyDesk) NextStep() pane.Step     { return pane.Step{} }
func (EmptyDesk) Menu() []widget.MenuItem { return nil }
func (EmptyDesk) Undo()                   {}
func (EmptyDesk) Redo()                   {}
