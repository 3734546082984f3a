// Package attending is who is there in a sitting: the roll call, one's own word,
// and whether the members are enough.
package attending

import (
	"context"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// Quorum is how many members are there, and the rule that asks for them.
type Quorum struct {
	attendance.Quorum
	// Source is where the rule stands; "" where the committee has entered none.
	Source string
}

// Attendee is one line of the attendance list.
type Attendee struct {
	device.PersonRow
	Member, Guest bool
	// For names the member in whose place the person is there.
	For   string
	As    attendance.Presence
	Since time.Time
	Late  bool
	// Answer is what the person said of coming. Its reason is for secretaries only.
	Answer meeting.RSVP
}

// Expected reports whether nothing was noted of the person yet, and he did not
// say that he would not come.
func (a Attendee) Expected() bool {
	return a.As == "" && a.Answer.Reply != meeting.Absent && a.Answer.Reply != meeting.StandsIn
}

// AttendanceView is who is there in the sitting under way or the next one.
type AttendanceView struct {
	Status agenda.Status
	Exists bool
	Title  string
	Quorum Quorum
	// StandIns and Others are there beside the members.
	StandIns, Others int
	Rows             []Attendee // members first, by precedence
	// Sat: there was a sitting, of which there is a list to keep.
	Sat bool
	// Sitting is the number of the one that is listed, for what is noted.
	Sitting int
	// CanNote: the person notes down others.
	CanNote bool
}

// Attending is how a person says who is there.
type Attending struct{ device device.Host }

// New has a person say who is there on a device.
func New(d device.Host) *Attending { return &Attending{d} }

// QuorumOf is that of the sitting under way, or of the one that would be opened.
func QuorumOf(c agenda.Scene) Quorum {
	rule := poll.SittingQuorumRule(c.View.Roster.SortedRules())
	out := Quorum{Quorum: c.State.Quorum(rule)}
	if rule.Confirmed {
		out.Source = rule.Source
	}
	return out
}

// Attendance is the attendance list of a meeting.
func (c *Attending) Attendance(id string) AttendanceView {
	return attendanceView(agenda.SceneOf(c.device.Seen(), id, c.device.Now()))
}

func attendanceView(c agenda.Scene) AttendanceView {
	out := AttendanceView{Status: c.Status(), Exists: c.State.Exists()}
	if !out.Exists {
		return out
	}
	out.Title, out.Quorum = c.State.Title, QuorumOf(c)
	out.Sat = len(c.State.Sittings) > 0
	out.CanNote = c.State.People[c.Me].Has(meeting.Secretary) && c.State.MayCheckIn(c.Me, c.Now)
	sheet, began := c.State.EffectiveAttendance(0), time.Time{}
	out.Sitting = len(c.State.Sittings) + 1
	if n := len(c.State.Sittings); n > 0 {
		last := c.State.Sittings[n-1]
		switch {
		case agenda.InSitting(c.State.Phase):
			out.Sitting, began = n, last.Started
		case c.State.Phase == meeting.Closed || agenda.Leaving(c.State, c.Now):
			out.Sitting, began, sheet = n, last.Started, c.State.EffectiveAttendance(n)
			out.Quorum.Quorum = c.State.QuorumOf(sheet, poll.SittingQuorumRule(c.View.Roster.SortedRules()))
		}
	}
	var members, others []Attendee
	for _, p := range agenda.ByPrecedence(c.State) {
		if p.Has(meeting.Projector) {
			continue
		}
		last, answer := sheet.Latest(p.Person), c.State.AnswerOf(p.Person)
		if !out.CanNote {
			answer.Reason = ""
		}
		row := Attendee{PersonRow: agenda.ParticipantOf(p), Member: p.Member, Guest: p.Has(meeting.Guest), As: last.As, Since: last.At,
			Late: sheet.IsLate(p.Person, began), Answer: answer}
		if p.StandInFor != "" {
			row.For = c.Name(p.StandInFor)
		}
		switch here := row.As == attendance.Present; {
		case p.Member:
			members = append(members, row)
			continue
		case here && row.For != "":
			out.StandIns++
		case here:
			out.Others++
		}
		others = append(others, row)
	}
	out.Rows = append(members, others...)
	return out
}

// AttendancePaper fetches the attendance list as "pdf" or "xlsx". done is
// called once, on any goroutine.
func (c *Attending) AttendancePaper(id, form string, done func(data []byte, code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		data, err := s.AttendancePaper(ctx, id, form)
		done(data, device.Code(err))
	}, func(code string) { done(nil, code) })
}

// CheckIn says that this person is there.
func (c *Attending) CheckIn(id string) (code string) {
	return c.device.Submit(id, "", meeting.RecordPresence{As: attendance.Present, Sitting: c.Attendance(id).Sitting})
}

// NotePresence notes down where somebody stands.
func (c *Attending) NotePresence(id string, who meeting.PersonID, as attendance.Presence) (code string) {
	return c.device.Submit(id, "", meeting.RecordPresence{People: []meeting.PersonID{who}, As: as, Sitting: c.Attendance(id).Sitting})
}

// AllPresent notes down as there of whom nothing was noted yet, but not those
// who said that they would not come.
func (c *Attending) AllPresent(id string) (code string) {
	var who []meeting.PersonID
	list := c.Attendance(id)
	for _, r := range list.Rows {
		if r.Expected() {
			who = append(who, r.ID)
		}
	}
	if len(who) == 0 {
		return ""
	}
	return c.device.Submit(id, "", meeting.RecordPresence{People: who, As: attendance.Present, Sitting: list.Sitting, OnlyUnrecorded: true})
}
