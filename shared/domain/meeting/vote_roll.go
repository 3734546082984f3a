package meeting

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/poll"
)

// This file implements rule [Q2] of the specification: the base of a vote is fixed at its opening, and the holders of
// its seats follow the roll call.

// VoteSeatChanged records, in the item's stream, who now holds a seat of an open vote. Holder is empty for nobody.
type VoteSeatChanged struct {
	Vote   VoteID   `json:"vote"`
	Seat   PersonID `json:"seat"`
	Holder PersonID `json:"holder,omitempty"`
}

// Kind implements Body.
func (VoteSeatChanged) Kind() string { return "vote.seat_changed" }

// MayVote reports whether the person holds a seat of an opened vote and may use it now. It does not check the vote's
// state, or whether the person has voted.
func (s State) MayVote(who PersonID, item ItemID, v Voting) bool {
	return s.WhyMayNotVote(who, item, v) == ""
}

// WhyMayNotVote returns why MayVote is false, or "". It returns NotPresent only if checking in would give the person a
// seat.
func (s State) WhyMayNotVote(who PersonID, item ItemID, v Voting) Code {
	seat := who
	if v.Plan.allowsStandIns() {
		seat = cmp.Or(s.People[who].StandInFor, who)
	}

	holder := v.Roll.Holder(seat)
	isHeldByOther := holder != who && holder != ""
	switch {
	case !s.MaySeeItem(who, item):
		return NotAllowed
	case recusalIndex(v.Roll.Recused, seat) >= 0:
		return Recused
	case !containsSorted(v.Roll.Voters, seat) || !v.Plan.isElector(s.People[seat]) || !s.mayHoldSeat(who, seat, item, v):
		return NotAllowed
	case isHeldByOther && (who != seat || v.Voted.Has(holder)):
		return SeatTaken
	case v.isClosedToLateArrival(seat):
		return ArrivedTooLate
	case holder != who || (!v.Plan.InAdvance && !s.IsPresent(who)):
		return NotPresent
	}

	return ""
}

// allowsStandIns is false for a written vote, because a stand-in's mandate is to attend.
func (p VotePlan) allowsStandIns() bool { return p.Poll.Rule.StandIns && !p.InAdvance }

// isElector reports whether the plan gives the participant a seat with a ballot.
func (p VotePlan) isElector(person Participant) bool {
	if person.Person == "" || person.HasRole(Projector) || person.StandInFor != "" {
		return false
	}

	switch p.Electors {
	case Members:
		return person.Member
	case Everybody:
		return !person.IsGuest()
	case NamedElectors:
		return containsSorted(p.Named, person.Person)
	}

	return false
}

func (v Voting) isClosedToLateArrival(seat PersonID) bool {
	return !v.Plan.AllowLate && containsSorted(v.AbsentAtOpening, seat)
}

// CurrentVoterRoll returns the roll that the vote would have if it opened now.
func (s State) CurrentVoterRoll(item ItemID, p VotePlan) poll.VoterRoll {
	return s.withCurrentHolders(item, Voting{Plan: p, Roll: s.voteBase(item, p)})
}

// voteBase returns the part of CurrentVoterRoll that does not depend on attendance.
func (s State) voteBase(item ItemID, p VotePlan) poll.VoterRoll {
	r := poll.VoterRoll{Members: []PersonID{}, Voters: []PersonID{}, InWriting: p.InAdvance}
	recusals := s.RecusalsFor(item, p)
	standIns := s.standInsBySeat(p)
	seesItem := func(who PersonID) bool { return s.MaySeeItem(who, item) }
	for _, id := range slices.Sorted(maps.Keys(s.People)) {
		person := s.People[id]
		if at := recusalIndex(recusals, id); at >= 0 && (person.Member || p.isElector(person)) {
			r.Recused = append(r.Recused, recusals[at])
			person.Member = person.Member && !p.Poll.Rule.RecusedLeaveBase
		} else if p.isElector(person) && (seesItem(id) || slices.ContainsFunc(standIns[id], seesItem)) {
			r.Voters = append(r.Voters, id)
		}

		if person.Member {
			r.Members = append(r.Members, id)
		}
		if person.Chairman {
			r.Chairman = id
		}
	}

	return r
}

