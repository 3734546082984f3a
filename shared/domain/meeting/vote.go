package meeting

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/poll"
)

// VoteID identifies a vote within its item.
type VoteID string

// VoteState is a stage in a vote's life cycle.
type VoteState string

// The states of a vote.
const (
	Prepared          VoteState = "prepared"
	QuestionDisplayed VoteState = "posed"   // the question is displayed to the participants
	AcceptingBallots  VoteState = "polling" // ballots are accepted
	PollClosed        VoteState = "polled"  // closed, not yet tallied
	Tallied           VoteState = "tallied" // tallied; the chair may see the result
	Announced         VoteState = "announced"
	Cancelled         VoteState = "cancelled" // with a reason
)

// Electors selects which of the people who can see an agenda item may vote. Projectors never vote. Stand-ins
// (substitutes for absent members) vote only if the vote's rule allows it.
type Electors string

// Values of Electors.
const (
	Members       Electors = "members"   // committee members
	Everybody     Electors = "everybody" // all participants except guests
	NamedElectors Electors = "named"
)

// CloseCause is the reason why a vote was closed.
type CloseCause string

// Values of CloseCause.
const (
	ClosedManually   CloseCause = "hand"
	ClosedByDeadline CloseCause = "time"
	ClosedAllVoted   CloseCause = "all" // everyone present has voted
	// ClosedByManualTally marks a vote that was counted by hand.
	ClosedByManualTally CloseCause = "count"
)

// Limits on votes.
const (
	MaxVotes        = 50 // per item
	MaxQuestion     = 10_000
	MaxVoteDuration = 60 * 24 * time.Hour
)

// VotePlan is the configuration of a vote.
type VotePlan struct {
	Question string `json:"question"`
	// About is the document page that the vote is about. About.Document is empty if there is no such page. If
	// About.Version is 0, the vote uses the version that is the latest when the vote opens.
	About PageRef `json:"about,omitzero"`
	// Template is the name of the template that the plan is based on.
	Template string     `json:"template,omitempty"`
	Poll     poll.Poll  `json:"poll"`
	Electors Electors   `json:"electors"`
	Named    []PersonID `json:"named,omitempty"` // used if Electors is Named; sorted
	// Seconds is the time limit from the opening. 0 means that the vote is closed manually.
	Seconds int `json:"seconds,omitempty"`
	// Until is an absolute deadline, for votes that last days.
	Until time.Time `json:"until,omitzero"`
	// InAdvance is true for a vote that is held while its item is not running, for example a written vote before the
	// meeting.
	InAdvance bool `json:"ahead,omitempty"`
	// AllowLate is true if people may vote who arrive, or become eligible, after the vote opens.
	AllowLate bool `json:"late,omitempty"`
	// AutoClose closes the vote when everyone present has voted.
	AutoClose bool `json:"auto_close,omitempty"`
	// WaitForOffline keeps the vote open past its deadline while someone who has not voted is disconnected. The chair
	// is notified and can then extend or close the vote.
	WaitForOffline bool `json:"hold,omitempty"`
	// KeepDefaultRule is true if the default rule was chosen although the committee had rules of its own. Decide sets
	// it. See WithCurrentRule.
	KeepDefaultRule bool `json:"keep_rule,omitempty"`
}

// Voting is the state of one vote on an item.
type Voting struct {
	ID       VoteID    `json:"id"`
	Plan     VotePlan  `json:"plan"`
	State    VoteState `json:"state"`
	RepeatOf VoteID    `json:"repeat_of,omitempty"`
	// Roll lists the people who may vote. It is fixed when the vote opens, except that people admitted afterwards are
	// added to Roll.Late.
	Roll     poll.VoterRoll `json:"roll,omitzero"`
	Opened   time.Time      `json:"opened,omitzero"`
	Deadline time.Time      `json:"deadline,omitzero"`
	Closed   time.Time      `json:"closed,omitzero"`
	Cause    CloseCause     `json:"cause,omitempty"`
	// Key is the public key for a secret vote's ballots: a DER SubjectPublicKeyInfo in base64.
	Key string `json:"key,omitempty"`
	// Voted lists who has voted or, in a secret vote, who was issued a ballot.
	Voted PersonSet `json:"taken,omitzero"`
	// Choices holds each voter's ballot once the ballots are public: immediately in mode poll.NamesShownWhileVoting,
	// and after the result is announced in mode poll.NamesShownAfterResult.
	Choices PersonMap[poll.Ballot] `json:"choices,omitzero"`
	// OfflineVoters lists who was disconnected at the deadline.
	OfflineVoters []PersonID `json:"held,omitempty"`
	Reminded      int        `json:"reminded,omitempty"` // number of reminders
	// Result is set when the result is announced. For a secret vote, Digest is the SHA-256 of the ballot list.
	Result poll.Result `json:"result,omitzero"`
	Digest string      `json:"digest,omitempty"`
	Reason string      `json:"reason,omitempty"` // why the vote was cancelled
	// Corrections holds the previously announced results, oldest first.
	Corrections []ResultCorrection `json:"corrected,omitempty"`
}

