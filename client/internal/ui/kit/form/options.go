package form

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
)

// OptionGroup is a group of check boxes, or a single choice.
type OptionGroup struct {
	Buttons  []*widget.IconButton // the check boxes
	labels   []string
	Selected []bool
	choice   *input.Choice // nil for check boxes
	// OnChange is called after the user changes the selection. It may be nil.
	OnChange func()
}

// NewOptionGroup creates check boxes if multiple is set, else a single choice. selected holds the indexes to select.
func NewOptionGroup(multiple bool, labels []string, selected ...int) *OptionGroup {
	o := &OptionGroup{labels: labels, Selected: make([]bool, len(labels))}
	if multiple {
		for i, label := range labels {
			o.Buttons = append(o.Buttons, widget.NewIconButton(icons.Square, label, func() { o.Tap(i) }).WithLabelBeside())
		}
	} else {
		o.choice = input.NewChoice(labels, -1, o.Tap)
	}

	for _, i := range selected {
		if i >= 0 && i < len(labels) {
			o.Selected[i] = true
		}
	}

	o.redraw()
	return o
}

// Tap handles a tap on option i and calls OnChange.
func (o *OptionGroup) Tap(i int) {
	if o.choice == nil {
		o.Selected[i] = !o.Selected[i]
	} else {
		clear(o.Selected)
		o.Selected[i] = true
	}

	o.redraw()
	if o.OnChange != nil {
		o.OnChange()
	}
}

// Set selects or deselects option i without calling OnChange.
func (o *OptionGroup) Set(i int, selected bool) {
	if o.Selected[i] == selected {
		return
	}
	if o.choice != nil {
		clear(o.Selected)
	}
	o.Selected[i] = selected
	o.redraw()
}

func (o *OptionGroup) redraw() {
	if o.choice != nil {
		o.choice.SetSelected(o.SelectedIndex())
	}
	for i, b := range o.Buttons {
		b.Set(map[bool]icons.Name{false: icons.Square, true: icons.Check}[o.Selected[i]], o.labels[i])
		b.SetSelected(o.Selected[i])
	}
}

// SelectedIndex returns the index of the first selected option, or -1.
func (o *OptionGroup) SelectedIndex() int {
	return slices.Index(o.Selected, true)
}

// Object returns the options under a label.
func (o *OptionGroup) Object(label string) fyne.CanvasObject {
	if o.choice != nil {
		return widget.Column(4, NewControlLabel(label), o.choice)
	}
	objects := make([]fyne.CanvasObject, len(o.Buttons))
	for i, b := range o.Buttons {
		objects[i] = b
	}
	return widget.Column(4, NewControlLabel(label), widget.NewWrappingRow(6, objects...))
}

// NewControlLabel returns the label above a control or a group of cards.
func NewControlLabel(label string) fyne.CanvasObject {
	return widget.NewText(label, widget.StyleSecondary)
}
