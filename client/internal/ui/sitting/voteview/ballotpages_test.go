package voteview

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/sitting/ballotsheet"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

var ballotSizes = []fyne.Size{
	{Width: 360, Height: 740}, {Width: 740, Height: 360}, // a phone
	{Width: 1024, Height: 768}, {Width: 1180, Height: 820}, {Width: 768, Height: 1024},
}

const budgetQuestion = "Thông qua nội dung trình Hội đồng nhân dân thành phố về dự toán ngân sách địa phương " +
	"và phương án phân bổ ngân sách cấp thành phố năm 2027"

func choicesOf(options []poll.Option) (choices []votes.Choice) {
	for _, o := range options {
		choices = append(choices, votes.Choice{Label: o.LabelPhrase(), Side: o.Side, RequiresRemark: o.Remark})
	}
	return choices
}

func motionView() votes.BallotView {
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	p := poll.Poll{Method: poll.Approve, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule}
	var roll poll.VoterRoll
	for i := range 19 {
		roll.Members = append(roll.Members, poll.PersonID(fmt.Sprint("p", i)))
	}
	roll.Voters = roll.Members

	v := votes.BallotView{
		VoteRef:            agenda.VoteRef{Meeting: "m", Item: "i2", Vote: "v1"},
		Question:           budgetQuestion,
		State:              meeting.AcceptingBallots,
		Method:             poll.Approve,
		Mode:               poll.NamesShownLive,
		Choices:            choicesOf(p.Options),
		MaxSelectedOptions: 1,
		Threshold:          p.DescribeRequiredVotes(roll),
		SubjectPage:        agenda.Position{Item: "i2", Place: meeting.PageRef{Document: "d1", Version: 1, Page: 4}},
		MayVote:            true,
		AllowsChanges:      true,
		HasDeadline:        true,
		VotedCount:         12,
		VoterCount:         19,
	}
	v.Item.Number = "2"
	return v
}

func listView(method poll.Method, count int) votes.BallotView {
	v := motionView()
	v.Method = method
	v.Mode = poll.Secret
	v.MaxSelectedOptions = 3
	v.Choices = nil
	for i := range count {
		v.Choices = append(v.Choices, votes.Choice{
			Label:    poll.LiteralPhrase(fmt.Sprint("Nguyễn Thị Phương ", i+1)),
			Position: "Giám đốc Sở",
		})
	}

	if method == poll.Grade {
		v.Grades = choicesOf(poll.ConfidenceGrades())
	}
	return v
}

// ballotPages draws the pages of a Ballot from a view, without a device. That makes 50 displays affordable.
type ballotPages struct {
	*Ballot
	t      *testing.T
	window fyne.Window
}

// forEachTextSize calls check with a new window for each language and text scale.
func forEachTextSize(t *testing.T, check func(p ballotPages)) {
	uitest.RequireScreenshots(t)
	synctest.Test(t, func(t *testing.T) {
		queue := make(chan func(), 4096)
		defer mainthread.ReplaceRunner(func(f func()) { queue <- f })()
		defer i18n.SetLanguage(i18n.Vietnamese)

		for _, language := range []i18n.Language{i18n.Vietnamese, i18n.English} {
			for _, scale := range []float32{1, 1.25, 1.5, 1.75, 2} {
				i18n.SetLanguage(language)
				uitest.App(theme.Options{Mode: theme.Light, Scale: scale})
				window := test.NewWindow(widget.Column(0))
				window.SetPadded(false)
				window.Resize(ballotSizes[0])

				p := ballotPages{Ballot: &Ballot{overlay: newOverlay(window.Canvas(), func() {})}, t: t, window: window}
				check(p)
				p.overlay.showBanner(nil)
				window.Close()
			}
		}

		time.Sleep(time.Minute)
		for len(queue) > 0 {
			(<-queue)()
		}
	})
}

// start shows the first step of a new vote.
func (p ballotPages) start(v votes.BallotView) {
	p.overlay.showBanner(nil)
	p.view = v
	p.view.ClosesAt = time.Now().Add(85 * time.Second)
	p.selection = nil
	p.remarkField = nil
	p.seen = ballotsheet.NewSeen(len(v.Choices))
	p.show(stepChoosing)
}

