package desk

import (
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// InviteeResponseRow is one invitee and their response.
type InviteeResponseRow struct {
	device.PersonRow
	Answer meeting.RSVP // Reply is "" if there is none yet
	// IsImplied means that the invitee checked in without responding. Answer.Reply is then Coming.
	IsImplied bool
	// RecordedByName is the name of the secretary who recorded the response, or "" if the invitee gave it.
	RecordedByName string
	// StandInName is the name of the participant who attends instead of the invitee, or "" if that person has no
	// account yet.
	StandInName string
	// MustAttendInPerson means that the invitee may not send a stand-in.
	MustAttendInPerson bool
}

// InvitationResponsesView summarises the responses to a meeting's invitation. Rows are sorted by precedence.
type InvitationResponsesView struct {
	AttendingCount, AbsentCount, StandInCount, UnansweredCount int
	Rows                                                       []InviteeResponseRow
	// CanRecordResponses means that the user may record responses and send reminders.
	CanRecordResponses bool
}

// InviteeCount returns the number of invitees.
func (v InvitationResponsesView) InviteeCount() int {
	return v.AttendingCount + v.AbsentCount + v.StandInCount + v.UnansweredCount
}

func (c meetingContext) invitationResponses() InvitationResponsesView {
	out := InvitationResponsesView{
		CanRecordResponses: c.State.People[c.Me].HasRole(meeting.Secretary) &&
			c.State.Phase != meeting.Draft &&
			c.State.Phase != meeting.Closed &&
			!c.State.IsPostponed(),
	}

	standIns := c.State.StandIns()
	for _, p := range c.Participants() {
		if !p.ExpectsRSVP() {
			continue
		}

		row := InviteeResponseRow{PersonRow: agenda.PersonRowOf(p), Answer: c.State.InvitationAnswerOf(p.Person)}
		if by := row.Answer.By; by != "" && by != p.Person {
			row.RecordedByName = c.PersonName(by)
		}

		row.StandInName = standIns[p.Person].Name
		row.MustAttendInPerson = !c.State.MayBeRepresented(p.Person, c.View.Roster)
		switch {
		case !row.Answer.IsCurrent():
			out.UnansweredCount++
		case row.Answer.Reply == meeting.Coming:
			out.AttendingCount++
		case row.Answer.Reply == meeting.Absent:
			out.AbsentCount++
		default:
			out.StandInCount++
		}

		out.Rows = append(out.Rows, row)
	}

	return out
}

// withCheckIns counts those who checked in without a response as attending. It does not change v's rows, which are memoised.
func (v InvitationResponsesView) withCheckIns(s meeting.State) InvitationResponsesView {
	register := s.Attendance
	if n := len(s.Sittings); n > 0 && s.Phase == meeting.Closed {
		register = s.RollCall(n)
	}

	v.Rows = slices.Clone(v.Rows)
	for i := range v.Rows {
		if row := &v.Rows[i]; !row.Answer.IsCurrent() && !register.ArrivalTime(row.ID).IsZero() {
			row.Answer = meeting.RSVP{Reply: meeting.Coming}
			row.RecordedByName = ""
			row.IsImplied = true
			v.AttendingCount++
			v.UnansweredCount--
		}
	}

	return v
}

// AddStandIn adds a stand-in to the meeting: a person who attends instead of an absent invitee. The stand-in sees the
// invitee's unrestricted items and may speak, but cannot vote. The secretary grants access to restricted items
// separately. The caller passes the person's whole account instead of an ID, because a new account may not be in the
// device's copy of the roster yet.
func (svc *MeetingService) AddStandIn(meetingID string, absentee meeting.PersonID, account roster.Person) (err error) {
	s := svc.device.SessionView().Meetings[meetingID]
	p := meeting.Participant{
		Person:            account.ID,
		Name:              account.Name,
		Position:          account.Position,
		Unit:              account.Unit,
		Order:             account.Order,
		StandInFor:        absentee,
		WholeMeetingGuest: s.People[absentee].WholeMeetingGuest,
	}
	if s.People[absentee].HasRole(meeting.Guest) {
		p.Roles = []meeting.Role{meeting.Guest}
	}

	if err = svc.device.Submit(meetingID, meeting.SetParticipant{Participant: p}); err != nil {
		return err
	}

	for _, item := range s.Agenda {
		i := s.Items[item]
		if i.Restricted || !slices.Contains(i.Audience, absentee) {
			continue
		}

		err = svc.device.Submit(meetingID, meeting.SetAudience{
			ID:       item,
			Audience: append(slices.Clone(i.Audience), account.ID),
			Wider:    i.Wider,
		})
		if err != nil {
			return err
		}
	}

	return nil
}
