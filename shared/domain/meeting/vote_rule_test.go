package meeting_test

import (
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

func TestVoteOpensUnderCurrentRule(t *testing.T) { // [T5]
	type rules = map[roster.RuleID]roster.Rule
	general := roster.Rule{
		ID:      "general",
		Version: 1,
		Name:    "Quy chế",
		Source:  "12/2026/QĐ-UBND",
		Base:    roster.VoteBaseAllMembers,
		Need:    roster.Fraction{Num: 1, Den: 2, More: true},
	}

	amended, special := general, general
	amended.Version = 2
	special.ID = "special"
	special.Date = "2026-10-01"
	special.Need = roster.Fraction{Num: 2, Den: 3}

	builtin, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	present, _ := poll.BuiltinRule(poll.RuleSetMajorityOfPresent)
	for name, c := range map[string]struct {
		chosen, want           poll.Rule
		whenPrepared, whenOpen rules
	}{
		"no rules":       {builtin, builtin, nil, nil},
		"entered later":  {builtin, poll.RuleFromRoster(general), nil, rules{"general": general}},
		"several":        {builtin, poll.RuleFromRoster(general), nil, rules{"general": general, "special": special}},
		"default chosen": {builtin, builtin, rules{"special": special}, rules{"special": special}},
		"other majority": {present, present, nil, rules{"general": general}},
		"amended": {
			poll.RuleFromRoster(general),
			poll.RuleFromRoster(amended),
			rules{"general": general},
			rules{"general": amended},
		},
		"removed": {poll.RuleFromRoster(general), poll.RuleFromRoster(general), rules{"general": general}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := newOpenMeeting(t).state
			do := func(current rules, command meeting.Command) {
				events, err := meeting.Decide(
					s,
					meeting.Actor{Person: chair, Roster: roster.State{VotingRules: current}},
					command,
					meetingStartTime,
				)
				if err != nil {
					t.Fatal(err)
				}

				for _, e := range events {
					s = meeting.Apply(s, e)
				}
			}

			plan := newVotePlan(poll.NamesShownLive)
			plan.Poll.Rule = c.chosen
			do(c.whenPrepared, meeting.PrepareVote{Item: "alpha", Vote: "new", Plan: plan})
			do(c.whenOpen, meeting.OpenVote{Item: "alpha", Vote: "new"})
			v, _ := s.Contents["alpha"].FindVote("new")
			newer := amended
			newer.Version++
			if got := v.WithCurrentRule(roster.State{VotingRules: rules{"general": newer}}, "").Plan.Poll.Rule; !got.Equal(c.want) {
				t.Errorf("rule %+v, want %+v", got, c.want)
			}
		})
	}
}
