package votescreen

import (
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

var (
	tablet   = fyne.NewSize(1280, 800)
	portrait = fyne.NewSize(800, 1280)
	phone    = fyne.NewSize(360, 780)
	light    = theme.Options{Mode: theme.Light}
	dark     = theme.Options{Mode: theme.Dark}
	large    = theme.Options{Mode: theme.Light, Scale: 2}
)

// showBallot shows a ballot over a page of text.
func showBallot(t *testing.T, d *fakeBallotActions, o theme.Options, size fyne.Size) (*Ballot, fyne.Canvas) {
	t.Helper()
	uitest.App(o)
	b := NewBallot(d)
	page := widget.Inset(24, 24, widget.NewText(strings.Repeat("Trang tài liệu đang đọc. ", 60), widget.StyleBody))
	w := test.NewTempWindow(t, container.NewStack(container.NewClip(page), b.Object()))
	w.SetPadded(false)
	w.Resize(size)
	b.Refresh()
	return b, w.Canvas()
}

// The golden images in testdata were reviewed by a person.
func TestBallotScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	one := func(v voting.BallotView) *fakeBallotActions { return &fakeBallotActions{views: []voting.BallotView{v}} }
	change := func(f func(*voting.BallotView)) *fakeBallotActions { return one(modified(openBallot(), f)) }
	for _, p := range []struct {
		name     string
		device   *fakeBallotActions
		size     fyne.Size
		language words.Language
		options  theme.Options
		then     func(*Ballot)
	}{
		{"open", one(openBallot()), tablet, words.Vietnamese, light, nil},
		{"open-en-dark", one(openBallot()), tablet, words.English, dark, nil},
		{"open-upright", one(openBallot()), portrait, words.Vietnamese, light, nil},
		{"open-phone", one(openBallot()), phone, words.Vietnamese, light, nil},
		{"open-200", one(openBallot()), tablet, words.Vietnamese, large, nil},
		{"open-phone-200-en", one(openBallot()), phone, words.English, large, nil},
		{"secret-reminded", change(func(v *voting.BallotView) { v.Mode, v.Reminded = poll.Secret, 1 }), tablet, words.Vietnamese, light, nil},
		{"confirm", one(openBallot()), tablet, words.Vietnamese, light, func(b *Ballot) { b.choose([]int{0}) }},
		{"confirm-secret-phone", change(func(v *voting.BallotView) { v.Mode = poll.Secret }), phone, words.Vietnamese, light, func(b *Ballot) { b.choose([]int{1}) }},
		{"confirm-remark-en", change(func(v *voting.BallotView) { v.Remarks = true }), tablet, words.English, light, func(b *Ballot) { b.choose([]int{2}) }},
		{"counted", one(votedBallot(voting.BallotSending, poll.NamedLive)), tablet, words.Vietnamese, light, switchToView(votedBallot(voting.BallotCounted, poll.NamedLive))},
		{"counted-secret-phone-en", one(votedBallot(voting.BallotSending, poll.Secret)), phone, words.English, light, switchToView(votedBallot(voting.BallotCounted, poll.Secret))},
		{"counted-200", one(votedBallot(voting.BallotSending, poll.NamedLive)), tablet, words.Vietnamese, large, switchToView(votedBallot(voting.BallotCounted, poll.NamedLive))},
		{"waiting", one(modified(votedBallot(voting.BallotWaiting, poll.NamedLive), func(v *voting.BallotView) { v.Status.Link = session.Offline })), tablet, words.Vietnamese, light, nil},
		{"waiting-phone-200", one(modified(votedBallot(voting.BallotWaiting, poll.Secret), func(v *voting.BallotView) { v.Status.Link = session.Offline })), phone, words.Vietnamese, large, nil},
		{"late", one(votedBallot(voting.BallotSending, poll.NamedLive)), tablet, words.Vietnamese, light, switchToView(modified(votedBallot(voting.BallotLate, poll.NamedLive), func(v *voting.BallotView) { v.State, v.MayChange = meeting.PollClosed, false }))},
		{"away-en", one(openBallot()), tablet, words.English, light, switchToView(modified(votedBallot(voting.BallotOnOtherDevice, poll.Secret), func(v *voting.BallotView) { v.Mine = nil }))},
		{"ended", one(openBallot()), tablet, words.Vietnamese, light, switchToView(modified(openBallot(), func(v *voting.BallotView) { v.State, v.MayVote = meeting.PollClosed, false }))},
		{"election", one(electionBallot()), tablet, words.Vietnamese, light, func(b *Ballot) { b.toggle(0); b.toggle(2) }},
		{"election-phone-200", one(electionBallot()), phone, words.Vietnamese, large, nil},
		{"confidence", one(confidenceBallot()), portrait, words.Vietnamese, light, nil},
		{"confidence-phone-en", one(confidenceBallot()), phone, words.English, light, nil},
		{"line", one(openBallot()), tablet, words.Vietnamese, light, (*Ballot).minimize},
		{"line-phone-200", one(openBallot()), phone, words.Vietnamese, large, (*Ballot).minimize},
		{"result-secret", one(openBallot()), tablet, words.Vietnamese, light, switchToView(announcedBallot(approvalResult(12, 3, 2), voting.ListFound))},
		{"result-phone-en", one(openBallot()), phone, words.English, light, switchToView(announcedBallot(approvalResult(9, 6, 2), voting.ListMissing))},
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

func announcedBallot(r *voting.VoteResult, check voting.ListCheck) voting.BallotView {
	return modified(votedBallot(voting.BallotCounted, poll.Secret), func(v *voting.BallotView) { v.State, v.Result, v.Check = meeting.Announced, r, check })
}

// switchToView returns a function that replaces the vote's view and refreshes the ballot.
func switchToView(v voting.BallotView) func(*Ballot) {
	return func(b *Ballot) {
		b.actions.(*fakeBallotActions).views = []voting.BallotView{v}
		b.Refresh()
	}
}

func TestProjectorScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	hall := fyne.NewSize(1920, 1080)
	shown := func(f func(*voting.ProjectedVote)) voting.ProjectedVote {
		v := voting.ProjectedVote{Question: question, Mode: poll.NamedLive, State: meeting.Polling, Choices: statutoryChoices(), Threshold: committeePoll(poll.NamedLive).Requirement(testRoll(19, 2)),
			Timed: true, Remaining: 85 * time.Second, Turnout: 14, Voters: 19}
		f(&v)
		return v
	}
	done := func(r *voting.VoteResult, mode poll.Mode) func(*voting.ProjectedVote) {
		return func(v *voting.ProjectedVote) { v.State, v.Result, v.Mode = meeting.Announced, r, mode }
	}
	for _, p := range []struct {
		name     string
		view     voting.ProjectedVote
		size     fyne.Size
		language words.Language
		scale    float32
	}{
		{"hall-posed", shown(func(v *voting.ProjectedVote) { v.State = meeting.Posed }), hall, words.Vietnamese, 1.6},
		{"hall-polling", shown(func(*voting.ProjectedVote) {}), hall, words.Vietnamese, 1.6},
		{"hall-polling-en", shown(func(v *voting.ProjectedVote) { v.Timed, v.Mode = false, poll.Secret }), hall, words.English, 1.6},
		{"hall-passed", shown(done(approvalResult(12, 3, 2), poll.Secret)), hall, words.Vietnamese, 1.6},
		{"hall-failed-en", shown(done(approvalResult(9, 6, 2), poll.Secret)), hall, words.English, 1.6},
		{"hall-equal", shown(done(approvalResult(8, 8, 1), poll.Secret)), hall, words.Vietnamese, 1.6},
		{"hall-elected", shown(done(electionResult(), poll.Secret)), hall, words.Vietnamese, 1.6},
		{"hall-graded", shown(done(gradedResult(), poll.Secret)), hall, words.Vietnamese, 1.6},
		{"hall-low", shown(done(approvalResult(9, 6, 2), poll.Secret)), fyne.NewSize(1200, 560), words.Vietnamese, 1.25},
		{"hall-small", shown(done(approvalResult(12, 3, 2), poll.Secret)), fyne.NewSize(1024, 640), words.Vietnamese, 1},
	} {
		t.Run(p.name, func(t *testing.T) {
			words.SetLanguage(p.language)
			defer words.SetLanguage(words.Vietnamese)
			uitest.App(theme.Options{Mode: theme.Light, Scale: p.scale})
			w := test.NewTempWindow(t, ProjectorView(p.view, 0))
			w.SetPadded(false)
			w.Resize(p.size)
			test.AssertRendersToImage(t, p.name+".png", w.Canvas())
		})
	}
}
