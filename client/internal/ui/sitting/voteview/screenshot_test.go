package voteview

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

var (
	tabletSize   = fyne.NewSize(1280, 800)
	portraitSize = fyne.NewSize(800, 1280)
	phoneSize    = fyne.NewSize(360, 780)
	lightTheme   = theme.Options{Mode: theme.Light}
	darkTheme    = theme.Options{Mode: theme.Dark}
	largeText    = theme.Options{Mode: theme.Light, Scale: 2}
)

// showBallot shows a ballot over a page of text.
func showBallot(t *testing.T, actions *fakeBallotActions, o theme.Options, size fyne.Size) (*Ballot, fyne.Canvas) {
	t.Helper()
	uitest.App(o)
	w := test.NewTempWindow(t, nil)
	b := NewBallot(w.Canvas(), actions, actions)
	page := widget.WithPadding(24, 24, widget.NewText(strings.Repeat("Trang tài liệu đang đọc. ", 60), widget.StyleBody))
	w.SetContent(container.NewStack(container.NewClip(page), b.Object()))
	w.SetPadded(false)
	w.Resize(size)
	b.Refresh()

	return b, w.Canvas()
}

func TestBallotScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	one := func(v votes.BallotView) *fakeBallotActions { return &fakeBallotActions{views: []votes.BallotView{v}} }
	change := func(f func(*votes.BallotView)) *fakeBallotActions { return one(modifiedCopy(newlyOpenedBallot(), f)) }
	for _, p := range []struct {
		name     string
		device   *fakeBallotActions
		size     fyne.Size
		language i18n.Language
		options  theme.Options
		then     func(*Ballot)
	}{
		{"open", one(newlyOpenedBallot()), tabletSize, i18n.Vietnamese, lightTheme, nil},
		{"not-checked-in", change(func(v *votes.BallotView) {
			v.MayVote = false
			v.Obstacle = meeting.NotPresent
		}), phoneSize, i18n.Vietnamese, lightTheme, nil},
		{"open-en-dark", one(newlyOpenedBallot()), tabletSize, i18n.English, darkTheme, nil},
		{"open-upright", one(newlyOpenedBallot()), portraitSize, i18n.Vietnamese, lightTheme, nil},
		{"open-phone", one(newlyOpenedBallot()), phoneSize, i18n.Vietnamese, lightTheme, nil},
		{"open-200", one(newlyOpenedBallot()), tabletSize, i18n.Vietnamese, largeText, nil},
		{"open-phone-200-en", one(newlyOpenedBallot()), phoneSize, i18n.English, largeText, nil},
		{"secret-reminded", change(func(v *votes.BallotView) {
			v.Mode = poll.Secret
			v.ReminderCount = 1
		}), tabletSize, i18n.Vietnamese, lightTheme, nil},
		{
			"confirm",
			one(newlyOpenedBallot()),
			tabletSize,
			i18n.Vietnamese,
			lightTheme,
			func(b *Ballot) { b.selectAndAskToConfirm([]int{0}) },
		},
		{
			"confirm-secret-phone",
			change(func(v *votes.BallotView) { v.Mode = poll.Secret }),
			phoneSize,
			i18n.Vietnamese,
			lightTheme,
			func(b *Ballot) { b.selectAndAskToConfirm([]int{1}) },
		},
		{
			"confirm-remark-en",
			change(func(v *votes.BallotView) { v.AllowsRemarks = true }),
			tabletSize,
			i18n.English,
			lightTheme,
			func(b *Ballot) { b.selectAndAskToConfirm([]int{2}) },
		},
		{
			"counted",
			one(ballotViewAfterVoting(votes.BallotSending, poll.NamesShownLive)),
			tabletSize,
			i18n.Vietnamese,
			lightTheme,
			switchToView(ballotViewAfterVoting(votes.BallotCounted, poll.NamesShownLive)),
		},
		{
			"counted-secret-phone-en",
			one(ballotViewAfterVoting(votes.BallotSending, poll.Secret)),
			phoneSize,
			i18n.English,
			lightTheme,
			switchToView(ballotViewAfterVoting(votes.BallotCounted, poll.Secret)),
		},
		{
			"counted-200",
			one(ballotViewAfterVoting(votes.BallotSending, poll.NamesShownLive)),
			tabletSize,
			i18n.Vietnamese,
			largeText,
			switchToView(ballotViewAfterVoting(votes.BallotCounted, poll.NamesShownLive)),
		},
		{
			"waiting",
			one(modifiedCopy(
				ballotViewAfterVoting(votes.BallotWaitingForConnection, poll.NamesShownLive),
				func(v *votes.BallotView) { v.Status.ConnState = session.ConnOffline },
			)),
			tabletSize,
			i18n.Vietnamese,
			lightTheme,
			nil,
		},
		{
			"waiting-phone-200",
			one(modifiedCopy(
				ballotViewAfterVoting(votes.BallotWaitingForConnection, poll.Secret),
				func(v *votes.BallotView) { v.Status.ConnState = session.ConnOffline },
			)),
			phoneSize,
			i18n.Vietnamese,
			largeText,
			nil,
		},
		{
			"late",
			one(ballotViewAfterVoting(votes.BallotSending, poll.NamesShownLive)),
			tabletSize,
			i18n.Vietnamese,
			lightTheme,
			switchToView(modifiedCopy(ballotViewAfterVoting(votes.BallotLate, poll.NamesShownLive), func(v *votes.BallotView) {
				v.State = meeting.PollClosed
				v.MayChangeBallot = false
			})),
		},
		{
			"away-en",
			one(newlyOpenedBallot()),
			tabletSize,
			i18n.English,
			lightTheme,
			switchToView(modifiedCopy(
				ballotViewAfterVoting(votes.BallotOnOtherDevice, poll.Secret),
				func(v *votes.BallotView) { v.OwnBallot = nil },
			)),
		},
		{
			"ended",
			one(newlyOpenedBallot()),
			tabletSize,
			i18n.Vietnamese,
			lightTheme,
			switchToView(modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) {
				v.State = meeting.PollClosed
				v.MayVote = false
			})),
		},
		{"election", one(electionBallot()), tabletSize, i18n.Vietnamese, lightTheme, func(b *Ballot) {
			b.toggleChoice(0)
			b.toggleChoice(2)
		}},
		{"election-phone-200", one(electionBallot()), phoneSize, i18n.Vietnamese, largeText, nil},
		{"confidence", one(confidenceBallot()), portraitSize, i18n.Vietnamese, lightTheme, nil},
		{"confidence-phone-en", one(confidenceBallot()), phoneSize, i18n.English, lightTheme, nil},
		{"line", one(newlyOpenedBallot()), tabletSize, i18n.Vietnamese, lightTheme, (*Ballot).minimize},
		{"line-phone-200", one(newlyOpenedBallot()), phoneSize, i18n.Vietnamese, largeText, (*Ballot).minimize},
		{
			"result-secret",
			one(newlyOpenedBallot()),
			tabletSize,
			i18n.Vietnamese,
			lightTheme,
			switchToView(announcedBallot(approvalResult(12, 3, 2), votes.BallotFoundInList)),
		},
		{
			"result-phone-en",
			one(newlyOpenedBallot()),
			phoneSize,
			i18n.English,
			lightTheme,
			switchToView(announcedBallot(approvalResult(9, 6, 2), votes.BallotMissingFromList)),
		},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			d := *p.device
			b, c := showBallot(t, &d, o, size)
			if p.then != nil {
				p.then(b)
			}
			return c
		})
	}
}

