package voteview

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestBallotCastOfflineIsShownAsWaiting(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{newlyOpenedBallot()}}
	b, canvas := showBallot(t, d, lightTheme, tabletSize)
	switchToView(ballotViewAfterVoting(votes.BallotWaitingForConnection, poll.NamesShownLive))(b)
	if !showsText(canvas, i18n.T("vote.waiting")) {
		t.Error("not told that it waits")
	}

	switchToView(modifiedCopy(
		ballotViewAfterVoting(votes.BallotWaitingForConnection, poll.NamesShownLive),
		func(v *votes.BallotView) { v.UserRunsSitting = true },
	))(b)
	if showsText(canvas, "báo chủ tọa") {
		t.Error("the chair is asked to tell the chair")
	}

	switchToView(modifiedCopy(ballotViewAfterVoting(votes.BallotLate, poll.NamesShownLive), func(v *votes.BallotView) {
		v.State = meeting.PollClosed
	}))(b)
	if !showsText(canvas, i18n.T("vote.late")) {
		t.Error("not told that it came too late")
	}
}

func TestChoiceIsKeptWhenDeviceRefusesBallot(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{newlyOpenedBallot()}, err: device.NewError("bad_state")}
	b, canvas := showBallot(t, d, lightTheme, tabletSize)
	b.selectAndAskToConfirm([]int{0})
	b.castBallot()
	if b.step != stepConfirming || !showsText(canvas, i18n.T("vote.option.approve")) || !showsText(canvas, i18n.ErrorMessage(d.err)) {
		t.Error("the choice is gone, or nothing says why")
	}

	switchToView(modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) { v.Vote = "next" }))(b)
	if b.view.Vote != "next" || b.lastErr != nil {
		t.Errorf("the ballot of vote %s shows the error %v", b.view.Vote, b.lastErr)
	}
}

func TestFiveHundredOptionsAndALongQuestion(t *testing.T) {
	v := electionBallot()
	v.Choices = nil
	for i := range 500 {
		v.Choices = append(v.Choices, votes.Choice{Label: poll.LiteralPhrase(fmt.Sprint("Phương án ", i))})
	}

	v.Question = strings.Repeat("Thông qua nội dung. ", 500)
	d := &fakeBallotActions{views: []votes.BallotView{v}}
	b, _ := showBallot(t, d, lightTheme, phoneSize)
	b.toggleChoice(499)
	if !b.choiceButtons[499].Selected() {
		t.Error("the last option cannot be chosen")
	}
}

func TestMemberChecksInFromTheBallot(t *testing.T) {
	blocked := modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) {
		v.MayVote = false
		v.Obstacle = meeting.NotPresent
	})

	synctest.Test(t, func(t *testing.T) {
		d := &fakeBallotActions{views: []votes.BallotView{blocked}}
		b, canvas := showBallot(t, d, lightTheme, tabletSize)
		time.Sleep(2 * time.Second) // the guard against double taps
		tapButton(t, canvas, "vote.obstacle.check_in")
		wantCalls(t, d.calls, "check in")
		switchToView(newlyOpenedBallot())(b)
		if !showsText(canvas, i18n.T("vote.option.approve")) {
			t.Error("the choices did not appear after the check-in")
		}
	})
}

func TestNoticeOfUnsentBallotStays(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{ballotViewAfterVoting(votes.BallotWaitingForConnection, poll.NamesShownLive)}}
	b, canvas := showBallot(t, d, lightTheme, tabletSize)
	if showsText(canvas, i18n.T("vote.option.approve")) {
		t.Error("the page of an unsent ballot shows the choice")
	}

	b.dismiss()
	if b.IsModal() || !b.isShown ||
		!showsText(canvas, i18n.T("vote.unsent_notice")) || showsText(canvas, i18n.T("vote.option.approve")) {
		t.Error("want the document, with a notice and without the choice")
	}

	switchToView(ballotViewAfterVoting(votes.BallotCounted, poll.NamesShownLive))(b)
	if showsText(canvas, b.view.Question) {
		t.Error("the receipt quotes the question, which reads as a result")
	}
	if showsText(canvas, i18n.T("vote.unsent_notice")) || !showsText(canvas, i18n.T("vote.counted")) {
		t.Error("the banner does not report that the ballot has arrived")
	}

	d.views = append(d.views, modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) { v.Vote = "next" }))
	b.Refresh()
	if !b.IsModal() || b.view.Vote != "next" {
		t.Error("the banner hides the next ballot")
	}
}

func TestResultLeavesWithItsItem(t *testing.T) {
	for check, stays := range map[votes.BallotListCheck]bool{
		newlyOpenedBallot().BallotListCheck: false,
		votes.BallotMissingFromList:         true,
	} {
		d := &fakeBallotActions{views: []votes.BallotView{announcedBallot(largeResultRow(3).Result, check)}}
		d.views[0].Item.IsCurrent = true
		b, _ := showBallot(t, d, lightTheme, tabletSize)
		b.Open(d.views[0].VoteRef)
		d.views[0].Item.IsCurrent = false
		b.Refresh()
		if b.isShown != stays {
			t.Errorf("check %v: shown = %t", check, b.isShown)
		}
	}
}

func TestResultLeavesWhenTheNextVoteIsPut(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{announcedBallot(largeResultRow(3).Result, votes.BallotListUnchecked)}}
	b, _ := showBallot(t, d, lightTheme, tabletSize)
	b.Open(d.views[0].VoteRef)
	d.views[0].HasLaterVote = true
	b.Refresh()
	if b.isShown {
		t.Error("the earlier result is still shown")
	}

	b.Open(d.views[0].VoteRef)
	b.Refresh()
	if !b.isShown {
		t.Error("the earlier result cannot be opened again")
	}
}

func TestResultSaysThatALateBallotWasNotCounted(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{announcedBallot(largeResultRow(3).Result, votes.BallotListUnchecked)}}
	d.views[0].BallotState = votes.BallotLate
	b, w := showBallot(t, d, lightTheme, tabletSize)
	b.Open(d.views[0].VoteRef)
	if !showsText(w, i18n.T("vote.late")) {
		t.Error("the voter believes that her ballot is in the result")
	}
}

func TestTapOnAnotherCandidateIsNeverIgnored(t *testing.T) {
	for seats, want := range map[int][]int{1: {2}, 2: {0, 1}} {
		d := &fakeBallotActions{views: []votes.BallotView{electionBallot()}}
		d.views[0].MaxSelectedOptions = seats
		b, _ := showBallot(t, d, lightTheme, tabletSize)
		for i := range 3 {
			b.choiceButtons[i].OnTapped()
		}
		isTold := strings.Contains(b.countLabel.Text(), i18n.T("vote.pick_up_to", seats))
		if !slices.Equal(b.selection, want) || isTold != (seats > 1) {
			t.Errorf("%d seats: selected %v, and shows %q", seats, b.selection, b.countLabel.Text())
		}
	}
}
