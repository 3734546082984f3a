package meeting

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/poll"
)

// RecordCount enters a prepared vote that was counted by hand and announced in the room, at any time of any sitting (SPEC [C55]).
// A secretary may send it until the minutes are approved. The roll is that of the recorded attendance at that time. For a vote that
// is already announced, other counts or another roll are a correction, which needs Reason and ConsentOf.
type RecordCount struct {
	Entered
	Item ItemID `json:"item"`
	VoteDated
	Tally poll.ManualTally `json:"tally"`
	// Unnamed is how many of the sitting's unnamed attendees could vote. It is 0 in a vote that has members.
	Unnamed    int      `json:"unnamed,omitempty"`
	PlanDigest string   `json:"plan_digest,omitempty"` // see VotePlan.Digest
	Reason     string   `json:"reason,omitempty"`
	ConsentOf  PersonID `json:"consent_of,omitempty"`
}

// VoteDated gives a vote the time at which it was held. It belongs to the item's stream.
type VoteDated struct {
	Vote    VoteID    `json:"vote"`
	Sitting int       `json:"sitting"` // 1-based
	At      time.Time `json:"at"`
	// IsTimeUnknown means that At only orders the vote. The roll then has everybody who was in the room during the sitting.
	IsTimeUnknown bool `json:"is_time_unknown,omitempty"`
}

// Kind implements Command or Body.
func (RecordCount) Kind() string { return "count.record" }
func (VoteDated) Kind() string   { return "vote.dated" }

var (
	_ = declare(command[RecordCount]{decide: (*decision).recordCount, by: (*decision).requireRecorder, evenIf: closed})
	_ = declareEvents(StreamItem, inItem(Content.applyVoteDate), VoteDated{})
)

func (c Content) applyVoteDate(e Event) (Content, bool) {
	b := e.Body.(VoteDated)
	return c.withVote(b.Vote, func(v *Voting) { *v = b.dated(*v) })
}

func (b VoteDated) dated(v Voting) Voting {
	v.Opened = b.At
	v.Closed = b.At
	v.Sitting = b.Sitting
	v.IsTimeUnknown = b.IsTimeUnknown
	return v
}

// SittingOfVote returns the 1-based number of the sitting in which a vote was held, or 0 if it is in writing or was never opened. A
// vote that lies outside the recorded times belongs to the last sitting before it, or else to the first.
func (s State) SittingOfVote(v Voting) int {
	switch {
	case v.Plan.InAdvance || v.Opened.IsZero():
		return 0
	case v.Sitting > 0:
		return min(v.Sitting, len(s.Sittings))
	}

	number := len(s.Sittings)
	for number > 1 && v.Opened.Before(s.Sittings[number-1].Started) {
		number--
	}
	return number
}

// HasKnownTime reports whether documents may state the time of a vote that was opened.
func (s State) HasKnownTime(v Voting) bool {
	number := s.SittingOfVote(v)
	return number == 0 || (!v.IsTimeUnknown && s.Sittings[number-1].includes(v.Opened))
}

// isInRoomFor reports whether a stay has its person in the room at some moment of a vote.
func (s State) isInRoomFor(v Voting, stay attendance.Stay) bool {
	return stay.As == attendance.Present && (!s.HasKnownTime(v) || stay.Overlaps(v.Opened, cmp.Or(v.Closed, v.Opened)))
}

// atTimeOf returns the state with the chair and the roll call that the record gives for the time of a vote.
func (s State) atTimeOf(v Voting) State {
	number := s.SittingOfVote(v)
	var present []PersonID
	for who, a := range s.AttendanceAt(number) {
		if s.isInRoomFor(v, a.Stay()) {
			present = append(present, who)
		}
	}

	s.Attendance = attendance.Register(nil).WithEntry(attendance.PresenceChange{As: attendance.Present}, present...)
	s.Presiding = s.Sittings[number-1].ChairAt(v.Opened)
	s.Current = ""
	return s
}

// RollForCount returns the roll against which RecordCount checks the counts of a vote at a time. date.Sitting must exist. An
// announced vote keeps its seats and its unnamed voters.
func (s State) RollForCount(item ItemID, v Voting, date VoteDated) poll.VoterRoll {
	then := s.atTimeOf(date.dated(v))
	if v.WasAnnounced() {
		return then.withCurrentHolders(item, Voting{Plan: v.Plan, Roll: v.Roll})
	}
	return then.CurrentVoterRoll(item, v.Plan)
}

// MaxUnnamedVoters returns how many voters without a name a count in the sitting with a 1-based number can have. An announced vote keeps
// those who have been named since.
func (s State) MaxUnnamedVoters(v Voting, sitting int) int {
	if v.WasAnnounced() && s.SittingOfVote(v) == sitting {
		return max(s.Sittings[sitting-1].Unnamed, v.Roll.Unnamed)
	}
	return s.Sittings[sitting-1].Unnamed
}

