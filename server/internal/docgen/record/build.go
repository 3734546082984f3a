package record

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// meetingRecordBuilder replays a log and collects the history that meeting.State does not keep.
type meetingRecordBuilder struct {
	state    meeting.State
	sittings []*sittingHistory
	items    map[meeting.ItemID]*itemHistory
	// doneItems are the items that were most recently marked as done, all at the time doneAt.
	doneItems []*itemHistory
	doneAt    time.Time

	consultation consultationHistory
}

// Build returns the record of a meeting from all its events, in log order. Events of annotation layers and inboxes may
// be left out. It accepts any log that meeting.Apply accepts.
func Build(events []meeting.Event) Meeting {
	b := meetingRecordBuilder{items: map[meeting.ItemID]*itemHistory{}}
	for _, e := range events {
		if e.Stream.Kind == meeting.StreamInk || e.Stream.Kind == meeting.StreamInbox {
			continue
		}
		b.state = meeting.Apply(b.state, e)
		b.trackSitting(e)
		b.recordAttendanceFromAction(e)
		b.trackItem(e)
		b.trackCorrection(e)
		b.trackConsultation(e)
	}
	return b.finish()
}

// currentSitting returns the sitting in progress, or nil.
func (b *meetingRecordBuilder) currentSitting() *sittingHistory {
	if n := len(b.sittings); n > 0 && !b.sittings[n-1].ended {
		return b.sittings[n-1]
	}
	return nil
}

// currentSittingNumber returns the number of the sitting in progress, or 0.
func (b *meetingRecordBuilder) currentSittingNumber() int {
	if b.currentSitting() == nil {
		return 0
	}
	return len(b.sittings)
}

// trackSitting records the start and end of each sitting, and the changes of membership that happen during a sitting.
func (b *meetingRecordBuilder) trackSitting(e meeting.Event) {
	if _, starts := e.Body.(meeting.SittingStarted); starts {
		b.endSitting(e.At)
		b.sittings = append(b.sittings, newSittingHistory(b.state))
		return
	}
	if n := len(b.state.Sittings); n < len(b.sittings) { // the opening was undone
		b.sittings = b.sittings[:n]
		for _, item := range b.items {
			item.forgetSittingsAfter(n)
		}
		return
	}
	sitting := b.currentSitting()
	if sitting == nil {
		return
	}
	switch body := e.Body.(type) {
	case meeting.SittingEnded, meeting.MeetingClosed:
		b.endSitting(e.At)
	case meeting.SittingPaused:
		sitting.pausedAt = cmp.Or(sitting.pausedAt, e.At) // a second event only changes the planned end
	case meeting.SittingResumed:
		sitting.endBreak(e.At)
	case meeting.ParticipantSet:
		sitting.setParticipant(body.Participant, e.At)
	case meeting.ParticipantRemoved:
		sitting.setMembership(body.Person, false, e.At)
	}
}

func (b *meetingRecordBuilder) endSitting(at time.Time) {
	if sitting := b.currentSitting(); sitting != nil {
		sitting.endBreak(at)
		sitting.ended, sitting.atEnd = true, b.state
	}
}

// recordAttendanceFromAction records a person as attending if the event shows that they acted in the meeting, for
// example by speaking or voting.
func (b *meetingRecordBuilder) recordAttendanceFromAction(e meeting.Event) {
	sitting := b.currentSitting()
	if sitting == nil {
		return
	}
	var who meeting.PersonID
	switch body := e.Body.(type) {
	case meeting.SittingStarted, meeting.ChairPassed:
		who = b.state.Presiding
	case meeting.ItemStateSet:
		if body.State == meeting.Running && e.By == b.state.Presiding { // a secretary can do it after the chair has left
			who = b.state.Presiding
		}
	case meeting.FloorGiven:
		who = body.Person
	case meeting.QuestionAsked:
		who = body.Asker
	case meeting.QuestionStateSet:
		who = b.answerer(e.Item, body)
	case meeting.VoteCast:
		who = b.voterIfVoteHeldInRoom(e.Item, body.Vote, body.Person)
	case meeting.VoterParticipated:
		who = b.voterIfVoteHeldInRoom(e.Item, body.Vote, body.Person)
	case meeting.NoteTaken:
		if !body.At.Before(sitting.started()) {
			who = e.By
			sitting.noteCountByAuthor[who]++
		}
	}
	if who != "" {
		sitting.attendanceEvidenceByPerson[who] = append(sitting.attendanceEvidenceByPerson[who], mark{presence: presentByAction, at: e.At})
	}
}

