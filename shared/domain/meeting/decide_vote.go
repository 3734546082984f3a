package meeting

import (
	"slices"

	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

func (d *decision) decideVoteCommand(c Command) error {
	switch c := c.(type) {
	case PrepareVote:
		return d.prepareVote(c)
	case RemoveVote:
		return d.removeVote(c)
	case RepeatVote:
		return d.repeatVote(c)
	case CastVote:
		return d.castVote(c)
	case TakeBallot:
		return d.recordSecretBallotIssued(c)
	case EnterManualTally:
		return d.enterManualTally(c)
	case CorrectManualTally:
		return d.correctManualTally(c)
	case PoseVote:
		return d.showVoteQuestion(c)
	case OpenVote:
		return d.openVote(c)
	default:
		return d.decideOpenedVoteCommand(c)
	}
}

// requireMayPrepareVote checks that the actor may see the item and prepare its votes.
func (d *decision) requireMayPrepareVote(c Command, item ItemID) error {
	if _, err := d.findItemVisibleToActor(item); err != nil {
		return err
	}
	if d.state.People[d.actor.Person].HasRole(Secretary) {
		return nil
	}
	return d.requireChair(c)
}

// requireMayRunVote checks that the actor may control the vote, and returns the vote. Besides the chair, secretaries
// may control advance votes, which take place while their agenda item is not running.
func (d *decision) requireMayRunVote(c Command, item ItemID, id VoteID) (Voting, error) {
	if _, err := d.findItemVisibleToActor(item); err != nil {
		return Voting{}, err
	}
	v, ok := d.state.Contents[item].FindVote(id)
	if !ok {
		return v, newRefusal(NotFound, "vote")
	}
	if v.Plan.InAdvance && d.state.People[d.actor.Person].HasRole(Secretary) {
		return v, nil
	}
	return v, d.requireChair(c)
}

func (d *decision) prepareVote(c PrepareVote) error {
	if err := d.requireMayPrepareVote(c, c.Item); err != nil {
		return err
	}
	if !text.ValidID(string(c.Vote)) {
		return newRefusal(Invalid, "vote")
	}
	if i := d.state.Items[c.Item]; i.State == Postponed || i.State == Withdrawn {
		return newRefusal(BadState, string(i.State))
	}
	plan, err := d.normalizeVotePlan(c.Item, c.Plan)
	if err != nil {
		return err
	}
	content := d.state.Contents[c.Item]
	if v, ok := content.FindVote(c.Vote); ok {
		if v.Plan.equal(plan) {
			return nil
		}
		if v.State != Prepared {
			return newRefusal(BadState, string(v.State))
		}
	} else if len(content.Votes) >= MaxVotes {
		return newRefusal(TooMany, "votes")
	}
	d.emit(c.Item, VotePrepared{Vote: c.Vote, Plan: plan})
	return nil
}

func (d *decision) normalizeVotePlan(item ItemID, p VotePlan) (VotePlan, error) {
	var ok bool
	if p.Question, ok = text.CleanParagraphs(p.Question, 1, MaxQuestion); !ok {
		return p, newRefusal(Invalid, "question")
	}
	if p.Template != "" && !text.ValidID(p.Template) {
		return p, newRefusal(Invalid, "template")
	}
	var what string
	if p.Poll, what = p.Poll.Normalize(); what != "" {
		return p, newRefusal(Invalid, what)
	}
	if err := d.checkVotePageRef(item, p.About); err != nil {
		return p, err
	}
	if err := d.checkEligibleVoters(p); err != nil {
		return p, err
	}
	p.Named = sortedPeople(p.Named)
	p.KeepDefaultRule = p.Poll.Rule.Set == poll.RuleSetCommittee && len(d.actor.Roster.RulesFor(d.state.Body)) > 0
	if p.Seconds < 0 || p.Seconds > int(MaxVoteDuration.Seconds()) || !isPlausibleTime(p.Until) || p.Seconds > 0 && !p.Until.IsZero() {
		return p, newRefusal(Invalid, "seconds")
	}
	p.Until = p.Until.UTC()
	if p.InAdvance && p.Poll.Mode == poll.Secret && p.AutoClose {
		return p, newRefusal(Invalid, "auto_close") // closing on the last ballot would reveal when it was cast
	}
	return p, nil
}

func (d *decision) checkEligibleVoters(p VotePlan) error {
	if p.Electors != Members && p.Electors != Everybody && p.Electors != NamedElectors {
		return newRefusal(Invalid, "electors")
	}
	if (p.Electors == NamedElectors) != (len(p.Named) > 0) || len(p.Named) > MaxParticipants {
		return newRefusal(Invalid, "named")
	}
	for _, who := range p.Named {
		if _, ok := d.state.People[who]; !ok {
			return newRefusal(NotFound, "named")
		}
	}
	return nil
}

func (d *decision) checkVotePageRef(item ItemID, ref PageRef) error {
	if ref == (PageRef{}) {
		return nil
	}
	doc, ok := d.state.Contents[item].Document(ref.Document)
	if !ok {
		return newRefusal(NotFound, "document")
	}
	v, ok := doc.Version(ref.Version)
	if !ok {
		return newRefusal(NotFound, "version")
	}
	if ref.Page < 0 || ref.Page > v.Pages {
		return newRefusal(Invalid, "page")
	}
	return nil
}

func (d *decision) removeVote(c RemoveVote) error {
	if err := d.requireMayPrepareVote(c, c.Item); err != nil {
		return err
	}
	v, ok := d.state.Contents[c.Item].FindVote(c.Vote)
	if !ok {
		return nil
	}
	if v.State != Prepared && v.State != QuestionDisplayed {
		return newRefusal(BadState, string(v.State))
	}
	d.emit(c.Item, VoteRemoved{c.Vote})
	return nil
}

// repeatVote prepares a copy of a vote. The original stays in the record.
func (d *decision) repeatVote(c RepeatVote) error {
	if err := d.requireMayPrepareVote(c, c.Item); err != nil {
		return err
	}
	content := d.state.Contents[c.Item]
	v, ok := content.FindVote(c.Vote)
	if !ok {
		return newRefusal(NotFound, "vote")
	}
	if !text.ValidID(string(c.NewID)) || c.NewID == c.Vote {
		return newRefusal(Invalid, "as")
	}
	if again, ok := content.FindVote(c.NewID); ok {
		if again.RepeatOf == c.Vote {
			return nil
		}
		return newRefusal(IDAlreadyUsed, "as")
	}
	if v.State != PollClosed && v.State != Tallied && v.State != Announced && v.State != Cancelled {
		return newRefusal(BadState, string(v.State))
	}
	if len(content.Votes) >= MaxVotes {
		return newRefusal(TooMany, "votes")
	}
	plan := v.Plan
	if c.Openly && plan.Poll.Mode == poll.Secret {
		plan.Poll.Mode = poll.NamesShownWhileVoting
	}
	plan.Until = plan.Until.UTC()
	d.emit(c.Item, VotePrepared{Vote: c.NewID, Plan: plan, RepeatOf: c.Vote})
	return nil
}

// checkVoteCanOpen checks that the vote's question can be shown, or the vote opened, now.
func (d *decision) checkVoteCanOpen(item ItemID, v Voting) error {
	if v.Plan.InAdvance {
		if d.state.Phase == Draft {
			return newRefusal(BadState, string(Draft))
		}
	} else {
		if d.state.Phase != Open {
			return newRefusal(BadState, string(d.state.Phase))
		}
		if d.state.Current != item {
			return newRefusal(BadState, "item is not running")
		}
	}
	if _, ok := d.state.Contents[item].ActiveVote(); ok {
		return newRefusal(InUse, "vote")
	}
	if !v.Plan.InAdvance && d.state.itemWithOpenRoomVote() != "" {
		return newRefusal(InUse, "vote")
	}
	return nil
}

// itemWithOpenRoomVote returns the item that has an open vote, or "". It ignores advance votes, which are held while
// their item is not running.
func (s State) itemWithOpenRoomVote() ItemID {
	for id, c := range s.Contents {
		if v, ok := c.ActiveVote(); ok && !v.Plan.InAdvance {
			return id
		}
	}
	return ""
}

func (d *decision) showVoteQuestion(c PoseVote) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err != nil || v.State == QuestionDisplayed {
		return err
	}
	if v.State != Prepared {
		return newRefusal(BadState, string(v.State))
	}
	if err := d.checkVoteCanOpen(c.Item, v); err != nil {
		return err
	}
	d.updateVoteRule(c.Item, v)
	d.emit(c.Item, VotePosed{c.Vote})
	return nil
}

