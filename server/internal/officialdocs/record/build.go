package record

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/text"
)

// meetingRecordBuilder replays a log and collects the history that meeting.State does not keep.
type meetingRecordBuilder struct {
	state    meeting.State
	sittings []*sittingHistory
	items    map[meeting.ItemID]*itemHistory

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

	b.trackLateEntry(e)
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
		sitting.ended = true
		sitting.atEnd = b.state
	}
}

func (b *meetingRecordBuilder) finish() Meeting {
	s := b.state
	out := BuildPlannedMeeting(s)
	out.People = b.withoutSuccessors(out.People)
	out.Consultation = b.finishConsultation()
	minutes, isIssued := s.OfficialDocument(meeting.OfficialRef{Type: official.Minutes}).InForce()
	out.HasIssuedMinutes = isIssued && minutes.Source.Hash == ""

	if sitting := b.currentSitting(); sitting != nil {
		sitting.atEnd = s
	}

	if n := len(b.sittings); n > 0 && s.Phase == meeting.Closed {
		planned := b.sittings[n-1].atStart.Starts
		first := slices.IndexFunc(b.sittings, func(h *sittingHistory) bool { return h.atStart.Starts.Equal(planned) })
		out.Invitation = invitationOf(b.sittings[first].atStart, s)
		b.sittings[n-1].stateWithLatestReplies = s // a reason entered before the closing can only be about the last sitting
	}

	b.countNotes()
	b.addVoteRolls()
	b.addCorrectedSpeakers()
	numbers := s.NumbersInOrderTaken()
	for i, sitting := range b.sittings {
		attended := s.AttendanceAt(i + 1)
		renumberVisits(attended, s, numbers)
		out.Sittings = append(out.Sittings, sitting.finish(i+1, s.Sittings[i], attended))
	}

	for _, id := range s.ItemsInOrderTaken() {
		out.Items = append(out.Items, b.finishItem(id, numbers[id], out.Sittings))
	}

	out.Notes = b.buildEntriesWithNotes(nil, "", out.Sittings)
	out.markAbsentSpeakers()
	return out
}

// withoutSuccessors returns the people of a closed meeting as they were before anybody took over its documents.
func (b *meetingRecordBuilder) withoutSuccessors(people []Person) (out []Person) {
	for _, p := range people {
		isSuccessor := slices.ContainsFunc(b.state.Handovers, func(h meeting.HandedOver) bool { return h.To == p.Person })
		if n := len(b.sittings); isSuccessor && n > 0 && b.state.Phase == meeting.Closed {
			p = b.sittings[n-1].people[p.Person]
		}
		if p.Person != "" {
			out = append(out, p)
		}
	}

	return out
}

// renumberVisits gives the guests' visits the numbers that the items have in documents.
func renumberVisits(attended map[meeting.PersonID]meeting.Attendance, s meeting.State, numbers map[meeting.ItemID]string) {
	byAgendaNumber := map[string]string{}
	for id, number := range s.ItemNumbers() {
		byAgendaNumber[number] = numbers[id]
	}

	for _, a := range attended {
		for i := range a.Visits {
			a.Visits[i].ItemNumber = byAgendaNumber[a.Visits[i].ItemNumber]
		}
	}
}

func (m Meeting) markAbsentSpeakers() {
	for _, item := range m.Items {
		for _, e := range item.Entries {
			if e.Speech == nil || e.Sitting == 0 {
				continue
			}
			all := m.Sittings[e.Sitting-1].Attendees
			if i := slices.IndexFunc(all, func(a Attendee) bool { return a.Person == e.Speech.Speaker.Person }); i >= 0 {
				all[i].SpokeWithoutCheckIn = !all[i].Attended
			}
		}
	}
}

// addVoteRolls notes the members who are in the base of a vote with an announced result.
func (b *meetingRecordBuilder) addVoteRolls() {
	for id, item := range b.items {
		for _, e := range item.entries {
			v, _ := b.state.Contents[id].FindVote(e.vote)
			if !v.WasAnnounced() || v.Plan.InAdvance || e.sitting == 0 {
				continue
			}
			sitting := b.sittings[e.sitting-1]
			for _, who := range v.Roll.Members {
				sitting.onVoteRoll[who] = true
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

// sortPeopleByPrecedence returns the people without projectors: the Chairman, the other members and then everybody else,
// each in order of precedence.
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
	switch {
	case p.Member && p.Chairman:
		return 0
	case p.Member:
		return 1
	case p.HasNoAccount && p.Position == "": // nothing else puts the head of a hamlet before its residents
		return 3
	}
	return 2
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

// countNotes counts each secretary's notes by the sitting that they are about, whenever they were written.
func (b *meetingRecordBuilder) countNotes() {
	for item, data := range b.state.Secretariat {
		for _, n := range data.Notes {
			if number := b.state.SittingOfNote(item, n.At); number > 0 && number <= len(b.sittings) && !n.IsBlank() {
				b.sittings[number-1].noteCountByAuthor[n.By]++
			}
		}
	}
}
