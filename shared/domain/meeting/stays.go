package meeting

import (
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/secretariat"
)

// action is something that a person did in a sitting and that proves their attendance.
type action struct {
	refusal  Code // for a correction that contradicts the action
	from, to time.Time
	// approximate is true if the action happened at an unknown moment of the period, rather than throughout it.
	approximate bool
	inRoom      bool // impossible by telephone
}

func (a action) isPossibleDuring(stay attendance.Stay) bool {
	switch {
	case a.inRoom && stay.As != attendance.Present:
		return false
	case a.approximate:
		return stay.Overlaps(a.from, a.to)
	}
	return stay.Covers(a.from, a.to)
}

func (x Sitting) includes(t time.Time) bool {
	return !t.Before(x.Started) && (x.Ended.IsZero() || !t.After(x.Ended))
}

// endOr returns the end of the sitting, or fallback while it is in progress.
func (x Sitting) endOr(fallback time.Time) time.Time {
	if x.Ended.IsZero() {
		return fallback
	}
	return x.Ended
}

// registerOf returns the attendance register of an existing sitting.
func (s State) registerOf(number int) attendance.Register {
	if x := s.Sittings[number-1]; !x.Ended.IsZero() {
		return x.Attendance
	}
	return s.Attendance
}

// SittingOfNote returns the 1-based number of the sitting that a note with the given time is about, or 0 if no sitting
// had begun. A note written outside the sittings is about the last sitting before it in which the item had a speech or
// a vote, or else about the last sitting before it.
func (s State) SittingOfNote(item ItemID, at time.Time) int {
	number := len(s.Sittings)
	for number > 0 && at.Before(s.Sittings[number-1].Started) {
		number--
	}
	if number == 0 || s.Sittings[number-1].includes(at) {
		return number
	}
	c := s.Contents[item]
	for i, x := range slices.Backward(s.Sittings[:number]) {
		debated := slices.ContainsFunc(c.Votes, func(v Voting) bool { return x.includes(v.Opened) })
		for _, speech := range c.Floor.History {
			debated = debated || x.includes(speech.From)
		}
		if debated {
			return i + 1
		}
	}
	return number
}

// speechOfNote returns the speech that a note about the sitting reports.
func speechOfNote(x Sitting, n secretariat.Note) action {
	if x.includes(n.At) {
		return action{refusal: PersonSpoke, from: n.At, to: n.At}
	}
	return action{refusal: PersonSpoke, from: x.Started, to: x.Ended, approximate: true}
}

// actionsIn returns what each person did in an existing sitting, as far as the loaded streams show.
func (s State) actionsIn(number int) map[PersonID][]action {
	x, out := s.Sittings[number-1], map[PersonID][]action{}
	add := func(who PersonID, code Code, at time.Time) {
		if who != "" && x.includes(at) {
			out[who] = append(out[who], action{refusal: code, from: at, to: at})
		}
	}
	turns := append([]time.Time{x.Started}, x.Handovers...)
	for i, who := range x.Presided[:min(len(x.Presided), len(turns))] {
		until := x.endOr(x.Started.AddDate(1, 0, 0)) // the current chair cannot have left yet
		if i+1 < len(turns) {
			until = turns[i+1]
		}
		out[who] = append(out[who], action{refusal: PersonPresided, from: turns[i], to: until, inRoom: true})
	}
	for _, v := range s.votesInSitting(x) {
		s.addVoters(out, v)
	}
	for _, item := range append([]ItemID{""}, s.Agenda...) {
		f := s.Contents[item].Floor
		add(f.Speech.Person, PersonSpoke, f.Speech.Since)
		for _, speech := range f.History {
			add(speech.Person, PersonSpoke, speech.From)
		}
		for _, q := range f.Questions {
			add(q.Asker, PersonSpoke, q.Since)
			add(q.To, PersonSpoke, q.AnsweredAt)
		}
		for _, v := range s.Contents[item].Votes {
			if v.Closed.IsZero() && !v.Plan.InAdvance { // still open, or cancelled while open
				for who := range v.Voted.All() {
					add(who, PersonVoted, v.Opened)
				}
			}
		}
		corrections := s.Secretariat[item].SpeakerCorrections()
		for _, n := range s.Secretariat[item].Notes {
			add(n.By, PersonTookNotes, n.At)
			if _, corrected := corrections[n.ID]; corrected && n.Speaker != "" && s.SittingOfNote(item, n.At) == number {
				out[n.Speaker] = append(out[n.Speaker], speechOfNote(x, n))
			}
		}
	}
	return out
}

