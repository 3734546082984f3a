// Package pane provides the structure of screens: the Stack of Views, parts that are rebuilt only when their own model
// changes (Component), responsive layouts, a screen's Lifecycle, values that are
// loaded from the server (Remote), and saved form drafts.
package pane

import (
	"reflect"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Component is a part of a screen that is rebuilt only when its model changes. An unnecessary rebuild would lose the
// keyboard focus and any press in progress. After a rebuild, the Component restores the focus where possible.
type Component struct {
	// ParentScroll returns the enclosing scroll container, which is used to keep the focused control visible. Leave it
	// nil if there is none, or if the parent handles this.
	ParentScroll func() *widget.Scroll

	container         *fyne.Container
	lastRebuildInputs rebuildInputs
}

type rebuildInputs struct {
	model    any
	settings DisplaySettings
}

// NewComponent creates an empty component.
func NewComponent() *Component { return &Component{container: widget.Column(0)} }

// NewSpaceFillingComponent creates an empty component that fills the space it is given, such as a whole page, instead
// of taking its natural height.
func NewSpaceFillingComponent() *Component { return &Component{container: container.New(FillLayout{})} }

// Object returns the component's canvas object, which needs to be added to the screen only once.
func (p *Component) Object() fyne.CanvasObject { return p.container }

// RebuildIfChanged rebuilds the component if the model, language or text scale has changed, and reports whether it
// did. The model must contain everything that build uses. If build returns nil, the component is hidden.
func (p *Component) RebuildIfChanged(model any, build func() fyne.CanvasObject) bool {
	now := rebuildInputs{model: model, settings: CurrentDisplaySettings()}
	if reflect.DeepEqual(p.lastRebuildInputs, now) {
		return false
	}

	p.lastRebuildInputs = now
	at, keyboard := saveFocus(p.container)
	p.container.Objects = nil
	o := build()
	p.container.Hidden = o == nil

	if o != nil {
		p.container.Objects = []fyne.CanvasObject{o}
		p.ConnectToParentScroll()
	}

	p.container.Refresh()
	render.Repaint(p.container)
	if keyboard {
		at.restore(p.container)
	}

	return true
}

// ConnectToParentScroll makes each control scroll into view when it gets the focus. A rebuild does that by itself; call it after a
// component inside this one was rebuilt.
func (p *Component) ConnectToParentScroll() {
	if p.ParentScroll != nil {
		connectControlsToScrollFunc(p.ParentScroll, func(interface{ SetParentScroll(*widget.Scroll) }) {}, p.container.Objects)
	}
}

// DisplaySettings is the current language and text scale.
type DisplaySettings struct {
	language i18n.Language
	scale    float32
}

// CurrentDisplaySettings returns the current language and text scale. A Stack and a Component compare it themselves, so it belongs in
// no model.
func CurrentDisplaySettings() DisplaySettings {
	return DisplaySettings{i18n.CurrentLanguage(), theme.Scale()}
}
