package votes

import (
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// VoteSettings holds the advanced settings of a vote. A template provides the defaults.
type VoteSettings struct {
	// Answers is one of AnswerSets, or "" if the template has a list of options or its own answers.
	Answers string
	// Electors selects who may vote. Named applies only to meeting.Named.
	Electors meeting.Electors
	Named    []meeting.PersonID
	// Changes lets voters change their ballot until the vote closes. Remarks lets ballots carry a comment. Neither
	// applies to secret votes.
	Changes, Remarks bool
	// Late lets people vote who arrive after the vote opens.
	Late bool
	// AutoClose closes the vote when everyone present has voted.
	AutoClose bool
	// Hold keeps the vote open past its time limit while a voter is disconnected.
	Hold bool
}

// AnswerSets lists the available answer sets in display order.
func AnswerSets() []string {
	return []string{poll.AnswersLaw, poll.AnswersOpinion, poll.AnswersCouncil}
}

// DefaultSettings returns the template's default settings for a mode.
func (t Template) DefaultSettings(mode poll.Mode) VoteSettings {
	p, _ := meeting.VoteTemplate(string(t))
	return settingsOf(p).ForMode(mode, p.Poll.Mode)
}

// ForMode adapts the settings when the mode changes from before to mode. A secret vote disables changes and remarks;
// switching back enables changes.
func (c VoteSettings) ForMode(mode, before poll.Mode) VoteSettings {
	switch {
	case mode == poll.Secret:
		c.Changes, c.Remarks = false, false
	case before == poll.Secret:
		c.Changes = true
	}
	return c
}

// settingsOf extracts the settings from a vote plan.
func settingsOf(p meeting.VotePlan) VoteSettings {
	return VoteSettings{Answers: answersOf(p.Poll), Electors: p.Electors, Named: slices.Clone(p.Named), Changes: p.Poll.AllowChanges,
		Remarks: p.Poll.AllowRemarks, Late: p.AllowLate, AutoClose: p.AutoClose, Hold: p.WaitForOffline}
}

// answersOf returns the answer set that matches a poll's options, or "".
func answersOf(p poll.Poll) string {
	if p.Method != poll.Approve {
		return ""
	}
	for _, set := range AnswerSets() {
		if slices.EqualFunc(p.Options, poll.Answers(set, false), func(a, b poll.Option) bool { return a.Key == b.Key && a.Label == "" && a.Side == b.Side }) {
			return set
		}
	}
	return ""
}

// apply writes the settings into a plan whose mode is already set, ignoring those that do not apply.
func (c VoteSettings) apply(p *meeting.VotePlan) {
	open := p.Poll.Mode != poll.Secret
	if answers := poll.Answers(c.Answers, open); p.Poll.Method == poll.Approve && answers != nil {
		p.Poll.Options = answers
	}
	if c.Electors != "" {
		p.Electors, p.Named = c.Electors, nil
	}
	if c.Electors == meeting.Named {
		p.Named = slices.Clone(c.Named)
	}
	p.Poll.AllowChanges, p.Poll.AllowRemarks = c.Changes && open, c.Remarks && open
	p.AllowLate, p.AutoClose = c.Late, c.AutoClose
	p.WaitForOffline = c.Hold && !p.InAdvance
}

// EligibleVoters lists the people from whom the voters of an item's vote can be chosen.
type EligibleVoters struct {
	People []EligibleVoter
	// StandIns attend for someone else and cannot vote under any setting.
	StandIns []StandIn
}

// EligibleVoter is a person who can be allowed to vote.
type EligibleVoter struct {
	ID             meeting.PersonID
	Name, Position string
	Member         bool // of the committee
	Guest          bool
}

// StandIn is a person who attends on behalf of another.
type StandIn struct{ Name, For string }

// EligibleVoters lists, by precedence, everyone who may see the item, except projectors.
func (svc *Service) EligibleVoters(meetingID string, item meeting.ItemID) EligibleVoters {
	mc := newMeetingContext(svc.device.SessionView(), meetingID, svc.device.Now())
	return mc.eligibleVoters(item)
}

func (c meetingContext) eligibleVoters(item meeting.ItemID) (out EligibleVoters) {
	var all []meeting.PersonID
	for who, p := range c.State.People {
		if !p.Has(meeting.Projector) && c.State.MaySee(who, item) {
			all = append(all, who)
		}
	}
	c.sortByPrecedence(all)
	for _, who := range all {
		p := c.State.People[who]
		if p.StandInFor != "" {
			out.StandIns = append(out.StandIns, StandIn{c.Name(who), c.Name(p.StandInFor)})
			continue
		}
		out.People = append(out.People, EligibleVoter{ID: who, Name: c.Name(who), Position: c.position(who), Member: p.Member, Guest: p.Has(meeting.Guest)})
	}
	return out
}

// Count returns how many of the people may vote under the settings.
func (e EligibleVoters) Count(c VoteSettings) (n int) {
	for _, p := range e.People {
		switch c.Electors {
		case meeting.Members:
			n += boolToInt(p.Member)
		case meeting.Everybody:
			n += boolToInt(!p.Guest)
		case meeting.Named:
			n += boolToInt(slices.Contains(c.Named, p.ID))
		}
	}
	return n
}

func boolToInt(yes bool) int {
	if yes {
		return 1
	}
	return 0
}
