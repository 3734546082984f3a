// Package rollcall is the client side of attendance: check-in, roll call, quorum, guests and seating.
package rollcall

import (
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// Quorum compares the number of members who are present with the number that the quorum rule requires.
type Quorum struct {
	attendance.Quorum
	// RuleCitation cites the rule, or is "" if the committee has not entered one.
	RuleCitation string
}

// Attendee is one row of the attendance list.
type Attendee struct {
	device.PersonRow
	IsMember, IsGuest bool
	// StandInFor is the name of the member whom this person represents.
	StandInFor  string
	Presence    attendance.Presence
	Since       time.Time
	ArrivedLate bool
	// InvitationResponse is the person's reply to the meeting invitation. Only secretaries see the reason given in the
	// reply.
	InvitationResponse meeting.RSVP
	// CanBeExcused means that a reason for absence can be recorded for this person.
	CanBeExcused bool

	mayComeLate bool
	hasStandIn  bool
}

// IsExpected reports whether the person has no attendance entry yet and has not declined.
func (a Attendee) IsExpected() bool {
	return a.Presence == "" &&
		!a.hasStandIn &&
		a.InvitationResponse.Reply != meeting.Absent &&
		a.InvitationResponse.Reply != meeting.SendsSubstitute
}

// AttendanceView is the view model of the attendance list for the current or next sitting.
type AttendanceView struct {
	Status        agenda.Status
	MeetingExists bool
	Title         string
	Quorum        Quorum
	// StandInCount counts the people present who replace an absent invitee. OtherAttendeeCount counts the other
	// non-members who are present.
	StandInCount, OtherAttendeeCount int
	Rows                             []Attendee // members first, by precedence
	// HasSitting means that a sitting has been opened, so the list can be exported.
	HasSitting bool
	// SittingNumber is the number of the listed sitting, for use in attendance commands.
	SittingNumber int
	// CanStartNext means that the listed sitting has just ended, and that the user may start the next roll call by checking in.
	CanStartNext bool
	// CanRecordAttendance means that the user may record other people's attendance.
	CanRecordAttendance bool
	// OpensAt is when a secretary can start the roll call, unless the sitting opens earlier. It is zero from then on.
	OpensAt time.Time
}

// Service provides the attendance and seating views and commands.
type Service struct{ device device.Host }

// New creates the service.
func New(d device.Host) *Service { return &Service{d} }

// QuorumOf returns the quorum of the current or next sitting.
func QuorumOf(c agenda.MeetingContext) Quorum {
	rule := poll.SittingQuorumRule(c.View.Roster.SortedRulesFor(c.State.Body))
	out := Quorum{Quorum: countedQuorum.Get(c.View.Memo, c.ID, quorumInput{
		People:   c.State.People,
		Register: c.State.Attendance,
		Rule:     rule,
	})}
	if rule.Confirmed {
		out.RuleCitation = rule.Source
	}
	return out
}

// QuorumAfter is like QuorumOf, once a command has run.
func QuorumAfter(c agenda.MeetingContext, command meeting.Command) Quorum {
	out := QuorumOf(c)
	s := c.After(command).State
	out.Quorum = s.QuorumOf(s.Attendance, poll.SittingQuorumRule(c.View.Roster.SortedRulesFor(s.Body)))
	return out
}

// QuorumForAttendanceList returns the quorum that the attendance list shows. Unlike QuorumOf, it still describes the
// last sitting for a while after that sitting ends. It also describes the last sitting when the meeting is closed.
func QuorumForAttendanceList(c agenda.MeetingContext) Quorum {
	out := QuorumOf(c)
	if showsAttendanceOfEndedSitting(c) {
		rule := poll.SittingQuorumRule(c.View.Roster.SortedRulesFor(c.State.Body))
		out.Quorum = countedQuorum.Get(c.View.Memo, c.ID+"/ended", quorumInput{
			People:   c.State.People,
			Register: c.State.RollCall(len(c.State.Sittings)),
			Rule:     rule,
		})
	}

	return out
}

type quorumInput struct {
	People   map[meeting.PersonID]meeting.Participant
	Register attendance.Register
	Rule     poll.Rule
}

var countedQuorum = memo.New("quorum", func(in quorumInput) attendance.Quorum {
	return meeting.State{People: in.People}.QuorumOf(in.Register, in.Rule)
})

func showsAttendanceOfEndedSitting(c agenda.MeetingContext) bool {
	return len(c.State.Sittings) > 0 && (c.State.Phase == meeting.Closed || agenda.SittingJustEnded(c.State, c.Now))
}

// Attendance returns the attendance list of a meeting.
func (svc *Service) Attendance(meetingID string) AttendanceView {
	return attendanceView(agenda.CurrentContext(svc.device, meetingID))
}

func attendanceView(c agenda.MeetingContext) AttendanceView {
	out := AttendanceView{Status: c.Status(), MeetingExists: c.State.Exists()}
	if !out.MeetingExists {
		return out
	}

	out.Title = c.State.Title
	out.Quorum = QuorumForAttendanceList(c)
	out.HasSitting = len(c.State.Sittings) > 0
	isSecretary := c.State.People[c.Me].HasRole(meeting.Secretary)

	out.CanRecordAttendance = isSecretary && c.State.MayCheckIn(c.Me, c.CalendarTime())
	if isSecretary && !out.CanRecordAttendance && c.State.Phase == meeting.Published {
		out.OpensAt = c.State.Starts.Add(-meeting.CheckInWindow)
	}

	out.CanStartNext = out.CanRecordAttendance && agenda.SittingJustEnded(c.State, c.Now)
	sheet := c.State.RollCall(0)
	due := time.Time{}
	sitting := meeting.Sitting{}

	out.SittingNumber = len(c.State.Sittings) + 1
	if n := len(c.State.Sittings); n > 0 {
		sitting = c.State.Sittings[n-1]
		switch {
		case agenda.IsSittingInProgress(c.State.Phase):
			out.SittingNumber = n
			due = c.State.ArrivalDeadline()
		case showsAttendanceOfEndedSitting(c):
			out.SittingNumber = n
			due = c.State.ArrivalDeadline()
			sheet = c.State.RollCall(n)
		}
	}

	people := invitees.Get(c.View.Memo, c.ID, inviteesInput{c.ForPeople(), isSecretary})
	list := attendees.Get(c.View.Memo, c.ID, attendeesInput{
		Invitees: people,
		Register: sheet,
		Due:      due,
		Started:  sitting.Started,
		Ended:    sitting.Ended,
	})
	out.Rows = list.Rows
	out.StandInCount = list.StandInCount
	out.OtherAttendeeCount = list.OtherAttendeeCount

	return out
}

type inviteesInput struct {
	agenda.MeetingContext
	ShowsReasons bool
}

// invitees lists the rows of the roll call, without their entries.
var invitees = memo.New("invitees", func(c inviteesInput) []Attendee {
	var members, others []Attendee
	standIns := c.State.StandIns()
	for _, p := range c.Participants() {
		row := Attendee{
			PersonRow:          agenda.PersonRowOf(p),
			IsMember:           p.Member,
			IsGuest:            p.HasRole(meeting.Guest),
			InvitationResponse: c.State.InvitationAnswerOf(p.Person),
			CanBeExcused:       p.ExpectsRSVP(),
			mayComeLate:        p.IsGuest(),
		}

		_, row.hasStandIn = standIns[p.Person]
		if !c.ShowsReasons {
			row.InvitationResponse.Reason = ""
		}
		if p.StandInFor != "" {
			row.StandInFor = c.PersonName(p.StandInFor)
		}

		if p.Member {
			members = append(members, row)
		} else if !p.HasRole(meeting.Projector) {
			others = append(others, row)
		}
	}

	return append(members, others...)
})

type attendeesInput struct {
	Invitees       []Attendee
	Register       attendance.Register
	Due            time.Time // arrivals after it are late
	Started, Ended time.Time // of the sitting, or zero
}

// attendees builds the rows of an AttendanceView and their counts.
var attendees = memo.New("roll call", func(in attendeesInput) (out AttendanceView) {
	out.Rows = slices.Clone(in.Invitees)
	stays := meeting.Sitting{Started: in.Started, Ended: in.Ended}.AttendanceFrom(in.Register) // the minutes use the same calculation
	for i := range out.Rows {
		row := &out.Rows[i]
		last := in.Register.LatestEntry(row.ID)
		row.Presence = last.As
		row.Since = last.At
		row.ArrivedLate = !row.mayComeLate && attendance.IsLate(stays[row.ID].Arrived, in.Due)

		switch {
		case row.IsMember || row.Presence != attendance.Present:
		case row.StandInFor != "":
			out.StandInCount++
		default:
			out.OtherAttendeeCount++
		}
	}

	return out
})

// CheckIn records the user as present.
func (svc *Service) CheckIn(meetingID string) error {
	return svc.device.Submit(meetingID, meeting.RecordPresence{As: attendance.Present, Sitting: svc.Attendance(meetingID).SittingNumber})
}

// RecordPresence records one attendance status for the given people. There must be at least one.
func (svc *Service) RecordPresence(meetingID string, people []meeting.PersonID, presence attendance.Presence) error {
	return svc.device.Submit(meetingID, meeting.RecordPresence{
		People:  people,
		As:      presence,
		Sitting: svc.Attendance(meetingID).SittingNumber,
	})
}

// MarkAllPresent records as present everyone who has no attendance entry yet, except the people who declined the
// invitation.
func (svc *Service) MarkAllPresent(meetingID string) error {
	var who []meeting.PersonID
	list := svc.Attendance(meetingID)
	for _, r := range list.Rows {
		if r.IsExpected() {
			who = append(who, r.ID)
		}
	}

	if len(who) == 0 {
		return nil
	}

	return svc.device.Submit(meetingID, meeting.RecordPresence{
		People:         who,
		As:             attendance.Present,
		Sitting:        list.SittingNumber,
		OnlyUnrecorded: true,
	})
}
