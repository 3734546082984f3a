package voteview

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/theme"
)

func TestBallotNamesItsMeetingAndDoesNotInterruptAnother(t *testing.T) {
	for _, c := range []struct {
		name                            string
		view                            votes.BallotView
		inOtherSitting, shown, asBanner bool
	}{
		{"live vote", newlyOpenedBallot(), false, true, false},
		{"written opinion", opinionBallot(), false, true, true},
		{"live vote of another meeting", newlyOpenedBallot(), true, true, true},
		{"written opinion of another meeting", opinionBallot(), true, false, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.view.MeetingTitle = "Phiên họp tháng 10"
			c.view.UserInOtherSitting = c.inOtherSitting
			actions := &fakeBallotActions{views: []votes.BallotView{c.view}}

			b, on := showBallot(t, actions, theme.Options{Mode: theme.Light}, fyne.NewSize(1024, 768))
			if b.isShown != c.shown || b.minimized != c.asBanner {
				t.Errorf("shown: %v, as a banner: %v", b.isShown, b.minimized)
			}

			actions.views[0].UserInOtherSitting = false
			b.Refresh()
			if !showsText(on, display.MeetingAndItem(c.view.MeetingTitle, c.view.Item.Number)) {
				t.Error("the meeting and item are not named")
			}
		})
	}
}
