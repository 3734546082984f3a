package running

import (
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/shared/meeting"
)

// Do takes the chair's next step, as Chair gave it. When the meeting has moved
// on since, nothing happens and bad_state comes back.
func (c *Running) Do(id string, s Step) (code string) {
	now := sceneOf(c.device.Seen(), id, c.device.Now()).step()
	if s.command == nil || now.Kind != s.Kind || now.Item != s.Item || now.Vote != s.Vote {
		return string(meeting.BadState)
	}
	if now.UnderWay {
		return "" // once is enough
	}
	if s.Kind == StepPoll {
		return c.voting.OpenVote(agenda.VoteAt{Meeting: id, Item: s.Item, Vote: s.Vote})
	}
	return c.leaving(id, s.Item, s.command)
}

// give gives a command on the sitting that this person sees.
func (c *Running) give(id string, cmd meeting.Command) (code string) {
	return c.device.Submit(id, "", asSeen(c.device.Seen().Meetings[id], cmd))
}

// Publish lets the participants into a draft.
func (c *Running) Publish(id string) (code string) { return c.device.Submit(id, "", meeting.Publish{}) }

// OpenSitting starts a sitting; with presiding "" the first chair presides.
func (c *Running) OpenSitting(id string, presiding meeting.PersonID) (code string) {
	return c.device.Submit(id, "", meeting.OpenSitting{Presiding: presiding})
}

// Pause begins a break, until a time by the server's clock; zero: nobody knows.
func (c *Running) Pause(id string, until time.Time) (code string) {
	return c.give(id, meeting.PauseSitting{Until: until})
}

// ChooseWall chooses what the big screens show.
func (c *Running) ChooseWall(id string, show meeting.ProjectorView) (code string) {
	return c.device.Submit(id, "", meeting.SetProjectorView{Show: show})
}

// Resume ends the break.
func (c *Running) Resume(id string) (code string) {
	return c.device.Submit(id, "", meeting.ResumeSitting{})
}

// EndSitting ends the sitting; the meeting goes on another time.
func (c *Running) EndSitting(id string) (code string) {
	return c.give(id, meeting.EndSitting{})
}

// UndoOpening takes back that the sitting was opened.
func (c *Running) UndoOpening(id string) (code string) {
	return c.give(id, meeting.EndSitting{Undo: true})
}

// CloseMeeting ends the meeting for good.
func (c *Running) CloseMeeting(id string) (code string) {
	return c.give(id, meeting.Close{})
}

// PassChair hands the presiding over.
func (c *Running) PassChair(id string, to meeting.PersonID) (code string) {
	return c.device.Submit(id, "", meeting.PassChair{To: to, ExpectedChair: c.device.Seen().Meetings[id].Presiding})
}

// AllowActing lets a secretary give the chair's commands, or stops that.
func (c *Running) AllowActing(id string, who meeting.PersonID, on bool) (code string) {
	return c.device.Submit(id, "", meeting.AllowActing{Person: who, On: on})
}

// StartItem starts an item; the running one ends.
func (c *Running) StartItem(id string, item meeting.ItemID) (code string) {
	return c.setState(id, item, meeting.Running, "")
}

// EndItem ends an item.
func (c *Running) EndItem(id string, item meeting.ItemID) (code string) {
	return c.setState(id, item, meeting.Done, "")
}

// SuspendItem leaves the running item, to come back to it.
func (c *Running) SuspendItem(id string, item meeting.ItemID) (code string) {
	return c.setState(id, item, meeting.Suspended, "")
}

// PostponeItem puts an item off to a later meeting, with a reason.
func (c *Running) PostponeItem(id string, item meeting.ItemID, reason string) (code string) {
	return c.setState(id, item, meeting.Postponed, reason)
}

// HoldAfterAll puts an item back on the agenda that was postponed or withdrawn.
func (c *Running) HoldAfterAll(id string, item meeting.ItemID) (code string) {
	return c.setState(id, item, meeting.Waiting, "")
}

// WithdrawItem takes an item off the agenda, with a reason.
func (c *Running) WithdrawItem(id string, item meeting.ItemID, reason string) (code string) {
	return c.setState(id, item, meeting.Withdrawn, reason)
}

func (c *Running) setState(id string, item meeting.ItemID, to meeting.ItemState, reason string) string {
	return c.leaving(id, item, meeting.SetItemState{Item: item, To: to, Reason: reason})
}
