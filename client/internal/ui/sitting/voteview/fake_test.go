package voteview

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// fakeBallotActions is a fake controller for Ballot. It returns fixed views and records calls.
type fakeBallotActions struct {
	views []votes.BallotView
	calls []string
	err   error
	uitest.FakeDraftStore
}

func (a *fakeBallotActions) ActiveBallots() []votes.BallotView {
	return slices.DeleteFunc(slices.Clone(a.views), func(v votes.BallotView) bool {
		return !v.IsManual &&
			!v.MayVote &&
			v.Obstacle == "" &&
			v.BallotState != votes.BallotWaitingForConnection &&
			v.BallotState != votes.BallotSending
	})
}

func (a *fakeBallotActions) Ballot(vote agenda.VoteRef) (votes.BallotView, bool) {
	i := slices.IndexFunc(a.views, func(v votes.BallotView) bool { return v.VoteRef == vote })
	if i < 0 {
		return votes.BallotView{}, false
	}
	return a.views[i], true
}

func (a *fakeBallotActions) CastBallot(vote agenda.VoteRef, b poll.Ballot) error {
	a.calls = append(a.calls, fmt.Sprintf("cast %s %v %q", vote.Vote, b.Marks, b.Remark))
	return a.err
}

func (a *fakeBallotActions) CheckIn(string) error {
	a.calls = append(a.calls, "check in")
	return a.err
}

func (*fakeBallotActions) OwnOpinionForm(vote agenda.VoteRef) protocol.Request[protocol.File] {
	return protocol.GetOpinionForm.At(vote.Args("me")...)
}

func (a *fakeBallotActions) Download(request protocol.Request[protocol.File], done func(protocol.File, error)) {
	a.calls = append(a.calls, request.Path)
	done(protocol.File{Name: "phieu-lay-y-kien-3.pdf", Data: []byte("form")}, a.err)
}

var ballotCountedAt = time.Date(2026, 11, 25, 9, 41, 0, 0, time.Local)

const sampleQuestion = "Thông qua nội dung trình Hội đồng nhân dân thành phố về dự toán ngân sách địa phương và phương án phân bổ ngân sách cấp thành phố năm 2027"

func sampleStandardChoices() []votes.Choice {
	var out []votes.Choice
	for _, o := range poll.StandardAnswers(poll.AnswerSetLaw, false) {
		out = append(out, votes.Choice{Label: o.LabelPhrase(), Side: o.Side})
	}
	return out
}

// sampleVoterRoll returns a list of voters named p00, p01 and so on. The members argument is the number of voters. The
// absent argument is how many voters at the end of the list are absent.
func sampleVoterRoll(members, absent int) poll.VoterRoll {
	r := poll.VoterRoll{}
	for i := range members {
		id := poll.PersonID(fmt.Sprintf("p%02d", i))
		r.Members = append(r.Members, id)
		r.Voters = append(r.Voters, id)
		if i >= members-absent {
			r.Absent = append(r.Absent, id)
		}
	}

	return r
}

func committeePoll(mode poll.Mode) poll.Poll {
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	return poll.Poll{Method: poll.Approve, Mode: mode, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule}
}

// newlyOpenedBallot returns a vote that has just been opened.
func newlyOpenedBallot() votes.BallotView {
	return votes.BallotView{
		VoteRef:       agenda.VoteRef{Meeting: "m", Item: "i2", Vote: "v1"},
		Status:        agenda.Status{ConnState: session.ConnLive},
		Question:      sampleQuestion,
		SubjectPage:   agenda.Position{Item: "i2", Place: meeting.PageRef{Document: "d1", Page: 4}},
		Method:        poll.Approve,
		Mode:          poll.NamesShownLive,
		Choices:       sampleStandardChoices(),
		Threshold:     committeePoll(poll.NamesShownLive).DescribeRequiredVotes(sampleVoterRoll(19, 2)),
		State:         meeting.AcceptingBallots,
		HasDeadline:   true,
		ClosesAt:      uitest.In(85 * time.Second),
		VotedCount:    3,
		VoterCount:    19,
		MayVote:       true,
		AllowsChanges: true,
	}
}

func modifiedCopy(v votes.BallotView, change func(*votes.BallotView)) votes.BallotView {
	change(&v)
	return v
}

func ballotViewAfterVoting(state votes.BallotState, mode poll.Mode) votes.BallotView {
	return modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) {
		v.Mode = mode
		v.BallotState = state
		v.MayVote = false
		v.VotedCount = 14
		v.MayChangeBallot = mode != poll.Secret
		v.OwnBallot = &poll.Ballot{Marks: []int{0}}
		if state == votes.BallotCounted {
			v.CountedAt = ballotCountedAt
		}
	})
}

