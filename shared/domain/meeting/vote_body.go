package meeting

import (
	"slices"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// checkVoteFitsBody refuses a vote whose result would not be a decision of the meeting's body.
func (d *decision) checkVoteFitsBody(item ItemID, p VotePlan) error {
	s := d.state
	if s.Body == "" {
		return nil
	}

	room := d.actor.Roster
	day := max(s.Day(d.now), org.DateOf(d.now))
	if len(s.Sittings) > 0 && !p.InAdvance {
		day = org.DateOf(d.now) // for a count that is entered afterwards, now is its time
	}
	switch {
	case isRuleOfOtherBody(p.Poll.Rule, room, s.Body):
		return newRefusal(RuleOfOtherBody, "rule")
	case p.Kind != Procedural && s.contradictsMembership(s.voteBase(item, p), room, day):
		return newRefusal(RollDiffersFromBody, "members")
	}

	return nil
}

// contradictsMembership compares a roll with the body's memberships on a day. Until the body has a member list, it accepts
// members of the meeting who have no membership at any time.
func (s State) contradictsMembership(roll poll.VoterRoll, room roster.State, day org.Date) bool {
	isCurrent := map[PersonID]bool{}
	current := room.MembersOn(s.Body, day)
	for _, m := range current {
		isCurrent[m.Person] = true
		lacksChairmanship := m.Role == org.Chairman && roll.Chairman != m.Person
		if room.People[m.Person].ID != "" && (!s.People[m.Person].Member || lacksChairmanship) {
			return true
		}
	}

	if slices.ContainsFunc(roll.Members, func(who PersonID) bool { return s.IsOutOfTerm(who, room, day) }) {
		return true
	}
	if org.HasMemberList(current) && slices.ContainsFunc(roll.Members, func(who PersonID) bool { return !isCurrent[who] }) {
		return true
	}

	return slices.ContainsFunc(roll.Voters, func(who PersonID) bool { return !s.People[who].Member })
}

// hasVote reports whether a vote of any loaded item matches.
func (s State) hasVote(match func(Voting) bool) bool {
	return slices.ContainsFunc(s.Agenda, func(id ItemID) bool { return slices.ContainsFunc(s.Contents[id].Votes, match) })
}

// isBodyFixed reports whether the body has voted. A procedural vote of a meeting decides nothing in the body's name.
func (s State) isBodyFixed() bool {
	return s.hasVote(func(v Voting) bool {
		decidesForBody := v.Plan.Kind != Procedural || s.Purpose != ForMeeting
		return decidesForBody && (v.isUnfinished() || v.WasAnnounced())
	})
}

// BodyDoubt is a reason why a vote may not be the decision of a standing body. "" means that there is none.
type BodyDoubt string

// The doubts about a vote that has not been opened.
const (
	NoBody BodyDoubt = "no_body"
	// NoMemberList means that the body has only its leaders on record, so nothing checks that its members are the voters.
	NoMemberList BodyDoubt = "no_member_list"
)

// BodyDoubt returns the doubt about every decision that the meeting would take on a day.
func (s State) BodyDoubt(room roster.State, day org.Date) BodyDoubt {
	switch {
	case s.Body == "" && room.Org.HasBodies():
		return NoBody
	case s.Body != "" && !org.HasMemberList(room.Org.MembersOn(s.Body, day)):
		return NoMemberList
	}
	return ""
}

// IsDecision is false for a meeting's procedural vote and for a straw poll, which claim no authority of a body. The questions of
// a consultation have the kind Procedural, but do decide.
func (s State) IsDecision(p VotePlan) bool {
	if s.Purpose == ForOpinions {
		return p.Poll.Rule.IsBinding()
	}
	return p.Kind != Procedural && p.Poll.Rule.Set != poll.RuleSetStrawPoll
}

// DecidesWithoutBody reports whether the vote is meant as a decision, although no standing body takes it. Apply
// Voting.WithCurrentRule first.
func (p VotePlan) DecidesWithoutBody() bool { return p.Poll.Rule.WithoutBody && p.Kind != Procedural }

// BodyOfResolution returns the body whose vote a resolution states, or "" if no body voted (SPEC [O20]). That is the meeting's
// body. Release 0.1.0 did not warn of a missing one, so for its votes a body also counts that had exactly these members and
// this rule.
func (s State) BodyOfResolution(ref OfficialRef, room roster.State) org.BodyID {
	if s.Body != "" {
		return s.Body
	}

	item, id, _ := ref.Vote()
	vote, _ := s.Contents[item].FindVote(id)

	deciding := s.Contents[item].MatterOf(vote).Deciding
	var matches []org.BodyID
	for _, body := range room.Org.SortedBodies() {
		differs := func(v Voting) bool { return !v.wasHeldAsBy(body.ID, room) }
		if len(deciding) > 0 && !slices.ContainsFunc(deciding, differs) {
			matches = append(matches, body.ID)
		}
	}

	if len(matches) != 1 {
		return ""
	}

	return matches[0]
}

// wasHeldAsBy reports whether an announced vote had the seats and the rule that it would have had in a meeting of the body.
func (v Voting) wasHeldAsBy(body org.BodyID, room roster.State) bool {
	rule := v.Plan.Poll.Rule
	return !rule.WithoutBody && v.HadSeatsOf(body, room) &&
		!isRuleOfOtherBody(rule, room, body) && v.withRuleOfBody(room, body).Plan.Poll.Rule.Equal(rule)
}

// HadSeatsOf reports whether the seats of an opened vote, with the recused ones, are exactly the members that the body has on
// record for the day of the opening. It is false if only the body's leaders are on record.
func (v Voting) HadSeatsOf(body org.BodyID, room roster.State) bool {
	seats := v.Roll.Seats()
	for _, r := range v.Roll.Recused {
		seats = append(seats, r.Person)
	}

	var members []PersonID
	recorded := room.Org.MembersOn(body, org.DateOf(v.Opened))
	for _, m := range recorded {
		// Removing an account does not end its memberships, and has no date.
		if !room.RemovedPersonIDs[m.Person] || slices.Contains(seats, m.Person) {
			members = append(members, m.Person)
		}
	}

	return org.HasMemberList(recorded) && slices.Equal(sortedPeople(seats), sortedPeople(members))
}

func isRuleOfOtherBody(rule poll.Rule, room roster.State, body org.BodyID) bool {
	id := roster.RuleID(rule.Set)
	return room.VotingRules[id].ID != "" && room.RulesFor(body)[id].ID == ""
}
