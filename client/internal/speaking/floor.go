package speaking

import (
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/shared/floor"
	"phonghop/shared/meeting"
)

// FloorView is who speaks on the running item, and what this person can do about it.
type FloorView struct {
	// Item is the running one; "" where none runs that this person sees.
	Item meeting.ItemID
	// Speaker has the floor; its ID is "" while nobody has.
	Speaker Speaker
	// Mine: this person has it.
	Mine bool
	// Turn is this person's place among those who wait, from 1; 0: he does not.
	// Kind is what he waits for.
	Turn    int
	Kind    floor.Kind
	Waiting int
	// Closed: no wishes are taken but points of order.
	Closed          bool
	CanAsk, CanDrop bool
	// CanObject: a point of order can be asked for.
	CanObject bool
	// CanEnter: this person enters raised hands. Runs: he gives the floor.
	CanEnter, Runs bool
	// What follows is for those two only.
	Queue  []Waits
	Sorted floor.Sorting
	// Allowed is how long the next speech may take; 0: without limit.
	Allowed time.Duration
}

// Speaker is who has the floor.
type Speaker struct {
	device.PersonRow
	For time.Duration // so far
	// Left is below zero when the time is over. It counts where the speech is Limited.
	Left    time.Duration
	Limited bool
}

// Warned reports whether the last minute has begun.
func (s Speaker) Warned() bool { return s.Limited && s.Left <= floor.TimeWarning }

// Waits is somebody who waits to speak, with what he has spoken today.
type Waits struct {
	device.PersonRow
	Kind floor.Kind
	floor.SpeakingStats
}

// Floor is who speaks in a meeting.
func (c *Speaking) Floor(id string) FloorView {
	out := floorView(sceneOf(c.device.Seen(), id, c.device.Now()))
	c.mu.Lock()
	defer c.mu.Unlock()
	if chosen, ok := c.allowed[id]; ok && out.Runs {
		out.Allowed = chosen
	}
	return out
}

func floorView(c scene) FloorView {
	s := c.State
	content, known := s.Contents[s.Current]
	// A wish on an item whose stream has not come yet could not be shown.
	if !known || !agenda.InSitting(s.Phase) || !s.MaySee(c.Me, s.Current) {
		return FloorView{}
	}
	out, f := FloorView{Item: s.Current}, content.Floor
	if who := f.Speech.Person; who != "" {
		p, _ := s.Person(who)
		out.Speaker = Speaker{PersonRow: agenda.ParticipantOf(p), For: max(0, c.Now.Sub(f.Speech.Since))}
		out.Speaker.Left, out.Speaker.Limited = f.Speech.Remaining(c.Now)
		out.Mine = who == c.Me
	}
	out.Turn, out.Waiting, out.Closed = f.QueuePosition(c.Me), len(f.Requests), f.Closed
	if out.Turn > 0 {
		out.Kind = f.Requests[out.Turn-1].Kind
	}
	out.CanAsk = c.Does(meeting.RequestFloor{Item: s.Current, Type: floor.NewPoint}) && out.Turn == 0
	out.CanObject = c.Does(meeting.RequestFloor{Item: s.Current, Type: floor.PointOfOrder})
	out.CanDrop = out.Turn > 0
	out.Runs = s.MayChair(c.Me)
	out.CanEnter = out.Runs || s.People[c.Me].Has(meeting.Secretary)
	if !out.CanEnter {
		return out
	}
	out.Sorted, out.Allowed = f.Sorted, lastAllowed(s)
	spoken := s.SpeakingStats(c.Now)
	for _, w := range f.Requests {
		p, _ := s.Person(w.Person)
		out.Queue = append(out.Queue, Waits{PersonRow: agenda.ParticipantOf(p), Kind: w.Kind, SpeakingStats: spoken[w.Person]})
	}
	return out
}

