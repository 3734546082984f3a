package voteview

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// simulateMeetingEvents causes all kinds of meeting events while a ballot is being filled in.
func simulateMeetingEvents(b *Ballot, actions *fakeBallotActions) {
	other := modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) {
		v.Vote = "other"
		v.VoteRef.Item = "i9"
	})
	change := func(f func(v *votes.BallotView)) {
		f(&actions.views[0])
		b.Refresh()
	}
	change(func(v *votes.BallotView) {
		v.VotedCount++
		v.ClosesAt = v.ClosesAt.Add(-time.Second)
	})
	change(func(v *votes.BallotView) { v.Status = agenda.Status{ConnState: session.ConnOffline} })
	change(func(v *votes.BallotView) { v.Status = agenda.Status{ConnState: session.ConnLive, PendingCommands: 3} })
	change(func(v *votes.BallotView) { v.ReminderCount++ })
	change(func(v *votes.BallotView) {
		v.ClosesAt = v.ClosesAt.Add(2 * time.Minute)
		v.VoterCount++
	})
	actions.views = slices.Insert(actions.views, 0, other)
	b.Refresh()
	actions.views[0].State = meeting.PollClosed
	actions.views[0].MayVote = false
	b.Refresh()
	actions.views[0].State = meeting.Announced
	actions.views[0].Result = approvalResult(12, 3, 2)
	b.Refresh()
	i18n.SetLanguage(i18n.English)
	b.Refresh()
	i18n.SetLanguage(i18n.Vietnamese)
	b.Refresh()
	actions.views = actions.views[1:]
	b.Refresh()
}

func TestBallotInputIsKeptWhenMeetingEventsArrive(t *testing.T) {
	for name, c := range map[string]struct {
		view votes.BallotView
		fill func(b *Ballot)
		want string
	}{
		"some of several": {electionBallot(), func(b *Ballot) {
			b.toggleChoice(0)
			b.toggleChoice(2)
		}, `cast v1 [0 2] ""`},
		"grades": {confidenceBallot(), func(b *Ballot) {
			for i := range 3 {
				b.selection[i] = 2 - i
			}
		}, `cast v1 [2 1 0] ""`},
		"an answer before it is confirmed": {newlyOpenedBallot(), func(b *Ballot) { b.selectAndAskToConfirm([]int{1}) }, `cast v1 [1] ""`},
		"words": {modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) { v.AllowsRemarks = true }), func(b *Ballot) {
			b.selectAndAskToConfirm([]int{2})
			b.remarkField.SetText("Đề nghị làm rõ\nnguồn vốn")
		}, `cast v1 [2] "Đề nghị làm rõ\nnguồn vốn"`},
	} {
		t.Run(name, func(t *testing.T) {
			d := &fakeBallotActions{views: []votes.BallotView{c.view}}
			b, _ := showBallot(t, d, lightTheme, tabletSize)
			c.fill(b)
			simulateMeetingEvents(b, d)
			if b.view.Vote != "v1" || !b.IsModal() {
				t.Fatalf("%s is shown, asks %t", b.view.Vote, b.IsModal())
			}

			b.viewDocument() // open the document and return
			simulateMeetingEvents(b, d)
			b.minimized = false
			b.Refresh()
			b.castBallot()
			wantCalls(t, d.calls, c.want)
		})
	}
}

func TestOpinionDraftIsKeptWhenLiveVoteOpens(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{opinionBallot()}}
	b, canvas := showBallot(t, d, lightTheme, tabletSize)
	b.Open(opinionBallot().VoteRef)
	b.selectAndAskToConfirm([]int{1})
	b.remarkField.SetText("Chưa rõ nguồn vốn")
	b.viewDocument()
	d.views = append(d.views, newlyOpenedBallot())
	b.Refresh()
	if b.view.Vote != "v1" || !b.IsModal() || !b.HasUnsentInput() {
		t.Fatal("the room's vote waits for an opinion")
	}

	b.selectAndAskToConfirm([]int{0})
	b.castBallot()
	d.views[1] = ballotViewAfterVoting(votes.BallotCounted, poll.NamesShownLive)
	b.Refresh()
	b.dismiss()
	tapButton(t, canvas, "vote.ahead.answer")
	if b.view.Vote != "o1" || b.step != stepConfirming || b.remarkField == nil || b.remarkField.Text() != "Chưa rõ nguồn vốn" {
		t.Errorf("what was written is gone: %s, step %d", b.view.Vote, b.step)
	}

	b.minimize()
	tapButton(t, canvas, "vote.ahead.later")
	b.Open(opinionBallot().VoteRef) // from the agenda
	if b.remarkField == nil || b.remarkField.Text() != "Chưa rõ nguồn vốn" {
		t.Error("what was written is gone when it was put off")
	}

	b.castBallot()
	wantCalls(t, d.calls, `cast v1 [0] ""`, `cast o1 [1] "Chưa rõ nguồn vốn"`)
	if b.HasUnsentInput() {
		t.Error("it counts as unsent when it was sent")
	}
}