func (p ballotPages) show(step ballotStep) {
	p.step = step
	p.choiceButtons = nil
	p.countLabel = nil
	p.draw()
}

func (p ballotPages) errorf(format string, args ...any) {
	p.t.Helper()
	display := fmt.Sprintf("%s, %.0f %%, %v", i18n.CurrentLanguage(), 100*theme.Scale(), p.window.Canvas().Size())
	p.t.Errorf("%s, step %d %s: %s", display, p.step, p.view.BallotState, fmt.Sprintf(format, args...))
}

func (p ballotPages) visible(kind string) []uitest.Element {
	return slices.DeleteFunc(uitest.VisibleElements(p.window.Canvas()), func(e uitest.Element) bool { return e.Kind != kind })
}

func (p ballotPages) expectInView(texts ...string) {
	p.t.Helper()
	const minLineHeight = 18
	visible := p.visible("widget.Text")
	for _, text := range texts {
		if !slices.ContainsFunc(visible, func(e uitest.Element) bool { return e.H >= minLineHeight && strings.Contains(e.Text, text) }) {
			p.errorf("%q is not in view", text)
		}
	}
}

func (p ballotPages) expectLayout() {
	p.t.Helper()
	for _, problem := range uitest.LayoutProblems(p.window.Canvas()) {
		p.errorf("%s", problem)
	}
}

// expectAnswersInView checks that all answers are whole and equally large.
func (p ballotPages) expectAnswersInView() {
	p.t.Helper()
	visible := p.visible("widget.BallotButton")
	if len(visible) != len(p.choiceButtons) {
		p.errorf("%d of %d answers are in view", len(visible), len(p.choiceButtons))
		return
	}

	for i, button := range p.choiceButtons {
		size := button.Size()
		if size != p.choiceButtons[0].Size() {
			p.errorf("%q is %v, and the first answer %v", button.LabelText(), size, p.choiceButtons[0].Size())
		}
		if float32(visible[i].W) < size.Width-1.5 || float32(visible[i].H) < size.Height-1.5 {
			p.errorf("only %+v of %v is in view", visible[i], size)
		}
	}
}

// expectAtEachSize checks the layout, and that the texts are in view.
func (p ballotPages) expectAtEachSize(texts ...string) {
	p.t.Helper()
	for _, size := range ballotSizes {
		p.window.Resize(size)
		p.expectLayout()
		p.expectInView(texts...)
	}
}

// expectLaterSteps checks the pages from the confirmation to the receipt.
func (p ballotPages) expectLaterSteps(selection ...int) {
	p.t.Helper()
	p.selection = selection
	p.show(stepConfirming)
	p.expectAtEachSize(p.selectionLines(selection)[0], i18n.T("vote.send"))

	p.view.MayVote = false
	p.view.MayChangeBallot = p.view.Mode != poll.Secret
	p.view.OwnBallot = &poll.Ballot{Marks: selection}
	for _, state := range []votes.BallotState{votes.BallotSending, votes.BallotWaitingForConnection, votes.BallotCounted} {
		p.view.BallotState = state
		p.show(stepBallotSent)
		p.expectAtEachSize(p.overlay.status, i18n.T("vote.dismiss"))
	}
}

func checkAnswers(t *testing.T, v votes.BallotView) {
	forEachTextSize(t, func(p ballotPages) {
		p.start(v)
		for _, size := range ballotSizes {
			p.window.Resize(size)
			p.expectAnswersInView()
			p.expectInView("Thô")
			p.expectLayout()
		}

		p.expectLaterSteps(2)
	})
}

func TestOpenBallotIsInViewOnEveryDisplay(t *testing.T) { checkAnswers(t, motionView()) }

func TestFourOptionsAreInViewOnEveryDisplay(t *testing.T) {
	v := listView(poll.ChooseOne, 4)
	for i := range v.Choices {
		v.Choices[i] = votes.Choice{Label: poll.LiteralPhrase(fmt.Sprint("Phương án ", i+1))}
	}
	checkAnswers(t, v)
}

func TestSecretBallotIsInViewOnEveryDisplay(t *testing.T) {
	v := motionView()
	v.Mode = poll.Secret
	checkAnswers(t, v)
}

