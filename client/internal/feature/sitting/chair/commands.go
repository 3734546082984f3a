package chair

import (
	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
)

// PerformStep performs a step returned by ConsoleView. It fails with the code bad_state if the meeting's state has
// changed so that the step no longer applies.
func (svc *Service) PerformStep(meetingID string, step Step) error {
	now, alternative, _ := svc.currentContext(meetingID).nextSteps()
	if step.Is(alternative) {
		now = alternative
	}
	if step.command == nil || !step.Is(now) {
		return device.NewError(meeting.BadState)
	}
	if now.AwaitingServerAnswer {
		return nil // already submitted
	}

	return svc.SubmitWithUndo(meetingID, step.command)
}

// SubmitForSitting submits a command that is valid only for the sitting (one session of the meeting) that the user
// currently sees: meeting.PauseSitting, meeting.EndSitting or meeting.Close.
func (svc *Service) SubmitForSitting(meetingID string, cmd meeting.Command) error {
	return svc.device.Submit(meetingID, addPreconditionsToCommand(svc.device.SessionView().Meetings[meetingID], cmd))
}

// HandOverChair makes another person the presiding chair.
func (svc *Service) HandOverChair(meetingID string, newChair meeting.PersonID) error {
	return svc.device.Submit(meetingID, meeting.PassChair{
		To:            newChair,
		ExpectedChair: svc.device.SessionView().Meetings[meetingID].Presiding,
	})
}
