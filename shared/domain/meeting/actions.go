package meeting

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/secretariat"
)

// action is something that a person did in a sitting. It never counts as a check-in.
type action struct {
	refusal  Code // for a command that contradicts the action
	from, to time.Time
	// provesPresence is true if no correction may contradict the action. Other contradictions are listed by State.Review.
	provesPresence bool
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

// SittingOfNote returns the 1-based number of the sitting that a note with the given time is about, or 0 if there is no
// sitting. A note written outside the sittings is about the last sitting before it in which the item had a speech or
// a vote, or else about the last sitting before it, or else about the first.
func (s State) SittingOfNote(item ItemID, at time.Time) int {
	number := len(s.Sittings)
	for number > 1 && at.Before(s.Sittings[number-1].Started) {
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
	if x.includes(n.At) && !n.IsTimeUnknown {
		return action{refusal: PersonSpoke, from: n.At, to: n.At}
	}
	return action{refusal: PersonSpoke, from: x.Started, to: x.endOr(x.Started.AddDate(1, 0, 0)), approximate: true}
}

// actionsIn returns what each person did in an existing sitting, as far as the loaded streams show.
func (s State) actionsIn(number int) map[PersonID][]action {
	x := s.Sittings[number-1]
	out := map[PersonID][]action{}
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
		out[who] = append(out[who], action{refusal: PersonPresided, from: turns[i], to: until, inRoom: true, provesPresence: true})
	}

	for _, item := range append([]ItemID{""}, s.Agenda...) {
		for _, speech := range s.ProposedSpeeches(item) {
			add(speech.Person, PersonSpoke, speech.From)
		}

		for _, q := range s.Contents[item].Floor.Questions {
			if !q.AskedEarlier && !q.Entered && !q.Late && q.State != floor.Withdrawn {
				add(q.Asker, PersonSpoke, q.Since)
			}
			add(q.To, PersonSpoke, q.AnsweredAt)
		}

		for _, v := range s.Contents[item].Votes {
			if s.SittingOfVote(v) == number {
				addVoters(out, v, s.isRollFinal(item, v), s.RollCall(number))
			}
		}

		for _, n := range s.Secretariat[item].Notes {
			if !n.IsTimeUnknown {
				add(n.By, PersonTookNotes, n.At)
			}
			if n.Speaker != "" && s.SittingOfNote(item, n.At) == number {
				out[n.Speaker] = append(out[n.Speaker], speechOfNote(x, n))
			}
		}
	}

	return out
}

// isRollFinal reports whether a manual tally settles who was present. Until the announcement, a wrong roll call can be
// corrected unless the counts include everybody.
func (s State) isRollFinal(item ItemID, v Voting) bool {
	sealed := s.Sealed[item].Votes[v.ID]
	countsIncludeEverybody := sealed.Counted && sealed.Result.NotVoted == 0
	return v.State == Announced || (v.State == Tallied && countsIncludeEverybody)
}

// addVoters adds the people who took part in a vote. A manual tally does not record who voted, so everyone whom it
// counted as present took part if isRollFinal. The state does not keep when a ballot was cast, so the action lasts as long as the
// voter was present while the vote was open.
func addVoters(actions map[PersonID][]action, v Voting, isRollFinal bool, register attendance.Register) {
	if v.Cause == ClosedByManualTally && isRollFinal {
		for _, who := range v.Roll.Present() {
			actions[who] = append(actions[who], action{
				refusal:     PersonVoted,
				from:        v.Opened,
				to:          v.Closed,
				approximate: v.Closed.After(v.Opened),
				inRoom:      true,
			})
		}
	}

	whole := action{
		refusal: PersonVoted,
		from:    v.Opened,
		to:      cmp.Or(v.Closed, v.CancelledAt, v.Opened.Add(MaxVoteDuration)),
		inRoom:  true,
	}

	for who := range v.Voted.All() {
		whole.provesPresence = !v.Entered.Has(who)
		actions[who] = append(actions[who], whole.whilePresent(register[who])...)
	}
}

// whilePresent returns the parts of the action during which the entries have the person in the room. If there are none,
// as for a guest of one item, the action happened at an unknown moment.
func (a action) whilePresent(entries []attendance.PresenceChange) (out []action) {
	for i, e := range entries {
		part := a
		if e.At.After(a.from) {
			part.from = e.At
		}
		if i+1 < len(entries) && !entries[i+1].At.After(a.to) {
			part.to = entries[i+1].At.Add(-time.Nanosecond)
		}
		if e.As == attendance.Present && !part.to.Before(part.from) {
			out = append(out, part)
		}
	}

	if len(out) == 0 {
		a.approximate = true
		return []action{a}
	}

	return out
}
