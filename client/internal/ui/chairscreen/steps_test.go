package chairscreen

import (
	"slices"
	"testing"
	"testing/synctest"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

func hasExactText(c fyne.Canvas, text string) bool {
	return slices.ContainsFunc(findAll[*widget.Text](c), func(x *widget.Text) bool { return x.Text() == text })
}

// After the last item the primary button closes the meeting, and no text may suggest starting an item.
func TestOnlyCloseMeetingIsOfferedAfterLastItem(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.CurrentItem = ""
	v.NextStep = chair.Step{Kind: chair.StepCloseMeeting, LabelTranslationKey: "chair.close_meeting", NeedsConfirmation: true, Enabled: true}
	runWithConsole(t, v, func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		if !hasExactText(c, i18n.T("chair.all_done")) || hasExactText(c, i18n.T("chair.between_items")) {
			t.Error("the console asks for another item")
		}
		r.view.NextStep = chair.Step{Kind: chair.StepStartItem, LabelTranslationKey: "chair.start_item", LabelArgs: []string{"3"}, Enabled: true}
		s.Refresh()
		if !hasExactText(c, i18n.T("chair.between_items")) {
			t.Error("the console calls the meeting done")
		}
	})
}

// fakeVotesSection is a votes section that requires confirmation for every step.
type fakeVotesSection struct{ object fyne.CanvasObject }

func (a fakeVotesSection) Object() fyne.CanvasObject { return a.object }
func (fakeVotesSection) Attach(*pane.Stack)          {}
func (fakeVotesSection) Refresh() bool               { return false }
func (fakeVotesSection) Close()                      {}
func (fakeVotesSection) StepConfirmation(vote meeting.VoteID) (widget.Confirmation, bool) {
	return widget.Confirmation{Title: "?", HelpText: "2/4 " + string(vote), YesLabel: "yes", NoLabel: "no"}, vote != ""
}

func TestVoteStepConfirmationShowsCounts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		v := viewOfMeetingInProgress()
		v.NextStep = chair.Step{Kind: chair.StepCloseVote, LabelTranslationKey: "vote.chair.close", Vote: "v7", NeedsConfirmation: true, Enabled: true}
		r := &fakeConsoleServices{view: v}
		s, c := showConsole(t, r, Options{Votes: fakeVotesSection{container.NewStack()}}, theme.Options{Mode: theme.Light}, fyne.NewSize(1280, 800))
		page := s.view.Presenting
		if at := i18n.T("agenda.presenting_what", page.DocumentTitle, page.Position.Place.Page, page.PageCount); page.DocumentTitle == "" || hasExactText(c, at) || !hasExactText(c, i18n.T("vote.chair.votes")) {
			t.Errorf("the big screen shows the vote, and the console says %q", at)
		}
		pressButton(t, c, i18n.T("vote.chair.close"))
		if !hasExactText(c, "2/4 v7") {
			t.Error("the chair ends a vote without its figures")
		}
	})
}
