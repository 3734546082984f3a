package agendatest

import (
	"fmt"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
	"phonghop/shared/protocol"
)

// Size is the number of a meeting's further members and of its items, and of the office's earlier meetings.
type Size struct{ People, Items, Meetings int }

// Member returns the ID of a member that NewSitting adds. Members are numbered from 0.
func Member(n int) meeting.PersonID { return meeting.PersonID(fmt.Sprint("p", n)) }

// Item returns the ID of an item that NewSitting adds. Items are numbered from 0.
func Item(n int) meeting.ItemID { return meeting.ItemID(fmt.Sprint("i", n)) }

// NewSitting is like New for a meeting that is open, with the first item running and the chair presenting. Every item has
// a document "doc" of 20 pages and a prepared vote "v" of 45 seconds. Every member has a seat, and all but each fourth,
// starting with member 0, are present.
func NewSitting(t testing.TB, size Size) *Meeting {
	m := New(t)
	m.earlierMeetings = size.Meetings

	var present []meeting.PersonID
	for n := range size.People {
		name := []string{"Nguyễn Thị ", "Trần Văn ", "Lê Hữu "}[n%3] + []string{"Ánh", "Đức", "Hưởng", "Bảo", "Yến"}[n%5]
		m.MustExecute("van", meeting.SetParticipant{Participant: meeting.Participant{
			Person:   Member(n),
			Name:     name,
			Position: "Giám đốc",
			Member:   true,
		}})
		if n%4 != 0 {
			present = append(present, Member(n))
		}
	}

	plan, _ := meeting.VoteTemplate(meeting.TemplateResolution)
	plan.Question = "Thông qua?"
	plan.Seconds = 45
	plan.AllowLate = true
	plan.WaitForOffline = false

	for n := range size.Items {
		m.AddItem(Item(n), 20)
		m.MustExecute("van", meeting.PrepareVote{Item: Item(n), Vote: "v", Plan: plan})
	}

	m.MustExecute("van", meeting.ArrangeSeats{Shape: seating.Hall, Seats: size.People + 3, ByPrecedence: true})
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("van", meeting.RecordPresence{People: present, As: attendance.Present})
	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: Item(0), To: meeting.Running})
	m.MustExecute("tuong", meeting.GivePresenter{Item: Item(0), To: "tuong"})
	m.MustExecute("tuong", meeting.ShowPage{Item: Item(0), PageRef: meeting.PageRef{Document: "doc", Version: 1, Page: 1}})

	return m
}

// OfficeView is like View, and adds the meeting list and as many people to the roster as take part.
func (m *Meeting) OfficeView(person meeting.PersonID) session.View {
	v := m.View(person)
	for id, p := range m.State.People {
		v.Roster.People["x"+id] = roster.Person{ID: "x" + id, Name: p.Name}
	}

	v.ListLoaded = true
	v.List.Meetings = []protocol.MeetingSummary{{
		ID:     "m",
		Title:  m.State.Title,
		Phase:  string(m.State.Phase),
		Starts: CommandTime,
		Since:  CommandTime,
	}}

	for n := range m.earlierMeetings {
		past := protocol.MeetingSummary{
			ID:     fmt.Sprint("m", n),
			Title:  "Phiên họp",
			Phase:  string(meeting.Closed),
			Starts: CommandTime.Add(-time.Duration(n+1) * 34 * time.Hour),
			Roles:  []string{string(meeting.Secretary)},
		}

		v.List.Meetings = append(v.List.Meetings, past)
		if n%4 == 0 {
			past.ID = fmt.Sprint("c", n)
			past.Purpose = string(meeting.ForOpinions)
			past.Consultation.Stage = string(meeting.StageClosed)
			v.List.NonMeetings = append(v.List.NonMeetings, past)
		}
	}

	return v
}
