package meeting

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/poll"
)

const maxTallyCorrections = 20 // per vote

// Commands for a vote that is counted by hand.
type (
	// EnterManualTally enters the counts of a show of hands or of paper ballots. They cannot exceed the voters
	// present. The chair confirms the counts by announcing the result.
	EnterManualTally struct {
		Item       ItemID           `json:"item"`
		Vote       VoteID           `json:"vote"`
		Tally      poll.ManualTally `json:"tally"`
		PlanDigest string           `json:"plan_digest,omitempty"` // see VotePlan.Digest
	}
	// CorrectManualTally replaces an announced manual tally and requires a reason. The old result stays in the record.
	CorrectManualTally struct {
		Item   ItemID           `json:"item"`
		Vote   VoteID           `json:"vote"`
		Tally  poll.ManualTally `json:"tally"`
		Reason string           `json:"reason"`
	}
)

// Events of an item's stream.
type (
	// VoteCorrected replaces the result of a manual tally.
	VoteCorrected struct {
		Vote   VoteID      `json:"vote"`
		Result poll.Result `json:"result"`
		Reason string      `json:"reason"`
		// Roll replaces the vote's roll, unless it has no voters.
		Roll poll.VoterRoll `json:"roll,omitzero"`
	}
)

// Kind implements Command or Body.
func (EnterManualTally) Kind() string   { return "vote.enter_manual_tally" }
func (CorrectManualTally) Kind() string { return "vote.correct_manual_tally" }
func (VoteCorrected) Kind() string      { return "vote.corrected" }

var (
	_ = declare(command[EnterManualTally]{decide: (*decision).enterManualTally})
	_ = declare(command[CorrectManualTally]{decide: (*decision).correctManualTally})
)

// enterManualTally opens, closes and tallies a vote in one step, for a show of hands or paper ballots. The counts may
// be entered again until the result is announced.
func (d *decision) enterManualTally(c EnterManualTally) error {
	if err := d.requireMayPrepareVote(c, c.Item); err != nil {
		return err
	}

	v, ok := d.state.Contents[c.Item].FindVote(c.Vote)
	if !ok {
		return newRefusal(NotFound, "vote")
	}
	if err := v.Plan.checkDigest(c.PlanDigest); err != nil { // the counts are in the order of the options
		return err
	}

	again := v.State == Tallied && v.Cause == ClosedByManualTally
	if !again {
		if err := d.checkFirstTally(c.Item, v); err != nil {
			return err
		}
	}

	v = d.updateVoteRule(c.Item, v)
	atVote := d.state

	wasHeldEarlier := d.state.wasHeldBeforeSuspension(c.Item, v)
	if wasHeldEarlier {
		atVote = d.state.withAttendanceAtSuspension(c.Item, v)
	}

	roll := atVote.rollOfThosePresent(c.Item, v)
	countsLeavers := max(c.Tally.Cast, c.Tally.Issued) > roll.CountVotersPresent() // only the ballots show that they took part
	if countsLeavers {
		roll = d.state.RollForManualTally(c.Item, v)
	}
	if len(roll.Voters) == 0 {
		return newRefusal(NotFound, "voters")
	}

	result, err := resultOfManualTally(v.Plan.Poll, roll, c.Tally)
	if err != nil {
		return err
	}

	sealed := d.state.Sealed[c.Item].Votes[c.Vote]
	if again && sealed.Counted && sealed.Result.Equal(result) && slices.Equal(v.Roll.Absent, roll.Absent) {
		return nil
	}

	sincePosed := countsLeavers || wasHeldEarlier
	d.emit(c.Item, VoteOpened{
		Vote:       c.Vote,
		Roll:       roll,
		About:      d.resolveDocumentVersion(c.Item, v.Plan.About),
		SincePosed: sincePosed,
	})

	d.emit(c.Item, VoteClosed{c.Vote, ClosedByManualTally})
	v.Roll = roll
	d.emitVoteResult(c.Item, v, VoteCounted{Vote: c.Vote, Result: result})
	d.emit(c.Item, VoteTallied{c.Vote})

	return nil
}

// checkFirstTally returns the refusal, if any, of entering a vote's counts for the first time.
func (d *decision) checkFirstTally(item ItemID, v Voting) error {
	if v.State != Prepared && v.State != QuestionDisplayed {
		return newRefusal(BadState, string(v.State))
	}

	check := *d
	manual := v
	manual.Plan.Manual = true

	if v.State == QuestionDisplayed && d.state.Phase == Paused { // tellers count during a break
		check.state.Phase = Open
	}
	if v.State == QuestionDisplayed && v.Plan.Manual && d.state.Items[item].State == Suspended { // or during another item
		check.state.Current = item
	}

	return check.checkVoteCanOpen(item, manual)
}

func resultOfManualTally(p poll.Poll, roll poll.VoterRoll, tally poll.ManualTally) (poll.Result, error) {
	if what := tally.Check(p, roll); what != "" {
		return poll.Result{}, newRefusal(Invalid, what)
	}
	return poll.Tally(p, roll, poll.Votes{Manual: &tally}), nil
}

// correctManualTally lets the chair correct a manual tally. An electronic vote cannot be corrected; it must be
// annulled and repeated.
func (d *decision) correctManualTally(c CorrectManualTally) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err != nil {
		return err
	}
	return cmp.Or(d.correctResult(c.Item, v, v.Roll, c.Tally, c.Reason), d.checkMayChangeResult(c.Item, v))
}

