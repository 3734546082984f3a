package record

import (
	"slices"
	"sort"
	"time"

	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// buildEntriesWithNotes turns an item's history into entries, with the secretaries' notes attached to their speeches.
// A note that belongs to no speech becomes an entry of its own.
func (b *meetingRecordBuilder) buildEntriesWithNotes(history []itemEvent, item meeting.ItemID, sittings []Sitting) []Entry {
	history = b.withCorrectedSpeakers(history, item)
	notes := make([][]string, len(history))
	corrected := b.state.Secretariat[item].SpeakerCorrections()
	speechOfNote := b.speechesOfStatedNotes(history, item)
	history = slices.Clone(history)

	var loose []Entry
	for _, n := range b.state.Secretariat[item].Notes {
		if n.IsStated {
			sitting := b.state.SittingOfNote(item, n.At)
			var duration time.Duration
			if i, ok := speechOfNote[n.ID]; ok && history[i].speaker == n.Speaker {
				notes[i] = append(notes[i], n.Text)
				continue
			} else if ok && len(notes[i]) == 0 {
				history[i].speaker = "" // the floor was given to the wrong person
				duration = history[i].duration
			}

			if !n.IsBlank() {
				speech := Speech{Speaker: b.personAt(sitting, n.Speaker), Notes: []string{n.Text}}
				if n.Speaker != "" {
					speech.Duration = duration
				}
				loose = append(loose, Entry{At: n.At, Sitting: sitting, Speech: &speech})
			}
			continue
		}

		sitting := sittingAt(sittings, n.At)
		i := speechIndexAt(history, n.At)
		if _, is := corrected[n.ID]; is {
			i = nearbySpeechOf(history, i, n.Speaker, sitting)
		}

		if i >= 0 && history[i].speaker == n.Speaker {
			notes[i] = append(notes[i], n.Text)
			continue
		}

		loose = append(loose, Entry{
			At:      n.At,
			Sitting: sitting,
			Speech:  &Speech{Speaker: b.personAt(sitting, n.Speaker), Notes: []string{n.Text}},
		})
	}

	out := append(b.entriesOfHistory(history, notes, item, sittings), loose...)
	slices.SortStableFunc(out, func(a, b Entry) int { return a.position().Compare(b.position()) })
	return withUnansweredLast(out)
}

// entriesOfHistory returns the entries for what was tapped. notes has the texts for each event of history.
func (b *meetingRecordBuilder) entriesOfHistory(history []itemEvent, notes [][]string, item meeting.ItemID, sittings []Sitting) []Entry {
	var out []Entry
	for i, e := range history {
		entry := Entry{At: e.at, Sitting: e.sitting, Change: e.change}
		switch {
		case e.speaker != "" && (!e.continuesInterruptedSpeech || len(notes[i]) > 0):
			entry.Speech = &Speech{
				Speaker:  b.personAt(e.sitting, e.speaker),
				IsAnswer: e.isAnswer,
				Duration: e.duration,
				Notes:    notes[i],
			}
		case e.question != "":
			entry.Question = b.question(item, e)
		case e.vote != "":
			entry.Vote = b.vote(item, e, sittings)
		}

		if entry.Speech != nil || entry.Question != nil || entry.Vote != nil || entry.Change != nil {
			out = append(out, entry)
		}
	}

	return out
}

// speechesOfStatedNotes returns, by note, the index of the speech in an item's history that the note records.
func (b *meetingRecordBuilder) speechesOfStatedNotes(history []itemEvent, item meeting.ItemID) map[secretariat.NoteID]int {
	out := map[secretariat.NoteID]int{}
	var until time.Time
	for i, e := range slices.Backward(history) {
		if e.speaker == "" {
			continue
		}
		if n, ok := b.state.NoteOfSpeech(item, e.speaker, e.at, until); ok && n.IsStated {
			out[n.ID] = i
		}
		until = e.at
	}

	return out
}

// withUnansweredLast moves each unanswered question behind the last answer of its sitting, so that no answer seems to be for it.
func withUnansweredLast(entries []Entry) (out []Entry) {
	lastAnswer := map[int]int{}
	for i, e := range entries {
		if e.Speech != nil && e.Speech.IsAnswer {
			lastAnswer[e.Sitting] = i
		}
	}

	var unanswered []Entry
	for i, e := range entries {
		if e.Question != nil && !e.Question.Answered && i < lastAnswer[e.Sitting] {
			unanswered = append(unanswered, e)
		} else {
			out = append(out, e)
			if i == lastAnswer[e.Sitting] {
				out = append(out, unanswered...)
				unanswered = nil
			}
		}
	}

	return out
}

// speechIndexAt returns the index of the last speech that had begun at the given time, or -1.
func speechIndexAt(history []itemEvent, at time.Time) int {
	i := sort.Search(len(history), func(i int) bool { return history[i].at.After(at) }) - 1
	for i >= 0 && history[i].speaker == "" {
		i--
	}
	return i
}

// question returns the question that the history entry e refers to, in its state at the end of e's sitting. It returns
// nil if the question had been withdrawn or moved by then.
func (b *meetingRecordBuilder) question(item meeting.ItemID, e itemEvent) *Question {
	state := b.state
	if e.sitting > 0 {
		state = b.sittings[e.sitting-1].atEnd
	}

	q, ok := state.Contents[item].Floor.Question(e.question)
	if !ok || !q.Stands() {
		return nil
	}

	return &Question{
		ID:           string(q.ID),
		Asker:        b.personAt(e.sitting, q.Asker),
		Addressee:    b.personAt(e.sitting, q.To),
		Text:         q.Text,
		AskedEarlier: e.askedEarlier,
		ArrivedEarly: e.arrivedEarly,
		ArrivedLate:  e.arrivedLate,
		Answered:     q.State != floor.Asked,
	}
}

// vote returns a vote, or nil if it has not been announced or cancelled yet.
func (b *meetingRecordBuilder) vote(item meeting.ItemID, e itemEvent, sittings []Sitting) *Vote {
	content := b.state.Contents[item]
	v, _ := content.FindVote(e.vote)
	if !v.WasAnnounced() && v.State != meeting.Cancelled {
		return nil
	}

	out := &Vote{Voting: b.withStatedTime(v), Matter: b.withStatedTimes(content.MatterOf(v))}
	if !v.WasAnnounced() || v.Plan.InAdvance || e.sitting == 0 {
		return out
	}

	people := b.sittings[e.sitting-1].people
	attended := map[meeting.PersonID]bool{}
	for _, a := range sittings[e.sitting-1].Attendees {
		attended[a.Person] = a.Attended
	}

	corrections := b.sittings[e.sitting-1].corrections
	out.CountsStandIns = len(v.Roll.StandIns) > 0
	if v.Sitting > 0 { // it was counted against the recorded attendance
		b.compareRollWithAttendance(out, item, v, people)
		return out
	}

	for _, who := range v.Roll.Present() {
		c := corrections[who]
		mayBeInManualTally := v.Cause == meeting.ClosedByManualTally && c.wasInRoom(v.Opened)
		tookPart := v.Voted.Has(who) || c.wasInRoom(v.Closed) || mayBeInManualTally
		if !attended[who] || (c.at.After(v.Closed) && !tookPart) {
			out.FoundAbsent = append(out.FoundAbsent, people[who])
		}
	}

	for _, who := range v.Roll.Absent {
		if c := corrections[who]; attended[who] && c.at.After(v.Closed) && c.couldVoteIn(v) && slices.Contains(v.Roll.Voters, who) {
			out.FoundPresent = append(out.FoundPresent, people[who])
		}
	}

	return out
}

// withStatedTimes applies withStatedTime to the rounds that decide a matter.
func (b *meetingRecordBuilder) withStatedTimes(m meeting.Matter) meeting.Matter {
	m.Deciding = slices.Clone(m.Deciding)
	for i, round := range m.Deciding {
		m.Deciding[i] = b.withStatedTime(round)
	}
	return m
}

// compareRollWithAttendance names those whom the recorded attendance no longer has as the count had them.
func (b *meetingRecordBuilder) compareRollWithAttendance(
	out *Vote,
	item meeting.ItemID,
	v meeting.Voting,
	people map[meeting.PersonID]Person,
) {
	date := meeting.VoteDated{Sitting: v.Sitting, At: v.Opened, IsTimeUnknown: v.IsTimeUnknown}
	counted := v.Roll.Present()
	present := b.state.RollForCount(item, v, date).Present()
	for _, who := range v.Roll.People() {
		switch wasCounted := slices.Contains(counted, who); {
		case wasCounted == slices.Contains(present, who):
		case wasCounted:
			out.FoundAbsent = append(out.FoundAbsent, people[who])
		default:
			out.FoundPresent = append(out.FoundPresent, people[who])
		}
	}
}

// withStatedTime returns a vote as documents state it. If its time is not known, it has the opening of its sitting, for the date.
func (b *meetingRecordBuilder) withStatedTime(v meeting.Voting) meeting.Voting {
	if !b.state.HasKnownTime(v) {
		v.Opened = b.state.Sittings[b.state.SittingOfVote(v)-1].Started
		v.Closed = v.Opened
		v.IsTimeUnknown = true
	}
	return v
}

// couldVoteIn reports whether the corrected attendance has the person in the room for a vote. Manual counts may be entered
// long after the vote, so the person must also have been there at its opening.
func (c attendanceCorrection) couldVoteIn(v meeting.Voting) bool {
	return c.wasInRoom(v.Closed) && (v.Cause != meeting.ClosedByManualTally || c.wasInRoom(v.Opened))
}

// position is the time by which entries are ordered. A vote in the room follows what was recorded while it was
// open, because its entry states the result.
func (e Entry) position() time.Time {
	if e.Vote != nil && !e.Vote.Plan.InAdvance && !e.Vote.IsTimeUnknown && e.Vote.Closed.After(e.At) {
		return e.Vote.Closed
	}
	return e.At
}
