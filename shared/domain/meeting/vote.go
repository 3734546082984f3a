package meeting

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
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
	QuestionDisplayed VoteState = "question_displayed" // the question is displayed to the participants
	AcceptingBallots  VoteState = "accepting_ballots"  // ballots are accepted
	PollClosed        VoteState = "poll_closed"        // closed, not yet tallied
	Tallied           VoteState = "tallied"            // tallied; the chair may see the result
	Announced         VoteState = "announced"
	Cancelled         VoteState = "cancelled" // with a reason
	Annulled          VoteState = "annulled"  // announced, then declared void with a reason; it keeps its result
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
	ClosedManually   CloseCause = "manually"
	ClosedByDeadline CloseCause = "deadline"
	ClosedAllVoted   CloseCause = "all_voted" // everyone present has voted
	// ClosedByManualTally marks a vote that was counted by hand.
	ClosedByManualTally CloseCause = "manual_tally"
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
	// Kind must fit the poll. Decide replaces an empty kind with Procedural.
	Kind VoteKind `json:"kind,omitempty"`
	// About is the document page that the vote is about. About.Document is empty if there is no such page.
	// About.Version is the version in which the page was chosen; 0 means the latest. See Voting.TextVersion.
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
	InAdvance bool `json:"in_advance,omitempty"`
	// WithAmendments adopts a draft together with the amendments that have passed, before its amended text is ready (SPEC [Q22]).
	WithAmendments bool `json:"with_amendments,omitempty"`
	// Manual is true for a show of hands or paper ballots. Such a vote takes EnterManualTally, and cannot be opened.
	Manual bool `json:"manual,omitempty"`
	// AllowLate is true if people may vote who arrive after the vote opens.
	AllowLate bool `json:"allow_late,omitempty"`
	// AutoClose closes the vote when everyone present has voted.
	AutoClose bool `json:"auto_close,omitempty"`
	// WaitForOffline keeps the vote open past its deadline while someone who has not voted is disconnected. The chair
	// is notified and can then extend or close the vote.
	WaitForOffline bool `json:"wait_for_offline,omitempty"`
	// KeepDefaultRule is true if the default rule was chosen although the committee had rules of its own. Decide sets
	// it. See WithCurrentRule.
	KeepDefaultRule bool `json:"keep_default_rule,omitempty"`
}

// Digest identifies what is voted on: the question, the kind, the document and the options in their order. A command that
// carries it is refused with ChangedSinceRead if somebody has changed these since its sender read them.
func (p VotePlan) Digest() string {
	data, _ := json.Marshal([]any{p.Question, p.Kind, p.About.Document, p.Poll.Options, p.Poll.Grades}) // cannot fail for these types
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:8])
}

// checkDigest accepts an empty digest.
func (p VotePlan) checkDigest(digest string) error {
	if digest != "" && digest != p.Digest() {
		return newRefusal(ChangedSinceRead, "plan_digest")
	}
	return nil
}