func TestRemarkIsSentOnlyIfChoiceAcceptsIt(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{opinionBallot()}}
	b, canvas := showBallot(t, d, lightTheme, tabletSize)
	b.Open(opinionBallot().VoteRef)
	b.selectAndAskToConfirm([]int{1})
	b.remarkField.SetText("Chưa rõ nguồn vốn")
	b.back()
	b.selectAndAskToConfirm([]int{2})
	if b.remarkField.Label() != i18n.T("vote.remark_of") || b.remarkField.Text() != "Chưa rõ nguồn vốn" {
		t.Errorf("%q has %q", b.remarkField.Label(), b.remarkField.Text())
	}

	b.remarkField.SetText(strings.Repeat("dài ", poll.MaxRemarkLen))
	b.castBallot()
	wantCalls(t, d.calls)
	if !showsText(canvas, i18n.T("vote.remark_long", poll.MaxRemarkLen, 4*poll.MaxRemarkLen-1)) {
		t.Error("nothing says that it is too long")
	}

	b.back()
	b.selectAndAskToConfirm([]int{0})
	b.castBallot()
	wantCalls(t, d.calls, `cast o1 [0] ""`)
}

// Enter starts a new line and does not send the ballot.
func TestRemarkIsMultiline(t *testing.T) {
	d := &fakeBallotActions{views: []votes.BallotView{opinionBallot()}}
	b, canvas := showBallot(t, d, lightTheme, tabletSize)
	b.Open(opinionBallot().VoteRef)
	b.selectAndAskToConfirm([]int{1})
	canvas.Focus(b.remarkField.Focusable())

	for _, line := range []string{"Một", "Hai"} {
		for _, r := range line {
			canvas.Focused().TypedRune(r)
		}
		canvas.Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	}

	if b.remarkField.Text() != "Một\nHai\n" {
		t.Errorf("written %q", b.remarkField.Text())
	}

	wantCalls(t, d.calls)
	if h := b.remarkField.Size().Height; h < 3*widget.ButtonHeightNormal {
		t.Errorf("%v high", h)
	}

	b.castBallot()
	wantCalls(t, d.calls, `cast o1 [1] "Một\nHai"`)
}

// The ballot overlay shows only the newest vote result, and shows it only once. Results of older votes never reappear.
func TestOlderResultsDoNotReappear(t *testing.T) {
	vote := func(id meeting.VoteID) votes.BallotView {
		return modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) { v.Vote = id })
	}
	d := &fakeBallotActions{}
	b, _ := showBallot(t, d, lightTheme, tabletSize)

	announce := func(i int) {
		d.views[i].State = meeting.Announced
		d.views[i].MayVote = false
		d.views[i].Result = approvalResult(12, 3, 2)
		b.Refresh()
	}

	for i, id := range []meeting.VoteID{"a", "b", "c"} {
		d.views = append(d.views, vote(id))
		b.Refresh()
		if b.view.Vote != id || !b.IsModal() {
			t.Fatalf("%s does not ask: %s is shown", id, b.view.Vote)
		}

		b.selectAndAskToConfirm([]int{0})
		b.castBallot()
		d.views[i].BallotState = votes.BallotCounted
		d.views[i].MayVote = false
		b.Refresh()
		b.dismiss()
		if b.isShown {
			t.Fatalf("after %s there is %s", id, b.view.Vote)
		}
		if id == "a" {
			announce(0) // its result is visible when the next vote opens
		}
	}

	announce(1)
	announce(2)
	if b.view.Vote != "c" || b.IsModal() {
		t.Errorf("%s is told, over everything: %t", b.view.Vote, b.IsModal())
	}

	b.dismiss()
	if b.isShown {
		t.Errorf("%s came back", b.view.Vote)
	}
}

func TestLosingTheConnectionKeepsTheSendButton(t *testing.T) {
	v := newlyOpenedBallot()
	b, c := showBallot(t, &fakeBallotActions{views: []votes.BallotView{v}}, theme.Options{}, fyne.NewSize(1024, 768))
	b.selectAndAskToConfirm([]int{0})
	before := findAll[*widget.Button](c)
	v.Status.ConnState = session.ConnOffline
	switchToView(v)(b)
	if len(before) == 0 || !slices.Equal(before, findAll[*widget.Button](c)) {
		t.Error("the button is replaced, so it ignores taps again")
	}
}
