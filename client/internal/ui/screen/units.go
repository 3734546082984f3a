package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// unitButton says of which unit's items the meetings are to be, and leads to the units.
func (f *meetingFinder) unitButton() fyne.CanvasObject {
	said := f.among.Unit
	if said == "" {
		said = words.T("finding.any_unit")
	}
	return widget.Flow(theme.Gap, widget.NewButton(said, widget.Outlined, func() {
		f.shell.push(&unitList{find: f, scroll: newScroll()})
	}).WithIcon(icons.ChevronDown))
}

// unitList are the units of the room's people; one tap chooses.
type unitList struct {
	still
	find   *meetingFinder
	units  []string
	scroll *widget.Scroll
}

func (v *unitList) model() any {
	v.units = v.find.shell.act.Units()
	return v.units
}

func (v *unitList) name() string { return words.T("finding.unit") }

func (v *unitList) draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{v.row(words.T("finding.any_unit"), "")}
	for _, unit := range v.units {
		objects = append(objects, v.row(unit, unit))
	}
	return widget.Frame(widget.NewTopBar(words.T("meetings.title"), v.find.shell.pop, words.T("finding.unit")), body(v.scroll, listWidth, objects...), nil)
}

func (v *unitList) row(said, unit string) fyne.CanvasObject {
	mark := widget.Badge{Icon: icons.Users}
	if v.find.among.Unit == unit {
		mark = widget.Badge{Done: true}
	}
	return widget.NewCard(widget.CardData{Badge: mark, Title: said, Compact: true}, func() {
		in := v.find.among
		in.Unit = unit
		v.find.shell.pop()
		v.find.choose(in)
	})
}
