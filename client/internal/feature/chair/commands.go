package chair

import (
	"time"

	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// PerformStep performs a step returned by Chair. It returns bad_state if the meeting has moved on since.
func (c *ChairService) PerformStep(id string, s Step) (code string) {
	now := newMeetingContext(c.device.SessionView(), id, c.device.Now()).stepForPhase()
	if s.command == nil || now.Kind != s.Kind || now.Item != s.Item || now.Vote != s.Vote {
		return string(meeting.BadState)
	}
	if now.Pending {
		return "" // already submitted
	}
	if s.Kind == StepOpenVote {
		return c.votes.OpenVote(agenda.VoteRef{Meeting: id, Item: s.Item, Vote: s.Vote})
	}
	return c.submitWithUndo(id, s.Item, s.command)
}

// submitSittingCommand submits a command for the sitting that the user currently sees.
func (c *ChairService) submitSittingCommand(id string, cmd meeting.Command) (code string) {
	return c.device.Submit(id, "", withPreconditions(c.device.SessionView().Meetings[id], cmd))
}

// Publish makes a draft visible to its participants.
func (c *ChairService) Publish(id string) (code string) {
	return c.device.Submit(id, "", meeting.Publish{})
}

// OpenSitting starts a sitting. If presiding is "", the first chair presides.
func (c *ChairService) OpenSitting(id string, presiding meeting.PersonID) (code string) {
	return c.device.Submit(id, "", meeting.OpenSitting{Presiding: presiding})
}

// Pause starts a break until the given server time, or of unknown length if it is zero.
func (c *ChairService) Pause(id string, until time.Time) (code string) {
	return c.submitSittingCommand(id, meeting.PauseSitting{Until: until})
}

// SetProjectorMode selects what the projectors show.
func (c *ChairService) SetProjectorMode(id string, show meeting.ProjectorView) (code string) {
	return c.device.Submit(id, "", meeting.SetProjectorView{Show: show})
}

// Resume ends the break.
func (c *ChairService) Resume(id string) (code string) {
	return c.device.Submit(id, "", meeting.ResumeSitting{})
}

// EndSitting ends the sitting. The meeting continues another time.
func (c *ChairService) EndSitting(id string) (code string) {
	return c.submitSittingCommand(id, meeting.EndSitting{})
}

// UndoOpening undoes the opening of the sitting.
func (c *ChairService) UndoOpening(id string) (code string) {
	return c.submitSittingCommand(id, meeting.EndSitting{Undo: true})
}

// CloseMeeting closes the meeting permanently.
func (c *ChairService) CloseMeeting(id string) (code string) {
	return c.submitSittingCommand(id, meeting.Close{})
}

// PassChair hands the chair to another person.
func (c *ChairService) PassChair(id string, to meeting.PersonID) (code string) {
	return c.device.Submit(id, "", meeting.PassChair{To: to, ExpectedChair: c.device.SessionView().Meetings[id].Presiding})
}

// AllowActing grants or revokes a secretary's right to give the chair's commands.
func (c *ChairService) AllowActing(id string, who meeting.PersonID, on bool) (code string) {
	return c.device.Submit(id, "", meeting.AllowActing{Person: who, On: on})
}

// StartItem starts an item and ends the running one.
func (c *ChairService) StartItem(id string, item meeting.ItemID) (code string) {
	return c.setState(id, item, meeting.Running, "")
}

// EndItem ends an item.
func (c *ChairService) EndItem(id string, item meeting.ItemID) (code string) {
	return c.setState(id, item, meeting.Done, "")
}

// SuspendItem leaves the running item so that it can be resumed later.
func (c *ChairService) SuspendItem(id string, item meeting.ItemID) (code string) {
	return c.setState(id, item, meeting.Suspended, "")
}

// PostponeItem postpones an item to a later meeting, with a reason.
func (c *ChairService) PostponeItem(id string, item meeting.ItemID, reason string) (code string) {
	return c.setState(id, item, meeting.Postponed, reason)
}

// ReinstateItem puts a postponed or withdrawn item back on the agenda.
func (c *ChairService) ReinstateItem(id string, item meeting.ItemID) (code string) {
	return c.setState(id, item, meeting.Waiting, "")
}

// WithdrawItem removes an item from the agenda, with a reason.
func (c *ChairService) WithdrawItem(id string, item meeting.ItemID, reason string) (code string) {
	return c.setState(id, item, meeting.Withdrawn, reason)
}

func (c *ChairService) setState(id string, item meeting.ItemID, to meeting.ItemState, reason string) string {
	return c.submitWithUndo(id, item, meeting.SetItemState{Item: item, To: to, Reason: reason})
}
