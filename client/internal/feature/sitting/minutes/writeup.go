package minutes

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/secretariat/entry"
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
	if m.Sitting.IsTimeUnknown { // the whole day, which lists show without times
		year, month, day := m.Starts.Local().Date()
		m.Starts = time.Date(year, month, day, 0, 0, 0, 0, time.Local)
		m.Ends = m.Starts.AddDate(0, 0, 1)
	}

	add(meeting.Create{Description: m.Description, Creator: meeting.Participant{}.WithDetailsOf(me)})

	present := []meeting.Participant{m.Chair}
	for _, p := range m.Attendees {
		if !slices.ContainsFunc(present, func(other meeting.Participant) bool { return isSamePerson(p, other) }) {
			present = append(present, p)
		}
	}

	for _, p := range present {
		known, takesPart := s.People[p.Person]
		switch {
		case p.Person == c.Me && p.Person == m.Chair.Person:
			return nil, device.NewError("chair_is_secretary")
		case !takesPart:
			p.WholeMeetingGuest = (p.WholeMeetingGuest || m.Body != "") && p.Person != m.Chair.Person
			add(meeting.SetParticipant{Participant: p})
		case known.HasRole(meeting.Secretary) && p.Person == m.Chair.Person:
			return nil, device.NewError("chair_is_secretary")
		}
	}

	entered := meeting.Entered{Entry: m.Source}
	m.Sitting.Sitting = 1
	m.Sitting.Chairs = []meeting.PersonID{m.Chair.Person}
	add(meeting.RecordSitting{Entered: entered, SittingRecorded: m.Sitting, Closes: true})

	entered.Entry.Scan = entry.Scan{} // the notebook also holds other people's words
	for _, p := range present[1:] {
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

// ChangeItem changes the details of an item.
func (svc *Service) ChangeItem(meetingID string, id meeting.ItemID, change func(*meeting.ItemDetails)) error {
	s := svc.State(meetingID)
	details := s.ItemDetails(id)
	change(&details)
	return svc.device.Submit(meetingID, meeting.ChangeItem{
		ID:       id,
		Type:     s.Items[id].Kind,
		Details:  details,
		Minutes:  s.Items[id].Minutes,
		Replaces: meeting.DigestOfItem(s.ItemDetails(id)),
	})
}

// CanRemoveItem reports whether an item can be taken off the agenda.
func (svc *Service) CanRemoveItem(meetingID string, id meeting.ItemID) bool {
	return svc.currentContext(meetingID).WouldCommandChangeState(meeting.RemoveItem{ID: id})
}

// orderWithEarlier returns the items that were taken, with one of them before the sibling that now precedes it. It is nil without one.
func (c meetingContext) orderWithEarlier(id meeting.ItemID) []meeting.ItemID {
	order := slices.DeleteFunc(c.State.ItemsInOrderTaken(), func(other meeting.ItemID) bool { return !c.State.WasConsidered(other) })
	at := slices.Index(order, id)
	for before := at - 1; before >= 0; before-- {
		if c.State.Items[order[before]].Parent == c.State.Items[id].Parent {
			order[at], order[before] = order[before], order[at]
			return order
		}
	}

	return nil
}

// CanTakeEarlier reports whether TakeEarlier would change the order.
func (svc *Service) CanTakeEarlier(meetingID string, id meeting.ItemID) bool {
	return svc.currentContext(meetingID).orderWithEarlier(id) != nil
}

// TakeEarlier records that an item was taken before the sibling that now precedes it.
func (svc *Service) TakeEarlier(meetingID string, id meeting.ItemID) error {
	c := svc.currentContext(meetingID)
	if order := c.orderWithEarlier(id); order != nil {
		return svc.device.Submit(meetingID, meeting.OrderItems{Entered: c.entered(), Order: order})
	}
	return nil
}

// listMarker matches the number or the dash before an entry of a list, but not a year.
var listMarker = regexp.MustCompile(`^\s*(\d{1,2}[.)/]\s+|[-–+•]\s*)`)

// ParseTitles reads one title from each line that is not blank, without a number or a dash before it.
func ParseTitles(lines string) (out []string) {
	for line := range strings.Lines(lines) {
		if title := strings.TrimSpace(listMarker.ReplaceAllString(line, "")); title != "" {
			out = append(out, title)
		}
	}
	return out
}

// Bodies lists the standing bodies that can have met.
func (svc *Service) Bodies() []org.Body {
	return slices.DeleteFunc(svc.device.SessionView().Roster.Org.SortedBodies(), func(b org.Body) bool { return b.Dissolved })
}

// SittingOnDay returns a sitting of which only the day is known, which begins at midnight and must not be after now. Its times are
// working hours, so that the day is the same in nearby time zones.
func SittingOnDay(midnight, now time.Time) meeting.SittingRecorded {
	x := meeting.SittingRecorded{Started: midnight.Add(7 * time.Hour), Ended: midnight.Add(17 * time.Hour), IsTimeUnknown: true}
	if x.Ended.After(now) {
		x.Ended = now
	}
	if x.Ended.Sub(x.Started) < time.Hour {
		x.Started = midnight
	}
	return x
}

// ProposedSitting returns what is recorded about the sitting with a 1-based number. For the next one, it proposes the present or the
// first turn that was written today. For a first sitting that was planned for an earlier day, it proposes only that day.
func (svc *Service) ProposedSitting(meetingID string, number int) meeting.SittingRecorded {
	c := svc.currentContext(meetingID)
	s := c.State
	if number <= len(s.Sittings) {
		return s.RecordOfSitting(number)
	}

	x := meeting.SittingRecorded{Sitting: number, Started: c.Now}
	if chairs := svc.Chairs(meetingID); len(chairs) > 0 {
		x.Chairs = []meeting.PersonID{chairs[0].ID}
	}
	if number == 1 && !s.Starts.IsZero() && org.DateOf(s.Starts) < org.DateOf(c.Now) {
		x.Started = s.Starts
		x.IsTimeUnknown = true
		return x
	}

	for _, data := range s.Secretariat {
		for _, n := range data.Notes {
			isAfterLast := len(s.Sittings) == 0 || n.At.After(s.Sittings[len(s.Sittings)-1].Ended)
			if isAfterLast && org.DateOf(n.At) == org.DateOf(c.Now) && n.At.Before(x.Started) {
				x.Started = n.At
			}
		}
	}

	return x
}