// The ballot has everything that takes room from the answers.
func TestCrowdedBallotIsInViewOnEveryDisplay(t *testing.T) {
	v := motionView()
	v.Question = strings.Repeat(budgetQuestion+". ", 8)
	v.MeetingTitle = "Phiên họp thường kỳ tháng 11 năm 2026"
	v.Item.Number = "12a"
	v.Status.ConnState = session.ConnOffline
	v.SubjectOutdated = true
	v.EarlierRounds = 1
	v.ReminderCount = 1
	checkAnswers(t, v)
}

func TestBallotInAdvanceIsInViewOnEveryDisplay(t *testing.T) {
	v := motionView()
	v.Mode = poll.NamesShownAfterResult
	v.IsInAdvance = true
	v.AnswerBy = time.Date(2026, 11, 30, 17, 0, 0, 0, time.Local)
	v.Choices = choicesOf(poll.StandardAnswers(poll.AnswerSetOpinion, true))
	checkAnswers(t, v)
}

func TestErrorMovesNoButtonOnAnyDisplay(t *testing.T) {
	v := motionView()
	v.Mode = poll.Secret

	forEachTextSize(t, func(p ballotPages) {
		p.start(v)
		p.selection = []int{0}
		p.show(stepConfirming)
		before := map[fyne.Size][]uitest.Element{}
		for _, size := range ballotSizes {
			p.window.Resize(size)
			before[size] = p.visible("widget.Button")
		}

		p.lastErr = device.NewError(meeting.BadState)
		p.show(stepConfirming)
		for _, size := range ballotSizes {
			p.window.Resize(size)
			if now := p.visible("widget.Button"); !slices.Equal(before[size], now) {
				p.errorf("the buttons moved from %v to %v", before[size], now)
			}
			if len(p.visible("widget.Banner")) != 1 {
				p.errorf("the error is not in view")
			}
		}
	})
}

// showNextEntries taps the button that scrolls the list, with or without its label.
func (p ballotPages) showNextEntries() {
	label := i18n.T("vote.show_next")
	if uitest.TapText(p.window.Canvas(), label) {
		return
	}

	for _, o := range test.LaidOutObjects(p.window.Canvas().Overlays().Top()) {
		if b, ok := o.(*widget.IconButton); ok && b.Name() == label {
			b.Tapped(nil)
			return
		}
	}
}

// pageThrough checks that the list cannot be confirmed before each of its entries was in view.
func (p ballotPages) pageThrough(selection []int) {
	p.t.Helper()
	wasInView := map[string]bool{}
	for taps := 0; ; taps++ {
		for _, e := range p.visible("widget.Text") {
			wasInView[e.Text] = true
		}
		if p.seen.Missing() == 0 {
			break
		}

		p.expectInView(i18n.T("vote.entries_unseen", p.seen.Missing(), len(p.view.Choices)))
		p.selectAndAskToConfirm(selection)
		if p.step != stepChoosing || p.continueButton.Enabled() || taps > 30 {
			p.errorf("after %d taps, %d entries are unseen", taps, p.seen.Missing())
			return
		}
		p.showNextEntries()
	}

	for _, choice := range p.view.Choices {
		if label := translatePhrase(choice.Label); !wasInView[label] {
			p.errorf("%q was never in view", label)
		}
	}
}

func checkList(t *testing.T, v votes.BallotView, selection ...int) {
	forEachTextSize(t, func(p ballotPages) {
		for i, size := range ballotSizes {
			p.overlay.showBanner(nil)
			p.window.Resize(size)
			v.Vote = meeting.VoteID(fmt.Sprint("v", i))
			p.start(v)

			p.expectLayout()
			if p.seen.Missing() == 0 {
				p.expectAnswersInView()
			}
			p.pageThrough(selection)
		}

		p.expectLaterSteps(selection...)
	})
}

func TestElectionIsSeenWholeOnEveryDisplay(t *testing.T) {
	checkList(t, listView(poll.ChooseMany, 5), 0)
}

func TestLongElectionIsSeenWholeOnEveryDisplay(t *testing.T) {
	checkList(t, listView(poll.ChooseMany, 14), 0)
}

func TestOneOfFourteenIsSeenWholeOnEveryDisplay(t *testing.T) {
	checkList(t, listView(poll.ChooseOne, 14), 0)
}

func TestGradesAreSeenWholeOnEveryDisplay(t *testing.T) {
	checkList(t, listView(poll.Grade, 3), 0, 1, 2)
}
