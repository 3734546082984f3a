package running

import (
	"phonghop/client/internal/agenda"
	"phonghop/shared/meeting"
)

// AskPresenter asks for the presenter's role of the running item.
func (c *Running) AskPresenter(id string) (code string) {
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.RequestPresenter{Item: i} })
}

// DropAsk withdraws one's own wish to present.
func (c *Running) DropAsk(id string) (code string) { return c.DeclineAsk(id, c.device.Seen().Me.ID) }

// DeclineAsk takes somebody's wish to present off the list: the chair.
func (c *Running) DeclineAsk(id string, who meeting.PersonID) (code string) {
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.CancelPresenterRequest{Item: i, Person: who} })
}

// GivePresenter hands the presenter's role over.
func (c *Running) GivePresenter(id string, to meeting.PersonID) (code string) {
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.GivePresenter{Item: i, To: to} })
}

// TakePresenter takes the presenter's role: the chair.
func (c *Running) TakePresenter(id string) (code string) {
	return c.GivePresenter(id, c.device.Seen().Me.ID)
}

// Recall calls everybody back to the presented page: the chair.
func (c *Running) Recall(id string) (code string) {
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.RecallFollowers{Item: i} })
}

// HoldTogether asks everybody to look at the presented page of the running
// item together, so that nobody goes ahead of the presenter; off lets them go
// again: the chair.
func (c *Running) HoldTogether(id string, on bool) (code string) {
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.HoldFollowers{Item: i, On: on} })
}
