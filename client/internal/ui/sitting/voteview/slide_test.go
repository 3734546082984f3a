package voteview_test

import (
	"fmt"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

const sampleQuestion = "Thông qua nội dung trình Hội đồng nhân dân thành phố về dự toán ngân sách địa phương " +
	"và phương án phân bổ ngân sách cấp thành phố năm 2027"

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

func candidateOptions() (out []poll.Option) {
	for _, n := range sampleNames {
		out = append(out, poll.Option{Label: n})
	}
	return out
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

// wordsOnProjector returns all words that the projector shows over the given number of slides.
func wordsOnProjector(t *testing.T, v votes.VoteOnProjector, slideCount int) map[string]bool {
	t.Helper()
	uitest.App(theme.Options{Mode: theme.Light})

	seen := map[string]bool{}
	for turn := range slideCount {
		w := test.NewTempWindow(t, voteview.NewSlide(v, turn, nil))
		w.SetPadded(false)
		w.Resize(fyne.NewSize(1138, 560))
		for _, x := range uitest.VisibleElements(w.Canvas()) {
			if x.Kind == "line" && x.H > 12 { // ignore a line that is clipped at the edge
				for _, word := range strings.Fields(x.Text) {
					seen[word] = true
				}
			}
		}
	}

	return seen
}

// Nobody can scroll a projector, so every winner and every word of the question must appear without user action.
func TestProjectorShowsAllContent(t *testing.T) {
	uitest.SkipUnderRace(t)
	var elected, many []votes.OptionResult
	for i := range 15 {
		elected = append(elected, votes.OptionResult{
			Choice:    votes.Choice{Label: poll.LiteralPhrase(fmt.Sprintf("Người%02d", i))},
			VoteCount: 19 - i,
			Won:       true,
		})
	}

	for i := range 40 {
		many = append(many, votes.OptionResult{Choice: votes.Choice{Label: poll.LiteralPhrase(fmt.Sprintf("Dòng%02d", i))}, VoteCount: i})
	}

	long := make([]string, 300)
	for i := range long {
		long[i] = fmt.Sprintf("chữ%03d", i)
	}

	result := func(o []votes.OptionResult) *votes.VoteResult {
		r := electionResult()
		r.OptionResults = o
		return r
	}

	var choices []votes.Choice
	for i := range 30 {
		choices = append(choices, votes.Choice{Label: poll.LiteralPhrase(fmt.Sprintf("Chọn%02d", i))})
	}

	for name, c := range map[string]struct {
		view  votes.VoteOnProjector
		turns int
		want  string
		n     int
	}{
		"15 elected": {
			votes.VoteOnProjector{Question: sampleQuestion, Mode: poll.Secret, State: meeting.Announced, Result: result(elected)},
			2,
			"Người%02d",
			15,
		},
		"40 options": {
			votes.VoteOnProjector{Question: sampleQuestion, Mode: poll.Secret, State: meeting.Announced, Result: result(many)},
			5,
			"Dòng%02d",
			40,
		},
		"30 choices": {
			votes.VoteOnProjector{Question: sampleQuestion, Mode: poll.Secret, State: meeting.QuestionDisplayed, Choices: choices},
			3,
			"Chọn%02d",
			30,
		},
		"a very long motion": {
			votes.VoteOnProjector{
				Question: strings.Join(long, " "),
				Mode:     poll.NamesShownLive,
				State:    meeting.QuestionDisplayed,
				Choices:  sampleStandardChoices(),
			},
			6,
			"chữ%03d",
			300,
		},
	} {
		t.Run(name, func(t *testing.T) {
			seen := wordsOnProjector(t, c.view, c.turns)
			var missing []string
			for i := range c.n {
				if word := fmt.Sprintf(c.want, i); !seen[word] {
					missing = append(missing, word)
				}
			}
			if len(missing) > 0 {
				t.Errorf("never seen: %q", missing)
			}
		})
	}
}

func sampleSlide(state meeting.VoteState) votes.VoteOnProjector {
	return votes.VoteOnProjector{
		Question:    sampleQuestion,
		Mode:        poll.NamesShownLive,
		State:       state,
		Choices:     sampleStandardChoices(),
		Threshold:   committeePoll(poll.NamesShownLive).DescribeRequiredVotes(sampleVoterRoll(19, 2)),
		HasDeadline: true,
		VotedCount:  14,
		VoterCount:  19,
	}
}

func resultSlide(result *votes.VoteResult) votes.VoteOnProjector {
	v := sampleSlide(meeting.Announced)
	v.Mode = poll.Secret
	v.Result = result
	return v
}

func showSlide(t *testing.T, v votes.VoteOnProjector, size fyne.Size, scale float32) fyne.Canvas {
	uitest.App(theme.Options{Mode: theme.Light, Scale: scale})
	w := test.NewTempWindow(t, voteview.NewSlide(v, 0, widget.NewText("1:25", widget.StyleLargeNumber)))
	w.SetPadded(false)
	w.Resize(size)
	return w.Canvas()
}

func TestProjectorSnapshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	for name, view := range map[string]votes.VoteOnProjector{
		"hall-polling": sampleSlide(meeting.AcceptingBallots),
		"hall-passed":  resultSlide(approvalResult(12, 3, 2)),
		"hall-elected": resultSlide(electionResult()),
		"hall-graded":  resultSlide(gradedResult()),
	} {
		t.Run(name, func(t *testing.T) {
			uitest.AssertSnapshot(t, name, showSlide(t, view, fyne.NewSize(1920, 1080), 1.6))
		})
	}
}

func TestLowProjectorShowsTheChoicesOrTheVerdict(t *testing.T) {
	uitest.SkipUnderRace(t)
	for want, view := range map[string]votes.VoteOnProjector{
		"Không tán thành": sampleSlide(meeting.QuestionDisplayed),
		"KHÔNG THÔNG QUA": resultSlide(approvalResult(9, 6, 2)),
		"CHƯA XÁC ĐỊNH":   resultSlide(tiedResult()),
	} {
		t.Run(want, func(t *testing.T) {
			expectTextInView(t, showSlide(t, view, fyne.NewSize(1200, 560), 1.25), "1200 x 560", want)
		})
	}
}
