package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// unitButton returns the button that shows the unit filter and opens the unit picker.
func (f *meetingSearch) unitButton() fyne.CanvasObject {
	said := f.filter.Unit
	if said == "" {
		said = i18n.T("finding.any_unit")
	}
	return widget.Flow(theme.Gap, widget.NewButton(said, widget.Outlined, func() {
		f.shell.push(&unitPicker{finder: f, scroll: newScroll()})
	}).WithIcon(icons.ChevronDown))
}

// unitPicker is the screen for choosing the organizational unit by which meetings are filtered.
type unitPicker struct {
	baseView
	finder *meetingSearch
	units  []string
	scroll *widget.Scroll
}

func (v *unitPicker) model() any {
	v.units = v.finder.shell.actions.Units()
	return v.units
}

func (v *unitPicker) name() string { return i18n.T("finding.unit") }

func (v *unitPicker) draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{v.row(i18n.T("finding.any_unit"), "")}
	for _, unit := range v.units {
		objects = append(objects, v.row(unit, unit))
	}
	return widget.Frame(widget.NewTopBar(i18n.T("meetings.title"), v.finder.shell.pop, i18n.T("finding.unit")), scrollBody(v.scroll, listWidth, objects...), nil)
}

func (v *unitPicker) row(said, unit string) fyne.CanvasObject {
	mark := widget.Badge{Icon: icons.Users}
	if v.finder.filter.Unit == unit {
		mark = widget.Badge{Done: true}
	}
	return widget.NewCard(widget.CardData{Badge: mark, Title: said, Compact: true}, func() {
		in := v.finder.filter
		in.Unit = unit
		v.finder.shell.pop()
		v.finder.setFilter(in)
	})
}