// addVoters adds the people who took part in a closed vote. A manual tally does not record who voted, so everyone whom
// it counted as present took part.
func (s State) addVoters(actions map[PersonID][]action, v Voting) {
	voters := v.Voted.List()
	if v.Cause == ClosedByManualTally && v.HasResult() {
		voters = v.CountedAsPresent(s.People)
	}
	for _, who := range voters {
		a := action{refusal: PersonVoted, from: v.Opened, to: v.Opened, inRoom: true}
		if containsSorted(v.Roll.Absent, who) || containsSorted(v.Roll.Late, who) { // arrived during the vote
			a.to, a.approximate = v.Closed, true
		}
		actions[who] = append(actions[who], a)
	}
}

// CountedAsPresent returns the sorted IDs of the people whom the vote counted as present in person. people are the
// participants at the time of the vote.
func (v Voting) CountedAsPresent(people map[PersonID]Participant) []PersonID {
	skip := map[PersonID]bool{}
	for _, who := range v.Roll.Absent {
		skip[who] = true
	}
	if v.Plan.Poll.Rule.StandIns { // the roll gives a represented member the presence of the stand-in
		for _, p := range people {
			skip[p.StandInFor] = skip[p.StandInFor] || !v.Roll.MayVote(p.StandInFor)
		}
	}
	return slices.DeleteFunc(sortedPeople(slices.Concat(v.Roll.Members, v.Roll.Voters)), func(who PersonID) bool { return skip[who] })
}

// Stays returns each person's attendance at the sitting with the given 1-based number, which must exist. It combines
// the register, the guests' visits and the actions in the loaded streams. An unknown time of arrival is zero.
func (s State) Stays(number int) map[PersonID]attendance.Stay {
	x, register := s.Sittings[number-1], s.registerOf(number)
	entries, rollCalls := attendance.Register{}, map[attendance.PresenceChange]int{}
	for who, all := range register {
		entries[who] = slices.Clone(all)
		for _, e := range all {
			rollCalls[e]++
		}
	}
	for _, id := range s.Agenda {
		for who, all := range s.Items[id].Guests {
			if len(register[who]) == 0 {
				entries[who] = append(entries[who], slices.DeleteFunc(slices.Clone(all), func(e attendance.PresenceChange) bool { return !x.includes(e.At) })...)
			}
		}
	}
	for who, actions := range s.actionsIn(number) {
		for _, a := range actions {
			if !a.approximate || len(entries[who]) == 0 {
				entries[who] = append(entries[who], attendance.PresenceChange{As: acted, At: a.from})
			}
		}
	}
	isExact := func(e attendance.PresenceChange) bool {
		return e.Corrected || e.As != acted && rollCalls[e] < 2 && !e.At.Equal(x.Ended)
	}
	out := make(map[PersonID]attendance.Stay, len(entries))
	for who, all := range entries {
		slices.SortStableFunc(all, func(a, b attendance.PresenceChange) int { return a.At.Compare(b.At) })
		out[who] = stayOf(x, all, isExact)
	}
	return out
}

// acted marks an entry that stands for an action.
const acted attendance.Presence = "acted"

// stayOf converts a person's entries, oldest first, to periods of attendance.
func stayOf(x Sitting, entries []attendance.PresenceChange, isExact func(attendance.PresenceChange) bool) (out attendance.Stay) {
	here, hasActed := false, false
	for _, e := range entries {
		switch e.As {
		case attendance.Present, attendance.AttendsByPhone, acted:
			if !here && len(out.Spans) == 0 && !isExact(e) {
				out.Spans = []attendance.Span{{}}
			} else if !here {
				out.Spans = append(out.Spans, attendance.Span{From: e.At})
			}
			if out.As != attendance.Present && (e.As == attendance.AttendsByPhone || e.As == acted && out.As == attendance.AttendsByPhone) {
				out.As = attendance.AttendsByPhone
			} else {
				out.As = attendance.Present
			}
			here, hasActed = true, hasActed || e.As == acted
		case attendance.Left, attendance.Absent:
			// "Absent" cancels the earlier entries of a person who has not acted.
			switch {
			case !e.At.After(x.Started) || e.As == attendance.Absent && !hasActed:
				out = attendance.Stay{As: attendance.Absent}
			case e.At.Equal(x.Ended): // recorded afterwards, so the time is unknown
				continue
			case here:
				out.Spans[len(out.Spans)-1].To = e.At
			}
			here = false
		}
	}
	return out
}
