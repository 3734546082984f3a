package pane

import (
	"fyne.io/fyne/v2"
)

// Tab is the body of a tab, or of a section beside a list of sections. The page around it draws the header.
type Tab interface {
	// Object returns the body, which fills its area and scrolls by itself. It is the same object on every call.
	Object() fyne.CanvasObject
	// Refresh is called while the tab is shown, whenever the models, the language or the theme may have changed. It
	// rebuilds only what changed, and never a field that is being filled in.
	Refresh()
}

// NewTab returns a Tab that calls build whenever the result of model changes; see Component.RebuildIfChanged.
func NewTab(model func() any, build func() fyne.CanvasObject) Tab {
	return modelTab{Component: NewSpaceFillingComponent(), model: model, build: build}
}

type modelTab struct {
	*Component
	model func() any
	build func() fyne.CanvasObject
}

func (t modelTab) Refresh() { t.RebuildIfChanged(t.model(), t.build) }

// Step is what the one filled button of a page offers. The zero value is no step.
type Step struct {
	Label string
	// Missing describes the unmet conditions, and is shown beside the button. It may be empty.
	Missing string
	// Run is nil while the step waits for somebody else.
	Run func()
}
