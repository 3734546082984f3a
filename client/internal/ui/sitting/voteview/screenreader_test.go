package voteview

import (
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/poll"
)

// A screen reader speaks the live region and whatever gets the focus. Neither may reveal the choice.
func TestSecretChoiceIsNeverSpokenUnasked(t *testing.T) {
	view := modifiedCopy(newlyOpenedBallot(), func(v *votes.BallotView) { v.Mode = poll.Secret })
	b, canvas := showBallot(t, &fakeBallotActions{views: []votes.BallotView{view}}, lightTheme, tabletSize)

	r := uitest.NewScreenReader(t, canvas, nil)
	if lines := r.Lines(); lines[1] != "dialog "+view.Question {
		t.Errorf("the ballot is not the only content: %q", lines)
	}

	choice := translatePhrase(view.Choices[0].Label)
	r.PressButton(choice)
	r.Find("text " + i18n.T("vote.yours", choice)) // the voter can read it
	focused := []string{r.Focused()}
	r.MoveTo("button " + i18n.T("vote.send"))
	b.castBallot()

	for _, state := range []votes.BallotState{votes.BallotSending, votes.BallotWaitingForConnection, votes.BallotCounted} {
		switchToView(ballotViewAfterVoting(state, poll.Secret))(b)
		r.Update()
		focused = append(focused, r.Focused())
	}

	want := []string{i18n.T("vote.title") + ": " + view.Question, i18n.T("vote.sending"), i18n.T("vote.waiting"), i18n.T("vote.counted")}
	if !slices.Equal(r.Announced, want) {
		t.Errorf("announced %q, want %q", r.Announced, want)
	}

	for _, spoken := range focused {
		if spoken == "" || strings.Contains(spoken, choice) {
			t.Errorf("the focus moved to %q", spoken)
		}
	}
}

// Tab skips the headings, so each grade must name the person to whom it applies.
func TestGradeButtonsNameTheCandidate(t *testing.T) {
	view := confidenceBallot()
	_, canvas := showBallot(t, &fakeBallotActions{views: []votes.BallotView{view}}, lightTheme, tabletSize)
	r := uitest.NewScreenReader(t, canvas, nil)
	for _, c := range view.Choices {
		for _, grade := range view.Grades {
			r.Find("button " + translatePhrase(c.Label) + ", " + translatePhrase(grade.Label))
		}
	}
}
