package meeting

import (
	"cmp"
	"slices"
	"time"

	"phonghop/shared/domain/poll"
)

const maxVoteKeyLen = 1024 // bytes of a base64 public key

// Commands that open a vote and keep it open. The chair may send them, and secretaries too for advance votes.
type (
	// PoseVote displays the vote's question to the participants.
	PoseVote struct {
		Item       ItemID `json:"item"`
		Vote       VoteID `json:"vote"`
		PlanDigest string `json:"plan_digest,omitempty"` // see VotePlan.Digest
	}
	// OpenVote fixes the base of the vote and starts accepting ballots. The server fills in Key for a secret vote.
	OpenVote struct {
		Item       ItemID `json:"item"`
		Vote       VoteID `json:"vote"`
		Key        string `json:"key,omitempty"`
		PlanDigest string `json:"plan_digest,omitempty"` // see VotePlan.Digest
	}
	// RemindVoters reminds those who have not voted.
	RemindVoters struct {
		Item ItemID `json:"item"`
		Vote VoteID `json:"vote"`
	}
	// ExtendVote moves the deadline. A zero Until removes it.
	ExtendVote struct {
		Item  ItemID    `json:"item"`
		Vote  VoteID    `json:"vote"`
		Until time.Time `json:"until,omitzero"`
	}
)

// Events of an item's stream.
type (
	// VotePosed records that the vote's question is shown to the participants.
	VotePosed struct {
		Vote VoteID `json:"vote"`
	}
	// VoteOpened opens a vote and fixes its list of voters. About is the page being voted on, with an explicit document
	// version.
	VoteOpened struct {
		Vote     VoteID         `json:"vote"`
		Roll     poll.VoterRoll `json:"roll"`
		About    PageRef        `json:"about,omitzero"`
		Deadline time.Time      `json:"deadline,omitzero"`
		Key      string         `json:"key,omitempty"`
		// SincePosed dates the opening back to the display of the question, because the roll has people who left after that.
		SincePosed bool `json:"since_posed,omitempty"`
	}
	// VotersReminded records a reminder to those who have not voted.
	VotersReminded struct {
		Vote VoteID `json:"vote"`
	}
	// VoteExtended moves the deadline.
	VoteExtended struct {
		Vote  VoteID    `json:"vote"`
		Until time.Time `json:"until,omitzero"`
	}
)

// Kind implements Command or Body.
func (PoseVote) Kind() string       { return "vote.pose" }
func (OpenVote) Kind() string       { return "vote.open" }
func (RemindVoters) Kind() string   { return "vote.remind_voters" }
func (ExtendVote) Kind() string     { return "vote.extend" }
func (VotePosed) Kind() string      { return "vote.posed" }
func (VoteOpened) Kind() string     { return "vote.opened" }
func (VotersReminded) Kind() string { return "vote.voters_reminded" }
func (VoteExtended) Kind() string   { return "vote.extended" }

var (
	_ = declare(command[PoseVote]{decide: (*decision).showVoteQuestion})
	_ = declare(command[OpenVote]{decide: (*decision).openVote})
	_ = declare(command[RemindVoters]{decide: (*decision).remindVoters})
	_ = declare(command[ExtendVote]{decide: (*decision).extendVote, byServer: (*decision).extendVotesAfterOutage})
)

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

	attends := func(who PersonID) bool { // a teller may leave between the count and its entry
		if d.state.IsPresent(who) {
			return true
		}

		leftAfterCount := v.Plan.Manual && slices.Contains(d.state.leftDuringPaperVote(v), who)
		return leftAfterCount || d.state.withAttendanceAtSuspension(item, v).IsPresent(who)
	}

	return cmp.Or(d.state.Contents[item].CheckMatter(v), d.checkFileCanBeAdopted(item, v), d.checkVoteFitsBody(item, v.Plan),
		d.state.checkTellers(item, v.Plan, v.Tellers, attends))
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
	if err := cmp.Or(v.Plan.checkDigest(c.PlanDigest), d.checkVoteCanOpen(c.Item, v)); err != nil {
		return err
	}

	d.updateVoteRule(c.Item, v)
	d.presentVotedVersion(c.Item, v)
	d.emit(c.Item, VotePosed{c.Vote})
	return nil
}

// presentVotedVersion replaces a presented older version of the vote's document, so that nobody votes on a text that the
// room does not see.
func (d *decision) presentVotedVersion(item ItemID, v Voting) {
	if !v.Plan.InAdvance {
		d.presentLatestVersion(item, v.Plan.About.Document)
	}
}

// presentLatestVersion does nothing unless an older version of the document is presented.
func (d *decision) presentLatestVersion(item ItemID, id DocumentID) {
	shown := d.state.Contents[item].Shown
	doc, ok := d.state.Contents[item].Document(id)
	if latest := doc.LatestVersion(); ok && shown.Document == doc.ID && shown.Version != latest.Number {
		d.emit(item, PageShown{PageRef{Document: doc.ID, Version: latest.Number, Page: min(shown.Page, latest.Pages)}})
	}
}

