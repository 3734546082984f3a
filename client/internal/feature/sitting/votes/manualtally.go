package votes

import (
	"slices"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// ManualTallyView is the form for entering a manual count of hands or paper ballots.
type ManualTallyView struct {
	agenda.VoteRef
	PlanDigest string // see meeting.VotePlan.Digest
	Question   string
	Method     poll.Method
	Mode       poll.Mode
	Choices    []Choice
	Grades     []Choice // for the Grade method
	// PresentCount is the number of voters who are present. The count entered in the form may not exceed this number.
	PresentCount int
	// LeftCount is how many of these have left since the question was displayed.
	LeftCount int
	// MaxSelectedOptions is how many options one ballot may mark.
	MaxSelectedOptions int
	// Poll and Roll are what the counts will be tallied with.
	Poll poll.Poll
	Roll poll.VoterRoll
	// BodyDoubt is set if the vote is a decision.
	BodyDoubt meeting.BodyDoubt
	// IsCorrection is true if the vote's result has already been announced. A new count then corrects that result, and
	// the user must give a reason.
	IsCorrection bool
	// CurrentTally is the existing count, or nil if there is none or the user may not see it yet.
	CurrentTally *poll.ManualTally
}

// NeedsChairmanVote reports whether the verdict on a show of hands with these counts depends on how the Chairman voted.
func (v ManualTallyView) NeedsChairmanVote(counts []int) bool {
	tally := poll.ManualTally{Counts: counts, Chairman: -1}
	for _, n := range counts {
		tally.Cast += n
	}
	return poll.Tally(v.Poll, v.Roll, poll.Votes{Manual: &tally}).Reason == poll.TiedChairmanDidNotVote
}

// ManualTally returns the manual tally form of a vote. ok is false if the user can neither enter nor correct the
// count.
func (svc *Service) ManualTally(ref agenda.VoteRef) (form ManualTallyView, ok bool) {
	mc := svc.currentContext(ref.Meeting)
	v, ok := mc.findVote(ref)
	if !ok || (!mc.canEnterTally(ref.Item, v) && !mc.canCorrectTally(ref.Item, v)) {
		return form, false
	}

	roll := mc.State.RollForManualTally(ref.Item, v)
	form = mc.buildTallyView(ref, v, roll)
	for _, who := range roll.Voters {
		if !form.IsCorrection && !mc.State.IsPresent(who) && !slices.Contains(roll.Absent, who) {
			form.LeftCount++
		}
	}

	if status := svc.fetchedStatus(ref); v.State == meeting.Tallied && status.view.Result != nil {
		form.CurrentTally = tallyFromResult(v.Plan.Poll, *status.view.Result)
	}

	return form, true
}

func (c meetingContext) buildTallyView(ref agenda.VoteRef, v meeting.Voting, roll poll.VoterRoll) ManualTallyView {
	p := v.Plan.Poll
	form := ManualTallyView{
		VoteRef:            ref,
		PlanDigest:         v.Plan.Digest(),
		Question:           v.Plan.Question,
		Method:             p.Method,
		Mode:               p.Mode,
		Choices:            c.buildChoices(p.Options),
		Grades:             c.buildChoices(p.Grades),
		PresentCount:       roll.CountVotersPresent(),
		MaxSelectedOptions: max(1, p.MaxChoices),
		IsCorrection:       v.State == meeting.Announced,
		Poll:               p,
		Roll:               roll,
		BodyDoubt:          c.bodyDoubt(v.Plan),
	}
	if !form.IsCorrection {
		return form
	}

	// The form needs the Chairman's vote, which can break a tie. If the current result does not show that vote, look for it in the
	// earlier results that were corrected, newest first.
	form.CurrentTally = tallyFromResult(p, v.Result)
	for i := len(v.Corrections) - 1; i >= 0 && form.CurrentTally.Chairman < 0; i-- {
		form.CurrentTally.Chairman = chairmanOption(p, v.Corrections[i].Result)
	}

	return form
}

// tallyFromResult converts a vote result back to a manual tally. If the Chairman's vote was recorded to break a tie,
// the tally includes that vote, and the user need not enter it again.
func tallyFromResult(p poll.Poll, r poll.Result) *poll.ManualTally {
	f := poll.ManualTally{
		Cast:     r.Cast + r.InvalidBallots,
		Issued:   r.IssuedBallots,
		Invalid:  r.InvalidBallots,
		Chairman: -1,
	}
	if p.Method == poll.Grade || p.MaxChoices > 1 { // otherwise it follows from the counts
		f.Blank = r.BlankBallots
	}

	for _, o := range r.Options {
		if p.Method == poll.Grade {
			f.Grades = append(f.Grades, o.Grades)
			continue
		}
		f.Counts = append(f.Counts, o.Count)
	}

	f.Chairman = chairmanOption(p, r)
	return &f
}

// chairmanOption returns the option that the Chairman voted for, or -1 if the result does not show it.
func chairmanOption(p poll.Poll, r poll.Result) int {
	side, recorded := map[poll.VerdictReason]poll.Side{
		poll.ChairmanVotedFor:     poll.For,
		poll.ChairmanVotedAgainst: poll.Against,
		poll.TiedChairmanNeutral:  poll.Neutral,
	}[r.Reason]
	if !recorded {
		return -1
	}

	found := -1
	for i, o := range p.Options {
		if o.Side != side || i >= len(r.Options) || r.Options[i].Count == 0 {
			continue
		}
		if found >= 0 {
			return -1 // ambiguous: two options are on that side
		}
		found = i
	}

	return found
}

func (c meetingContext) canEnterTally(item meeting.ItemID, v meeting.Voting) bool {
	return c.WouldAcceptCommand(meeting.EnterManualTally{Item: item, Vote: v.ID, Tally: emptyTally(v)})
}

// canCorrectTally reports whether the user may correct the count. A correction needs the announced result, which is not
// available until the server has confirmed the announcement.
func (c meetingContext) canCorrectTally(item meeting.ItemID, v meeting.Voting) bool {
	unchanged := meeting.CorrectManualTally{
		Item:   item,
		Vote:   v.ID,
		Tally:  *tallyFromResult(v.Plan.Poll, v.Result),
		Reason: "-",
	}
	return len(v.Result.Options) > 0 && c.WouldAcceptCommand(unchanged)
}

// emptyTally returns a manual count with zero votes, which is valid for any number of voters.
func emptyTally(v meeting.Voting) poll.ManualTally {
	p := v.Plan.Poll
	f := poll.ManualTally{Counts: make([]int, len(p.Options)), Chairman: -1}
	if p.Method == poll.Grade {
		f.Counts = nil
		for range p.Options {
			f.Grades = append(f.Grades, make([]int, len(p.Grades)))
		}
	}

	return f
}
