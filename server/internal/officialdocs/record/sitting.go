package record

import (
	"maps"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// sittingHistory is what the builder collects about one sitting.
type sittingHistory struct {
	atStart, atEnd meeting.State
	ended          bool
	pausedAt       time.Time // zero unless a break is in progress
	breaks         time.Duration
	firstItemAt    time.Time // zero until an item has started
	// wereChairsCorrected is true if a secretary has recorded who presided, so that taps do not tell it.
	wereChairsCorrected bool
	// stateWithLatestReplies is a state of the meeting from after the sitting, if there is one. The reasons for
	// absence in its invitation replies also apply to this sitting.
	stateWithLatestReplies meeting.State
	// people maps the ID of everyone who was a participant during the sitting to the last details that they had during
	// the sitting.
	people map[meeting.PersonID]Person
	// memberships maps each person who was a member during the sitting to the period of their membership. The period's
	// start or end is set only if it falls within the sitting.
	memberships       map[meeting.PersonID]attendance.Span
	onVoteRoll        map[meeting.PersonID]bool // members whom an announced vote counted in its total
	noteCountByAuthor map[meeting.PersonID]int
	corrections       map[meeting.PersonID]attendanceCorrection // the latest per person
}

func newSittingHistory(s meeting.State) *sittingHistory {
	h := &sittingHistory{
		atStart:           s,
		people:            map[meeting.PersonID]Person{},
		memberships:       map[meeting.PersonID]attendance.Span{},
		onVoteRoll:        map[meeting.PersonID]bool{},
		noteCountByAuthor: map[meeting.PersonID]int{},
		corrections:       map[meeting.PersonID]attendanceCorrection{},
	}

	for id, p := range s.People {
		h.people[id] = p
		if p.Member {
			h.memberships[id] = attendance.Span{}
		}
	}

	return h
}

func (h *sittingHistory) endBreak(at time.Time) {
	if !h.pausedAt.IsZero() {
		h.breaks += at.Sub(h.pausedAt)
		h.pausedAt = time.Time{}
	}
}

func (h *sittingHistory) setParticipant(p Person, at time.Time) {
	if !p.HasRole(meeting.Projector) { // a person who is turned into a projector has still attended as a person
		h.people[p.Person] = p
	}
	h.setMembership(p.Person, p.Member, at)
}

// correctMembership makes a person a member for the whole sitting, or for none of it, if the event names its 1-based number.
func (h *sittingHistory) correctMembership(number int, e meeting.MembershipCorrected) {
	if e.Sitting != number {
		return
	}

	p := e.Participant
	h.people[p.Person] = p
	delete(h.memberships, p.Person)
	if p.Member {
		h.memberships[p.Person] = attendance.Span{}
	}
}

func (h *sittingHistory) setMembership(who meeting.PersonID, isMember bool, at time.Time) {
	period, wasMember := h.memberships[who]
	switch {
	case isMember && !wasMember:
		h.memberships[who] = attendance.Span{From: at}
	case isMember:
		h.memberships[who] = attendance.Span{From: period.From}
	case wasMember && period.To.IsZero():
		h.memberships[who] = attendance.Span{From: period.From, To: at}
	}
}

// finish returns the record of the sitting. stored and attended include later corrections.
func (h *sittingHistory) finish(number int, stored meeting.Sitting, attended map[meeting.PersonID]meeting.Attendance) Sitting {
	out := Sitting{Number: number, Place: h.atEnd.Place, Started: stored.Started, Ended: stored.Ended, Breaks: h.breaks}
	out.IsTimeUnknown = stored.IsTimeUnknown
	out.Unnamed = stored.Unnamed
	if h.atEnd.Starts.After(h.atStart.ArrivalDeadline()) { // it was rescheduled meanwhile, so a new place is for the next sitting
		out.Place = h.atStart.Place
	}

	h.atStart.Sittings = []meeting.Sitting{stored} // so that arrivals are judged by the recorded opening
	for _, who := range stored.Presided {
		out.Chairs = append(out.Chairs, h.people[who])
	}

	people := maps.Clone(h.people)
	for id, p := range people {
		_, p.Member = h.memberships[id]
		people[id] = p
	}

	var atOpening []meeting.PersonID
	for _, p := range sortPeopleByPrecedence(people) {
		a := h.attendee(p, attended[p.Person])
		_, stillListed := h.atEnd.People[p.Person]
		isAbsentNonMember := !a.Member && !a.Attended
		hasNoRecord := a.Unrecorded && len(a.Visits) == 0 && p.StandInFor == ""
		if isAbsentNonMember && (!stillListed || hasNoRecord) {
			continue
		}
		if a.AtOpening {
			atOpening = append(atOpening, p.Person)
		}
		out.add(a)
	}

	h.countMembersPresentAtOpening(&out, stored, atOpening)
	out.Secretary = h.minuteTaker(out)
	return out
}

func (s *Sitting) add(a Attendee) {
	s.Attendees = append(s.Attendees, a)
	if !a.Member {
		return
	}

	s.MemberCount++
	if a.Attended {
		s.MembersAttending++
		mayHaveBeenAtOpening := !a.AtOpening && a.Arrived.IsZero() && a.InRoom && a.MemberFrom.IsZero()
		s.OpeningIsLowerBound = s.OpeningIsLowerBound || mayHaveBeenAtOpening
	}
}

// attendee completes a person's attendance with their membership and their reply to the invitation.
func (h *sittingHistory) attendee(p Person, attended meeting.Attendance) Attendee {
	a := Attendee{Attendance: attended}
	a.Participant = p

	a.Represents = h.people[p.StandInFor]
	if p.StandInFor != "" && a.Represents.Person == "" {
		a.Represents, _ = h.atEnd.Person(p.StandInFor)
	}

	membership := h.memberships[p.Person]
	a.MemberFrom = membership.From

	a.MemberUntil = membership.To
	if !a.MemberUntil.IsZero() && !a.Attended && !h.onVoteRoll[p.Person] {
		// The person's membership was removed, and they neither attended nor were counted in a vote. Treat the removal
		// as a correction of the participant list: the person was never a member.
		a.Member = false
		a.MemberFrom = time.Time{}
		a.MemberUntil = time.Time{}
	}

	_, wasInvited := h.atStart.People[p.Person]
	a.Late = wasInvited && !p.IsGuest() && attendance.IsLate(a.Arrived, h.atStart.ArrivalDeadline())
	a.MissedFirstItem = wasInvited && a.Member && attendance.IsLate(a.Arrived, h.firstItemAt)

	if a.Attended {
		return a
	}

	h.explainAbsence(&a, p)
	return a
}

// explainAbsence adds what a person who did not attend has replied, and their excuse.
func (h *sittingHistory) explainAbsence(a *Attendee, p Person) {
	reply := h.atEnd.InvitationAnswerOf(p.Person)
	later := h.stateWithLatestReplies.InvitationAnswerOf(p.Person)
	if later.Reply == meeting.Absent || later.Reply == meeting.SendsSubstitute {
		reply = later
	}

	a.AbsenceReason = reply.Reason
	if c, corrected := h.corrections[p.Person]; corrected && c.stay.As == attendance.Absent {
		a.AbsenceReason = c.excuse
	}

	a.Unrecorded = !a.MarkedAbsent && reply.Reply != meeting.Absent && reply.Reply != meeting.SendsSubstitute
	isForThisSitting := reply.IsCurrent() || reply.OldStart.Equal(h.atEnd.Starts)
	if reply.Reply == meeting.SendsSubstitute && isForThisSitting && h.atEnd.StandIns()[p.Person].Person == "" {
		a.NamedStandIn = Person{Name: reply.Name, Position: reply.Position}
	}
}

// countMembersPresentAtOpening counts again how many members were present at the opening. The quorum stored with the
// sitting ignores later corrections of the attendance.
func (h *sittingHistory) countMembersPresentAtOpening(out *Sitting, stored meeting.Sitting, present []meeting.PersonID) {
	opening := meeting.State{People: map[meeting.PersonID]Person{}}
	for _, a := range out.Attendees {
		p := h.atStart.People[a.Person]
		p.Member = a.Member && a.MemberFrom.IsZero()
		opening.People[a.Person] = p
	}

	register := attendance.Register(nil).WithEntry(attendance.PresenceChange{As: attendance.Present}, present...)
	out.Opening = opening.QuorumOf(register, stored.Rule)
	stored.Rule.StandIns = false
	out.OpeningStandIns = out.Opening.Present - opening.QuorumOf(register, stored.Rule).Present
}

// minuteTaker returns the secretary who took the most notes. If nobody took notes, it returns the first secretary who
// attended. Secretaries often do not check in, so a secretary who is not a member is assumed to have attended unless
// they are known to be absent.
func (h *sittingHistory) minuteTaker(s Sitting) (best Person) {
	bestScore := 0
	for _, p := range sortPeopleByPrecedence(h.people) {
		a := s.Attendee(p.Person)
		if !p.HasRole(meeting.Secretary) || p.Person == s.LastChair().Person {
			continue
		}

		score := 0
		if _, stillListed := h.atEnd.People[p.Person]; a.Attended || h.noteCountByAuthor[p.Person] > 0 {
			score = 2 + h.noteCountByAuthor[p.Person]
		} else if a.Person == "" && stillListed {
			score = 1
		}

		if score > bestScore {
			best = p
			bestScore = score
		}
	}

	return best
}
