package chair

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
)

// WithdrawPresenterRequest withdraws the user's request to present.
func (svc *Service) WithdrawPresenterRequest(meetingID string) error {
	me := svc.device.SessionView().Me.ID
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command {
		return meeting.CancelPresenterRequest{Item: i, Person: me}
	})
}

// TakePresenterRole makes the user the presenter. Only the chair may call it.
func (svc *Service) TakePresenterRole(meetingID string) error {
	me := svc.device.SessionView().Me.ID
	return agenda.SubmitToCurrentItem(svc.device, meetingID, func(i meeting.ItemID) meeting.Command {
		return meeting.GivePresenter{Item: i, To: me}
	})
}

// PresenterCandidates lists whom the user can make the presenter of the running item, its reporter first. The caller must
// not modify the result.
func (svc *Service) PresenterCandidates(meetingID string) []device.PersonRow {
	c := svc.currentContext(meetingID)
	return presenterCandidates.Get(c.View.Memo, meetingID, c.ForDecisions())
}

var presenterCandidates = memo.New("presenter candidates", func(c agenda.MeetingContext) (out []device.PersonRow) {
	item := c.State.Current
	for _, p := range c.Participants() {
		if item != "" && c.WouldCommandChangeState(meeting.GivePresenter{Item: item, To: p.Person}) {
			out = append(out, agenda.PersonRowOf(p))
		}
	}
	agenda.MoveReporterFirst(out, c.State.ItemDetails(item).Reporter)
	return out
})