// HasResult reports whether the vote has a result, announced or not.
func (v Voting) HasResult() bool { return v.State == Tallied || v.State == Announced }

// VerdictSentence returns the sentence that states the outcome of r, which is the current or an earlier result of this
// vote. All screens and documents use this method, so their wording always agrees. If the outcome needs the chair's
// confirmation, announcing the result counts as that confirmation.
func (v Voting) VerdictSentence(r poll.Result) poll.Phrase {
	r.NeedsConfirmation = r.NeedsConfirmation && v.State != Announced
	noChairman := r.Reason == poll.TiedChairmanAbsent && !containsSorted(v.Roll.Absent, v.Roll.Chairman)
	if noChairman || r.Reason == poll.TiedChairmanDidNotVote && v.Cause == ClosedByManualTally {
		r.Reason = poll.Tied // the Chairman's vote is unknown, but not because they were absent or did not vote
	}
	return r.VerdictSentence(v.Plan.Poll)
}

// AbsentNonVoters returns the sorted IDs of the people who were recorded as absent when the vote opened and who did
// not vote.
func (v Voting) AbsentNonVoters() []PersonID {
	return slices.DeleteFunc(slices.Clone(v.Roll.Absent), v.Voted.Has)
}

// ResultCorrection is an announced result that was later corrected.
type ResultCorrection struct {
	Result poll.Result `json:"result"`
	Reason string      `json:"reason"`
	At     time.Time   `json:"at"` // time of the correction
}

