package chair

import (
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// RequestPresenter asks to become the presenter of the running item.
func (c *ChairService) RequestPresenter(id string) (code string) {
	return agenda.SubmitToCurrentItem(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.RequestPresenter{Item: i} })
}

// WithdrawPresenterRequest withdraws the user's request to present.
func (c *ChairService) WithdrawPresenterRequest(id string) (code string) {
	return c.DeclinePresenterRequest(id, c.device.SessionView().Me.ID)
}

// DeclinePresenterRequest removes a person's request to present. Chair only.
func (c *ChairService) DeclinePresenterRequest(id string, who meeting.PersonID) (code string) {
	return agenda.SubmitToCurrentItem(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.CancelPresenterRequest{Item: i, Person: who} })
}

// GivePresenter makes a person the presenter.
func (c *ChairService) GivePresenter(id string, to meeting.PersonID) (code string) {
	return agenda.SubmitToCurrentItem(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.GivePresenter{Item: i, To: to} })
}

// TakePresenter makes the user the presenter. Chair only.
func (c *ChairService) TakePresenter(id string) (code string) {
	return c.GivePresenter(id, c.device.SessionView().Me.ID)
}

// Recall brings everyone back to the presented page. Chair only.
func (c *ChairService) Recall(id string) (code string) {
	return agenda.SubmitToCurrentItem(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.RecallFollowers{Item: i} })
}

// HoldFollowers sets whether readers are kept from going ahead of the presenter in the running item. Chair only.
func (c *ChairService) HoldFollowers(id string, on bool) (code string) {
	return agenda.SubmitToCurrentItem(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.HoldFollowers{Item: i, On: on} })
}
