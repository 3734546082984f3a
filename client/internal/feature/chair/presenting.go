package chair

import (
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// RequestPresenterRole asks to become the presenter of the running item.
func (svc *Service) RequestPresenterRole(meetingID string) error {
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command { return meeting.RequestPresenter{Item: i} })
}

// WithdrawPresenterRequest withdraws the user's request to present.
func (svc *Service) WithdrawPresenterRequest(meetingID string) error {
	return svc.DeclinePresenterRequest(meetingID, svc.device.SessionView().Me.ID)
}

// DeclinePresenterRequest removes a person's request to present. Only the chair may call it.
func (svc *Service) DeclinePresenterRequest(meetingID string, person meeting.PersonID) error {
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command { return meeting.CancelPresenterRequest{Item: i, Person: person} })
}

// AssignPresenterRole makes a person the presenter.
func (svc *Service) AssignPresenterRole(meetingID string, presenter meeting.PersonID) error {
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command { return meeting.GivePresenter{Item: i, To: presenter} })
}

// TakePresenterRole makes the user the presenter. Only the chair may call it.
func (svc *Service) TakePresenterRole(meetingID string) error {
	return svc.AssignPresenterRole(meetingID, svc.device.SessionView().Me.ID)
}

// ReturnAllToPresenter brings everyone back to the presented page. Only the chair may call it.
func (svc *Service) ReturnAllToPresenter(meetingID string) error {
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command { return meeting.RecallFollowers{Item: i} })
}

// ForbidReadingAhead sets whether readers are forbidden to read ahead of the presenter in the running item. Only the
// chair may call it.
func (svc *Service) ForbidReadingAhead(meetingID string, enabled bool) error {
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command { return meeting.HoldFollowers{Item: i, On: enabled} })
}