func announcedBallot(r *votes.VoteResult, check votes.BallotListCheck) votes.BallotView {
	return modifiedCopy(ballotViewAfterVoting(votes.BallotCounted, poll.Secret), func(v *votes.BallotView) {
		v.State = meeting.Announced
		v.Result = r
		v.BallotListCheck = check
	})
}

// switchToView returns a function that replaces the vote's view and refreshes the ballot.
func switchToView(v votes.BallotView) func(*Ballot) {
	return func(b *Ballot) {
		b.actions.(*fakeBallotActions).views = []votes.BallotView{v}
		b.Refresh()
	}
}

func TestProjectorScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	hall := fyne.NewSize(1920, 1080)
	shown := func(f func(*votes.VoteOnProjector)) votes.VoteOnProjector {
		v := votes.VoteOnProjector{
			Question:    sampleQuestion,
			Mode:        poll.NamesShownLive,
			State:       meeting.AcceptingBallots,
			Choices:     sampleStandardChoices(),
			Threshold:   committeePoll(poll.NamesShownLive).DescribeRequiredVotes(sampleVoterRoll(19, 2)),
			HasDeadline: true,
			ClosesAt:    uitest.In(85 * time.Second),
			VotedCount:  14,
			VoterCount:  19,
		}

		f(&v)
		return v
	}

	done := func(r *votes.VoteResult, mode poll.Mode) func(*votes.VoteOnProjector) {
		return func(v *votes.VoteOnProjector) {
			v.State = meeting.Announced
			v.Result = r
			v.Mode = mode
		}
	}

	for _, p := range []struct {
		name     string
		view     votes.VoteOnProjector
		size     fyne.Size
		language i18n.Language
		scale    float32
	}{
		{"hall-posed", shown(func(v *votes.VoteOnProjector) { v.State = meeting.QuestionDisplayed }), hall, i18n.Vietnamese, 1.6},
		{"hall-polling", shown(func(*votes.VoteOnProjector) {}), hall, i18n.Vietnamese, 1.6},
		{"hall-polling-en", shown(func(v *votes.VoteOnProjector) {
			v.HasDeadline = false
			v.Mode = poll.Secret
		}), hall, i18n.English, 1.6},
		{"hall-passed", shown(done(approvalResult(12, 3, 2), poll.Secret)), hall, i18n.Vietnamese, 1.6},
		{"hall-failed-en", shown(done(approvalResult(9, 6, 2), poll.Secret)), hall, i18n.English, 1.6},
		{"hall-equal", shown(done(tiedResult(), poll.Secret)), hall, i18n.Vietnamese, 1.6},
		{"hall-elected", shown(done(electionResult(), poll.Secret)), hall, i18n.Vietnamese, 1.6},
		{"hall-graded", shown(done(gradedResult(), poll.Secret)), hall, i18n.Vietnamese, 1.6},
		{"hall-low", shown(done(approvalResult(9, 6, 2), poll.Secret)), fyne.NewSize(1200, 560), i18n.Vietnamese, 1.25},
		{"hall-small", shown(done(approvalResult(12, 3, 2), poll.Secret)), fyne.NewSize(1024, 640), i18n.Vietnamese, 1},
	} {
		t.Run(p.name, func(t *testing.T) {
			i18n.SetLanguage(p.language)
			defer i18n.SetLanguage(i18n.Vietnamese)
			uitest.App(theme.Options{Mode: theme.Light, Scale: p.scale})
			w := test.NewTempWindow(t, NewSlide(p.view, 0, widget.NewText("1:25", widget.StyleLargeNumber)))
			w.SetPadded(false)
			w.Resize(p.size)
			uitest.AssertSnapshot(t, p.name, w.Canvas(), nil)
		})
	}
}