// Voting is the state of one vote on an item.
type Voting struct {
	ID       VoteID    `json:"id"`
	Plan     VotePlan  `json:"plan"`
	State    VoteState `json:"state"`
	RepeatOf VoteID    `json:"repeat_of,omitempty"`
	// EarlierRounds is the number of rounds before this one whose results were announced and not annulled.
	EarlierRounds int `json:"earlier_rounds,omitempty"`
	// Order counts the item's votes in the order of their opening, from 1. It is 0 until the vote opens.
	Order int `json:"order,omitempty"`
	// Recounts is how often a manual tally was replaced before its announcement.
	Recounts int `json:"recounts,omitempty"`
	// TextVersion is the version of Plan.About.Document that is voted on: the latest at the opening.
	TextVersion int `json:"text_version,omitempty"`
	// Tellers are the participants who count the ballots, sorted.
	Tellers []PersonID `json:"tellers,omitempty"`
	// HeadTeller (trưởng ban kiểm phiếu) is one of Tellers, or "".
	HeadTeller PersonID `json:"head_teller,omitempty"`
	// Roll lists the seats, which are fixed when the vote opens, and their holders, which are fixed when it closes.
	Roll poll.VoterRoll `json:"roll,omitzero"`
	// AbsentAtOpening is the first value of Roll.Absent.
	AbsentAtOpening []PersonID `json:"absent_at_opening,omitempty"`
	Opened          time.Time  `json:"opened,omitzero"`
	Deadline        time.Time  `json:"deadline,omitzero"`
	Closed          time.Time  `json:"closed,omitzero"`
	CancelledAt     time.Time  `json:"cancelled_at,omitzero"`
	Cause           CloseCause `json:"cause,omitempty"`
	// Sitting is the number of the sitting for which a secretary has recorded the count, or 0; see State.SittingOfVote. If
	// IsTimeUnknown, Opened and Closed only give the vote's place among the notes.
	Sitting       int  `json:"sitting,omitempty"`
	IsTimeUnknown bool `json:"is_time_unknown,omitempty"`
	// Posed is when the question was displayed, or zero.
	Posed time.Time `json:"posed,omitzero"`
	// Key is the public key for a secret vote's ballots: a DER SubjectPublicKeyInfo in base64.
	Key string `json:"key,omitempty"`
	// Voted lists who has voted or, in a secret vote, who was issued a ballot.
	Voted PersonSet `json:"voted,omitzero"`
	// Entered lists those of Voted whose current ballot a secretary entered for them.
	Entered PersonSet `json:"entered,omitzero"`
	// Choices holds each voter's ballot once the ballots are public: immediately in mode poll.NamesShownLive,
	// and after the result is announced in mode poll.NamesShownAfterResult.
	Choices PersonMap[poll.Ballot] `json:"choices,omitzero"`
	// Dissenters lists, sorted, who voted against in a show of hands, as a secretary has entered it; see NamedDissenters.
	Dissenters []PersonID `json:"dissenters,omitempty"`
	// OfflineVoters lists who was disconnected at the deadline.
	OfflineVoters []PersonID `json:"offline_voters,omitempty"`
	Reminded      int        `json:"reminded,omitempty"` // number of reminders
	// Result is set when the result is announced. For a secret vote, Digest is the SHA-256 of the ballot list.
	Result      poll.Result `json:"result,omitzero"`
	Digest      string      `json:"digest,omitempty"`
	Reason      string      `json:"reason,omitempty"` // why the vote was cancelled or annulled
	AnnouncedAt time.Time   `json:"announced_at,omitzero"`
	AnnulledAt  time.Time   `json:"annulled_at,omitzero"`
	// Corrections holds the previously announced results, oldest first.
	Corrections []ResultCorrection `json:"corrections,omitempty"`
}

// HasResult reports whether the vote has a result, announced or not.
func (v Voting) HasResult() bool { return v.State == Tallied || v.WasAnnounced() }

// WasAnnounced reports whether the vote's figures are public, even if it has been annulled since.
func (v Voting) WasAnnounced() bool { return v.State == Announced || v.State == Annulled }

// IsVoid reports whether the vote was cancelled or annulled.
func (s VoteState) IsVoid() bool { return s == Cancelled || s == Annulled }

func (v Voting) isUnopened() bool { return v.State == Prepared || v.State == QuestionDisplayed }

// isUnfinished reports whether the vote is open, uncounted or unannounced.
func (v Voting) isUnfinished() bool {
	return v.State == AcceptingBallots || v.State == PollClosed || v.State == Tallied
}

