package votescreen

import (
	"testing"
	"testing/synctest"
	"time"

	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/voting"
)

// As long as the server has not answered, the button says so and takes no second press.
func TestAStepThatWaitsIsNotTakenTwice(t *testing.T) {
	for name, r := range map[string]voting.VoteRow{"open": row(func(r *voting.VoteRow) { r.CanOpen = true }), "close": polling(), "announce": tallied()} {
		synctest.Test(t, func(t *testing.T) {
			r.Pending = true
			o := &office{view: votes(r)}
			c, canvas := showChair(t, o, light, tablet, nil)
			c.open(r.VoteRef)
			time.Sleep(widget.PressGuardDelay)
			tap(t, canvas, "chair.under_way")
			did(t, o.did)
			if canvas.Overlays().Top() != nil {
				t.Errorf("%s: it asks", name)
			}
		})
	}
}
