package chair

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// PerformStep performs a step returned by ConsoleView. It fails with the code bad_state if the meeting's state has
// changed so that the step no longer applies.
func (svc *Service) PerformStep(meetingID string, step Step) error {
	now := newMeetingContext(svc.device.SessionView(), meetingID, svc.device.Now()).nextStepForPhase()
	if step.command == nil || now.Kind != step.Kind || now.Item != step.Item || now.Vote != step.Vote {
		return device.NewError(meeting.BadState)
	}
	if now.AwaitingServerAnswer {
		return nil // already submitted
	}
	if step.Kind == StepOpenVote {
		return svc.votes.OpenVote(agenda.VoteRef{Meeting: meetingID, Item: step.Item, Vote: step.Vote})
	}
	return svc.submitWithUndo(meetingID, step.command)
}

// submitSittingCommand submits a command that is valid only for the sitting (one session of the meeting) that the user
// currently sees.
func (svc *Service) submitSittingCommand(meetingID string, cmd meeting.Command) error {
	return svc.device.Submit(meetingID, addPreconditionsToCommand(svc.device.SessionView().Meetings[meetingID], cmd))
}

// Publish makes a draft visible to its participants.
func (svc *Service) Publish(meetingID string) error {
	return svc.device.Submit(meetingID, meeting.Publish{})
}

// OpenSitting starts a sitting (one session of the meeting). The presiding argument is the person who chairs the
// sitting; if it is "", the meeting's first chair does.
func (svc *Service) OpenSitting(meetingID string, presiding meeting.PersonID) error {
	return svc.device.Submit(meetingID, meeting.OpenSitting{Presiding: presiding})
}

// StartBreak starts a break that ends at resumeAt, in server time. A zero resumeAt means that the end is unknown.
func (svc *Service) StartBreak(meetingID string, resumeAt time.Time) error {
	return svc.submitSittingCommand(meetingID, meeting.PauseSitting{Until: resumeAt})
}

// SetProjectorMode selects what the projectors show.
func (svc *Service) SetProjectorMode(meetingID string, mode meeting.ProjectorView) error {
	return svc.device.Submit(meetingID, meeting.SetProjectorView{Show: mode})
}

// EndBreak ends the break.
func (svc *Service) EndBreak(meetingID string) error {
	return svc.device.Submit(meetingID, meeting.ResumeSitting{})
}

// EndSitting ends the sitting. The meeting continues another time.
func (svc *Service) EndSitting(meetingID string) error {
	return svc.submitSittingCommand(meetingID, meeting.EndSitting{})
}

// UndoOpening cancels a sitting that was opened by mistake.
func (svc *Service) UndoOpening(meetingID string) error {
	return svc.submitSittingCommand(meetingID, meeting.EndSitting{Undo: true})
}

// CloseMeeting closes the meeting permanently.
func (svc *Service) CloseMeeting(meetingID string) error {
	return svc.submitSittingCommand(meetingID, meeting.Close{})
}

// HandOverChair makes another person the presiding chair.
func (svc *Service) HandOverChair(meetingID string, newChair meeting.PersonID) error {
	return svc.device.Submit(meetingID, meeting.PassChair{To: newChair, ExpectedChair: svc.device.SessionView().Meetings[meetingID].Presiding})
}

// AllowActingForChair grants or revokes a secretary's right to give the chair's commands.
func (svc *Service) AllowActingForChair(meetingID string, person meeting.PersonID, allowed bool) error {
	return svc.device.Submit(meetingID, meeting.AllowActing{Person: person, On: allowed})
}

// StartItem starts an item and ends the running one.
func (svc *Service) StartItem(meetingID string, item meeting.ItemID) error {
	return svc.setItemState(meetingID, item, meeting.Running, "")
}

// EndItem ends an item.
func (svc *Service) EndItem(meetingID string, item meeting.ItemID) error {
	return svc.setItemState(meetingID, item, meeting.Done, "")
}

// SuspendItem interrupts the running agenda item without finishing it, so that the item can be resumed later.
func (svc *Service) SuspendItem(meetingID string, item meeting.ItemID) error {
	return svc.setItemState(meetingID, item, meeting.Suspended, "")
}

// PostponeItem postpones an item to a later meeting, with a reason.
func (svc *Service) PostponeItem(meetingID string, item meeting.ItemID, reason string) error {
	return svc.setItemState(meetingID, item, meeting.Postponed, reason)
}

// ReinstateItem puts a postponed or withdrawn item back on the agenda.
func (svc *Service) ReinstateItem(meetingID string, item meeting.ItemID) error {
	return svc.setItemState(meetingID, item, meeting.Waiting, "")
}

// WithdrawItem removes an item from the agenda, with a reason.
func (svc *Service) WithdrawItem(meetingID string, item meeting.ItemID, reason string) error {
	return svc.setItemState(meetingID, item, meeting.Withdrawn, reason)
}

func (svc *Service) setItemState(meetingID string, item meeting.ItemID, state meeting.ItemState, reason string) error {
	return svc.submitWithUndo(meetingID, meeting.SetItemState{Item: item, To: state, Reason: reason})
}
