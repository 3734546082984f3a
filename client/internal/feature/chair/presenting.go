package chair

import (
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// RequestPresenter asks to become the presenter of the running item.
func (svc *Service) RequestPresenter(meetingID string) error {
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command { return meeting.RequestPresenter{Item: i} })
}

// WithdrawPresenterRequest withdraws the user's request to present.
func (svc *Service) WithdrawPresenterRequest(meetingID string) error {
	return svc.DeclinePresenterRequest(meetingID, svc.device.SessionView().Me.ID)
}

// DeclinePresenterRequest removes a person's request to present. Chair only.
func (svc *Service) DeclinePresenterRequest(meetingID string, person meeting.PersonID) error {
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command { return meeting.CancelPresenterRequest{Item: i, Person: person} })
}

// GivePresenter makes a person the presenter.
func (svc *Service) GivePresenter(meetingID string, presenter meeting.PersonID) error {
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command { return meeting.GivePresenter{Item: i, To: presenter} })
}

// TakePresenter makes the user the presenter. Chair only.
func (svc *Service) TakePresenter(meetingID string) error {
	return svc.GivePresenter(meetingID, svc.device.SessionView().Me.ID)
}

// RecallFollowers brings everyone back to the presented page. Chair only.
func (svc *Service) RecallFollowers(meetingID string) error {
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command { return meeting.RecallFollowers{Item: i} })
}

// HoldFollowers sets whether readers are kept from going ahead of the presenter in the running item. Chair only.
func (svc *Service) HoldFollowers(meetingID string, enabled bool) error {
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command { return meeting.HoldFollowers{Item: i, On: enabled} })
}
