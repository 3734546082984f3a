// Package consultationtest provides [Host], a device without a server for tests of the consultation screens.
package consultationtest

import (
	"strings"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// The people of the room. All but Secretary are meant to be members.
const (
	Secretary = "van"
	Leader    = "hung"
	Member    = "lan"
	Other     = "dung"
)

var people = map[roster.PersonID]roster.Person{
	Secretary: {ID: Secretary, Name: "Lê Thị Vân", Position: "Chuyên viên Văn phòng", Order: 9, Admin: true},
	Leader:    {ID: Leader, Name: "Nguyễn Văn Hùng", Position: "Chủ tịch UBND xã", Order: 1},
	Member:    {ID: Member, Name: "Trần Thị Lan", Position: "Phó Chủ tịch UBND xã", Order: 2},
	Other:     {ID: Other, Name: "Phạm Văn Dũng", Position: "Trưởng Công an xã", Order: 3},
}

// Host holds one consultation and runs the real state machine on it. It implements the methods of device.Host and
// consultations.Uploader that the screens reach. The zero value has no consultation.
type Host struct {
	device.Host
	ID    string
	State meeting.State
	User  meeting.PersonID
	Clock time.Time
	// Offline keeps the user's commands unacknowledged.
	Offline bool
	// List is the user's meeting list.
	List []protocol.MeetingSummary
	Org  org.State

	outbox []replica.OutboxCommand
}

// Execute gives a command as a person, or as the server if who is empty.
func (h *Host) Execute(who meeting.PersonID, cmd meeting.Command) error {
	named := func(p meeting.Participant, id roster.PersonID) meeting.Participant {
		p.Name = people[id].Name
		p.Position = people[id].Position
		p.Order = people[id].Order
		return p
	}

	switch c := cmd.(type) {
	case meeting.Create:
		c.Creator = named(c.Creator, who)
		cmd = c
	case meeting.SetParticipant:
		cmd = meeting.SetParticipant{Participant: named(c.Participant, c.Participant.Person)}
	}

	events, err := meeting.Decide(
		h.State,
		meeting.Actor{Person: who, IsRoomSecretary: people[who].IsSecretary(), IsServer: who == ""},
		cmd,
		h.Clock,
	)

	for _, e := range events {
		h.State = meeting.Apply(h.State, e)
	}

	return err
}

// Submit implements device.Host.
func (h *Host) Submit(id string, cmd meeting.Command) error {
	err := h.Execute(h.User, cmd)
	h.ID = id
	if err == nil && h.Offline {
		h.outbox = append(h.outbox, replica.OutboxCommand{Stream: protocol.MeetingStream(id), Command: cmd})
	}
	return err
}

// SessionView implements device.Host.
func (h *Host) SessionView() session.View {
	s := h.State
	if h.User != Secretary {
		s.Secretariat = nil
	}

	v := session.View{
		ConnState: session.ConnLive,
		Me:        people[h.User],
		Roster:    roster.State{People: people, Org: h.Org},
		Meetings:  map[string]meeting.State{h.ID: s},
		List:      protocol.Meetings{NonMeetings: h.List},
		Outbox:    h.outbox,
	}
	if h.Offline {
		v.ConnState = session.ConnOffline
	}

	return v
}

// Now implements device.Host.
func (h *Host) Now() time.Time { return h.Clock }

// OpenMeeting implements device.Host.
func (*Host) OpenMeeting(string) {}

// People lists the room's people, as admin.RoomService does.
func (*Host) People() (out admin.PeopleView) {
	for _, p := range (roster.State{People: people}).SortedPeople() {
		out.People = append(out.People, device.NewPersonRow(p))
	}
	return out
}

// UploadFile does nothing, so the upload never finishes.
func (*Host) UploadFile(string, string, desk.File, func(protocol.UploadResponse) error) {}

// UploadsFor lists no uploads.
func (*Host) UploadsFor(string) []desk.Upload { return nil }

// Submitted returns a host whose consultation has two questions, a document and three members, and waits for Leader.
func Submitted(user meeting.PersonID) Host {
	h := Host{ID: "budget", User: user, Clock: time.Date(2026, 11, 23, 2, 0, 0, 0, time.UTC)}
	const title = "Dự thảo Kế hoạch phòng, chống thiên tai năm 2027"
	h.MustExecute(Secretary, meeting.Create{Description: meeting.Description{Title: title, Purpose: meeting.ForOpinions}},
		meeting.PlanConsultation{
			Title:     title,
			Note:      "Việc cần quyết định gấp, không kịp tổ chức họp.",
			Workdays:  3,
			Questions: []string{"Thông qua dự thảo Kế hoạch", "Bố trí 350 triệu đồng từ nguồn dự phòng ngân sách xã"},
		},
		meeting.SetParticipant{Participant: meeting.Participant{
			Person:   Leader,
			Member:   true,
			Chairman: true,
			Roles:    []meeting.Role{meeting.Chair},
		}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: Member, Member: true}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: Other, Member: true}},
		meeting.AttachDocument{
			Item:     meeting.ConsultationItem,
			Document: "plan",
			Title:    "Tờ trình và dự thảo Kế hoạch",
			Hash:     strings.Repeat("a", 64),
			Name:     "a.pdf",
			Pages:    12,
			Bytes:    1,
		},
		meeting.SubmitConsultation{})

	return h
}

// MustExecute is like Execute for several commands, and panics if one is refused.
func (h *Host) MustExecute(who meeting.PersonID, commands ...meeting.Command) {
	for _, cmd := range commands {
		if err := h.Execute(who, cmd); err != nil {
			panic(err)
		}
	}
}
