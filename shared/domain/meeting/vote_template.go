package meeting

import (
	"slices"

	"phonghop/shared/domain/poll"
)

// Vote template names.
const (
	TemplateResolution           = "resolution" // resolution of the People's Committee
	TemplateMajorityOfPresent    = "present"    // requires more than half of those present
	TemplateTwoThirds            = "two_thirds" // two thirds of all members
	TemplatePersonnel            = "personnel"  // the committee's rule, by secret ballot
	TemplateVoteOfConfidence     = "confidence" // secret vote of confidence in several people
	TemplateElection             = "election"   // secret election from several candidates
	TemplateChoiceAmongProposals = "choice"     // choice among proposals
	TemplateStrawPoll            = "straw"      // non-binding
	TemplateWrittenOpinions      = "opinion"    // a question of a consultation
)

// VoteTemplates returns the default vote plans, which a committee may adapt. The caller must add the question to each
// plan. A vote on people or proposals also needs its options, and an election also needs MaxChoices and Seats.
func VoteTemplates() []VotePlan {
	rule := func(set string) poll.Rule {
		r, _ := poll.BuiltinRule(set)
		return r
	}

	approve := func(template string, mode poll.Mode, answers string, r poll.Rule) VotePlan {
		return VotePlan{
			Kind:           Adoption,
			Template:       template,
			Electors:       Members,
			AllowLate:      true,
			WaitForOffline: true,
			Poll: poll.Poll{
				Method:       poll.Approve,
				Mode:         mode,
				Options:      poll.StandardAnswers(answers, mode != poll.Secret),
				AllowChanges: mode != poll.Secret,
				Rule:         r,
			},
		}
	}

	handled := func(template string, kind VoteKind, method poll.Method, mode poll.Mode, r poll.Rule) VotePlan {
		return VotePlan{
			Kind:           kind,
			Template:       template,
			Electors:       Members,
			AllowLate:      true,
			WaitForOffline: true,
			Poll:           poll.Poll{Method: method, Mode: mode, AllowChanges: mode != poll.Secret, Rule: r},
		}
	}

	thirds := rule(poll.RuleSetCommittee)
	thirds.Set = poll.RuleSetCustom
	thirds.Need = poll.RequiredFraction{Num: 2, Den: 3}
	thirds.Tie = poll.TieUndecided
	elects := rule(poll.RuleSetCommittee)
	elects.Set = poll.RuleSetCustom
	elects.Plurality = true
	elects.Tie = poll.TieUndecided
	confidence := handled(TemplateVoteOfConfidence, Confidence, poll.Grade, poll.Secret, rule(poll.RuleSetConfidence))
	confidence.Poll.Grades = poll.ConfidenceGrades()
	opinion := approve(TemplateWrittenOpinions, poll.NamesShownAfterResult, poll.AnswerSetOpinion, rule(poll.RuleSetCommittee))
	opinion.InAdvance = true
	opinion.WaitForOffline = false // the deadline ends it even if voters are offline
	straw := approve(TemplateStrawPoll, poll.NamesShownAfterResult, poll.AnswerSetLaw, rule(poll.RuleSetStrawPoll))
	straw.Electors = Everybody
	straw.Kind = Procedural
	opinion.Kind = Procedural

	return []VotePlan{
		approve(TemplateResolution, poll.NamesShownLive, poll.AnswerSetLaw, rule(poll.RuleSetCommittee)),
		approve(TemplateMajorityOfPresent, poll.NamesShownLive, poll.AnswerSetLaw, rule(poll.RuleSetMajorityOfPresent)),
		approve(TemplateTwoThirds, poll.NamesShownLive, poll.AnswerSetLaw, thirds),
		approve(TemplatePersonnel, poll.Secret, poll.AnswerSetLaw, rule(poll.RuleSetCommittee)),
		confidence,
		handled(TemplateElection, Election, poll.ChooseMany, poll.Secret, elects),
		handled(TemplateChoiceAmongProposals, Adoption, poll.ChooseOne, poll.NamesShownLive, elects),
		straw,
		opinion,
	}
}

// VoteTemplate returns the template with the given name.
func VoteTemplate(name string) (VotePlan, bool) {
	all := VoteTemplates()
	i := slices.IndexFunc(all, func(p VotePlan) bool { return p.Template == name })
	if i < 0 {
		return VotePlan{}, false
	}
	return all[i], true
}