// rollOfCount is RollForCount with the command's unnamed voters.
func (d *decision) rollOfCount(c RecordCount, v Voting) (poll.VoterRoll, error) {
	roll := d.state.RollForCount(c.Item, v, c.VoteDated)
	roll.Unnamed = c.Unnamed
	switch {
	case len(roll.Voters) == 0:
		return roll, newRefusal(NotFound, "voters")
	case c.Unnamed < 0, c.Unnamed > 0 && (len(roll.Members) > 0 || d.state.Items[c.Item].Restricted):
		return roll, newRefusal(Invalid, "unnamed")
	case c.Unnamed > d.state.MaxUnnamedVoters(v, c.Sitting):
		return roll, newRefusal(MoreVotersThanAttendees, "unnamed")
	}
	return roll, nil
}

func (d *decision) recordCount(c RecordCount) error {
	if _, err := d.findItemVisibleToActor(c.Item); err != nil {
		return err
	}

	v, exists := d.state.Contents[c.Item].FindVote(c.Vote)
	switch {
	case !exists:
		return newRefusal(NotFound, "vote")
	case c.Sitting < 1 || c.Sitting > len(d.state.Sittings):
		return newRefusal(NotFound, "sitting")
	case v.Plan.InAdvance, v.State.IsVoid(), !v.isUnopened() && v.Cause != ClosedByManualTally: // devices have cast the ballots
		return newRefusal(BadState, string(v.State))
	}

	p, err := d.normalizePlacement(c.Item, Placement{At: c.At, IsTimeUnknown: c.IsTimeUnknown})
	if err = cmp.Or(err, v.Plan.checkDigest(c.PlanDigest)); err != nil {
		return err
	}

	c.At = p.At
	if !c.IsTimeUnknown && !d.state.Sittings[c.Sitting-1].includes(c.At) {
		return newRefusal(OutsideSitting, "at")
	}

	if v.State == Announced {
		err = d.recountAnnounced(c, v)
	} else {
		err = d.countAndAnnounce(c, v)
	}

	isInPlace := v.Sitting == c.Sitting && v.Opened.Equal(c.At) && v.IsTimeUnknown == c.IsTimeUnknown
	if err == nil && !isInPlace {
		d.emit(c.Item, c.VoteDated)
	}
	if err == nil && len(d.events) > 0 && d.state.areMinutesApproved(c.Item) {
		return newRefusal(MinutesApproved, "minutes")
	}
	if !c.IsTimeUnknown {
		d.source.At = cmp.Or(d.source.At, c.At)
	}

	return err
}

func (d *decision) countAndAnnounce(c RecordCount, v Voting) error {
	v = d.updateVoteRule(c.Item, v)
	then := *d
	then.state = d.state.atTimeOf(c.dated(v))
	then.now = c.At

	if v.isUnopened() {
		if err := cmp.Or(
			d.state.Contents[c.Item].CheckMatter(v),
			d.checkFileCanBeAdopted(c.Item, v),
			then.checkVoteFitsBody(c.Item, v.Plan),
			d.state.checkTellers(c.Item, v.Plan, v.Tellers, then.state.IsPresent),
		); err != nil {
			return err
		}
	}

	var err error
	if v.Roll, err = d.rollOfCount(c, v); err != nil {
		return err
	}

	result, err := resultOfManualTally(v.Plan.Poll, v.Roll, c.Tally)
	if err != nil {
		return err
	}

	counted := VoteCounted{Vote: v.ID, Result: result, Record: then.state.BuildVoteRecord(c.Item, v)}
	counted.Record.Room = d.actor.RoomName

	d.emit(c.Item, VoteOpened{Vote: v.ID, Roll: v.Roll, About: d.resolveDocumentVersion(c.Item, v.Plan.About)})
	d.emit(c.Item, VoteClosed{v.ID, ClosedByManualTally})
	d.emitTo(SealedStream(c.Item), counted)
	d.emit(c.Item, VoteTallied{v.ID})
	d.emit(c.Item, VoteAnnounced{Vote: v.ID, Result: result})
	return nil
}

func (d *decision) recountAnnounced(c RecordCount, v Voting) error {
	roll, err := d.rollOfCount(c, v)
	if err != nil {
		return err
	}

	result, err := resultOfManualTally(v.Plan.Poll, roll, c.Tally)
	if err != nil || (result.Equal(v.Result) && slices.Equal(roll.Present(), v.Roll.Present())) {
		return err
	}

	return cmp.Or(d.correctResult(c.Item, v, roll, c.Tally, c.Reason), d.requireConsent(c.ConsentOf, c.Item, string(v.ID)))
}
