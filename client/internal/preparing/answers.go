package preparing

import (
	"slices"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/shared/meeting"
	"phonghop/shared/roster"
)

// AnswerRow is one invited person with what was said about his coming.
type AnswerRow struct {
	device.PersonRow
	Member bool
	Answer meeting.RSVP // Reply "" : none yet
	// NotedBy names the secretary who noted the answer down, "" where the
	// person gave it himself.
	NotedBy string
	// StandIn names the participant who stands in for him, "" where nobody
	// has an account for that yet.
	StandIn string
}

// AnswersView counts who comes to a meeting. Rows are by precedence.
type AnswersView struct {
	Coming, Absent, StandIns, None int
	Rows                           []AnswerRow
	// CanNote: the person may note answers down and remind.
	CanNote bool
	// Reminded is when those who had not answered were last asked to; zero: never.
	Reminded time.Time
}

// Total is how many people are asked.
func (v AnswersView) Total() int { return v.Coming + v.Absent + v.StandIns + v.None }

// RemindInvited asks those who have not answered to do so.
func (c *Preparing) RemindInvited(id string) (code string) {
	return c.device.Submit(id, "", meeting.RemindInvited{})
}

func (c scene) answers() AnswersView {
	out := AnswersView{CanNote: c.State.People[c.Me].Has(meeting.Secretary) && c.State.Phase != meeting.Draft && c.State.Phase != meeting.Closed, Reminded: c.State.Reminded}
	for _, p := range agenda.ByPrecedence(c.State) {
		if !p.ExpectsRSVP() {
			continue
		}
		row := AnswerRow{PersonRow: agenda.ParticipantOf(p), Member: p.Member, Answer: c.State.AnswerOf(p.Person)}
		if by := row.Answer.By; by != "" && by != p.Person {
			row.NotedBy = c.Name(by)
		}
		if s, ok := c.State.StandInOf(p.Person); ok {
			row.StandIn = s.Name
		}
		switch row.Answer.Reply {
		case meeting.Coming:
			out.Coming++
		case meeting.Absent:
			out.Absent++
		case meeting.StandsIn:
			out.StandIns++
		default:
			out.None++
		}
		out.Rows = append(out.Rows, row)
	}
	return out
}

// AddStandIn takes an account of the room into the meeting for the person it
// stands in for: it sees what that person was invited to, may speak, and has no
// vote. What only named people may see is left for the secretary to decide. The
// account was just made: its name may not have come here yet.
func (c *Preparing) AddStandIn(id string, of meeting.PersonID, account roster.Person) (code string) {
	s := c.device.Seen().Meetings[id]
	p := meeting.Participant{Person: account.ID, Name: account.Name, Position: account.Position, Unit: account.Unit, Order: account.Order, StandInFor: of}
	if s.People[of].Has(meeting.Guest) {
		p.Roles = []meeting.Role{meeting.Guest}
	}
	if code = c.SetParticipant(id, p); code != "" {
		return code
	}
	for _, item := range s.Agenda {
		i := s.Items[item]
		if i.Restricted || !slices.Contains(i.Audience, of) {
			continue
		}
		if code = c.SetAudience(id, item, false, append(slices.Clone(i.Audience), account.ID), i.Wider); code != "" {
			return code
		}
	}
	return ""
}
