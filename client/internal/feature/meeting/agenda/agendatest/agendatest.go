// Package agendatest builds meetings for tests that run without a server.
package agendatest

import (
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// CommandTime is the time of the first test command.
var CommandTime = time.Date(2026, 11, 23, 5, 0, 0, 0, time.UTC)

// Meeting builds a meeting state by applying commands.
type Meeting struct {
	t     testing.TB
	State meeting.State
	Now   time.Time // of the next command

	earlierMeetings int
}

// New creates a draft with secretary "van", chair "tuong" and member "ngan".
func New(t testing.TB) *Meeting {
	m := &Meeting{t: t, Now: CommandTime}
	m.MustExecute("van", meeting.Create{
		Description: meeting.Description{Title: "Phiên họp", Starts: CommandTime},
		Creator:     meeting.Participant{Person: "van", Name: "Vân"},
	})

	m.MustExecute("van", meeting.SetParticipant{Participant: meeting.Participant{
		Person: "tuong",
		Name:   "Tường",
		Order:  1,
		Roles:  []meeting.Role{meeting.Chair},
	}})

	m.MustExecute("van", meeting.SetParticipant{Participant: meeting.Participant{
		Person: "ngan",
		Name:   "Ngân",
		Order:  2,
		Member: true,
	}})

	return m
}

// MustExecute applies a command as the given person, and fails the test if it is rejected.
func (m *Meeting) MustExecute(person meeting.PersonID, c meeting.Command) {
	m.t.Helper()
	if err := m.Execute(person, c); err != nil {
		m.t.Fatalf("%s: %v", c.Kind(), err)
	}
}

// Execute applies a command as the given person, or returns the refusal.
func (m *Meeting) Execute(person meeting.PersonID, c meeting.Command) error {
	events, err := meeting.Decide(m.State, meeting.Actor{Person: person, IsRoomSecretary: person == "van"}, c, m.Now)
	for _, e := range events {
		m.State = meeting.Apply(m.State, e)
	}
	return err
}

// AddItem adds an item, with a document of the given length if pages > 0.
func (m *Meeting) AddItem(id meeting.ItemID, pages int) {
	m.t.Helper()
	m.MustExecute("van", meeting.AddItem{
		ID:      id,
		Type:    meeting.ItemReport,
		Minutes: 10,
		Details: meeting.ItemDetails{Title: "Mục " + string(id)},
	})

	if pages > 0 {
		m.MustExecute("van", meeting.AttachDocument{
			Item:     id,
			Document: "doc",
			Title:    "Báo cáo",
			Hash:     fakeDocumentHash(string(id)),
			Name:     "a.pdf",
			Pages:    pages,
			Bytes:    1,
		})
	}
}

func fakeDocumentHash(id string) string {
	h := []byte("0000000000000000000000000000000000000000000000000000000000000000")
	h[0] = id[len(id)-1]%10 + '0'
	return string(h)
}

// View returns the session view of a participant.
func (m *Meeting) View(person meeting.PersonID) session.View {
	people := map[roster.PersonID]roster.Person{}
	for id, p := range m.State.People {
		people[id] = roster.Person{ID: id, Name: p.Name, Admin: id == "van"}
	}

	return session.View{
		ConnState: session.ConnLive,
		Me:        people[person],
		Roster:    roster.State{Name: "Phòng 1", People: people},
		Meetings:  map[string]meeting.State{"m": m.State},
	}
}

// OfflineView executes a command, and returns the view of its sender, whose device has not been able to send it.
func (m *Meeting) OfflineView(person meeting.PersonID, c meeting.Command) session.View {
	m.MustExecute(person, c)
	v := m.View(person)
	v.ConnState = session.ConnOffline
	v.Outbox = []replica.OutboxCommand{{Stream: protocol.MeetingStream("m"), Command: c, At: CommandTime}}
	return v
}
