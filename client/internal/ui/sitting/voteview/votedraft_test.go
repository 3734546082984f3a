package voteview

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestVoteFormDraftSurvivesRestart(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView()}
	open := func(vote meeting.VoteID, f votes.VoteForm) fyne.Canvas {
		d, canvas := showSecretaryPanel(t, o, lightTheme, tabletSize)
		d.openForm(vote, f)
		return canvas
	}

	c := open("", resolutionForm())
	if len(o.TextsByName) != 0 {
		t.Errorf("nothing is written, and the device keeps %v", o.TextsByName)
	}

	findFieldByLabel(t, c, "vote.desk.question").SetText("Thông qua phương án s")
	tapLabel(t, c, i18n.T("vote.mode."+string(poll.Secret)))

	c = open("", resolutionForm())
	if got := findFieldByLabel(t, c, "vote.desk.question").Text(); got != "Thông qua phương án s" {
		t.Fatalf("%q is left of what was written", got)
	}

	tapButton(t, c, "common.save")
	if n := len(o.savedForms); n != 1 || o.savedForms[0].Mode != poll.Secret {
		t.Errorf("sent %+v", o.savedForms)
	}
	if len(o.TextsByName) != 0 {
		t.Errorf("it is prepared, and the device keeps %v", o.TextsByName)
	}

	c = open("v1", resolutionForm())
	findFieldByLabel(t, c, "vote.desk.question").SetText("Câu hỏi cũ")
	changed := resolutionForm()

	changed.Question = "Câu hỏi của người khác"
	if got := findFieldByLabel(t, open("v1", changed), "vote.desk.question").Text(); got != changed.Question {
		t.Errorf("%q stands over what somebody else has changed", got)
	}
}

func TestReasonAndTallyDraftsSurviveRestart(t *testing.T) {
	o := &fakeVotePanelActions{view: votesView(correctedTallyRow()), manualTally: showOfHandsTally()}
	ask := func() fyne.Canvas {
		ch, c := showChairPanel(t, o, lightTheme, tabletSize, nil)
		ch.openCancelForm(o.view.Votes[0])
		return c
	}

	findFieldByLabel(t, ask(), "vote.chair.cancel_reason").SetText("Chưa đủ tài l")
	if got := findFieldByLabel(t, ask(), "vote.chair.cancel_reason").Text(); got != "Chưa đủ tài l" {
		t.Errorf("%q is left of the reason", got)
	}

	count := func() fyne.Canvas {
		ch, c := showChairPanel(t, o, lightTheme, tabletSize, nil)
		ch.OpenTallyForm(o.view.Votes[0].VoteRef)
		return c
	}

	fillFields(count(), "11", "4", "2")
	c := count()
	tapButton(t, c, "common.save")
	if n := len(o.calls); n == 0 || len(o.TextsByName) != 1 {
		t.Errorf("did %q, the device keeps %v", o.calls, o.TextsByName)
	}
}
