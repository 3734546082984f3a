package pane

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// ActionsLayout is a FormLayout for a subject and its actions. The filled button among objects goes to the bottom right,
// and destructive ones go into a menu.
func ActionsLayout(title string, onBack func(), objects ...fyne.CanvasObject) fyne.CanvasObject {
	var footer fyne.CanvasObject
	rest, filled := takeButtons(objects, widget.ButtonFilled)
	if len(filled) > 0 {
		footer = widget.DialogButtons(filled[0])
	}
	return FormLayout(title, onBack, footer, WithDestructiveInMenu(rest)...)
}

// WithDestructiveInMenu replaces the destructive buttons among objects with a last button that lists them in a menu.
func WithDestructiveInMenu(objects []fyne.CanvasObject) []fyne.CanvasObject {
	rest, destructive := takeButtons(objects, widget.ButtonDestructive)
	if len(destructive) == 0 {
		return rest
	}

	var items []widget.MenuItem
	for _, b := range destructive {
		items = append(items, widget.MenuItem{Icon: b.Icon(), Label: b.Label(), Run: b.OnTapped})
	}

	more := widget.NewButton(i18n.T("common.more_actions"), widget.ButtonPlain, nil).WithIcon(icons.Ellipsis)
	more.OnTapped = func() {
		if c := CanvasOf(more); c != nil {
			widget.ShowMenu(c, items...)
		}
	}

	return append(rest, more)
}

func takeButtons(objects []fyne.CanvasObject, kind widget.ButtonKind) (rest []fyne.CanvasObject, taken []*widget.Button) {
	for _, o := range objects {
		if b, ok := o.(*widget.Button); ok && b.Kind() == kind {
			taken = append(taken, b)
		} else {
			rest = append(rest, o)
		}
	}
	return rest, taken
}
