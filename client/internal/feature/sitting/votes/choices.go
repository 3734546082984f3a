package votes

import (
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// VoteSettings holds the advanced settings of a vote. A template provides the defaults.
type VoteSettings struct {
	// AnswerSetName is one of AnswerSetNames, or "" if the template has a list of options or its own answers.
	AnswerSetName string
	// Electors selects who may vote. NamedVoters lists individual voters and is used only if Electors is
	// meeting.NamedElectors.
	Electors    meeting.Electors
	NamedVoters []meeting.PersonID
	// AllowChanges lets voters change their ballot until the vote closes. AllowRemarks lets ballots carry a comment.
	// Neither applies to secret votes.
	AllowChanges bool
	AllowRemarks bool
	// AllowLateVoters lets people vote who arrive after the vote opens.
	AllowLateVoters bool
	// AutoClose closes the vote when everyone present has voted.
	AutoClose bool
	// WaitForDisconnected keeps the vote open past its time limit while a voter is disconnected.
	WaitForDisconnected bool
}

// AnswerSetNames lists the available answer sets in display order.
func AnswerSetNames() []string {
	return []string{poll.AnswerSetLaw, poll.AnswerSetOpinion, poll.AnswerSetCouncil}
}

// DefaultSettings returns the template's default settings for a mode.
func (t Template) DefaultSettings(mode poll.Mode) VoteSettings {
	p, _ := meeting.VoteTemplate(string(t))
	return settingsOf(p).ForMode(mode, p.Poll.Mode)
}

// ForMode adapts the settings when the voting mode changes from oldMode to mode. A secret vote allows neither ballot
// changes nor remarks. Switching from a secret to a non-secret vote allows ballot changes again.
func (s VoteSettings) ForMode(mode, oldMode poll.Mode) VoteSettings {
	switch {
	case mode == poll.Secret:
		s.AllowChanges = false
		s.AllowRemarks = false
	case oldMode == poll.Secret:
		s.AllowChanges = true
	}
	return s
}

// settingsOf extracts the settings from a vote plan.
func settingsOf(p meeting.VotePlan) VoteSettings {
	return VoteSettings{
		AnswerSetName:       answerSetOf(p.Poll),
		Electors:            p.Electors,
		NamedVoters:         slices.Clone(p.Named),
		AllowChanges:        p.Poll.AllowChanges,
		AllowRemarks:        p.Poll.AllowRemarks,
		AllowLateVoters:     p.AllowLate,
		AutoClose:           p.AutoClose,
		WaitForDisconnected: p.WaitForOffline,
	}
}

// answerSetOf returns the answer set that matches a poll's options, or "".
func answerSetOf(p poll.Poll) string {
	if p.Method != poll.Approve {
		return ""
	}

	for _, set := range AnswerSetNames() {
		if slices.EqualFunc(p.Options, poll.StandardAnswers(set, false), func(a, b poll.Option) bool {
			return a.Key == b.Key && a.Label == "" && a.Side == b.Side
		}) {
			return set
		}
	}

	return ""
}

// applyToPlan copies the settings into a vote plan. The plan's voting mode must already be set. Settings that do not
// apply to the plan are ignored.
func (s VoteSettings) applyToPlan(p *meeting.VotePlan) {
	open := p.Poll.Mode != poll.Secret
	if answers := poll.StandardAnswers(s.AnswerSetName, open); p.Poll.Method == poll.Approve && answers != nil {
		p.Poll.Options = answers
	}

	if s.Electors != "" {
		p.Electors = s.Electors
		p.Named = nil
	}

	if s.Electors == meeting.NamedElectors {
		p.Named = slices.Clone(s.NamedVoters)
	}

	p.Poll.AllowChanges = s.AllowChanges && open
	p.Poll.AllowRemarks = s.AllowRemarks && open
	p.AllowLate = s.AllowLateVoters
	p.AutoClose = s.AutoClose
	p.WaitForOffline = s.WaitForDisconnected
}

// EligibleVoters lists the people from whom the voters of an item's vote can be chosen.
type EligibleVoters struct {
	People []EligibleVoter
	// StandIns lists the people who attend instead of someone else. They cannot vote under any setting.
	StandIns []StandIn
}

// EligibleVoter is a person who can be allowed to vote.
type EligibleVoter struct {
	ID             meeting.PersonID
	Name, Position string
	IsMember       bool // of the committee
	IsGuest        bool
}

// StandIn is a person who attends on behalf of another.
type StandIn struct{ Name, StandsInFor string }

// EligibleVoters lists, by precedence, everyone who may see the item, except projectors.
func (svc *Service) EligibleVoters(meetingID string, item meeting.ItemID) EligibleVoters {
	mc := svc.currentContext(meetingID)
	return mc.eligibleVoters(item)
}

func (c meetingContext) eligibleVoters(item meeting.ItemID) (out EligibleVoters) {
	for _, who := range c.attendees(item, false) {
		p := c.State.People[who]
		out.People = append(out.People, EligibleVoter{
			ID:       who,
			Name:     c.PersonName(who),
			Position: c.jobTitleOf(who),
			IsMember: p.Member,
			IsGuest:  p.IsGuest(),
		})
	}

	out.StandIns = c.standIns(item)
	return out
}

func (c meetingContext) standIns(item meeting.ItemID) (out []StandIn) {
	for _, who := range c.attendees(item, true) {
		out = append(out, StandIn{c.PersonName(who), c.PersonName(c.State.People[who].StandInFor)})
	}
	return out
}

// attendees returns the stand-ins who may see an item, or the other people who may, by precedence.
func (c meetingContext) attendees(item meeting.ItemID, areStandIns bool) (all []meeting.PersonID) {
	if c.State.Phase == meeting.Draft { // only secretaries see a draft, but the vote takes place after it is published
		c.State.Phase = meeting.Published
	}

	for who, p := range c.State.People {
		if (p.StandInFor != "") == areStandIns && !p.HasRole(meeting.Projector) && c.State.MaySeeItem(who, item) {
			all = append(all, who)
		}
	}

	return c.sortByPrecedence(all)
}

// CountAllowedBy returns how many of the people may vote under the settings.
func (e EligibleVoters) CountAllowedBy(c VoteSettings) (n int) {
	for _, p := range e.People {
		switch c.Electors {
		case meeting.Members:
			n += boolToInt(p.IsMember)
		case meeting.Everybody:
			n += boolToInt(!p.IsGuest)
		case meeting.NamedElectors:
			n += boolToInt(slices.Contains(c.NamedVoters, p.ID))
		}
	}

	return n
}

func boolToInt(b bool) int {
	if b {
		return 1
	}
	return 0
}
