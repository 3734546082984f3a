package chairscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

func hasExactText(c fyne.Canvas, text string) bool {
	return slices.ContainsFunc(findAll[*widget.Text](c), func(x *widget.Text) bool { return x.Text() == text })
}

// After the last item the primary button closes the meeting, and no text may suggest starting an item.
func TestOnlyCloseMeetingIsOfferedAfterLastItem(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.CurrentItem = ""
	v.NextStep = chair.Step{
		Kind:                chair.StepCloseMeeting,
		LabelTranslationKey: "chair.close_meeting",
		NeedsConfirmation:   true,
		Enabled:             true,
	}

	runWithConsole(t, v, func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		if !hasExactText(c, i18n.T("chair.all_done")) || hasExactText(c, i18n.T("chair.between_items")) {
			t.Error("the console asks for another item")
		}

		r.view.NextStep = chair.Step{
			Kind:                chair.StepStartItem,
			LabelTranslationKey: "chair.start_item",
			LabelArgs:           []string{"3"},
			Enabled:             true,
		}

		s.shell.Update()
		if !hasExactText(c, i18n.T("chair.between_items")) {
			t.Error("the console calls the meeting done")
		}
	})
}

func TestClosingAVoteNamesWhoIsDisconnected(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.NextStep = chair.Step{Kind: chair.StepCloseVote, LabelTranslationKey: "vote.chair.close", Vote: "v1", Enabled: true}
	runWithConsole(t, v, func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		r.votes = busySitting().votes
		pressButton(t, c, i18n.T("vote.chair.close"))
		if !containsText(c, i18n.T("vote.chair.close_disconnected", "An")) || len(r.recordedCommands) > 0 {
			t.Error("the chair ends a vote without its figures")
		}
		r.votes.Votes[0].NotYetVoted = nil
		s.Refresh()
		if !containsText(c, i18n.T("vote.chair.all_voted")) {
			t.Error("the question still waits for ballots that have arrived")
		}
	})
}
