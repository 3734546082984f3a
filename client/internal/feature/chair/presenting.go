package chair

import (
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// WithdrawPresenterRequest withdraws the user's request to present.
func (svc *Service) WithdrawPresenterRequest(meetingID string) error {
	me := svc.device.SessionView().Me.ID
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command { return meeting.CancelPresenterRequest{Item: i, Person: me} })
}

// TakePresenterRole makes the user the presenter. Only the chair may call it.
func (svc *Service) TakePresenterRole(meetingID string) error {
	me := svc.device.SessionView().Me.ID
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command { return meeting.GivePresenter{Item: i, To: me} })
}