// PendingVoters returns the sorted voters who were present at the opening or admitted later, and have not voted.
func (v Voting) PendingVoters() (out []PersonID) {
	for _, who := range append(slices.Clone(v.Roll.Voters), v.Roll.Late...) {
		if !v.Voted.Has(who) && !containsSorted(v.Roll.Absent, who) {
			out = append(out, who)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// hasOtherPendingVoter reports whether anyone other than who still has to vote.
func (v Voting) hasOtherPendingVoter(who PersonID) bool {
	waits := func(x PersonID) bool { return x != who && !v.Voted.Has(x) && !containsSorted(v.Roll.Absent, x) }
	return slices.ContainsFunc(v.Roll.Voters, waits) || slices.ContainsFunc(v.Roll.Late, waits)
}

// FindVote returns the vote with the given ID.
func (c Content) FindVote(id VoteID) (Voting, bool) {
	for _, v := range c.Votes {
		if v.ID == id {
			return v, true
		}
	}
	return Voting{}, false
}

// ActiveVote returns the item's vote that is accepting ballots, if any.
func (c Content) ActiveVote() (Voting, bool) {
	for _, v := range c.Votes {
		if v.State == AcceptingBallots {
			return v, true
		}
	}
	return Voting{}, false
}

// UnpublishedVoteData is the state of an item's sealed stream. That stream holds data that is not yet public, and it
// never leaves the server. On a client, Sealed holds only the effects of that client's own commands.
type UnpublishedVoteData struct {
	Votes map[VoteID]SealedVote `json:"votes"`
}

// SealedVote holds the data of a vote that stays hidden until the result is announced.
type SealedVote struct {
	Choices PersonMap[poll.Ballot] `json:"choices,omitzero"` // ballots cast in mode poll.NamesShownAfterResult
	// CastTimes holds when each ballot in Choices was last cast. It is empty for votes recorded by older versions.
	CastTimes PersonMap[time.Time] `json:"times,omitzero"`
	Counted   bool                 `json:"counted,omitempty"`
	Result    poll.Result          `json:"result,omitzero"`
	Digest    string               `json:"digest,omitempty"`
	Record    VoteRecord           `json:"record,omitzero"`
}

func (s State) withSealedVote(item ItemID, vote VoteID, change func(*SealedVote)) State {
	s.Sealed = maps.Clone(s.Sealed)
	if s.Sealed == nil {
		s.Sealed = map[ItemID]UnpublishedVoteData{}
	}
	votes := maps.Clone(s.Sealed[item].Votes)
	if votes == nil {
		votes = map[VoteID]SealedVote{}
	}
	v := votes[vote]
	change(&v)
	votes[vote] = v
	s.Sealed[item] = UnpublishedVoteData{votes}
	return s
}

// BallotOf returns a person's ballot in a non-secret vote, if this State contains it.
func (s State) BallotOf(item ItemID, vote VoteID, who PersonID) (poll.Ballot, bool) {
	if v, ok := s.Contents[item].FindVote(vote); ok {
		if b, ok := v.Choices.Get(who); ok {
			return b, true
		}
	}
	return s.Sealed[item].Votes[vote].Choices.Get(who)
}

// MayVote reports whether the person may vote now, either as a listed voter or as a late arrival.
func (s State) MayVote(who PersonID, item ItemID, v Voting) bool {
	if !s.MaySeeItem(who, item) {
		return false
	}
	return v.Roll.MayVote(who) || v.Plan.AllowLate && s.isEligibleVoter(who, v.Plan, s.representedMembers(v.Plan)) && !s.isSharedVotingRightUsed(who, v)
}

// isEligibleVoter reports whether the vote plan lets the person vote. If the plan's rule lets stand-ins (substitutes)
// vote, a stand-in votes in place of the member they represent, and that member may not vote.
func (s State) isEligibleVoter(who PersonID, p VotePlan, represented map[PersonID]bool) bool {
	person, ok := s.People[who]
	if !ok || person.HasRole(Projector) || represented[who] {
		return false
	}
	if person.StandInFor != "" {
		if !p.Poll.Rule.StandIns || !represented[person.StandInFor] {
			return false
		}
		who = person.StandInFor
		person = s.People[who]
	}
	switch p.Electors {
	case Members:
		return person.Member
	case Everybody:
		return !person.IsGuest()
	case NamedElectors:
		return containsSorted(p.Named, who)
	}
	return false
}

// representedMembers returns the set of members who do not vote themselves, because a stand-in (substitute) votes in
// their place.
func (s State) representedMembers(p VotePlan) map[PersonID]bool {
	if !p.Poll.Rule.StandIns {
		return nil
	}
	out := map[PersonID]bool{}
	for _, person := range s.People {
		if s.People[person.StandInFor].Member {
			out[person.StandInFor] = true
		}
	}
	return out
}

// isSharedVotingRightUsed reports whether another voter already uses the voting right of a person who arrives late. A
// member and all of that member's stand-ins (substitutes) share one voting right. The check prevents double voting
// when the stand-in changes during a vote.
func (s State) isSharedVotingRightUsed(who PersonID, v Voting) bool {
	if !v.Plan.Poll.Rule.StandIns {
		return false
	}
	place := s.representedMemberOrSelf(who)
	return containsSorted(v.Roll.Members, who) || containsSorted(v.Roll.Members, place) ||
		slices.ContainsFunc(v.Roll.Late, func(other PersonID) bool { return other != who && s.representedMemberOrSelf(other) == place })
}

// representedMemberOrSelf returns the member that a stand-in represents. For anyone else it returns who unchanged.
func (s State) representedMemberOrSelf(who PersonID) PersonID {
	return cmp.Or(s.People[who].StandInFor, who)
}

// CurrentVoterRoll returns the voter roll that the vote would have if it opened now with everyone present.
func (s State) CurrentVoterRoll(item ItemID, p VotePlan) poll.VoterRoll {
	return s.buildVoterRoll(item, p, nil)
}

// VoterRollWithAbsent is like CurrentVoterRoll, but counts the given people as absent.
func (s State) VoterRollWithAbsent(item ItemID, p VotePlan, absent []PersonID) poll.VoterRoll {
	return s.buildVoterRoll(item, p, absent)
}

// buildVoterRoll returns the voter roll for a vote. If a stand-in votes for a member, the member counts as present
// when the stand-in is present.
func (s State) buildVoterRoll(item ItemID, p VotePlan, absent []PersonID) poll.VoterRoll {
	r := poll.VoterRoll{Members: []PersonID{}, Voters: []PersonID{}}
	represented := s.representedMembers(p)
	away := map[PersonID]bool{}
	for _, id := range absent {
		away[id] = true
	}
	seated := map[PersonID]PersonID{} // only one stand-in per member votes
	for _, id := range slices.Sorted(maps.Keys(s.People)) {
		member := s.People[id].StandInFor
		if _, taken := seated[member]; represented[member] && !taken {
			seated[member], away[member] = id, away[id]
		}
	}
	for _, id := range slices.Sorted(maps.Keys(s.People)) {
		person := s.People[id]
		if person.Member {
			r.Members = append(r.Members, id)
		}
		votes := s.isEligibleVoter(id, p, represented) && s.MaySeeItem(id, item)
		votes = votes && (person.StandInFor == "" || seated[person.StandInFor] == id)
		if votes {
			r.Voters = append(r.Voters, id)
		}
		if (votes || person.Member) && away[id] {
			r.Absent = append(r.Absent, id)
		}
		if person.Chairman {
			r.Chairman = id
		}
	}
	return r
}

func containsSorted(sorted []PersonID, who PersonID) bool {
	_, ok := slices.BinarySearch(sorted, who)
	return ok
}

// insertSorted returns the sorted list with who added, unless it is already there.
func insertSorted(sorted []PersonID, who PersonID) []PersonID {
	at, ok := slices.BinarySearch(sorted, who)
	if ok {
		return sorted
	}
	return slices.Insert(slices.Clone(sorted), at, who)
}
