package minutes

import (
	"slices"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/entry"
	"phonghop/shared/domain/meeting"
)

// PastMeeting is a meeting that was held without the program.
type PastMeeting struct {
	// Description needs no times.
	meeting.Description
	// Sitting has the times. Its number and its chairs are ignored.
	Sitting meeting.SittingRecorded
	Chair   meeting.Participant
	// Attendees are the others who were present. With a body, those who are not its members are guests.
	Attendees []meeting.Participant
	Items     []string // the titles, in the order taken
	Source    entry.Source
}

// WriteUp creates a closed meeting, ready for its turns to be written. Nothing is queued unless all of it would be accepted.
func (svc *Service) WriteUp(m PastMeeting) (meetingID string, err error) {
	meetingID = uuid.NewString()
	commands, err := svc.currentContext(meetingID).writeUpCommands(m)
	for _, c := range commands {
		if err == nil {
			err = svc.device.Submit(meetingID, c)
		}
	}

	return meetingID, err
}

func (c meetingContext) writeUpCommands(m PastMeeting) (out []meeting.Command, err error) {
	me := c.View.Roster.People[c.Me]
	actor := meeting.Actor{Person: c.Me, IsRoomSecretary: me.IsSecretary(), Roster: c.View.Roster}
	var s meeting.State
	add := func(command meeting.Command) {
		if err != nil {
			return
		}

		var events []meeting.Event
		events, err = meeting.Decide(s, actor, command, c.Now)
		for _, e := range events {
			s = meeting.Apply(s, e)
		}
		out = append(out, command)
	}

	m.Starts = m.Sitting.Started
	m.Ends = m.Sitting.Ended
	add(meeting.Create{Description: m.Description, Creator: meeting.Participant{}.WithDetailsOf(me)})

	present := append([]meeting.Participant{m.Chair}, m.Attendees...)
	for _, p := range present {
		known, takesPart := s.People[p.Person]
		switch {
		case p.Person == c.Me && p.Person == m.Chair.Person:
			return nil, device.NewError("chair_is_secretary")
		case !takesPart:
			p.WholeMeetingGuest = p.WholeMeetingGuest || m.Body != ""
			add(meeting.SetParticipant{Participant: p})
		case known.HasRole(meeting.Secretary) && p.Person == m.Chair.Person:
			return nil, device.NewError("chair_is_secretary")
		}
	}

	entered := meeting.Entered{Entry: m.Source}
	m.Sitting.Sitting = 1
	m.Sitting.Chairs = []meeting.PersonID{m.Chair.Person}
	add(meeting.RecordSitting{Entered: entered, SittingRecorded: m.Sitting, Closes: true})

	entered.Entry.Scan = entry.Scan{} // the notebook also has what others said
	for _, p := range m.Attendees {
		add(meeting.CorrectAttendance{Entered: entered, Sitting: 1, Person: p.Person, As: attendance.Present})
	}

	if len(m.Items) == 0 {
		m.Items = []string{m.Title}
	}
	for _, title := range m.Items {
		add(newItem(title))
	}

	return out, err
}

func newItem(title string) meeting.AddItem {
	return meeting.AddItem{ID: meeting.ItemID(uuid.NewString()), Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: title}}
}

// AddItem adds an item at the end of the agenda.
func (svc *Service) AddItem(meetingID, title string) (meeting.ItemID, error) {
	c := newItem(title)
	return c.ID, svc.device.Submit(meetingID, c)
}

// State returns the state of a meeting, for the forms that change one of its facts.
func (svc *Service) State(meetingID string) meeting.State { return svc.currentContext(meetingID).State }

// ItemsTaken lists the items that were considered, in the order taken.
func (svc *Service) ItemsTaken(meetingID string) (out []Item) {
	c := svc.currentContext(meetingID)
	numbers := c.State.NumbersInOrderTaken()
	for _, id := range c.State.ItemsInOrderTaken() {
		if c.State.WasConsidered(id) {
			out = append(out, Item{ID: id, Number: numbers[id], Title: c.State.ItemDetails(id).Title, IsNested: c.State.Items[id].Parent != ""})
		}
	}
	return out
}

// TakeEarlier records that an item was taken before the sibling that now precedes it.
func (svc *Service) TakeEarlier(meetingID string, id meeting.ItemID) error {
	c := svc.currentContext(meetingID)
	order := slices.DeleteFunc(c.State.ItemsInOrderTaken(), func(other meeting.ItemID) bool { return !c.State.WasConsidered(other) })
	at := slices.Index(order, id)
	for before := at - 1; before >= 0; before-- {
		if c.State.Items[order[before]].Parent == c.State.Items[id].Parent {
			order[at], order[before] = order[before], order[at]
			return svc.device.Submit(meetingID, meeting.OrderItems{Entered: c.entered(), Order: order})
		}
	}

	return nil
}