func (d *decision) openVote(c OpenVote) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err != nil || v.State == AcceptingBallots {
		return err
	}
	if v.State != Prepared && v.State != QuestionDisplayed {
		return newRefusal(BadState, string(v.State))
	}
	if err := d.checkVoteCanOpen(c.Item, v); err != nil {
		return err
	}
	if len(c.Absent) > MaxParticipants || len(c.Key) > maxVoteKeyLen {
		return newRefusal(Invalid, "absent, key")
	}
	v = d.updateVoteRule(c.Item, v)
	e := VoteOpened{Vote: c.Vote, Roll: d.state.buildVoterRoll(c.Item, v.Plan, c.Absent), About: d.resolveDocumentVersion(c.Item, v.Plan.About), Deadline: v.Plan.Until}
	if len(e.Roll.Voters) == 0 {
		return newRefusal(NotFound, "voters")
	}
	if v.Plan.Seconds > 0 {
		e.Deadline = d.now.Add(secondsToDuration(v.Plan.Seconds)).UTC()
	} else if !e.Deadline.IsZero() && !d.now.Before(e.Deadline) {
		return newRefusal(BadState, "until")
	}
	if v.Plan.Poll.Mode == poll.Secret {
		e.Key = c.Key
	}
	d.emit(c.Item, e)
	return nil
}

// resolveDocumentVersion replaces version 0 in a page reference with the document's latest version.
func (d *decision) resolveDocumentVersion(item ItemID, ref PageRef) PageRef {
	doc, _ := d.state.Contents[item].Document(ref.Document)
	if v, ok := doc.Version(ref.Version); ok {
		ref.Version = v.Number
	}
	return ref
}

