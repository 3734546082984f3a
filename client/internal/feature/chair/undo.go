package chair

import (
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

// undoWindow is how long leaving an item can be undone.
const undoWindow = time.Minute

// itemUndoState is the state of an item that was left on this device. It allows undoing a wrong tap, which would
// otherwise clear the speaker queue, dismiss the guests and reset the presenter.
type itemUndoState struct {
	meeting   string
	item      meeting.ItemID
	by        meeting.PersonID
	at        time.Time
	queue     []floor.Request // the interrupted speaker is first
	presenter meeting.PersonID
	called    []meeting.PersonID // guests who were called in; inRoom holds those present
	inRoom    []meeting.PersonID
}

// submitWithUndo submits a command and saves undo state if the command leaves the running item.
func (c *ChairService) submitWithUndo(id string, item meeting.ItemID, cmd meeting.Command) (code string) {
	v := c.device.SessionView()
	s := v.Meetings[id]
	was := s.Current
	if code = c.device.Submit(id, item, withPreconditions(s, cmd)); code != "" || was == "" || c.device.SessionView().Meetings[id].Current == was {
		return code
	}
	l := captureUndoState(s, was)
	l.meeting, l.by, l.at = id, v.Me.ID, c.device.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.lastLeft = l
	return ""
}

// withPreconditions adds the state that the user saw to a command, so that the server can detect a stale command that
// was queued offline.
func withPreconditions(s meeting.State, cmd meeting.Command) meeting.Command {
	switch c := cmd.(type) {
	case meeting.SetItemState:
		c.ExpectedState, c.ExpectedCurrent = s.Items[c.Item].State, s.Current
		return c
	case meeting.PauseSitting:
		c.Sitting = len(s.Sittings)
		return c
	case meeting.EndSitting:
		c.Sitting = len(s.Sittings)
		return c
	case meeting.Close:
		c.Sitting = len(s.Sittings)
		return c
	}
	return cmd
}

// captureUndoState captures what an item loses when it is left.
func captureUndoState(s meeting.State, item meeting.ItemID) itemUndoState {
	content, guests := s.Contents[item], s.Items[item].Guests
	l := itemUndoState{item: item, queue: slices.Clone(content.Floor.Requests), presenter: content.Presenter}
	if speech := content.Floor.Speech; speech.Person != "" {
		l.queue = slices.Insert(l.queue, 0, floor.Request{Person: speech.Person, Kind: speech.Kind})
	}
	for _, who := range s.GuestsOf(item) {
		switch guests.Latest(who).As {
		case attendance.Called:
			l.called = append(l.called, who)
		case attendance.Present:
			l.inRoom = append(l.inRoom, who)
		}
	}
	return l
}

// undoableItem returns the item that can be returned to now, or "".
func (c *ChairService) undoableItem(v session.View, id string) meeting.ItemID {
	c.mu.Lock()
	l := c.lastLeft
	c.mu.Unlock()
	now := c.device.Now()
	s := newMeetingContext(v, id, now)
	if l.meeting != id || l.by != v.Me.ID || now.Sub(l.at) >= undoWindow || s.State.Current == l.item || !s.Can(resumeItemCommand(l.item)) {
		return ""
	}
	return l.item
}

func resumeItemCommand(item meeting.ItemID) meeting.Command {
	return meeting.SetItemState{Item: item, To: meeting.Running, Previous: meeting.Suspended}
}

// ReturnToItem undoes leaving an item: it runs again with its guests, presenter and speaker queue. An item started
// meanwhile is suspended.
func (c *ChairService) ReturnToItem(id string) (code string) {
	v := c.device.SessionView()
	item := c.undoableItem(v, id)
	if item == "" {
		return string(meeting.BadState)
	}
	if code = c.device.Submit(id, item, withPreconditions(v.Meetings[id], resumeItemCommand(item))); code != "" {
		return code
	}
	c.mu.Lock()
	l := c.lastLeft
	c.lastLeft = itemUndoState{}
	c.mu.Unlock()
	for _, again := range l.restoreCommands(c.device.SessionView().Meetings[id]) {
		// Errors are expected for people who have left, so they are ignored.
		c.device.Submit(id, item, again)
	}
	return ""
}

// restoreCommands returns the commands that restore the item's guests, presenter and queue.
func (l itemUndoState) restoreCommands(s meeting.State) (out []meeting.Command) {
	for as, who := range map[attendance.Presence][]meeting.PersonID{attendance.Called: l.called, attendance.Present: l.inRoom} {
		if len(who) > 0 {
			out = append(out, meeting.SetGuestPresence{Item: l.item, People: who, As: as})
		}
	}
	if l.presenter != "" && l.presenter != s.Contents[l.item].Presenter {
		out = append(out, meeting.GivePresenter{Item: l.item, To: l.presenter})
	}
	for _, w := range l.queue {
		out = append(out, meeting.RequestFloor{Item: l.item, Type: w.Kind, Person: w.Person})
	}
	return out
}
