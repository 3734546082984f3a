package editor

import "fyne.io/fyne/v2"

// AgendaOffers proposes items for a meeting's agenda, such as the results of written opinions.
type AgendaOffers interface {
	// Model returns the data that Build shows.
	Model(meetingID string) any
	// Build returns the offers. It calls showResult on the main goroutine after the user has taken one.
	Build(meetingID string, showResult func(error)) []fyne.CanvasObject
}

func (ed *Editor) offersModel() any {
	if ed.services.Offers == nil || !ed.Meeting.View.CanEdit {
		return nil
	}
	return ed.services.Offers.Model(ed.Meeting.ID)
}

func (ed *Editor) buildOffers() []fyne.CanvasObject {
	if ed.offersModel() == nil {
		return nil
	}
	return ed.services.Offers.Build(ed.Meeting.ID, ed.Meeting.ShowCommandResult)
}