// lastAllowed is how long the last speech of the meeting might take: the next
// one gets as much, until the chair says otherwise.
func lastAllowed(s meeting.State) time.Duration {
	var at time.Time
	var seconds int
	for _, c := range s.Contents {
		if f := c.Floor.Speech; f.Person != "" && f.Since.After(at) {
			at, seconds = f.Since, f.Seconds
		}
		if n := len(c.Floor.History); n > 0 && c.Floor.History[n-1].From.After(at) {
			at, seconds = c.Floor.History[n-1].From, c.Floor.History[n-1].Seconds
		}
	}
	return time.Duration(seconds) * time.Second
}

// FloorPeople lists who could be given the floor and neither has it nor waits.
func (c *Speaking) FloorPeople(id string) []device.PersonRow {
	s := c.device.Seen().Meetings[id]
	f := s.Contents[s.Current].Floor
	var out []device.PersonRow
	for _, p := range agenda.ByPrecedence(s) {
		if !p.Has(meeting.Projector) && s.MaySee(p.Person, s.Current) && f.QueuePosition(p.Person) == 0 && f.Speech.Person != p.Person {
			out = append(out, agenda.ParticipantOf(p))
		}
	}
	return out
}

// AskFloor asks to speak on the running item: for this person, where who is
// "", or for somebody who has raised a hand.
func (c *Speaking) AskFloor(id string, who meeting.PersonID, kind floor.Kind) (code string) {
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.RequestFloor{Item: i, Type: kind, Person: who} })
}

// DropFloor takes a wish to speak back; who is "" for one's own.
func (c *Speaking) DropFloor(id string, who meeting.PersonID) (code string) {
	if who == "" {
		who = c.device.Seen().Me.ID
	}
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.CancelFloorRequest{Item: i, Person: who} })
}

// GiveFloor gives somebody the floor, for as long as Floor says is allowed:
// the chair. With present he turns the pages too.
func (c *Speaking) GiveFloor(id string, who meeting.PersonID, present bool) (code string) {
	seconds := int(c.Floor(id).Allowed / time.Second)
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command {
		waits := c.device.Seen().Meetings[id].Contents[i].Floor.QueuePosition(who) > 0
		return meeting.GiveFloor{Item: i, To: who, Seconds: seconds, Present: present, IfWaiting: waits}
	})
}

// ExtendFloor gives who speaks more time: from now on, if his is over.
func (c *Speaking) ExtendFloor(id string, by time.Duration) (code string) {
	s := c.Floor(id).Speaker
	limit := s.For + max(s.Left, 0) + by
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command {
		return meeting.LimitSpeech{Item: i, Person: s.ID, Seconds: int(limit.Round(time.Second) / time.Second)}
	})
}

// EndFloor ends somebody's speech: the chair; with "" one's own.
func (c *Speaking) EndFloor(id string, who meeting.PersonID) (code string) {
	if who == "" {
		who = c.device.Seen().Me.ID
	}
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.EndSpeech{Item: i, Person: who} })
}

// MoveFloor puts who waits before another one, or at the end: the chair.
func (c *Speaking) MoveFloor(id string, who, before meeting.PersonID) (code string) {
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command {
		return meeting.MoveFloorRequest{Item: i, Person: who, Before: before}
	})
}

// SortFloor puts those who wait in an order that later ones keep to: the chair.
func (c *Speaking) SortFloor(id string, by floor.Sorting) (code string) {
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.SortFloorRequests{Item: i, By: by} })
}

// CloseFloor takes no more wishes, or takes them again: the chair.
func (c *Speaking) CloseFloor(id string, on bool) (code string) {
	return agenda.OnCurrent(c.device, id, func(i meeting.ItemID) meeting.Command { return meeting.CloseSpeakerList{Item: i, On: on} })
}

// AllowFloor says how long the speeches after this one may take; 0: without limit.
func (c *Speaking) AllowFloor(id string, each time.Duration) {
	c.mu.Lock()
	if c.allowed == nil {
		c.allowed = map[string]time.Duration{}
	}
	c.allowed[id] = each
	c.mu.Unlock()
	c.device.Touch()
}
