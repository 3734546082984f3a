package chair

import (
	"slices"
	"time"

	"phonghop/client/internal/core/device"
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
	meeting      string
	item         meeting.ItemID
	leftBy       meeting.PersonID
	leftAt       time.Time
	queue        []floor.Request // the interrupted speaker is first
	presenter    meeting.PersonID
	calledGuests []meeting.PersonID // guests who were called in; guestsInRoom holds those present
	guestsInRoom []meeting.PersonID
}

// submitWithUndo submits a command and saves undo state if the command leaves the running item.
func (svc *Service) submitWithUndo(meetingID string, item meeting.ItemID, cmd meeting.Command) (err error) {
	v := svc.device.SessionView()
	s := v.Meetings[meetingID]
	was := s.Current
	if err = svc.device.Submit(meetingID, item, withPreconditions(s, cmd)); err != nil || was == "" || svc.device.SessionView().Meetings[meetingID].Current == was {
		return err
	}
	undo := captureUndoState(s, was)
	undo.meeting, undo.leftBy, undo.leftAt = meetingID, v.Me.ID, svc.device.Now()
	svc.mu.Lock()
	defer svc.mu.Unlock()
	svc.undoState = undo
	return nil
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
	undo := itemUndoState{item: item, queue: slices.Clone(content.Floor.Requests), presenter: content.Presenter}
	if speech := content.Floor.Speech; speech.Person != "" {
		undo.queue = slices.Insert(undo.queue, 0, floor.Request{Person: speech.Person, Kind: speech.Kind})
	}
	for _, who := range s.GuestsOf(item) {
		switch guests.LatestEntry(who).As {
		case attendance.Called:
			undo.calledGuests = append(undo.calledGuests, who)
		case attendance.Present:
			undo.guestsInRoom = append(undo.guestsInRoom, who)
		}
	}
	return undo
}

// undoableItem returns the item that can be returned to now, or "".
func (svc *Service) undoableItem(v session.View, meetingID string) meeting.ItemID {
	svc.mu.Lock()
	undo := svc.undoState
	svc.mu.Unlock()
	now := svc.device.Now()
	s := newMeetingContext(v, meetingID, now)
	if undo.meeting != meetingID || undo.leftBy != v.Me.ID || now.Sub(undo.leftAt) >= undoWindow || s.State.Current == undo.item || !s.Can(resumeItemCommand(undo.item)) {
		return ""
	}
	return undo.item
}

func resumeItemCommand(item meeting.ItemID) meeting.Command {
	return meeting.SetItemState{Item: item, To: meeting.Running, Previous: meeting.Suspended}
}

// ReturnToItem undoes leaving an item: it runs again with its guests, presenter and speaker queue. An item started
// meanwhile is suspended.
func (svc *Service) ReturnToItem(meetingID string) (err error) {
	v := svc.device.SessionView()
	item := svc.undoableItem(v, meetingID)
	if item == "" {
		return device.NewError(meeting.BadState)
	}
	if err = svc.device.Submit(meetingID, item, withPreconditions(v.Meetings[meetingID], resumeItemCommand(item))); err != nil {
		return err
	}
	svc.mu.Lock()
	undo := svc.undoState
	svc.undoState = itemUndoState{}
	svc.mu.Unlock()
	for _, again := range undo.restoreCommands(svc.device.SessionView().Meetings[meetingID]) {
		_ = svc.device.Submit(meetingID, item, again) // expected to fail for people who have left
	}
	return nil
}

// restoreCommands returns the commands that restore the item's guests, presenter and queue.
func (l itemUndoState) restoreCommands(s meeting.State) (out []meeting.Command) {
	for as, who := range map[attendance.Presence][]meeting.PersonID{attendance.Called: l.calledGuests, attendance.Present: l.guestsInRoom} {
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
