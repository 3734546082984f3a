package voteview

import (
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/poll"
)

// oralVoteRow returns a vote in which the secretary may enter ballots for members who state their choice aloud.
func oralVoteRow() votes.VoteRow {
	r := openVoteRow()
	r.CanVoteOnBehalf = true
	r.Choices = sampleStandardChoices()
	r.Mode = poll.NamesShownAfterResult
	return r
}

// A member without a working tablet states their choice aloud. The secretary enters the choice for the member and must
// confirm the entry.
func TestSecretaryEntersOralVote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := &fakeVotePanelActions{view: votesView(oralVoteRow())}
		c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
		c.OpenVotePage(o.view.Votes[0].VoteRef)
		who := o.view.Votes[0].NotYetVoted[0]
		tapCard(t, canvas, who.Name)
		tapLabel(t, canvas, translatePhrase(sampleStandardChoices()[1].Label))
		if len(o.calls) != 0 || !showsText(canvas, i18n.T("vote.for.ask", who.Name, translatePhrase(sampleStandardChoices()[1].Label))) {
			t.Fatalf("did %q without a question", o.calls)
		}

		time.Sleep(widget.DoubleTapGuardDelay)
		tapButton(t, canvas, "vote.for.yes")
		wantCalls(t, o.calls, "for "+string(who.ID)+" on v1 [1] \"\"")
		if showsText(canvas, i18n.T("vote.for.title")) {
			t.Error("the page stays")
		}

		o.view.Votes[0].CanVoteOnBehalf = false
		c.Refresh()
		c.stack.Refresh()
		if showsText(canvas, i18n.T("vote.for.tap")) {
			t.Error("a chair is told that he may")
		}
	})
}

// A member may vote on their own device while the secretary is entering that member's oral vote. The secretary's entry
// is then refused, and the screen shows the reason.
func TestRefusedOralVoteShowsTheReason(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := &fakeVotePanelActions{view: votesView(oralVoteRow()), err: device.NewError("already_voted")}
		c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
		c.OpenVotePage(o.view.Votes[0].VoteRef)
		tapCard(t, canvas, o.view.Votes[0].NotYetVoted[0].Name)
		tapLabel(t, canvas, translatePhrase(sampleStandardChoices()[1].Label))
		time.Sleep(widget.DoubleTapGuardDelay)
		tapButton(t, canvas, "vote.for.yes")
		if !showsText(canvas, i18n.T("refusal.already_voted")) {
			t.Error("the refusal is not shown")
		}
	})
}

func TestOralVoteScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	uitest.AssertScreenshot(
		t,
		"vote-for-phone",
		i18n.Vietnamese,
		lightTheme,
		phoneSize,
		func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			r := oralVoteRow()
			r.Choices = opinionBallot().Choices
			c, canvas := showChairPanel(t, &fakeVotePanelActions{view: votesView(r)}, o, size, nil)
			c.openVoteOnBehalf(r, r.NotYetVoted[0])
			return canvas
		},
	)
}

func TestVisibleEntryIsCorrectedWithoutAQuestion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		row := oralVoteRow()
		who := votes.VoterRow{ID: "late", Name: "Bùi Thị Mai"}
		row.Mode = poll.NamesShownLive
		row.EnteredBallots = []votes.EnteredBallot{{VoterRow: who, Choice: row.Choices[0].Label}}
		o := &fakeVotePanelActions{view: votesView(row)}
		c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
		c.OpenVotePage(row.VoteRef)
		tapCard(t, canvas, who.Name)
		tapLabel(t, canvas, translatePhrase(row.Choices[1].Label))
		wantCalls(t, o.calls, `for late on v1 [1] ""`)
	})
}