// standInsBySeat returns each member's stand-ins, sorted, if the plan lets them vote.
func (s State) standInsBySeat(p VotePlan) map[PersonID][]PersonID {
	if !p.allowsStandIns() {
		return nil
	}

	out := map[PersonID][]PersonID{}
	for id, person := range s.People {
		if seat := person.StandInFor; s.People[seat].Member {
			out[seat] = sortedPeople(append(out[seat], id))
		}
	}

	return out
}

// mayHoldSeat reports whether a seat's owner or stand-in could hold it when present. Nobody votes for two seats.
func (s State) mayHoldSeat(who, seat PersonID, item ItemID, v Voting) bool {
	if containsSorted(v.Roll.Voters, seat) && !s.MaySeeItem(who, item) {
		return false
	}
	if who == seat {
		return true
	}

	hasOwnSeat := containsSorted(v.Roll.Members, who) || containsSorted(v.Roll.Voters, who)
	votedForOtherSeat := v.Voted.Has(who) && v.Roll.StandIns[seat] != who
	if !s.People[seat].Member || hasOwnSeat || votedForOtherSeat {
		return false
	}

	return recusalIndex(s.RecusalsFor(item, v.Plan), who) < 0
}

// withCurrentHolders returns the vote's roll with the holders that the roll call gives now. A seat stays with the
// person who has voted for it. Otherwise its owner comes before the stand-ins.
func (s State) withCurrentHolders(item ItemID, v Voting) poll.VoterRoll {
	r := v.Roll
	standIns := s.standInsBySeat(v.Plan)
	if v.Plan.InAdvance {
		return r
	}

	r.Absent = nil
	for _, seat := range r.Seats() {
		holder := v.Roll.Holder(seat)
		if !v.Voted.Has(holder) && !v.isClosedToLateArrival(seat) {
			holder = ""
			for _, who := range append([]PersonID{seat}, standIns[seat]...) {
				if holder == "" && s.IsPresent(who) && s.mayHoldSeat(who, seat, item, v) {
					holder = who
				}
			}
		}

		if present := cmp.Or(holder, seat); present != r.Holder(seat) {
			r = r.WithHolder(seat, present)
		}
		if holder == "" {
			r.Absent = append(r.Absent, seat)
		}
	}

	return r
}

func mayAffectVoterRoll(e Event) bool {
	switch e.Body.(type) {
	case ParticipantSet, ParticipantRemoved, Described, AudienceSet, ItemChanged, ItemMoved,
		PresenceRecorded, GuestPresenceSet, AttendanceCorrected:
		return true
	}
	return false
}

// updateRollOfOpenVote refuses a command whose events would change the base of the vote that is open in the room, and
// otherwise records the seats that change hands. The server's commands and TakeOver keep a meeting manageable, so they
// are never refused; the base then stays as it is.
func (d *decision) updateRollOfOpenVote(c Command) error {
	item := d.state.Current
	v, isOpen := d.state.Contents[item].ActiveVote()
	if !isOpen || v.Plan.InAdvance || !slices.ContainsFunc(d.events, mayAffectVoterRoll) {
		return nil
	}

	after := d.stateAfterEvents()
	if !rulesOf(c).ignoresVoteBase && !after.voteBase(item, v.Plan).HasSameBase(d.state.voteBase(item, v.Plan)) {
		return newRefusal(VoteIsOpen, c.Kind())
	}

	roll := after.withCurrentHolders(item, v)
	for _, seat := range roll.Seats() {
		if holder := roll.Holder(seat); holder != v.Roll.Holder(seat) {
			d.emit(item, VoteSeatChanged{Vote: v.ID, Seat: seat, Holder: holder})
		}
	}

	return nil
}

func containsSorted(sorted []PersonID, who PersonID) bool {
	_, ok := slices.BinarySearch(sorted, who)
	return ok
}
