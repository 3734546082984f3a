package votescreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// The secretary's tab is dropped while a vote is being prepared: all of it is there again.
func TestAVoteBeingPreparedOutlivesTheProgram(t *testing.T) {
	o := &office{view: votes()}
	open := func(vote meeting.VoteID, f voting.VoteForm) fyne.Canvas {
		d, canvas := showDesk(t, o, light, tablet)
		d.form(vote, f)
		return canvas
	}
	c := open("", resolution())
	if len(o.Texts) != 0 {
		t.Errorf("nothing is written, and the device keeps %v", o.Texts)
	}
	fieldOf(t, c, "vote.desk.question").SetText("Thông qua phương án s")
	tapWords(t, c, words.T("vote.mode."+string(poll.Secret)))
	c = open("", resolution())
	if got := fieldOf(t, c, "vote.desk.question").Text(); got != "Thông qua phương án s" {
		t.Fatalf("%q is left of what was written", got)
	}
	tap(t, c, "common.save")
	if n := len(o.forms); n != 1 || o.forms[0].Mode != poll.Secret {
		t.Errorf("sent %+v", o.forms)
	}
	if len(o.Texts) != 0 {
		t.Errorf("it is prepared, and the device keeps %v", o.Texts)
	}
	c = open("v1", resolution())
	fieldOf(t, c, "vote.desk.question").SetText("Câu hỏi cũ")
	changed := resolution()
	changed.Question = "Câu hỏi của người khác"
	if got := fieldOf(t, open("v1", changed), "vote.desk.question").Text(); got != changed.Question {
		t.Errorf("%q stands over what somebody else has changed", got)
	}
}

func TestReasonsAndFiguresOutliveTheProgram(t *testing.T) {
	o := &office{view: votes(counted17()), figures: hands()}
	ask := func() fyne.Canvas {
		ch, c := showChair(t, o, light, tablet, nil)
		ch.askCancel(o.view.Votes[0])
		return c
	}
	fieldOf(t, ask(), "vote.chair.cancel_reason").SetText("Chưa đủ tài l")
	if got := fieldOf(t, ask(), "vote.chair.cancel_reason").Text(); got != "Chưa đủ tài l" {
		t.Errorf("%q is left of the reason", got)
	}
	count := func() fyne.Canvas {
		ch, c := showChair(t, o, light, tablet, nil)
		ch.figures(o.view.Votes[0].VoteRef)
		return c
	}
	write(count(), "11", "4", "2")
	c := count()
	tap(t, c, "common.save")
	if n := len(o.did); n == 0 || len(o.Texts) != 1 {
		t.Errorf("did %q, the device keeps %v", o.did, o.Texts)
	}
}
