package browser

import (
	"testing"

	"phonghop/shared/domain/meeting"
)

// The chair presents and opens a vote in the desktop client, two delegates vote by touch in browsers, and all see the
// announced result.
func TestVoteWithDesktopChairAndBrowserDelegates(t *testing.T) {
	t.Parallel()
	s := newDesktopAndBrowserMeeting(t)
	electors := s.peopleWithRole("delegate")[:2]
	s.joinAndOpenMeeting()
	s.turnPages(1, 3)
	s.waitBothTabsShowPage(3)
	s.markAllPresent()
	s.sendAsChair(meeting.PrepareVote{Item: s.item, Vote: "v1", Plan: s.newTestVotePlan(electors)})

	s.press(label("vote.chair.pose"))
	s.must(s.chairWindow.PressAndConfirm(t.Context(), label("vote.chair.open"))) // two voters cannot reach a majority
	s.portraitTab.voteYes("chairvote-portrait", func() bool { return s.ballotCount("v1") == 1 })
	s.landscapeTab.voteYes("chairvote-landscape", func() bool { return s.ballotCount("v1") == 2 })
	closeLabel := label("vote.chair.close")
	announceLabel := label("vote.chair.announce")
	s.press(closeLabel) // everybody has voted, so nothing is asked
	s.waitForText(announceLabel)
	portraitBefore := s.portraitTab.screenshot()
	landscapeBefore := s.landscapeTab.screenshot()
	s.press(announceLabel)

	s.portraitTab.waitFor("the result is announced", func() bool {
		v, _ := s.meetingState().Contents[s.item].FindVote("v1")
		return v.State == meeting.Announced
	})

	v, _ := s.meetingState().Contents[s.item].FindVote("v1")
	if v.Result.Cast != 2 || v.Result.For != 2 {
		t.Errorf("the result is %+v", v.Result)
	}

	s.waitForText(label("chair.next_item", "2"))
	s.portraitTab.waitFor("the delegates see it", func() bool {
		return changedPixelRatio(portraitBefore, s.portraitTab.screenshot()) > 0.01 &&
			changedPixelRatio(landscapeBefore, s.landscapeTab.screenshot()) > 0.01
	})
	s.portraitTab.saveScreenshot("chairvote-result-portrait")
	s.landscapeTab.saveScreenshot("chairvote-result-landscape")
	s.saveScreenshot("-vote-result")
	s.portraitTab.assertNoConsoleErrors()
	s.landscapeTab.assertNoConsoleErrors()
}
