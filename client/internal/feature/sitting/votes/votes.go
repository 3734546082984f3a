package votes

import (
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// ActiveBallots lists the votes in which the user may vote now, or needs to know why not. It also lists the votes for
// which this device still has a pending ballot, and the manual counts whose announcement the user awaits. It omits votes in advance, which
// include the questions of a consultation.
func (svc *Service) ActiveBallots() []BallotView {
	v := svc.device.SessionView()
	known := svc.ballotRecords()
	var out []BallotView
	for _, id := range slices.Sorted(maps.Keys(v.Meetings)) {
		mc := newMeetingContext(v, id, svc.device.Now())
		for _, item := range mc.State.Agenda {
			if !mc.State.MaySeeItem(mc.Me, item) {
				continue
			}

			for _, vote := range mc.State.Contents[item].Votes {
				if vote.Plan.InAdvance {
					continue
				}

				rec, isKnown := known[agenda.VoteRef{Meeting: id, Item: item, Vote: vote.ID}]
				isAwaited := mc.awaitsManualResult(vote)
				if vote.State != meeting.AcceptingBallots && !isAwaited && !isKnown && !mc.HasPendingBallot(item, vote.ID) {
					continue // this runs at every page turn, and building the view is slow
				}

				b := mc.ballotView(item, vote, rec)
				svc.fillPageBeingVotedOn(&b, vote)
				if isAwaited ||
					b.MayVote ||
					b.Obstacle != "" ||
					b.BallotState == BallotWaitingForConnection ||
					b.BallotState == BallotSending {
					b.UserInOtherSitting = svc.agenda.IsInOtherSitting(id)
					out = append(out, b)
				}
			}
		}
	}

	return out
}

// awaitsManualResult is false for those who run the sitting, because their console shows the result.
func (c meetingContext) awaitsManualResult(v meeting.Voting) bool {
	isBeingCounted := v.State == meeting.QuestionDisplayed && v.Plan.Manual
	awaitsAnnouncement := v.State == meeting.Tallied && v.Cause == meeting.ClosedByManualTally
	isUnderWay := isBeingCounted || awaitsAnnouncement
	return isUnderWay && c.State.People[c.Me].Member && !c.State.MayChair(c.Me)
}

// Ballot returns the user's view of one vote, or false if they cannot see it.
func (svc *Service) Ballot(ref agenda.VoteRef) (b BallotView, ok bool) {
	mc := svc.currentContext(ref.Meeting)
	vote, ok := mc.findVote(ref)
	if !ok {
		return b, false
	}

	b = mc.ballotView(ref.Item, vote, svc.ballotRecords()[ref])
	svc.fillPageBeingVotedOn(&b, vote)
	b.UserInOtherSitting = svc.agenda.IsInOtherSitting(ref.Meeting)
	return b, true
}

// CheckIn records the user as present at the sitting in progress, so that they can vote.
func (svc *Service) CheckIn(meetingID string) error {
	sitting := len(svc.device.SessionView().Meetings[meetingID].Sittings)
	return svc.device.Submit(meetingID, meeting.RecordPresence{As: attendance.Present, Sitting: sitting})
}

// fillPageBeingVotedOn finds the document page that a vote is about. It uses the document version that was the newest
// when the vote opened.
func (svc *Service) fillPageBeingVotedOn(b *BallotView, v meeting.Voting) {
	b.SubjectPage = svc.agenda.PositionInVersionAt(b.Meeting, b.SubjectPage, v.Opened)
	if place := &b.SubjectPage.Place; v.TextVersion > 0 && place.Version != v.TextVersion { // the page has no match there
		place.Version = v.TextVersion
		place.Page = 0
	}
	d, ok := svc.device.SessionView().Meetings[b.Meeting].Contents[b.SubjectPage.Item].Document(b.SubjectPage.Place.Document)
	b.SubjectOutdated = ok && b.SubjectPage.Place.Version > 0 && b.SubjectPage.Place.Version < d.LatestVersion().Number
}

func (c meetingContext) findVote(ref agenda.VoteRef) (meeting.Voting, bool) {
	if !c.State.MaySeeItem(c.Me, ref.Item) {
		return meeting.Voting{}, false
	}
	v, ok := c.State.Contents[ref.Item].FindVote(ref.Vote)
	return v.WithCurrentRule(c.View.Roster, c.State.Body), ok
}

// closingTime returns the deadline of an open vote of the sitting on the device's clock.
func (c meetingContext) closingTime(v meeting.Voting) (timed bool, at time.Time) {
	if v.State != meeting.AcceptingBallots || v.Deadline.IsZero() || v.Plan.InAdvance {
		return false, at
	}
	return true, c.DeviceTime(v.Deadline)
}

// answerBy returns the deadline of an open vote in advance, or zero.
func answerBy(v meeting.Voting) time.Time {
	if v.State != meeting.AcceptingBallots || !v.Plan.InAdvance {
		return time.Time{}
	}
	return v.Deadline
}

func (c meetingContext) ballotView(item meeting.ItemID, v meeting.Voting, rec ballotRecord) BallotView {
	p := v.Plan.Poll
	out := BallotView{
		UserRunsSitting:    c.State.MayChair(c.Me),
		VoteRef:            c.VoteRef(item, v),
		Status:             agenda.SyncStatusOf(c.View),
		MeetingTitle:       c.State.Title,
		Item:               c.BuildItemRow(item),
		Question:           v.Plan.Question,
		Method:             p.Method,
		Mode:               p.Mode,
		Choices:            c.buildChoices(p.Options),
		Grades:             c.buildChoices(p.Grades),
		MaxSelectedOptions: p.MaxChoices,
		AllowsRemarks:      p.AllowRemarks,
		Threshold:          c.InTerms(v.Plan.DescribeRequiredVotes(c.voterRollOf(item, v))),
		State:              v.State,
		VotedCount:         c.Voted(item, v).Len(),
		VoterCount:         v.Roll.CountVoters(),
		ReminderCount:      v.Reminded,
		CancelReason:       v.Reason,
		BallotListCheck:    rec.PublishedListCheck,
		IsInAdvance:        v.Plan.InAdvance,
		AnswerBy:           answerBy(v),
	}

	out.EarlierRounds = v.EarlierRounds
	out.IsManual = v.IsManual()
	out.HasLaterVote = c.hasLaterVote(item, v)
	out.ItemHasDocuments = len(out.Item.Documents) > 0
	out.Item.UsedTime = 0
	out.Item.ExceedsPlannedTime = false
	out.Item.Documents = nil
	out.Item.Votes = nil
	out.HasDeadline, out.ClosesAt = c.closingTime(v)

	if d, ok := c.State.Contents[item].Document(v.Plan.About.Document); ok {
		out.SubjectPage = agenda.Position{Item: item, Place: v.Plan.About}
		out.SubjectTitle = d.Title
	}

	c.fillBallotState(item, v, rec, &out)

	isInTime := v.Deadline.IsZero() || c.Now.Before(v.Deadline) || v.Plan.WaitForOffline
	lacksKey := p.Mode == poll.Secret && v.Key == "" // the opening is only applied optimistically
	open := v.State == meeting.AcceptingBallots && isInTime && !lacksKey
	why := c.State.WhyMayNotVote(c.Me, item, v)
	allowed := open && why == ""

	if open && why != meeting.NotAllowed && !v.Voted.Has(c.Me) && !v.Plan.InAdvance {
		out.Obstacle = why
	}

	out.AllowsChanges = p.AllowChanges && p.Mode != poll.Secret
	out.MayVote = allowed && out.BallotState == BallotNone
	isChangeable := out.AllowsChanges || v.Entered.Has(c.Me)
	out.MayChangeBallot = allowed && isChangeable && out.BallotState != BallotNone

	if v.State == meeting.Announced {
		r := c.buildVoteResult(v, v.Result, v.Digest)
		out.Result = &r
	}

	return out
}

func (c meetingContext) hasLaterVote(item meeting.ItemID, v meeting.Voting) bool {
	return v.Order > 0 && slices.ContainsFunc(c.State.Contents[item].Votes, func(other meeting.Voting) bool {
		return other.State == meeting.QuestionDisplayed || (other.Order > v.Order && !other.Plan.InAdvance)
	})
}

// fillBallotState sets the status of the user's ballot.
func (c meetingContext) fillBallotState(item meeting.ItemID, v meeting.Voting, rec ballotRecord, out *BallotView) {
	c.fillUserChoice(item, v, rec, out)
	taken := v.Voted.Has(c.Me)

	waiting := rec.Stage == ballotStageChosen || rec.Stage == ballotStageSigned
	if !rec.IsSecret {
		waiting = c.HasPendingBallot(item, v.ID)
	}

	switch {
	case waiting && c.View.ConnState == session.ConnLive:
		out.BallotState = BallotSending
	case waiting:
		out.BallotState = BallotWaitingForConnection
	case rec.Stage == ballotStageRefused && rec.ErrorCode == string(meeting.BadState):
		out.BallotState = BallotLate
	case wasRefusedWithoutSeat(rec) && !taken && v.State == meeting.AcceptingBallots:
		out.OwnBallot = nil // the user votes again once they hold the seat
	case rec.Stage == ballotStageRefused && !taken:
		out.BallotState = BallotRefused
	case rec.IsSecret && (rec.Stage == ballotStageCounted || rec.Stage == ballotStageDone), taken && v.Plan.Poll.Mode != poll.Secret:
		out.BallotState = BallotCounted
	case taken, rec.Stage == ballotStageRefused:
		out.BallotState = BallotOnOtherDevice
	}
}

func wasRefusedWithoutSeat(r ballotRecord) bool {
	return r.Stage == ballotStageRefused && (r.ErrorCode == string(meeting.NotPresent) || r.ErrorCode == string(meeting.SeatTaken))
}

// fillUserChoice sets the user's choice, if the device still knows it.
func (c meetingContext) fillUserChoice(item meeting.ItemID, v meeting.Voting, rec ballotRecord, out *BallotView) {
	if rec.IsSecret || rec.Stage != "" {
		mine := rec.Ballot
		out.OwnBallot = &mine
		out.CountedAt = rec.At
		out.ErrorCode = rec.ErrorCode
		if rec.Stage == ballotStageDone {
			out.OwnBallot = nil // the choice has been erased
		}
	}

	if b, ok := c.State.BallotOf(item, v.ID, c.Me); ok {
		out.OwnBallot = &b
	}
}

// voterRollOf returns the list of a vote's voters. If the vote has not opened, it lists who could vote if it opened
// now.
func (c meetingContext) voterRollOf(item meeting.ItemID, v meeting.Voting) poll.VoterRoll {
	if v.State != meeting.Prepared && v.State != meeting.QuestionDisplayed {
		return v.Roll
	}
	return currentRoll.Get(c.View.Memo, c.VoteRef(item, v).Name(), rollInput{
		MeetingContext: c.WithoutBallots(),
		Item:           item,
		Plan:           v.Plan,
	})
}

type rollInput struct {
	agenda.MeetingContext
	Item meeting.ItemID
	Plan meeting.VotePlan
}

var currentRoll = memo.New("voter roll", func(in rollInput) poll.VoterRoll { return in.State.CurrentVoterRoll(in.Item, in.Plan) })

func (c meetingContext) buildChoices(options []poll.Option) []Choice {
	out := make([]Choice, len(options))
	for i, o := range options {
		out[i] = Choice{
			Label:          o.LabelPhrase(),
			Side:           o.Side,
			RequiresRemark: o.Remark,
			Position:       c.jobTitleOf(o.Person),
		}
	}

	return out
}

func (c meetingContext) jobTitleOf(person meeting.PersonID) string {
	if p, ok := c.State.People[person]; ok {
		return p.FullPosition()
	}
	return c.View.Roster.People[person].FullPosition()
}

var electionHeadlines = map[poll.Verdict]string{poll.Passed: "vote.head.elected_person", poll.Failed: "vote.head.seats_vacant"}

// buildVoteResult converts a tally result to its view model.
func (c meetingContext) buildVoteResult(v meeting.Voting, r poll.Result, digest string) VoteResult {
	p := v.Plan.Poll
	out := VoteResult{
		Grades:               c.buildChoices(p.Grades),
		Verdict:              r.Verdict,
		Reason:               r.Reason,
		Headline:             r.VerdictHeadline(p),
		Sentence:             c.InTerms(v.VerdictSentence(r)),
		RuleCitation:         r.Rule.SourcePhrase(),
		MemberCount:          r.Members,
		PresentCount:         r.Present,
		VoterCount:           r.Voters,
		BallotCount:          r.Cast,
		NotVotedCount:        r.NotVoted,
		AbsentCount:          r.Absent,
		BallotListDigest:     digest,
		IsInAdvance:          v.Plan.InAdvance,
		InvalidCount:         r.InvalidBallots,
		IsManual:             v.IsManual(),
		IsAmendment:          v.Plan.Kind == meeting.Amendment,
		CanRepeatAsNonSecret: r.Reason == poll.TiedSecret,
	}

	out.BlankCount = r.BlankBallots
	if key, ok := electionHeadlines[r.Verdict]; ok && v.Plan.Kind == meeting.Election {
		out.Headline = poll.Phrase{Key: key}
	}

	if v.State == meeting.Annulled {
		out.Verdict = poll.Undecided
		out.Headline = poll.Phrase{Key: "vote.state.annulled"}
	}

	for i, o := range c.buildChoices(p.Options) {
		line := OptionResult{Choice: o}
		if i < len(r.Options) {
			got := r.Options[i]
			line.VoteCount = got.Count
			line.CountByGrade = got.Grades
			line.Won = got.Won && v.State != meeting.Annulled
			line.Tied = got.Tied
			line.ConsequenceTranslationKey = got.Mark
		}
		out.OptionResults = append(out.OptionResults, line)
	}

	out.NamedBallots = namedBallots.Get(c.View.Memo, c.ID+"/"+string(v.ID), ballotsInput{
		MeetingContext: c.ForPeople(),
		Poll:           p,
		Choices:        v.Choices,
	})
	return out
}

type ballotsInput struct {
	agenda.MeetingContext
	Poll    poll.Poll
	Choices meeting.PersonMap[poll.Ballot]
}

// namedBallots lists the ballots of a non-secret vote with the voters' names, most senior voter first.
var namedBallots = memo.New("named ballots", func(in ballotsInput) []VoterWithChoice {
	var who []meeting.PersonID
	for id := range in.Choices.All() {
		who = append(who, id)
	}

	out := make([]VoterWithChoice, 0, len(who))
	for _, id := range (meetingContext{in.MeetingContext}).sortByPrecedence(who) {
		b, _ := in.Choices.Get(id)
		out = append(out, VoterWithChoice{
			ID:     id,
			Name:   in.PersonName(id),
			Choice: in.Poll.DescribeBallot(b),
			Remark: b.Remark,
		})
	}

	return out
})

// voterRows builds the rows for the given people, sorted by precedence.
func (c meetingContext) voterRows(
	v meeting.Voting,
	sorted []meeting.PersonID,
	status protocol.VoteView,
	connectionsKnown bool,
	absent []meeting.PersonID,
) []VoterRow {
	out := make([]VoterRow, 0, len(sorted))
	isConnected := setOf(status.Connected)
	isLoading := setOf(status.Loading)
	isAbsent := setOf(absent)
	for _, id := range sorted {
		out = append(out, VoterRow{
			ID:              id,
			Name:            c.PersonName(id),
			Position:        c.jobTitleOf(id),
			Connected:       isConnected[id],
			ConnectionKnown: connectionsKnown,
			IsLoading:       isLoading[id],
			Absent:          isAbsent[id],
			Voted:           v.Voted.Has(id),
		})
	}

	return out
}

type votersInput struct {
	agenda.MeetingContext
	People []meeting.PersonID
}

// sortedVoters keeps one list for a meeting, because most of its votes have the same voters.
var sortedVoters = memo.New("sorted voters", func(in votersInput) []meeting.PersonID {
	return meetingContext{in.MeetingContext}.sortByPrecedence(slices.Clone(in.People))
})

func setOf(people []meeting.PersonID) map[meeting.PersonID]bool {
	out := make(map[meeting.PersonID]bool, len(people))
	for _, id := range people {
		out[id] = true
	}
	return out
}
