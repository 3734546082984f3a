package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/floor"
)

// raised is where a secretary enters who has raised a hand, one tap each.
type raised struct {
	still
	shell  *Shell
	id     string
	seen   raisedModel
	scroll *widget.Scroll
}

type raisedModel struct {
	Waiting int
	People  []device.PersonRow
}

func newRaised(s *Shell, id string) *raised { return &raised{shell: s, id: id, scroll: newScroll()} }

func (v *raised) model() any {
	v.seen = raisedModel{Waiting: v.shell.act.Floor(v.id).Waiting}
	if v.shell.act.Floor(v.id).CanAddSpeakers {
		v.seen.People = v.shell.act.FloorPeople(v.id)
	}
	return v.seen
}

func (v *raised) name() string { return words.T("floor.enter") }

func (v *raised) draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(words.T("floor.waiting", v.seen.Waiting), widget.StyleHeading), widget.NewText(words.T("floor.enter_help"), widget.StyleSecondary)}
	for _, p := range v.seen.People {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Hand}, Title: p.Name, Subtitle: dotted(p.Position, p.Unit), Compact: true}, func() { v.enter(p) }))
	}
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), body(v.scroll, 680, objects...), nil)
}

func (v *raised) enter(p device.PersonRow) {
	code := v.shell.act.RequestFloor(v.id, p.ID, floor.NewPoint)
	v.shell.refused(code)
	if code == "" {
		v.shell.note.show(words.T("floor.entered", p.Name))
	}
}
