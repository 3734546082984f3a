package admin

import (
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// AnswerRow is one invitee and their response.
type AnswerRow struct {
	device.PersonRow
	IsMember bool
	Answer   meeting.RSVP // Reply is "" if there is none yet
	// RecordedBy is the name of the secretary who recorded the response, or "" if the invitee gave it.
	RecordedBy string
	// StandInName is the name of the participant who stands in, or "" if no account was added for them yet.
	StandInName string
}

// AnswersView summarises the responses to a meeting's invitation. Rows are sorted by precedence.
type AnswersView struct {
	Coming, Absent, StandIns, Unanswered int
	Rows                                 []AnswerRow
	// CanRecord means that the user may record responses and send reminders.
	CanRecord bool
	// RemindedAt is when the last reminder was sent, or zero.
	RemindedAt time.Time
}

// Total returns the number of invitees.
func (v AnswersView) Total() int { return v.Coming + v.Absent + v.StandIns + v.Unanswered }

// RemindInvited sends a reminder to the invitees who have not responded.
func (svc *MeetingService) RemindInvited(meetingID string) error {
	return svc.device.Submit(meetingID, "", meeting.RemindInvited{})
}

func (c meetingContext) answers() AnswersView {
	out := AnswersView{CanRecord: c.State.People[c.Me].HasRole(meeting.Secretary) && c.State.Phase != meeting.Draft && c.State.Phase != meeting.Closed, RemindedAt: c.State.RemindedAt}
	for _, p := range agenda.ByPrecedence(c.State) {
		if !p.ExpectsRSVP() {
			continue
		}
		row := AnswerRow{PersonRow: agenda.PersonRowOf(p), IsMember: p.Member, Answer: c.State.InvitationAnswerOf(p.Person)}
		if by := row.Answer.By; by != "" && by != p.Person {
			row.RecordedBy = c.Name(by)
		}
		if s, ok := c.State.StandInOf(p.Person); ok {
			row.StandInName = s.Name
		}
		switch row.Answer.Reply {
		case meeting.Coming:
			out.Coming++
		case meeting.Absent:
			out.Absent++
		case meeting.StandsIn:
			out.StandIns++
		default:
			out.Unanswered++
		}
		out.Rows = append(out.Rows, row)
	}
	return out
}

// AddStandIn adds a room account to the meeting as a stand-in for another person. The stand-in sees that person's
// unrestricted items and may speak, but cannot vote. Access to restricted items is left to the secretary. The account
// is passed in full, because a new one may not be in the local roster yet.
func (svc *MeetingService) AddStandIn(meetingID string, absentee meeting.PersonID, account roster.Person) (err error) {
	s := svc.device.SessionView().Meetings[meetingID]
	p := meeting.Participant{Person: account.ID, Name: account.Name, Position: account.Position, Unit: account.Unit, Order: account.Order, StandInFor: absentee}
	if s.People[absentee].HasRole(meeting.Guest) {
		p.Roles = []meeting.Role{meeting.Guest}
	}
	if err = svc.SetParticipant(meetingID, p); err != nil {
		return err
	}
	for _, item := range s.Agenda {
		i := s.Items[item]
		if i.Restricted || !slices.Contains(i.Audience, absentee) {
			continue
		}
		if err = svc.SetAudience(meetingID, item, false, append(slices.Clone(i.Audience), account.ID), i.Wider); err != nil {
			return err
		}
	}
	return nil
}
