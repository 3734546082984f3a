package votescreen

import (
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
)

// aloud is a vote in which the secretary enters what somebody says.
func aloud() voting.VoteRow {
	r := polling()
	r.CanVoteFor, r.Choices = true, law()
	return r
}

// A member whose tablet is dead says his vote aloud: the secretary enters it, after one more question.
func TestTheSecretaryEntersWhatIsSaidAloud(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := &office{view: votes(aloud())}
		c, canvas := showChair(t, o, light, tablet, nil)
		c.open(o.view.Votes[0].VoteRef)
		who := o.view.Votes[0].Waiting[0]
		tapCard(t, canvas, who.Name)
		tapWords(t, canvas, say(law()[1].Label))
		if len(o.did) != 0 || !says(canvas, words.T("vote.for.ask", who.Name, say(law()[1].Label))) {
			t.Fatalf("did %q without a question", o.did)
		}
		time.Sleep(widget.PressGuardDelay)
		tap(t, canvas, "vote.for.yes")
		did(t, o.did, "for "+string(who.ID)+" on v1 [1] \"\"")
		if says(canvas, words.T("vote.for.title")) {
			t.Error("the page stays")
		}
		o.view.Votes[0].CanVoteFor = false
		c.Refresh()
		c.stack.Refresh()
		if says(canvas, words.T("vote.for.tap")) {
			t.Error("a chair is told that he may")
		}
	})
}

func TestPicturesOfEnteringAVote(t *testing.T) {
	uitest.SkipUnderRace(t)
	uitest.AssertScreenshot(t, "vote-for-phone", words.Vietnamese, light, phone, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
		r := aloud()
		r.Choices = opinion().Choices
		c, canvas := showChair(t, &office{view: votes(r)}, o, size, nil)
		c.voteFor(r, r.Waiting[0])
		return canvas
	})
}