func (d *decision) openVote(c OpenVote) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err != nil || v.State == AcceptingBallots {
		return err
	}
	if v.State != Prepared && v.State != QuestionDisplayed {
		return newRefusal(BadState, string(v.State))
	}
	if err := cmp.Or(v.Plan.checkDigest(c.PlanDigest), d.checkVoteCanOpen(c.Item, v)); err != nil {
		return err
	}
	if v.Plan.Manual {
		return newRefusal(BadState, "manual")
	}

	if len(c.Key) > maxVoteKeyLen {
		return newRefusal(Invalid, "key")
	}

	v = d.updateVoteRule(c.Item, v)
	d.presentVotedVersion(c.Item, v)

	e := VoteOpened{
		Vote:     c.Vote,
		Roll:     d.state.CurrentVoterRoll(c.Item, v.Plan),
		About:    d.resolveDocumentVersion(c.Item, v.Plan.About),
		Deadline: v.Plan.Until,
	}
	if len(e.Roll.Voters) == 0 {
		return newRefusal(NotFound, "voters")
	}

	if v.Plan.Seconds > 0 {
		e.Deadline = d.now.Add(secondsToDuration(v.Plan.Seconds)).UTC()
	} else if d.isPastDeadline(Voting{Plan: v.Plan, Deadline: e.Deadline}) {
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

func secondsToDuration(n int) time.Duration { return time.Duration(n) * time.Second }

func (d *decision) extendVote(c ExtendVote) error {
	v, err := d.requireMayRunVote(c, c.Item, c.Vote)
	if err != nil {
		return err
	}
	if v.State != AcceptingBallots {
		return newRefusal(BadState, string(v.State))
	}

	c.Until = c.Until.UTC()
	if v.Deadline.Equal(c.Until) {
		return nil
	}
	if !c.Until.IsZero() && (!c.Until.After(d.now) || c.Until.Sub(d.now) > MaxVoteDuration) {
		return newRefusal(Invalid, "until")
	}
	if v.Plan.CountsSilenceAsConsent() && (v.Deadline.IsZero() || c.Until.Before(v.Deadline)) {
		return newRefusal(Invalid, "until") // the voters were told how long they have to object
	}

	d.emit(c.Item, VoteExtended{c.Vote, c.Until})
	return nil
}

// extendVotesAfterOutage extends the vote that c names, or all questions of a poll.
func (d *decision) extendVotesAfterOutage(c ExtendVote) error {
	if d.state.Purpose != ForOpinions {
		d.extendAfterOutage(c)
		return nil
	}

	for _, v := range d.state.ConsultationQuestions() {
		d.extendAfterOutage(ExtendVote{Item: ConsultationItem, Vote: v.ID, Until: c.Until})
	}
	return nil
}

// extendAfterOutage extends a vote's deadline for voters who could not reach the server. It never moves the deadline
// earlier.
func (d *decision) extendAfterOutage(c ExtendVote) {
	v, ok := d.state.Contents[c.Item].FindVote(c.Vote)
	if ok && v.State == AcceptingBallots && !v.Deadline.IsZero() && v.Deadline.Before(c.Until) {
		d.emit(c.Item, VoteExtended{c.Vote, c.Until.UTC()})
	}
}

// deferAdoption returns a displayed adoption vote to Prepared if the given vote amends that draft, because the
// amendment is decided first.
func (c Content) deferAdoption(vote VoteID) Content {
	amendment, _ := c.FindVote(vote)
	for _, v := range c.Votes {
		if amendment.Plan.Kind == Amendment &&
			v.Plan.Kind == Adoption &&
			v.State == QuestionDisplayed &&
			v.Plan.draft() == amendment.Plan.draft() {
			c, _ = c.withVote(v.ID, func(v *Voting) {
				v.State = Prepared
				v.Posed = time.Time{}
			})
		}
	}

	return c
}

var _ = declareEvents(StreamItem, inItem(Content.applyVoteOpening), VotePosed{}, VoteOpened{}, VotersReminded{}, VoteExtended{})

func (c Content) applyVoteOpening(e Event) (Content, bool) {
	switch b := e.Body.(type) {
	case VotePosed:
		return c.deferAdoption(b.Vote).withVote(b.Vote, func(v *Voting) {
			v.State = QuestionDisplayed
			v.Posed = e.At
		})
	case VoteOpened:
		return c.deferAdoption(b.Vote).withVote(b.Vote, func(v *Voting) {
			v.State = AcceptingBallots
			v.Roll = b.Roll
			v.Opened = e.At
			v.Deadline = b.Deadline
			v.Key = b.Key

			if b.SincePosed {
				v.Opened = v.Posed
			}

			v.Plan.About = b.About
			v.AbsentAtOpening = b.Roll.Absent
			doc, _ := c.Document(b.About.Document)
			v.TextVersion = doc.LatestVersion().Number

			if v.Order == 0 { // a manual tally that is entered again keeps its place
				v.Order = len(c.openedVotes()) + 1
			} else {
				v.Recounts++
			}
		})
	case VotersReminded:
		return c.withVote(b.Vote, func(v *Voting) { v.Reminded++ })
	case VoteExtended:
		return c.withVote(b.Vote, func(v *Voting) {
			v.Deadline = b.Until
			v.OfflineVoters = nil
		})
	}

	return c, false
}
