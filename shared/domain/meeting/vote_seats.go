package meeting

import "phonghop/shared/domain/poll"

// DescribeSeats says how many of its candidates an election chooses. It is empty for any other vote.
func (p VotePlan) DescribeSeats() poll.Phrase {
	if p.Kind != Election || p.Poll.Method != poll.ChooseMany {
		return poll.Phrase{}
	}
	return poll.Phrase{Key: "vote.seats.count", Args: []any{max(1, p.Poll.Rule.Seats), len(p.Poll.Options)}}
}
