package running

import (
	"slices"
	"time"

	"phonghop/client/internal/session"
	"phonghop/shared/attendance"
	"phonghop/shared/floor"
	"phonghop/shared/meeting"
)

// wayBack is how long the room can go back by one tap to the item that one tap
// has left.
const wayBack = time.Minute

// left is an item that was left on this device: a wrong tap would cost the list
// of those who wait to speak, send its guests out, and take the pages from who
// presents.
type left struct {
	meeting   string
	item      meeting.ItemID
	by        meeting.PersonID
	at        time.Time
	waited    []floor.Request // who spoke comes first
	presenter meeting.PersonID
	called    []meeting.PersonID // guests, as those who were in the room
	inRoom    []meeting.PersonID
}

// leaving gives a command and keeps the item that the room leaves by it.
func (c *Running) leaving(id string, item meeting.ItemID, cmd meeting.Command) (code string) {
	v := c.device.Seen()
	s := v.Meetings[id]
	was := s.Current
	if code = c.device.Submit(id, item, asSeen(s, cmd)); code != "" || was == "" || c.device.Seen().Meetings[id].Current == was {
		return code
	}
	l := leftOf(s, was)
	l.meeting, l.by, l.at = id, v.Me.ID, c.device.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	c.left = l
	return ""
}

// asSeen has a step say what it was taken from: given without a connection, it
// comes when others may have gone on.
func asSeen(s meeting.State, cmd meeting.Command) meeting.Command {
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

// leftOf is what an item loses when the room leaves it.
func leftOf(s meeting.State, item meeting.ItemID) left {
	content, guests := s.Contents[item], s.Items[item].Guests
	l := left{item: item, waited: slices.Clone(content.Floor.Requests), presenter: content.Presenter}
	if speech := content.Floor.Speech; speech.Person != "" {
		l.waited = slices.Insert(l.waited, 0, floor.Request{Person: speech.Person, Kind: speech.Kind})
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

// back is the item that the room can go back to now; "" for none.
func (c *Running) back(v session.View, id string) meeting.ItemID {
	c.mu.Lock()
	l := c.left
	c.mu.Unlock()
	now := c.device.Now()
	s := sceneOf(v, id, now)
	if l.meeting != id || l.by != v.Me.ID || now.Sub(l.at) >= wayBack || s.State.Current == l.item || !s.Can(backTo(l.item)) {
		return ""
	}
	return l.item
}

func backTo(item meeting.ItemID) meeting.Command {
	return meeting.SetItemState{Item: item, To: meeting.Running, Previous: meeting.Suspended}
}

// ReturnToItem takes back that the room has left an item: it runs again, its
// guests are in the room, who presented presents, and who waited to speak waits
// again. What has begun meanwhile is still to be held.
func (c *Running) ReturnToItem(id string) (code string) {
	v := c.device.Seen()
	item := c.back(v, id)
	if item == "" {
		return string(meeting.BadState)
	}
	if code = c.device.Submit(id, item, asSeen(v.Meetings[id], backTo(item))); code != "" {
		return code
	}
	c.mu.Lock()
	l := c.left
	c.left = left{}
	c.mu.Unlock()
	for _, again := range l.restored(c.device.Seen().Meetings[id]) {
		// Who has gone meanwhile does not wait again, and that is no news.
		c.device.Submit(id, item, again)
	}
	return ""
}

// restored gives an item that runs again what it lost.
func (l left) restored(s meeting.State) (out []meeting.Command) {
	for as, who := range map[attendance.Presence][]meeting.PersonID{attendance.Called: l.called, attendance.Present: l.inRoom} {
		if len(who) > 0 {
			out = append(out, meeting.SetGuestPresence{Item: l.item, People: who, As: as})
		}
	}
	if l.presenter != "" && l.presenter != s.Contents[l.item].Presenter {
		out = append(out, meeting.GivePresenter{Item: l.item, To: l.presenter})
	}
	for _, w := range l.waited {
		out = append(out, meeting.RequestFloor{Item: l.item, Type: w.Kind, Person: w.Person})
	}
	return out
}
