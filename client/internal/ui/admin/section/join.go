package section

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// Group is a short view from NewColumn or NewTable, with the translation key of its heading.
type Group struct {
	TitleKey string
	*View
}

type groupModel struct {
	body    any
	actions []actionModel
}

// Join returns one page that shows the groups below each other, each with its actions beside its heading.
func Join(groups ...Group) *View {
	model := func() any {
		var all []groupModel
		for _, g := range groups {
			all = append(all, groupModel{body: g.model(), actions: actionModels(g.buttons())})
		}
		return all
	}

	joined := NewColumn(model, func() (out []fyne.CanvasObject) {
		for _, g := range groups {
			out = append(out, widget.Column(6, g.buildHeading(), g.buildInline(), widget.Column(0)))
		}
		return out
	})

	for _, g := range groups {
		if g.Undo != nil {
			joined.Undo = g.Undo
			joined.Redo = g.Redo
		}
		if g.withNotices != nil {
			g.withNotices(joined)
		}
	}

	return joined
}

func (g Group) buttons() []widget.MenuItem {
	if g.Actions == nil {
		return nil
	}
	a := g.Actions()
	return slices.DeleteFunc(
		slices.Concat(a.Menu, a.Buttons, []widget.MenuItem{a.Next}),
		func(item widget.MenuItem) bool { return item.Label == "" },
	)
}

func (g Group) buildHeading() fyne.CanvasObject {
	heading := widget.NewText(i18n.T(g.TitleKey), widget.StyleCardTitle)
	buttons := []fyne.CanvasObject{}
	for _, item := range g.buttons() {
		b := widget.NewButton(item.Label, widget.ButtonTinted, item.Run).WithIcon(item.Icon)
		b.SetEnabled(item.Run != nil)
		buttons = append(buttons, b)
	}

	if len(buttons) == 0 {
		return heading
	}

	return pane.WithSideColumn(heading, widget.DialogButtons(buttons...), 200, 380)
}
