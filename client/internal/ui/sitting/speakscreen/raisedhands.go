package speakscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// raisedHandsPage is the screen on which a secretary adds people who raised a hand to the speaker queue.
type raisedHandsPage struct {
	pane.PanelView
	shell.Env
	meetingID string
	data      raisedHandsModel
	scroll    *widget.Scroll
}

type raisedHandsModel struct {
	Item         meeting.ItemID
	WaitingCount int
	People       []device.PersonRow
}

func newRaisedHandsPage(env shell.Env, meetingID string) *raisedHandsPage {
	return &raisedHandsPage{Env: env, meetingID: meetingID, scroll: pane.NewScroll()}
}

func (v *raisedHandsPage) Model() any {
	queue := v.Speakers.Floor(v.meetingID)
	v.data = raisedHandsModel{Item: queue.Item, WaitingCount: queue.QueueLength}
	if queue.CanAddSpeakers {
		v.data.People = v.Speakers.SpeakerCandidates(v.meetingID)
	}
	return v.data
}

func (v *raisedHandsPage) Title() string { return i18n.T("floor.enter") }

func (v *raisedHandsPage) Draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{
		widget.NewText(i18n.T("floor.waiting", v.data.WaitingCount), widget.StyleHeading),
		widget.NewText(i18n.T("floor.enter_help"), widget.StyleSecondary),
	}
	for _, p := range v.data.People {
		objects = append(objects, widget.NewCard(
			widget.CardData{Badge: widget.Badge{Icon: icons.Hand}, Title: p.Name, Subtitle: p.FullPosition()},
			func() { v.addToSpeakerQueue(p) },
		))
	}

	return v.Shell.ColumnPage(v.Title(), v.scroll, 680, objects...)
}

func (v *raisedHandsPage) addToSpeakerQueue(p device.PersonRow) {
	err := v.Device.Submit(v.meetingID, meeting.RequestFloor{Item: v.data.Item, Person: p.ID, Type: floor.NewPoint})
	v.Shell.ShowCommandResult(err)
	if err == nil {
		v.Shell.ShowSent(v.Agenda.Meeting(v.meetingID).Status, "floor.entered", p.Name)
	}
}
