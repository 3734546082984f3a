package voting

import (
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// Ballots lists the votes that ask for this person now: open ones in which he
// may vote, and those of which a ballot still waits on this device.
func (c *Voting) Ballots() []BallotView {
	v, known := c.device.Seen(), c.records()
	var out []BallotView
	for _, id := range slices.Sorted(maps.Keys(v.Meetings)) {
		sc := sceneOf(v, id, c.device.Now())
		for _, item := range sc.State.Agenda {
			if !sc.State.MaySee(sc.Me, item) {
				continue
			}
			for _, vote := range sc.State.Contents[item].Votes {
				b := sc.ballot(item, vote, known[agenda.VoteAt{Meeting: id, Item: item, Vote: vote.ID}])
				c.about(&b, vote.Opened)
				if b.MayVote || b.Ballot == BallotWaiting || b.Ballot == BallotSending {
					out = append(out, b)
				}
			}
		}
	}
	return out
}

// Ballot is one vote as this person sees it; ok is false where there is none
// for him.
func (c *Voting) Ballot(at agenda.VoteAt) (b BallotView, ok bool) {
	sc := sceneOf(c.device.Seen(), at.Meeting, c.device.Now())
	vote, ok := sc.vote(at)
	if !ok {
		return b, false
	}
	b = sc.ballot(at.Item, vote, c.records()[at])
	c.about(&b, vote.Opened)
	return b, true
}

// about puts the page that a vote is about on the version that was the newest
// when it opened.
func (c *Voting) about(b *BallotView, opened time.Time) {
	b.About = c.agenda.PageAbout(b.Meeting, b.About, opened)
	d, ok := c.device.Seen().Meetings[b.Meeting].Contents[b.About.Item].Document(b.About.Place.Document)
	b.AboutOld = ok && b.About.Place.Version > 0 && b.About.Place.Version < d.Latest().Number
}

func (c scene) vote(at agenda.VoteAt) (meeting.Voting, bool) {
	if !c.State.MaySee(c.Me, at.Item) {
		return meeting.Voting{}, false
	}
	return c.State.Contents[at.Item].FindVote(at.Vote)
}

func (c scene) left(v meeting.Voting) (timed bool, left time.Duration) {
	if v.State != meeting.Polling || v.Deadline.IsZero() {
		return false, 0
	}
	return true, max(v.Deadline.Sub(c.Now), 0)
}

func (c scene) ballot(item meeting.ItemID, v meeting.Voting, rec record) BallotView {
	p := v.Plan.Poll
	out := BallotView{VoteAt: c.At(item, v), Status: agenda.StatusOf(c.View), Item: c.Item(item), Question: v.Plan.Question, Method: p.Method, Mode: p.Mode,
		Choices: c.choices(p.Options), Grades: c.choices(p.Grades), Most: p.MaxChoices, Remarks: p.AllowRemarks, Needs: p.Requirement(c.rollOf(item, v)), State: v.State,
		Taken: v.Voted.Len(), Voters: len(v.Roll.Voters) + len(v.Roll.Late), Reminded: v.Reminded, Reason: v.Reason, Check: rec.Check, Ahead: v.Plan.InAdvance, Until: v.Deadline}
	out.Item.Used, out.Item.Over, out.Item.Documents, out.Item.Votes = 0, false, nil, nil
	out.Timed, out.Left = c.left(v)
	if d, ok := c.State.Contents[item].Document(v.Plan.About.Document); ok {
		out.About, out.AboutTitle = agenda.Spot{Item: item, Place: v.Plan.About}, d.Title
	}
	c.mine(item, v, rec, &out)
	open := v.State == meeting.Polling && (!out.Timed || out.Left > 0 || v.Plan.WaitForOffline)
	open = open && (p.Mode != poll.Secret || v.Key != "") // without a key it is only foreseen here
	may := open && c.State.MayVote(c.Me, item, v)
	out.Changes = p.AllowChanges && p.Mode != poll.Secret
	out.MayVote = may && out.Ballot == BallotNone
	out.MayChange = may && out.Changes && out.Ballot != BallotNone
	if v.State == meeting.Announced {
		r := c.result(v, v.Result, v.Digest)
		out.Result = &r
	}
	return out
}

// mine tells where this person's ballot is.
func (c scene) mine(item meeting.ItemID, v meeting.Voting, rec record, out *BallotView) {
	c.chosen(item, v, rec, out)
	taken := v.Voted.Has(c.Me)
	waiting := rec.Secret && (rec.Stage == stageDrawn || rec.Stage == stageSigned) || !rec.Secret && c.Outgoing(item, v.ID)
	switch {
	case waiting && c.View.Link == session.Live:
		out.Ballot = BallotSending
	case waiting:
		out.Ballot = BallotWaiting
	case rec.Stage == stageRefused && rec.Code == string(meeting.BadState):
		out.Ballot = BallotLate
	case rec.Stage == stageRefused && !taken:
		out.Ballot = BallotRefused
	case rec.Secret && (rec.Stage == stageCounted || rec.Stage == stageDone), taken && v.Plan.Poll.Mode != poll.Secret:
		out.Ballot = BallotCounted
	case taken, rec.Stage == stageRefused:
		out.Ballot = BallotAway
	}
}

// chosen tells what this person chose, as far as the device still knows it.
func (c scene) chosen(item meeting.ItemID, v meeting.Voting, rec record, out *BallotView) {
	if rec.Secret || rec.Stage != "" {
		mine := rec.Ballot
		out.Mine, out.At, out.Code = &mine, rec.At, rec.Code
		if rec.Stage == stageDone {
			out.Mine = nil // only that it was counted is still known
		}
	}
	if b, ok := c.State.Choice(item, v.ID, c.Me); ok {
		out.Mine = &b
	}
}

// rollOf is the roll of a vote, or what it would be now.
func (c scene) rollOf(item meeting.ItemID, v meeting.Voting) poll.Roll {
	if v.State != meeting.Prepared && v.State != meeting.Posed {
		return v.Roll
	}
	return c.State.CurrentRoll(item, v.Plan)
}

func (c scene) choices(options []poll.Option) []Choice {
	out := make([]Choice, len(options))
	for i, o := range options {
		out[i] = Choice{Word: o.Phrase(), Side: o.Side, Remark: o.Remark, Position: c.position(o.Person)}
	}
	return out
}

func (c scene) position(who meeting.PersonID) string {
	if p, ok := c.State.People[who]; ok {
		return p.Position
	}
	return c.View.Roster.People[who].Position
}

// result puts the outcome of a vote into lines and phrases.
func (c scene) result(v meeting.Voting, r poll.Result, digest string) VoteResult {
	p := v.Plan.Poll
	out := VoteResult{Grades: c.choices(p.Grades), Verdict: r.Verdict, Reason: r.Reason, Head: r.Headline(p), Sentence: r.Sentence(p), Source: r.Rule.Phrase(),
		Members: r.Members, Present: r.Present, Voters: r.Voters, Cast: r.Cast, Silent: r.Silent, Absent: r.Absent, Digest: digest, Ahead: v.Plan.InAdvance,
		Repeatable: r.Reason == poll.TiedSecret}
	for i, o := range c.choices(p.Options) {
		line := Outcome{Choice: o}
		if i < len(r.Options) {
			got := r.Options[i]
			line.Count, line.Grades, line.Won, line.Tied, line.Mark = got.Count, got.Grades, got.Won, got.Tied, got.Mark
		}
		out.Outcomes = append(out.Outcomes, line)
	}
	out.Voted = c.voted(v)
	return out
}

// voted lists open ballots by the order of precedence.
func (c scene) voted(v meeting.Voting) []Voter {
	var who []meeting.PersonID
	for id := range v.Choices.All() {
		who = append(who, id)
	}
	who = c.byPrecedence(who)
	out := make([]Voter, 0, len(who))
	for _, id := range who {
		b, _ := v.Choices.Get(id)
		out = append(out, Voter{ID: id, Name: c.Name(id), Choice: v.Plan.Poll.DescribeBallot(b), Remark: b.Remark})
	}
	return out
}

// voterRows lists people by the order of precedence.
func (c scene) voterRows(v meeting.Voting, who []meeting.PersonID, here []meeting.PersonID, known bool, absent []meeting.PersonID) []VoterRow {
	out := make([]VoterRow, 0, len(who))
	for _, id := range c.byPrecedence(slices.Clone(who)) {
		out = append(out, VoterRow{ID: id, Name: c.Name(id), Position: c.position(id), Here: slices.Contains(here, id), Known: known,
			Absent: slices.Contains(absent, id), Voted: v.Voted.Has(id), Late: slices.Contains(v.Roll.Late, id)})
	}
	return out
}
