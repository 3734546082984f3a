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

// itemChangeUndoWindow is how long the chair can return to the previous agenda item after leaving it.
const itemChangeUndoWindow = time.Minute

// itemUndoState is the saved state of the agenda item that the user has just moved on from. Moving on from an item
// clears the speaker queue, dismisses the item's guests and resets the presenter. The saved state lets the user undo
// these three effects after tapping the wrong button.
type itemUndoState struct {
	meetingID    string
	item         meeting.ItemID
	leftByPerson meeting.PersonID
	leftAt       time.Time
	sitting      int                    // the number of sittings so far
	speakerQueue []floor.RequestToSpeak // the interrupted speaker is first
	presenter    meeting.PersonID
	calledGuests []meeting.PersonID // guests who were called in; guestsInRoom holds those present
	guestsInRoom []meeting.PersonID
}

// SubmitWithUndo submits a command, such as meeting.SetItemState, that is valid only in the state that the user sees.
// If the command moves on from the running agenda item, that item's state is saved for ReturnToItem.
func (svc *Service) SubmitWithUndo(meetingID string, cmd meeting.Command) (err error) {
	v := svc.device.SessionView()
	s := v.Meetings[meetingID]
	was := s.Current

	err = svc.device.Submit(meetingID, addPreconditionsToCommand(s, cmd))
	if err != nil || was == "" || svc.device.SessionView().Meetings[meetingID].Current == was {
		return err
	}

	undo := captureUndoState(s, was)
	undo.meetingID = meetingID
	undo.leftByPerson = v.Me.ID
	undo.leftAt = svc.device.Now()
	undo.sitting = len(s.Sittings)
	svc.mu.Lock()
	defer svc.mu.Unlock()

	svc.undoState = undo
	time.AfterFunc(itemChangeUndoWindow, svc.device.MarkChanged)
	return nil
}

// addPreconditionsToCommand adds to a command the meeting state that the user saw when giving it. A command that was
// queued offline may arrive after that state has changed, and the server uses the added state to detect this.
func addPreconditionsToCommand(s meeting.State, cmd meeting.Command) meeting.Command {
	switch c := cmd.(type) {
	case meeting.SetItemState:
		c.ExpectedState = s.Items[c.Item].State
		c.ExpectedCurrent = s.Current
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

// captureUndoState saves an item's speaker queue, guests and presenter, which are cleared when the chair leaves the
// item.
func captureUndoState(s meeting.State, item meeting.ItemID) itemUndoState {
	content := s.Contents[item]
	guests := s.Items[item].Guests

	undo := itemUndoState{item: item, speakerQueue: slices.Clone(content.Floor.Requests), presenter: content.Presenter}
	if speech := content.Floor.Speech; speech.Person != "" {
		undo.speakerQueue = slices.Insert(undo.speakerQueue, 0, floor.RequestToSpeak{Person: speech.Person, Kind: speech.Kind})
	}

	for _, who := range s.GuestsOf(item) {
		switch guests.LatestEntry(who).As {
		case attendance.CalledIntoRoom:
			undo.calledGuests = append(undo.calledGuests, who)
		case attendance.Present:
			undo.guestsInRoom = append(undo.guestsInRoom, who)
		}
	}

	return undo
}

// undoableItem returns the agenda item that the user has just moved on from, if ReturnToItem can still restart it.
// Otherwise it returns "".
func (svc *Service) undoableItem(v session.View, meetingID string) meeting.ItemID {
	svc.mu.Lock()
	undo := svc.undoState
	svc.mu.Unlock()
	now := svc.device.Now()

	s := newMeetingContext(v, meetingID, now)
	isOwnChange := undo.meetingID == meetingID && undo.leftByPerson == v.Me.ID
	isRecent := now.Sub(undo.leftAt) < itemChangeUndoWindow && undo.sitting == len(s.State.Sittings)
	if !isOwnChange || !isRecent || s.State.Current == undo.item || !s.WouldAcceptCommand(resumeItemCommand(undo.item)) {
		return ""
	}

	return undo.item
}

func resumeItemCommand(item meeting.ItemID) meeting.Command {
	return meeting.SetItemState{Item: item, To: meeting.Running, Previous: meeting.Suspended}
}

// ReturnToItem restarts the agenda item that the user just left, with its guests, presenter and speaker queue. If
// another item has started meanwhile, that item is suspended.
func (svc *Service) ReturnToItem(meetingID string) (err error) {
	v := svc.device.SessionView()
	item := svc.undoableItem(v, meetingID)
	if item == "" {
		return device.NewError(meeting.BadState)
	}
	if err = svc.device.Submit(meetingID, addPreconditionsToCommand(v.Meetings[meetingID], resumeItemCommand(item))); err != nil {
		return err
	}

	svc.mu.Lock()
	undo := svc.undoState
	svc.undoState = itemUndoState{}
	svc.mu.Unlock()

	for _, again := range undo.commandsToRestoreItem(svc.device.SessionView().Meetings[meetingID]) {
		_ = svc.device.Submit(meetingID, again) // expected to fail for people who have left
	}

	return nil
}

// commandsToRestoreItem returns the commands that restore the item's guests, presenter and queue.
func (l itemUndoState) commandsToRestoreItem(s meeting.State) (out []meeting.Command) {
	for as, who := range map[attendance.Presence][]meeting.PersonID{
		attendance.CalledIntoRoom: l.calledGuests,
		attendance.Present:        l.guestsInRoom,
	} {
		if len(who) > 0 {
			out = append(out, meeting.SetGuestPresence{Item: l.item, People: who, As: as})
		}
	}

	if l.presenter != "" && l.presenter != s.Contents[l.item].Presenter {
		out = append(out, meeting.GivePresenter{Item: l.item, To: l.presenter})
	}

	for _, w := range l.speakerQueue {
		out = append(out, meeting.RequestFloor{Item: l.item, Type: w.Kind, Person: w.Person, Topic: w.Topic})
	}

	return out
}
