package agenda

import (
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/protocol"
)

// InvitationStatus is a person's response to a meeting invitation.
type InvitationStatus struct {
	CanAnswer bool
	// Answer is the latest response. Its Reply is "" if there is none.
	Answer meeting.RSVP
	// IsUnsent means that Answer is delayed on this device.
	IsUnsent bool
	// IsEntered means that a secretary entered Answer.
	IsEntered bool
	// Reminded means that the person has not responded and the secretaries have sent them a reminder.
	Reminded bool
	// MustAttendInPerson means that the person may not send a stand-in.
	MustAttendInPerson bool
}

// AnswerInvitation records whether a person will attend. If answer.Person is empty, the answer is for the signed-in
// user. Only secretaries may answer for another person.
func (svc *Service) AnswerInvitation(meetingID string, answer meeting.GiveRSVP) error {
	answer.ExpectedStart = svc.device.SessionView().Meetings[meetingID].Starts
	return svc.device.Submit(meetingID, answer)
}

func (c MeetingContext) invitation() InvitationStatus {
	out := InvitationStatus{CanAnswer: c.State.MayRSVP(c.Me), Answer: c.State.InvitationAnswerOf(c.Me)}
	out.CanAnswer = out.CanAnswer && c.State.Attendance.LatestEntry(c.Me).As != attendance.Present && !c.State.IsPostponed()
	if IsSittingInProgress(c.State.Phase) && c.State.Attendance.LatestEntry(c.Me).As == attendance.Left {
		out.CanAnswer = false
	}

	hasNewDate := !c.State.Starts.Before(c.Now) && !c.State.Rescheduled.At.IsZero()
	if c.State.Phase == meeting.Adjourned && !hasNewDate && !out.Answer.IsCurrent() {
		out.CanAnswer = false // the invitation was for the sitting that has ended
	}

	out.MustAttendInPerson = out.CanAnswer && !c.State.MayBeRepresented(c.Me, c.View.Roster)
	out.IsEntered = out.Answer.Reply != "" && out.Answer.By != c.Me
	out.IsUnsent = HasDelayed(c, func(r meeting.GiveRSVP) bool { return c.IsMe(r.Person) })
	out.Reminded = out.NeedsAnswer() && !c.RemindedAt(obligation.Reply).IsZero()
	return out
}

// invitationFromSummary builds the invitation from the meeting list, for a meeting that is not loaded.
func invitationFromSummary(m protocol.MeetingSummary) InvitationStatus {
	switch m.RSVP {
	case "":
		return InvitationStatus{}
	case protocol.RSVPNone:
		return InvitationStatus{CanAnswer: meeting.Phase(m.Phase) == meeting.Published && !m.IsPostponed}
	}
	return InvitationStatus{Answer: meeting.RSVP{Reply: meeting.RSVPReply(m.RSVP)}}
}

// NeedsAnswer reports whether the user can answer and has not done so for the present start.
func (i InvitationStatus) NeedsAnswer() bool { return i.CanAnswer && !i.Answer.IsCurrent() }

// RemindedAt returns the time of the user's unopened reminder of an obligation about the whole meeting or poll, or zero.
func (c MeetingContext) RemindedAt(kind obligation.Kind) time.Time {
	return c.View.List.Reminded[obligation.Obligation{Kind: kind, Subject: obligation.Subject{Meeting: c.ID}}.ID()]
}