// voterIfVoteHeldInRoom returns the given person if the vote was held in the room. It returns "" for a written poll,
// because answering in writing does not prove that the person attended.
func (b *meetingRecordBuilder) voterIfVoteHeldInRoom(item meeting.ItemID, id meeting.VoteID, who meeting.PersonID) meeting.PersonID {
	if v, _ := b.state.Contents[item].FindVote(id); v.Plan.InAdvance {
		return ""
	}
	return who
}

func (b *meetingRecordBuilder) finish() Meeting {
	s := b.state
	out := BuildPlannedMeeting(s)
	out.Consultation = b.finishConsultation(out.Invitation.Chair)
	if sitting := b.currentSitting(); sitting != nil {
		sitting.atEnd = s
	}
	if n := len(b.sittings); n > 0 && s.Phase == meeting.Closed {
		planned := b.sittings[n-1].atStart.Starts
		first := slices.IndexFunc(b.sittings, func(h *sittingHistory) bool { return h.atStart.Starts.Equal(planned) })
		out.Invitation = invitationOf(b.sittings[first].atStart, s)
		b.sittings[n-1].stateWithLatestReplies = s // a reason entered before the closing can only be about the last sitting
	}
	b.addVoteRolls()
	b.addCorrectedSpeakers()
	for i, sitting := range b.sittings {
		register := s.Sittings[i].Attendance
		if !sitting.ended {
			register = s.Attendance
		}
		out.Sittings = append(out.Sittings, sitting.finish(i+1, register))
	}
	numbers := s.ItemNumbers()
	for _, id := range s.Agenda {
		out.Items = append(out.Items, b.finishItem(id, numbers[id], out.Sittings))
	}
	out.Notes = b.buildEntriesWithNotes(nil, "", out.Sittings)
	return out
}

// addVoteRolls records as attending everyone whom a vote with an announced result counted as present. The numbers
// reported for a vote then agree with the attendance list.
func (b *meetingRecordBuilder) addVoteRolls() {
	for id, item := range b.items {
		for _, e := range item.entries {
			v, _ := b.state.Contents[id].FindVote(e.vote)
			if v.State != meeting.Announced || v.Plan.InAdvance || e.sitting == 0 {
				continue
			}
			sitting := b.sittings[e.sitting-1]
			for _, who := range v.Roll.Members {
				sitting.onVoteRoll[who] = true
			}
			for _, who := range v.CountedAsPresent(sitting.people) {
				if sitting.corrections[who].at.After(v.Opened) {
					continue // the vote's entry reports any difference
				}
				sitting.attendanceEvidenceByPerson[who] = append(sitting.attendanceEvidenceByPerson[who], mark{presence: counted, at: v.Opened})
			}
		}
	}
}

// personAt returns a person as they were in the sitting with the given number, or as they are now if it is 0.
func (b *meetingRecordBuilder) personAt(sitting int, id meeting.PersonID) Person {
	if sitting > 0 {
		if p, ok := b.sittings[sitting-1].people[id]; ok {
			return p
		}
	}
	p, _ := b.state.Person(id)
	return p
}

// sortPeopleByPrecedence returns the people without projectors: members first, and each group in order of precedence.
func sortPeopleByPrecedence(people map[meeting.PersonID]Person) []Person {
	out := make([]Person, 0, len(people))
	for _, p := range people {
		if !p.HasRole(meeting.Projector) {
			out = append(out, p)
		}
	}
	text.SortPeople(out, func(p Person) (int, string, string) { return p.Order, p.Name, string(p.Person) })
	slices.SortStableFunc(out, func(a, b Person) int { return cmp.Compare(rank(a), rank(b)) })
	return out
}

func rank(p Person) int {
	if p.Member {
		return 0
	}
	return 1
}

// sittingAt returns the number of the sitting that was in progress at t, or 0.
func sittingAt(sittings []Sitting, t time.Time) int {
	for _, s := range sittings {
		if !t.Before(s.Started) && (s.Ended.IsZero() || !t.After(s.Ended)) {
			return s.Number
		}
	}
	return 0
}

// Evidence of attendance other than an entry in the register.
const (
	presentByAction attendance.Presence = "acted"   // presided, spoke, asked, voted or took notes
	counted         attendance.Presence = "counted" // counted as present in an announced vote
)
