package meeting

import "phonghop/shared/domain/poll"

// CountsSilenceAsConsent reports whether voters who have not answered by the deadline count as in favour. That needs a
// named, written vote for or against, under a rule that says so.
func (p VotePlan) CountsSilenceAsConsent() bool {
	return p.InAdvance && p.Poll.Rule.SilenceIsConsent && p.Poll.Method == poll.Approve && p.Poll.Mode != poll.Secret
}

// DescribeRequiredVotes is like poll.Poll.DescribeRequiredVotes, but also warns if silence will count as consent.
func (p VotePlan) DescribeRequiredVotes(roll poll.VoterRoll) poll.Phrase {
	needs := p.Poll.DescribeRequiredVotes(roll)
	if seats := p.DescribeSeats(); !seats.Empty() {
		needs = poll.Phrase{Key: "vote.seats.needs", Args: []any{seats, needs}}
	}
	if !p.CountsSilenceAsConsent() || (p.Until.IsZero() && p.Seconds == 0) {
		return needs
	}
	return poll.Phrase{Key: "vote.silence.needs", Args: []any{needs, poll.Phrase{Key: "vote.silence.warning"}}}
}

// silentConsent returns the sorted voters whose silence counts as consent if the vote closes now. A person who can no
// longer answer does not consent.
func (d *decision) silentConsent(item ItemID, v Voting) (out []PersonID) {
	if !v.Plan.CountsSilenceAsConsent() || !d.isPastDeadline(v) {
		return nil
	}

	for _, who := range v.PendingVoters() {
		if d.state.MayVote(who, item, v) && !d.isOutOfTerm(who) {
			out = append(out, who)
		}
	}

	return out
}
