package voteview

import (
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/widget"
)

// After a press, the button for the vote's next step is disabled and shows a waiting state until the server responds.
func TestNextStepButtonIsDisabledUntilServerResponds(t *testing.T) {
	for name, r := range map[string]votes.VoteRow{
		"open":     voteRow(func(r *votes.VoteRow) { r.CanOpen = true }),
		"close":    openVoteRow(),
		"announce": talliedVoteRow(),
	} {
		synctest.Test(t, func(t *testing.T) {
			r.HasPendingCommand = true
			o := &fakeVotePanelActions{view: votesView(r)}
			c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
			c.OpenVotePage(r.VoteRef)
			time.Sleep(widget.DoubleTapGuardDelay)
			tapButton(t, canvas, "chair.under_way")
			wantCalls(t, o.calls)
			if canvas.Overlays().Top() != nil {
				t.Errorf("%s: it asks", name)
			}
		})
	}
}
