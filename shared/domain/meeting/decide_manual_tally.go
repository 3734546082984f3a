package meeting

import (
	"phonghop/shared/domain/poll"
	"phonghop/shared/text"
)

const maxCorrections = 20 // per vote

// enterManualTally opens, closes and tallies a vote in one step, for a show of hands or paper ballots. The counts may
// be entered again until the result is announced.
func (d *decision) enterManualTally(c EnterManualTally) error {
	if err := d.requireMayPrepareVote(c, c.Item); err != nil {
		return err
	}
	v, ok := d.state.Contents[c.Item].FindVote(c.Vote)
	if !ok {
		return refuse(NotFound, "vote")
	}
	if len(c.Absent) > MaxParticipants {
		return refuse(Invalid, "absent")
	}
	again := v.State == Tallied && v.Cause == ClosedByManualTally
	if !again {
		if v.State != Prepared && v.State != Posed {
			return refuse(BadState, string(v.State))
		}
		if err := d.checkVoteCanOpen(c.Item, v); err != nil {
			return err
		}
	}
	roll := d.state.buildRoll(c.Item, v.Plan, c.Absent)
	if len(roll.Voters) == 0 {
		return refuse(NotFound, "voters")
	}
	result, err := tallyManual(v.Plan.Poll, roll, c.Figures)
	if err != nil {
		return err
	}
	if sealed := d.state.Sealed[c.Item].Votes[c.Vote]; again && sealed.Counted && sealed.Result.Equal(result) {
		return nil
	}
	d.emit(c.Item, VoteOpened{Vote: c.Vote, Roll: roll, About: d.resolveVersion(c.Item, v.Plan.About)})
	d.emit(c.Item, VoteClosed{c.Vote, ClosedByManualTally})
	v.Roll = roll
	d.emitTally(c.Item, v, VoteCounted{Vote: c.Vote, Result: result})
	d.emit(c.Item, VoteTallied{c.Vote})
	return nil
}

func tallyManual(p poll.Poll, roll poll.Roll, tally poll.ManualTally) (poll.Result, error) {
	if what := tally.Check(p, roll); what != "" {
		return poll.Result{}, refuse(Invalid, what)
	}
	return poll.Tally(p, roll, poll.Votes{Manual: &tally}), nil
}

// correctManualTally lets the chair correct a manual tally. An electronic vote cannot be corrected; it must be
// repeated.
func (d *decision) correctManualTally(c CorrectManualTally) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err != nil {
		return err
	}
	if v.State != Announced || v.Cause != ClosedByManualTally {
		return refuse(BadState, string(v.State))
	}
	if len(v.Corrections) >= maxCorrections {
		return refuse(TooMany, "corrections")
	}
	reason, ok := text.CleanParagraphs(c.Reason, 0, MaxReason)
	if !ok {
		return refuse(Invalid, "reason")
	}
	if reason == "" {
		return refuse(NeedsReason, "reason")
	}
	result, err := tallyManual(v.Plan.Poll, v.Roll, c.Figures)
	if err != nil {
		return err
	}
	if !result.Equal(v.Result) {
		d.emit(c.Item, VoteCorrected{c.Vote, result, reason})
	}
	return nil
}
