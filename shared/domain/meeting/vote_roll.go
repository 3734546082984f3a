package meeting

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/poll"
)

// MayVote reports whether the person may vote now, either as a listed voter or as a late arrival.
func (s State) MayVote(who PersonID, item ItemID, v Voting) bool {
	if !s.MaySeeItem(who, item) {
		return false
	}
	return v.Roll.MayVote(who) || v.Plan.AllowLate && s.isEligibleVoter(who, v.Plan, s.representedMembers(v.Plan)) && !s.isSharedVotingRightUsed(who, v)
}

// isEligibleVoter reports whether the vote plan lets the person vote. If the plan's rule lets stand-ins (substitutes)
// vote, a stand-in votes in place of the member they represent, and that member may not vote.
func (s State) isEligibleVoter(who PersonID, p VotePlan, represented map[PersonID]bool) bool {
	person, ok := s.People[who]
	if !ok || person.HasRole(Projector) || represented[who] {
		return false
	}
	if person.StandInFor != "" {
		if !p.Poll.Rule.StandIns || !represented[person.StandInFor] {
			return false
		}
		who = person.StandInFor
		person = s.People[who]
	}
	switch p.Electors {
	case Members:
		return person.Member
	case Everybody:
		return !person.IsGuest()
	case NamedElectors:
		return containsSorted(p.Named, who)
	}
	return false
}

// representedMembers returns the set of members who do not vote themselves, because a stand-in (substitute) votes in
// their place.
func (s State) representedMembers(p VotePlan) map[PersonID]bool {
	if !p.Poll.Rule.StandIns {
		return nil
	}
	out := map[PersonID]bool{}
	for _, person := range s.People {
		if s.People[person.StandInFor].Member {
			out[person.StandInFor] = true
		}
	}
	return out
}

// isSharedVotingRightUsed reports whether another voter already uses the voting right of a person who arrives late. A
// member and all of that member's stand-ins (substitutes) share one voting right. The check prevents double voting
// when the stand-in changes during a vote.
func (s State) isSharedVotingRightUsed(who PersonID, v Voting) bool {
	if !v.Plan.Poll.Rule.StandIns {
		return false
	}
	place := s.representedMemberOrSelf(who)
	return containsSorted(v.Roll.Members, who) || containsSorted(v.Roll.Members, place) ||
		slices.ContainsFunc(v.Roll.Late, func(other PersonID) bool { return other != who && s.representedMemberOrSelf(other) == place })
}

// representedMemberOrSelf returns the member that a stand-in represents. For anyone else it returns who unchanged.
func (s State) representedMemberOrSelf(who PersonID) PersonID {
	return cmp.Or(s.People[who].StandInFor, who)
}

// CurrentVoterRoll returns the voter roll that the vote would have if it opened now with everyone present.
func (s State) CurrentVoterRoll(item ItemID, p VotePlan) poll.VoterRoll {
	return s.buildVoterRoll(item, p, nil)
}

// VoterRollWithAbsent is like CurrentVoterRoll, but counts the given people as absent.
func (s State) VoterRollWithAbsent(item ItemID, p VotePlan, absent []PersonID) poll.VoterRoll {
	return s.buildVoterRoll(item, p, absent)
}

// buildVoterRoll returns the voter roll for a vote. If a stand-in votes for a member, the member counts as present
// when the stand-in is present.
func (s State) buildVoterRoll(item ItemID, p VotePlan, absent []PersonID) poll.VoterRoll {
	r := poll.VoterRoll{Members: []PersonID{}, Voters: []PersonID{}}
	represented := s.representedMembers(p)
	away := map[PersonID]bool{}
	for _, id := range absent {
		away[id] = true
	}
	seated := map[PersonID]PersonID{} // only one stand-in per member votes
	for _, id := range slices.Sorted(maps.Keys(s.People)) {
		member := s.People[id].StandInFor
		if _, taken := seated[member]; represented[member] && !taken {
			seated[member], away[member] = id, away[id]
		}
	}
	for _, id := range slices.Sorted(maps.Keys(s.People)) {
		person := s.People[id]
		if person.Member {
			r.Members = append(r.Members, id)
		}
		votes := s.isEligibleVoter(id, p, represented) && s.MaySeeItem(id, item)
		votes = votes && (person.StandInFor == "" || seated[person.StandInFor] == id)
		if votes {
			r.Voters = append(r.Voters, id)
		}
		if (votes || person.Member) && away[id] {
			r.Absent = append(r.Absent, id)
		}
		if person.Chairman {
			r.Chairman = id
		}
	}
	return r
}

func containsSorted(sorted []PersonID, who PersonID) bool {
	_, ok := slices.BinarySearch(sorted, who)
	return ok
}

// insertSorted returns the sorted list with who added, unless it is already there.
func insertSorted(sorted []PersonID, who PersonID) []PersonID {
	at, ok := slices.BinarySearch(sorted, who)
	if ok {
		return sorted
	}
	return slices.Insert(slices.Clone(sorted), at, who)
}
