package agenda

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// councilKeys maps the translation keys that speak of members to those that speak of deputies.
var councilKeys = map[string]string{
	"vote.base.members": "vote.council.all", "vote.base.members_and_others": "vote.council.all_and_others",
	"vote.base.present": "vote.council.present", "vote.base.present_and_others": "vote.council.present_and_others",
	"vote.unit.members": "vote.council.unit", "vote.unit.present": "vote.council.unit_present",
	"vote.result.no_quorum": "vote.council.no_quorum",
}

// InTerms returns a phrase about a vote in the terms of the meeting, as its documents have it: a council has deputies.
func (c MeetingContext) InTerms(p poll.Phrase) poll.Phrase {
	if c.State.Address != meeting.Deputy {
		return p
	}

	p.Key = cmp.Or(councilKeys[p.Key], p.Key)
	p.Args = slices.Clone(p.Args)
	for i, arg := range p.Args {
		if inner, ok := arg.(poll.Phrase); ok {
			p.Args[i] = c.InTerms(inner)
		}
	}

	return p
}
