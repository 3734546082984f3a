package form

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// OptionGroup is a group of radio buttons or check boxes. Each has a 48-unit touch target and shows its state by an
// icon as well as by colour.
type OptionGroup struct {
	Buttons  []*widget.IconButton
	labels   []string
	Chosen   []bool
	multiple bool
	// OnChange is called after the user changes the selection. It may be nil.
	OnChange func()
}

// NewOptionGroup creates check boxes if many is set, else radio buttons. chosen holds the selected indexes.
func NewOptionGroup(many bool, labels []string, chosen ...int) *OptionGroup {
	o := &OptionGroup{labels: labels, Chosen: make([]bool, len(labels)), multiple: many}
	for i, label := range labels {
		o.Buttons = append(o.Buttons, widget.NewIconButton(icons.Circle, label, func() { o.Tap(i) }).WithLabelBeside())
	}
	for _, i := range chosen {
		if i >= 0 && i < len(labels) {
			o.Chosen[i] = true
		}
	}
	o.redraw()
	return o
}

// Tap handles a tap on option i and calls OnChange.
func (o *OptionGroup) Tap(i int) {
	if o.multiple {
		o.Chosen[i] = !o.Chosen[i]
	} else {
		clear(o.Chosen)
		o.Chosen[i] = true
	}
	o.redraw()
	if o.OnChange != nil {
		o.OnChange()
	}
}

// Set selects or deselects option i without calling OnChange.
func (o *OptionGroup) Set(i int, on bool) {
	if o.Chosen[i] == on {
		return
	}
	if !o.multiple {
		clear(o.Chosen)
	}
	o.Chosen[i] = on
	o.redraw()
}

func (o *OptionGroup) redraw() {
	off, on := icons.Circle, icons.CircleCheck
	if o.multiple {
		off, on = icons.Square, icons.Check
	}
	for i, b := range o.Buttons {
		b.Set(map[bool]icons.Name{false: off, true: on}[o.Chosen[i]], o.labels[i])
		b.SetSelected(o.Chosen[i])
	}
}

// Index returns the index of the first selected option, or -1.
func (o *OptionGroup) Index() int {
	for i, on := range o.Chosen {
		if on {
			return i
		}
	}
	return -1
}

// Object returns the options under a label.
func (o *OptionGroup) Object(label string) fyne.CanvasObject {
	objects := make([]fyne.CanvasObject, len(o.Buttons))
	for i, b := range o.Buttons {
		objects[i] = b
	}
	return widget.Column(4, Label(label), widget.Flow(6, objects...))
}

// Label returns the label above a control or a group of cards.
func Label(label string) fyne.CanvasObject {
	return widget.NewText(label, widget.Style{Size: theme.SubText, Bold: true})
}

// SetLabel changes the label of option i.
func (o *OptionGroup) SetLabel(i int, label string) {
	o.labels[i] = label
	o.redraw()
}