// checkMayChangeResult requires the chair's consent once the sitting that heard the result has ended. A secretary who acts for the chair
// enters that consent; one who has taken the chair's commands for herself is refused. It must follow requireChair.
func (d *decision) checkMayChangeResult(item ItemID, v Voting) error {
	s := d.state
	isInSameSitting := s.isSittingInProgress() && (v.Plan.InAdvance || s.SittingOfVote(v) == len(s.Sittings))
	if isInSameSitting {
		return nil
	}
	return d.requireConsent(d.onBehalfOf, item, string(v.ID))
}

// correctResult replaces the result of an announced manual tally by that of other counts, or of another roll.
func (d *decision) correctResult(item ItemID, v Voting, roll poll.VoterRoll, tally poll.ManualTally, reason string) error {
	if v.State != Announced || v.Cause != ClosedByManualTally {
		return newRefusal(BadState, string(v.State))
	}
	if len(v.Corrections) >= maxTallyCorrections {
		return newRefusal(TooMany, "corrections")
	}

	reason, err := cleanVoteReason(reason)
	if err != nil {
		return err
	}

	result, err := resultOfManualTally(v.Plan.Poll, roll, tally)
	if err != nil {
		return err
	}
	if !result.HasSameOutcome(v.Result) && d.state.Contents[item].hasDependentVote(v) {
		return newRefusal(LaterVoteExists, "tally")
	}
	if err := d.checkFileCanBeAdopted(item, v); err != nil && result.Verdict == poll.Passed && v.Result.Verdict != poll.Passed {
		return err
	}

	e := VoteCorrected{Vote: v.ID, Result: result, Reason: reason}
	if !slices.Equal(roll.Present(), v.Roll.Present()) || roll.Unnamed != v.Roll.Unnamed {
		e.Roll = roll
	}
	if !result.Equal(v.Result) || len(e.Roll.Voters) > 0 {
		d.emit(item, e)
	}

	return nil
}

// RollForManualTally returns the widest roll against which counts are checked if they are entered or corrected now. The first
// entry fixes the base, and the announcement fixes who was present.
func (s State) RollForManualTally(item ItemID, v Voting) poll.VoterRoll {
	leavers := s.leftDuringPaperVote(v)
	before := s.withAttendanceAtSuspension(item, v)
	for who := range s.Attendance {
		if before.IsPresent(who) && !s.IsPresent(who) {
			leavers = append(leavers, who)
		}
	}

	s.Attendance = s.Attendance.WithEntry(attendance.PresenceChange{As: attendance.Present}, leavers...)
	return s.rollOfThosePresent(item, v)
}

// wasSuspendedSincePosed reports whether a manual vote was put in this sitting, and its item was suspended afterwards.
func (s State) wasSuspendedSincePosed(item ItemID, v Voting) bool {
	return v.Plan.Manual && s.wasPosedInThisSitting(v) && s.Items[item].SuspendedAt.After(v.Posed)
}

// wasHeldBeforeSuspension reports whether the voters are those who were present when the item was suspended. That is not
// assumed for a show of hands that is first entered after the item has resumed, because it may have been held only then.
func (s State) wasHeldBeforeSuspension(item ItemID, v Voting) bool {
	if !s.wasSuspendedSincePosed(item, v) {
		return false
	}
	return v.Plan.Poll.Mode == poll.Secret || s.Items[item].State == Suspended || v.Opened.Equal(v.Posed)
}

func (s State) wasPosedInThisSitting(v Voting) bool {
	return len(s.Sittings) > 0 && s.Sittings[len(s.Sittings)-1].includes(v.Posed)
}

// withAttendanceAtSuspension returns the state without the arrivals and departures since the item was suspended, if
// wasSuspendedSincePosed.
func (s State) withAttendanceAtSuspension(item ItemID, v Voting) State {
	if !s.wasSuspendedSincePosed(item, v) {
		return s
	}

	register := attendance.Register{}
	since := s.Items[item].SuspendedAt
	for who, entries := range s.Attendance {
		register[who] = slices.DeleteFunc(slices.Clone(entries), func(e attendance.PresenceChange) bool {
			return e.At.After(since) && (e.As == attendance.Present || e.As == attendance.Left)
		})
	}

	s.Attendance = register
	return s
}

func (s State) rollOfThosePresent(item ItemID, v Voting) poll.VoterRoll {
	switch v.State {
	case Announced:
		return v.Roll
	case Tallied:
		return s.withCurrentHolders(item, Voting{Plan: v.Plan, Roll: v.Roll})
	}
	return s.CurrentVoterRoll(item, v.Plan)
}

// leftDuringPaperVote returns who has left since a secret vote's question was displayed in this sitting. Their ballots may
// be in the box.
func (s State) leftDuringPaperVote(v Voting) (out []PersonID) {
	if v.Plan.Poll.Mode != poll.Secret || !s.wasPosedInThisSitting(v) {
		return nil
	}

	for who, entries := range s.Attendance {
		n := len(entries)
		if n > 1 && entries[n-2].As == attendance.Present && entries[n-1].As == attendance.Left && entries[n-1].At.After(v.Posed) {
			out = append(out, who)
		}
	}

	return out
}

// ItemBeingCounted returns an item with a show of hands or a paper vote that was put and is not announced yet, and whether
// its counts have been entered. It prefers an item whose counts are in. The item is "" if there is none.
func (s State) ItemBeingCounted() (item ItemID, isTallied bool) {
	for _, id := range s.Agenda {
		for _, v := range s.Contents[id].Votes {
			if !v.IsManual() || v.Plan.InAdvance {
				continue
			}

			switch {
			case v.State == Tallied:
				return id, true
			case v.State == QuestionDisplayed && item == "":
				item = id
			}
		}
	}

	return item, false
}

// IsManual reports whether the vote is planned as a show of hands or with paper ballots, or was counted as one.
func (v Voting) IsManual() bool { return v.Plan.Manual || v.Cause == ClosedByManualTally }