// requireMayCastVote returns the vote after checking that the person may cast a ballot in it now.
func (d *decision) requireMayCastVote(item ItemID, id VoteID, who PersonID) (Voting, error) {
	v, ok := d.state.Contents[item].FindVote(id)
	if !ok {
		return v, newRefusal(NotFound, "vote")
	}
	if v.State != AcceptingBallots {
		return v, newRefusal(BadState, string(v.State))
	}
	if !v.Deadline.IsZero() && !d.now.Before(v.Deadline) && !v.Plan.WaitForOffline {
		return v, newRefusal(BadState, "late")
	}
	if !d.state.MayVote(who, item, v) {
		return v, newRefusal(NotAllowed, "roll")
	}
	return v, nil
}

func (d *decision) admitLateVoter(item ItemID, v Voting, who PersonID) {
	if !v.Roll.MayVote(who) {
		d.emit(item, VoterAdmitted{v.ID, who})
	}
}

func (d *decision) castVote(c CastVote) error {
	if _, err := d.findItemVisibleToActor(c.Item); err != nil {
		return err
	}
	who := d.actor.Person
	if c.Person != "" && c.Person != who {
		if !d.state.People[who].HasRole(Secretary) {
			return newRefusal(NotAllowed, "person")
		}
		who, d.onBehalfOf = c.Person, c.Person
	}
	v, ok := d.state.Contents[c.Item].FindVote(c.Vote)
	if !ok {
		return newRefusal(NotFound, "vote")
	}
	if v.Plan.Poll.Mode == poll.Secret {
		return newRefusal(Invalid, "mode")
	}
	ballot, what := v.Plan.Poll.NormalizeBallot(c.Ballot)
	if what != "" {
		return newRefusal(Invalid, what)
	}
	// A ballot that equals the voter's earlier ballot is ignored only if the actor may know that earlier ballot.
	// Otherwise an actor could guess another person's hidden choice and learn from the response whether the guess was
	// right.
	knows := who == d.actor.Person || v.Plan.Poll.Mode == poll.NamesShownWhileVoting || v.State == Announced
	old, voted := d.state.BallotOf(c.Item, c.Vote, who)
	if voted && knows && old.Equal(ballot) {
		return nil
	}
	if _, err := d.requireMayCastVote(c.Item, c.Vote, who); err != nil {
		return err
	}
	if v.Voted.Has(who) && !v.Plan.Poll.AllowChanges {
		return newRefusal(IDAlreadyUsed, "ballot")
	}
	d.admitLateVoter(c.Item, v, who)
	if v.Plan.Poll.Mode == poll.NamesShownWhileVoting {
		d.emit(c.Item, VoteCast{c.Vote, who, ballot})
	} else {
		if !v.Voted.Has(who) {
			d.emit(c.Item, VoterParticipated{c.Vote, who})
		}
		d.emitToSealedStream(c.Item, BallotSealed{c.Vote, who, ballot})
	}
	if v.Plan.AutoClose && !v.hasOtherPendingVoter(who) {
		d.autoCloseVote(c.Item, c.Vote)
	}
	return nil
}

// autoCloseVote closes the vote if the current command cast its last missing ballot.
func (d *decision) autoCloseVote(item ItemID, id VoteID) {
	next := d.state
	for _, e := range d.events {
		next = Apply(next, e)
	}
	v, _ := next.Contents[item].FindVote(id)
	// Attribute the closing to the server, not to the last voter.
	by, onBehalf := d.actor.Person, d.onBehalfOf
	d.actor.Person, d.onBehalfOf = "", ""
	d.closeVote(next, item, v, ClosedAllVoted)
	d.actor.Person, d.onBehalfOf = by, onBehalf
}

// recordSecretBallotIssued records that the actor was issued a ballot for a secret vote. The server cannot know
// whether the actor later casts that ballot.
func (d *decision) recordSecretBallotIssued(c TakeBallot) error {
	if _, err := d.findItemVisibleToActor(c.Item); err != nil {
		return err
	}
	v, err := d.requireMayCastVote(c.Item, c.Vote, d.actor.Person)
	if err != nil {
		return err
	}
	if v.Plan.Poll.Mode != poll.Secret {
		return newRefusal(Invalid, "mode")
	}
	if !v.Voted.Has(d.actor.Person) {
		d.admitLateVoter(c.Item, v, d.actor.Person)
		d.emit(c.Item, VoterParticipated{c.Vote, d.actor.Person})
	}
	return nil
}

func (p VotePlan) equal(q VotePlan) bool {
	same := p.Question == q.Question && p.About == q.About && p.Template == q.Template && p.Electors == q.Electors &&
		p.Seconds == q.Seconds && p.Until.Equal(q.Until) && p.InAdvance == q.InAdvance && p.AllowLate == q.AllowLate &&
		p.AutoClose == q.AutoClose && p.WaitForOffline == q.WaitForOffline && p.KeepDefaultRule == q.KeepDefaultRule
	return same && slices.Equal(p.Named, q.Named) && p.Poll.Equal(q.Poll)
}
