package meeting

import (
	"slices"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// checkVoteFitsBody refuses a vote whose result would not be a decision of the meeting's body.
func (d *decision) checkVoteFitsBody(item ItemID, p VotePlan) error {
	s, room, rule := d.state, d.actor.Roster, roster.RuleID(p.Poll.Rule.Set)
	switch day := max(s.Day(d.now), org.DateOf(d.now)); {
	case s.Body == "":
	case room.VotingRules[rule].ID != "" && room.RulesFor(s.Body)[rule].ID == "":
		return newRefusal(RuleOfOtherBody, "rule")
	case p.Kind != Procedural && s.contradictsMembership(s.voteBase(item, p), room, day):
		return newRefusal(RollDiffersFromBody, "members")
	}
	return nil
}

// contradictsMembership compares a roll with the body's memberships on a day. Until the body has a member list, it accepts
// members of the meeting who have no membership at any time.
func (s State) contradictsMembership(roll poll.VoterRoll, room roster.State, day org.Date) bool {
	isCurrent, current := map[PersonID]bool{}, room.Org.MembersOn(s.Body, day)
	for _, m := range current {
		isCurrent[m.Person] = true
		if room.People[m.Person].ID != "" && (!s.People[m.Person].Member || m.Role == org.Chairman && roll.Chairman != m.Person) {
			return true
		}
	}
	isOutOfTerm := func(m org.Membership) bool { return s.People[m.Person].Member && !isCurrent[m.Person] }
	return slices.ContainsFunc(room.Org.Bodies[s.Body].Members, isOutOfTerm) ||
		hasMemberList(current) && slices.ContainsFunc(roll.Members, func(who PersonID) bool { return !isCurrent[who] }) ||
		slices.ContainsFunc(roll.Voters, func(who PersonID) bool { return !s.People[who].Member })
}

// hasMemberList reports whether more than the leaders are recorded. The first setup records only the Chairman.
func hasMemberList(members []org.Membership) bool {
	return slices.ContainsFunc(members, func(m org.Membership) bool { return m.Role == org.OrdinaryMember })
}

// hasVote reports whether a vote of any loaded item matches.
func (s State) hasVote(match func(Voting) bool) bool {
	return slices.ContainsFunc(s.Agenda, func(id ItemID) bool { return slices.ContainsFunc(s.Contents[id].Votes, match) })
}

// isBodyFixed reports whether the body has met or voted.
func (s State) isBodyFixed() bool {
	return len(s.Sittings) > 0 || s.hasVote(func(v Voting) bool { return v.isUnfinished() || v.WasAnnounced() })
}
