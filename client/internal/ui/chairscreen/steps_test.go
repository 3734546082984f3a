package chairscreen

import (
	"slices"
	"testing"
	"testing/synctest"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/running"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
)

func reads(c fyne.Canvas, words string) bool {
	return slices.ContainsFunc(found[*widget.Text](c), func(x *widget.Text) bool { return x.Text() == words })
}

// After the last item the big button closes the meeting: nothing on the screen may call it a start.
func TestNothingIsLeftToStart(t *testing.T) {
	v := sitting()
	v.Current = ""
	v.Next = running.Step{Kind: running.StepClose, Key: "chair.close_meeting", Confirm: true, Enabled: true}
	on(t, v, func(t *testing.T, r *room, s *Screen, c fyne.Canvas) {
		if !reads(c, words.T("chair.all_done")) || reads(c, words.T("chair.between_items")) {
			t.Error("the console asks for another item")
		}
		r.view.Next = running.Step{Kind: running.StepStart, Key: "chair.start_item", Args: []string{"3"}, Enabled: true}
		s.Refresh()
		if !reads(c, words.T("chair.between_items")) {
			t.Error("the console calls the meeting done")
		}
	})
}

// asking is a part with votes that asks before each of their steps.
type asking struct{ object fyne.CanvasObject }

func (a asking) Object() fyne.CanvasObject { return a.object }
func (asking) Attach(*pane.Stack)          {}
func (asking) Refresh() bool               { return false }
func (asking) Close()                      {}
func (asking) Question(vote meeting.VoteID) (widget.Confirmation, bool) {
	return widget.Confirmation{Title: "?", Help: "2/4 " + string(vote), Yes: "yes", No: "no"}, vote != ""
}

func TestStepsOfVotesAreAskedInFigures(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		v := sitting()
		v.Next = running.Step{Kind: running.StepCloseVote, Key: "vote.chair.close", Vote: "v7", Confirm: true, Enabled: true}
		r := &room{view: v}
		s, c := show(t, r, Leads{Votes: asking{container.NewStack()}}, theme.Options{Mode: theme.Light}, fyne.NewSize(1280, 800))
		page := s.view.Presenting
		if at := words.T("agenda.presenting_what", page.Document, page.Position.Place.Page, page.Pages); page.Document == "" || reads(c, at) || !reads(c, words.T("vote.chair.votes")) {
			t.Errorf("the big screen shows the vote, and the console says %q", at)
		}
		press(t, c, words.T("vote.chair.close"))
		if !reads(c, "2/4 v7") {
			t.Error("the chair ends a vote without its figures")
		}
	})
}