// tallyResult runs a real tally and converts it to a view.
func tallyResult(p poll.Poll, r poll.VoterRoll, voteData poll.Votes) *votes.VoteResult {
	t := poll.Tally(p, r, voteData)
	out := &votes.VoteResult{
		Verdict:              t.Verdict,
		Reason:               t.Reason,
		Headline:             t.VerdictHeadline(p),
		Sentence:             t.VerdictSentence(p),
		RuleCitation:         t.Rule.SourcePhrase(),
		MemberCount:          t.Members,
		PresentCount:         t.Present,
		VoterCount:           t.Voters,
		BallotCount:          t.Cast,
		NotVotedCount:        t.NotVoted,
		AbsentCount:          t.Absent,
		CanRepeatAsNonSecret: t.Reason == poll.TiedSecret,
	}

	for i, o := range p.Options {
		out.OptionResults = append(out.OptionResults, votes.OptionResult{
			Choice:                    votes.Choice{Label: o.LabelPhrase(), Side: o.Side},
			VoteCount:                 t.Options[i].Count,
			CountByGrade:              t.Options[i].Grades,
			Won:                       t.Options[i].Won,
			Tied:                      t.Options[i].Tied,
			ConsequenceTranslationKey: t.Options[i].Mark,
		})
	}

	for _, g := range p.Grades {
		out.Grades = append(out.Grades, votes.Choice{Label: g.LabelPhrase()})
	}

	return out
}

// secretBallots returns a list of secret ballots. For each option i, the list contains counts[i] ballots that choose
// that option.
func secretBallots(counts ...int) (out []poll.Ballot) {
	for i, n := range counts {
		for range n {
			out = append(out, poll.Ballot{Marks: []int{i}})
		}
	}
	return out
}

func approvalResult(yes, no, abstain int) *votes.VoteResult {
	all := secretBallots(yes, no, abstain)
	r := tallyResult(committeePoll(poll.Secret), sampleVoterRoll(19, 2), poll.Votes{Secret: all, BallotsIssued: len(all)})
	r.BallotListDigest = strings.Repeat("7f3a90c2", 8)
	return r
}

// tiedResult returns a secret vote in which 9 of 18 members are in favour.
func tiedResult() *votes.VoteResult {
	all := secretBallots(9, 7, 1)
	r := tallyResult(committeePoll(poll.Secret), sampleVoterRoll(18, 1), poll.Votes{Secret: all, BallotsIssued: len(all)})
	r.BallotListDigest = strings.Repeat("7f3a90c2", 8)
	return r
}

var sampleNames = []string{"Nguyễn Thị Minh Phương", "Trần Quốc Bảo", "Lê Hoàng Anh Tuấn", "Phạm Thị Ngọc Ánh", "Đỗ Văn Hưng"}

func candidateOptions() (out []poll.Option) {
	for _, n := range sampleNames {
		out = append(out, poll.Option{Label: n})
	}
	return out
}

func choicesOf(options []poll.Option) (out []votes.Choice) {
	for _, o := range options {
		out = append(out, votes.Choice{Label: o.LabelPhrase(), Position: "Phó Giám đốc Sở Tài chính"})
	}
	return out
}

func electionBallot() votes.BallotView {
	return modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) {
		v.Method = poll.ChooseMany
		v.Mode = poll.Secret
		v.MaxSelectedOptions = 3
		v.Choices = choicesOf(candidateOptions())
		v.Question = "Bầu 3 đại biểu dự Hội nghị toàn quốc"
		v.Threshold = poll.Poll{
			Method: poll.ChooseMany,
			Rule:   poll.Rule{Base: poll.OfMembers, Need: poll.RequiredFraction{Num: 1, Den: 2, More: true}, Plurality: true},
		}.DescribeRequiredVotes(poll.VoterRoll{})
	})
}

func confidenceBallot() votes.BallotView {
	return modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) {
		v.Method = poll.Grade
		v.Mode = poll.Secret
		v.Choices = choicesOf(candidateOptions())[:3]
		v.Grades = nil
		for _, g := range poll.ConfidenceGrades() {
			v.Grades = append(v.Grades, votes.Choice{Label: g.LabelPhrase()})
		}
		v.Question = "Lấy phiếu tín nhiệm đối với các chức danh do Ủy ban nhân dân bổ nhiệm"
		v.Threshold = poll.Poll{Method: poll.Grade}.DescribeRequiredVotes(poll.VoterRoll{})
	})
}

func gradedResult() *votes.VoteResult {
	rule, _ := poll.BuiltinRule(poll.RuleSetConfidence)
	p := poll.Poll{Method: poll.Grade, Mode: poll.Secret, Options: candidateOptions()[:3], Grades: poll.ConfidenceGrades(), Rule: rule}
	var all []poll.Ballot
	for i := range 17 {
		all = append(all, poll.Ballot{Marks: []int{i % 3 / 2, 1 + i%2, min(2, i/3)}})
	}
	return tallyResult(p, sampleVoterRoll(19, 2), poll.Votes{Secret: all, BallotsIssued: len(all)})
}

func electionResult() *votes.VoteResult {
	p := poll.Poll{
		Method:     poll.ChooseMany,
		Mode:       poll.Secret,
		Options:    candidateOptions(),
		MaxChoices: 3,
		Rule: poll.Rule{
			Set:       poll.RuleSetCustom,
			Base:      poll.OfMembers,
			Need:      poll.RequiredFraction{Num: 1, Den: 2, More: true},
			Plurality: true,
			Seats:     3,
		},
	}

	var all []poll.Ballot
	for i := range 17 {
		marks := []int{0, 1, 2}
		if i%4 == 0 {
			marks = []int{0, 2, 3}
		}
		all = append(all, poll.Ballot{Marks: marks})
	}

	return tallyResult(p, sampleVoterRoll(19, 2), poll.Votes{Secret: all, BallotsIssued: len(all)})
}
