package votes

import (
	"cmp"
	"slices"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Template is a preset for a vote. Its translation key is "vote.template." + name.
type Template string

// Templates lists the available templates in display order.
func Templates() []Template {
	return []Template{
		meeting.TemplateResolution,
		meeting.TemplateMajorityOfPresent,
		meeting.TemplateTwoThirds,
		meeting.TemplatePersonnel,
		meeting.TemplateVoteOfConfidence,
		meeting.TemplateElection,
		meeting.TemplateChoiceAmongProposals,
		meeting.TemplateStrawPoll,
	}
}

// IsAboutPeople reports whether the options on this template's ballot are people, such as the candidates in an
// election.
func (t Template) IsAboutPeople() bool {
	return t == meeting.TemplateVoteOfConfidence || t == meeting.TemplateElection
}

// NeedsOptions reports whether the template requires a list of options.
func (t Template) NeedsOptions() bool {
	return t.IsAboutPeople() || t == meeting.TemplateChoiceAmongProposals
}

// IsElection reports whether the template fills a number of seats.
func (t Template) IsElection() bool { return t == meeting.TemplateElection }

// Threshold describes the majority that the template requires, independent of the number of voters.
func (t Template) Threshold() poll.Phrase {
	p, _ := meeting.VoteTemplate(string(t))
	return p.Poll.DescribeRequiredVotes(poll.VoterRoll{})
}

// DefaultMode returns the template's default voting mode.
func (t Template) DefaultMode() poll.Mode {
	p, _ := meeting.VoteTemplate(string(t))
	return p.Poll.Mode
}

// VoteForm holds the editable fields of a vote.
type VoteForm struct {
	Question string
	Template Template
	// Kind is one of Template.Kinds, or "" for the kind that the template presets.
	Kind meeting.VoteKind
	Mode poll.Mode
	// IsManual selects a show of hands or paper ballots.
	IsManual bool
	// Options lists the candidates or proposals, if the template needs them.
	Options []string
	// Seats is the number of seats to fill in an election.
	Seats int
	// TimeLimitSeconds is the time limit; 0 means that the vote is closed manually.
	TimeLimitSeconds int
	// Document and Page identify the document page that the vote is about. Document is "" if the vote is not about a
	// document.
	Document meeting.DocumentID
	Page     int
	// Rule is the committee rule to apply, or "" for the template's rule.
	Rule roster.RuleID
	// SavedRule is the copy of the voting rule that was stored when the vote was prepared. The copy is used if the rule
	// has since been deleted from the room.
	SavedRule poll.Rule
	// Settings holds the advanced settings; nil means the template's defaults.
	Settings *VoteSettings
	// Replaces names the existing vote as it was when the form was read.
	Replaces text.Digest `json:"-"`
}

// PrepareVote creates or edits a vote on an agenda item. If the vote ID is "", it creates a new vote. An existing vote
// can be edited only before its question is shown to the participants.
func (svc *Service) PrepareVote(meetingID string, item meeting.ItemID, vote meeting.VoteID, f VoteForm) error {
	plan, ok := f.buildPlan()
	if ok && f.Rule != "" && f.Template.AllowsCustomRule() {
		plan, ok = withRule(plan, f.Rule, svc.device.SessionView().Roster.VotingRules, f.SavedRule)
	}
	if !ok {
		return device.NewError(protocol.CodeInvalid)
	}
	if vote == "" {
		vote = meeting.VoteID(uuid.NewString())
	}
	if d, ok := svc.device.SessionView().Meetings[meetingID].Contents[item].Document(plan.About.Document); ok && plan.About.Page > 0 {
		plan.About.Version = d.LatestVersion().Number // page numbers are specific to a version
	}

	return svc.device.Submit(meetingID, meeting.PrepareVote{Item: item, Vote: vote, Plan: plan, Replaces: f.Replaces})
}

// VoteForm returns the form of an existing vote.
func (svc *Service) VoteForm(ref agenda.VoteRef) (f VoteForm, ok bool) {
	mc := svc.currentContext(ref.Meeting)
	v, ok := mc.findVote(ref)
	if !ok {
		return f, false
	}

	p := v.Plan.Poll
	about := svc.agenda.PositionInVersionAt(ref.Meeting, agenda.Position{Item: ref.Item, Place: v.Plan.About}, time.Time{})

	d, _ := mc.State.Contents[ref.Item].Document(about.Place.Document)
	if about.Place.Version > 0 && about.Place.Version < d.LatestVersion().Number {
		about.Place.Page = 0 // the page has no match in the latest version
	}

	f = VoteForm{
		Question:         v.Plan.Question,
		Template:         Template(v.Plan.Template),
		Mode:             p.Mode,
		Seats:            p.MaxChoices,
		TimeLimitSeconds: v.Plan.Seconds,
		Kind:             v.Plan.Kind,
		IsManual:         v.Plan.Manual,
		Document:         about.Place.Document,
		Page:             about.Place.Page,
		Replaces:         meeting.DigestOfVote(v.Plan),
	}
	if f.Template.NeedsOptions() {
		for _, o := range p.Options {
			f.Options = append(f.Options, o.Label)
		}
	}

	if p.Rule.Version > 0 {
		f.Rule = roster.RuleID(p.Rule.Set)
		f.SavedRule = p.Rule
	}

	choices := settingsOf(v.Plan)
	f.Settings = &choices
	return f, true
}

// buildPlan builds a vote plan from the form and its template.
func (f VoteForm) buildPlan() (meeting.VotePlan, bool) {
	p, ok := meeting.VoteTemplate(string(f.Template))
	if !ok || !slices.Contains(Templates(), f.Template) {
		return p, false
	}

	p.Question = f.Question
	p.Kind = cmp.Or(f.Kind, p.Kind)
	p.Seconds = f.TimeLimitSeconds

	if f.Document != "" {
		p.About = meeting.PageRef{Document: f.Document, Page: f.Page}
	}
	if f.Template.NeedsOptions() {
		p.Poll.Options = f.options()
	}

	if f.Template.IsElection() {
		p.Poll.MaxChoices = max(1, f.Seats)
		p.Poll.Rule.Seats = max(1, f.Seats)
	}

	p.Poll.Mode = f.Mode
	p.Manual = f.IsManual
	if p.Manual {
		p.Seconds = 0
	}

	choices := f.Template.DefaultSettings(p.Poll.Mode)
	if f.Settings != nil {
		choices = *f.Settings
	}

	choices.applyToPlan(&p)
	return p, true
}

func (f VoteForm) options() []poll.Option {
	out := make([]poll.Option, len(f.Options))
	for i, words := range f.Options {
		out[i] = poll.Option{Label: words}
	}
	return out
}

// AllowsCustomRule reports whether a committee rule can be chosen. Straw polls and confidence votes have fixed rules.
func (t Template) AllowsCustomRule() bool {
	return t != meeting.TemplateStrawPoll && t != meeting.TemplateVoteOfConfidence
}

// NamesMajority reports whether the template is chosen for the majority that it requires.
func (t Template) NamesMajority() bool {
	return t == meeting.TemplateTwoThirds || t == meeting.TemplateMajorityOfPresent
}

// FitsRule reports whether a committee rule can replace the template's own without contradicting the template's name.
func (t Template) FitsRule(r roster.Rule) bool {
	p, _ := meeting.VoteTemplate(string(t))
	own := poll.RuleFromRoster(r)
	return !t.NamesMajority() || (own.Base == p.Poll.Rule.Base && own.Need == p.Poll.Rule.Need)
}

// RuleCitation returns the citation of the voting rule that the template uses. The citation is empty if the vote is not
// binding.
func (t Template) RuleCitation() poll.Phrase {
	p, _ := meeting.VoteTemplate(string(t))
	if !p.Poll.Rule.IsBinding() {
		return poll.Phrase{}
	}
	return p.Poll.Rule.SourceWithStatus()
}

// withRule applies the committee's voting rule with the given ID to a vote plan. If that rule was deleted from the
// room, it uses savedRule instead. ok is false if neither the room's rules nor savedRule has the ID.
func withRule(
	p meeting.VotePlan,
	id roster.RuleID,
	rules map[roster.RuleID]roster.Rule,
	savedRule poll.Rule,
) (out meeting.VotePlan, ok bool) {
	rule, known := rules[id]
	own := poll.RuleFromRoster(rule)
	if !known {
		own = savedRule
		if savedRule.Version == 0 || savedRule.Set != string(id) {
			return p, false
		}
	}

	p.Poll.Rule = own.AdaptToMethod(p.Poll.Method, p.Poll.Rule.Seats)
	return p, true
}
