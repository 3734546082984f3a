package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/floor"
)

// raisedHandsPage is the screen on which a secretary adds people who raised a hand to the speaker queue.
type raisedHandsPage struct {
	baseView
	shell  *Shell
	id     string
	data   raisedHandsModel
	scroll *widget.Scroll
}

type raisedHandsModel struct {
	Waiting int
	People  []device.PersonRow
}

func newRaisedHandsPage(s *Shell, id string) *raisedHandsPage {
	return &raisedHandsPage{shell: s, id: id, scroll: newScroll()}
}

func (v *raisedHandsPage) model() any {
	v.data = raisedHandsModel{Waiting: v.shell.actions.Floor(v.id).Waiting}
	if v.shell.actions.Floor(v.id).CanAddSpeakers {
		v.data.People = v.shell.actions.FloorPeople(v.id)
	}
	return v.data
}

func (v *raisedHandsPage) name() string { return i18n.T("floor.enter") }

func (v *raisedHandsPage) draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("floor.waiting", v.data.Waiting), widget.StyleHeading), widget.NewText(i18n.T("floor.enter_help"), widget.StyleSecondary)}
	for _, p := range v.data.People {
		objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Hand}, Title: p.Name, Subtitle: joinWithDots(p.Position, p.Unit), Compact: true}, func() { v.requestFloorFor(p) }))
	}
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), scrollBody(v.scroll, 680, objects...), nil)
}

func (v *raisedHandsPage) requestFloorFor(p device.PersonRow) {
	code := v.shell.actions.RequestFloor(v.id, p.ID, floor.NewPoint)
	v.shell.showResult(code)
	if code == "" {
		v.shell.toast.show(i18n.T("floor.entered", p.Name))
	}
}