// VerdictSentence returns the sentence that states the outcome of r, which is the current or an earlier result of this
// vote. All screens and documents use this method, so their wording always agrees. If the outcome needs the chair's
// confirmation, announcing the result counts as that confirmation.
func (v Voting) VerdictSentence(r poll.Result) poll.Phrase {
	r.NeedsConfirmation = r.NeedsConfirmation && !v.WasAnnounced()
	noChairman := r.Reason == poll.TiedChairmanAbsent && !containsSorted(v.Roll.Absent, v.Roll.Chairman)
	if noChairman || (r.Reason == poll.TiedChairmanDidNotVote && v.Cause == ClosedByManualTally) {
		r.Reason = poll.Tied // the Chairman's vote is unknown, but not because they were absent or did not vote
	}

	sentence := r.WithSilenceNote(r.VerdictSentence(v.Plan.Poll))
	switch {
	case v.Plan.InAdvance && r.Reason == poll.NoQuorum:
		sentence = ConsultationVerdict(r)
	case v.Plan.Kind != Election: // a proposal is chosen, and a candidate is elected
	case electionWording[sentence.Key] != "":
		sentence.Key = electionWording[sentence.Key]
	case sentence.Key == "vote.result.elected_some":
		winners, _ := sentence.Args[0].(poll.Phrase)
		sentence = poll.Phrase{Key: "vote.matter.elected_some", Args: []any{winners, r.Rule.Seats - len(winners.Args)}}
	}

	if v.State == Annulled {
		return poll.Phrase{Key: "vote.result.annulled", Args: []any{sentence}}
	}

	return sentence
}

// electionWording maps the sentences about proposals to those about candidates.
var electionWording = map[string]string{
	"vote.result.elected": "vote.matter.elected", "vote.result.elected_and_tied": "vote.matter.elected_and_tied",
	"vote.result.elected_none": "vote.matter.elected_none", "vote.result.elected_short": "vote.matter.elected_short",
}

// LateVoters returns the people who hold a seat with a ballot that was vacant at the opening.
func (v Voting) LateVoters() (out []PersonID) {
	for _, seat := range v.AbsentAtOpening {
		if who := v.Roll.Holder(seat); v.Roll.MayVote(who) {
			out = append(out, who)
		}
	}
	return out
}

// ResultCorrection is an announced result that was later corrected.
type ResultCorrection struct {
	Result poll.Result `json:"result"`
	Reason string      `json:"reason"`
	At     time.Time   `json:"at"` // time of the correction
}

// PendingVoters returns the people who hold a seat with a ballot and have not voted, sorted.
func (v Voting) PendingVoters() (out []PersonID) {
	for _, seat := range v.Roll.Voters {
		if who := v.Roll.Holder(seat); who != "" && !v.Voted.Has(who) {
			out = append(out, who)
		}
	}
	slices.Sort(out)
	return out
}

// hasOtherPendingVoter reports whether anyone other than who still has to vote.
func (v Voting) hasOtherPendingVoter(who PersonID) bool {
	return slices.ContainsFunc(v.Roll.Voters, func(seat PersonID) bool {
		holder := v.Roll.Holder(seat)
		return holder != "" && holder != who && !v.Voted.Has(holder)
	})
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

func (d *decision) remindVoters(c RemindVoters) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err == nil && v.State != AcceptingBallots {
		err = newRefusal(BadState, string(v.State))
	}
	if err == nil {
		d.emit(c.Item, VotersReminded{c.Vote})
	}
	return err
}

func (d *decision) closeVoteManually(c CloseVote) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err != nil || v.State == PollClosed || v.HasResult() {
		return err
	}
	if v.State != AcceptingBallots {
		return newRefusal(BadState, string(v.State))
	}
	d.closeVote(d.state, c.Item, v, ClosedManually)
	return nil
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

func (c Content) withVote(id VoteID, change func(*Voting)) (Content, bool) {
	at := slices.IndexFunc(c.Votes, func(v Voting) bool { return v.ID == id })
	if at < 0 {
		return c, false
	}
	c.Votes = slices.Clone(c.Votes)
	change(&c.Votes[at])
	return c, true
}
