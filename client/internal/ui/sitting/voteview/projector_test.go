package voteview

import (
	"fmt"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// wordsOnProjector returns all words that the projector shows over the given number of slides.
func wordsOnProjector(t *testing.T, v votes.VoteOnProjector, slideCount int) map[string]bool {
	t.Helper()
	uitest.App(lightTheme)

	seen := map[string]bool{}
	for turn := range slideCount {
		w := test.NewTempWindow(t, NewSlide(v, turn, nil))
		w.SetPadded(false)
		w.Resize(fyne.NewSize(1138, 560))
		for _, x := range uitest.VisibleElements(w.Canvas()) {
			if x.Kind == "line" && x.H > 12 { // ignore a line that is clipped at the edge
				for _, word := range strings.Fields(x.Text) {
					seen[word] = true
				}
			}
		}
	}

	return seen
}

// Nobody can scroll a projector, so every winner and every word of the question must appear without user action.
func TestProjectorShowsAllContent(t *testing.T) {
	uitest.SkipUnderRace(t)
	var elected, many []votes.OptionResult
	for i := range 15 {
		elected = append(elected, votes.OptionResult{
			Choice:    votes.Choice{Label: poll.LiteralPhrase(fmt.Sprintf("Người%02d", i))},
			VoteCount: 19 - i,
			Won:       true,
		})
	}

	for i := range 40 {
		many = append(many, votes.OptionResult{Choice: votes.Choice{Label: poll.LiteralPhrase(fmt.Sprintf("Dòng%02d", i))}, VoteCount: i})
	}

	long := make([]string, 300)
	for i := range long {
		long[i] = fmt.Sprintf("chữ%03d", i)
	}

	result := func(o []votes.OptionResult) *votes.VoteResult {
		r := copyElectionResult()
		r.OptionResults = o
		return r
	}

	var choices []votes.Choice
	for i := range 30 {
		choices = append(choices, votes.Choice{Label: poll.LiteralPhrase(fmt.Sprintf("Chọn%02d", i))})
	}

	for name, c := range map[string]struct {
		view  votes.VoteOnProjector
		turns int
		want  string
		n     int
	}{
		"15 elected": {
			votes.VoteOnProjector{Question: sampleQuestion, Mode: poll.Secret, State: meeting.Announced, Result: result(elected)},
			2,
			"Người%02d",
			15,
		},
		"40 options": {
			votes.VoteOnProjector{Question: sampleQuestion, Mode: poll.Secret, State: meeting.Announced, Result: result(many)},
			5,
			"Dòng%02d",
			40,
		},
		"30 choices": {
			votes.VoteOnProjector{Question: sampleQuestion, Mode: poll.Secret, State: meeting.QuestionDisplayed, Choices: choices},
			3,
			"Chọn%02d",
			30,
		},
		"a very long motion": {
			votes.VoteOnProjector{
				Question: strings.Join(long, " "),
				Mode:     poll.NamesShownLive,
				State:    meeting.QuestionDisplayed,
				Choices:  sampleStandardChoices(),
			},
			6,
			"chữ%03d",
			300,
		},
	} {
		t.Run(name, func(t *testing.T) {
			seen := wordsOnProjector(t, c.view, c.turns)
			var missing []string
			for i := range c.n {
				if word := fmt.Sprintf(c.want, i); !seen[word] {
					missing = append(missing, word)
				}
			}
			if len(missing) > 0 {
				t.Errorf("never seen: %q", missing)
			}
		})
	}
}

// copyElectionResult returns a sample election result. The caller replaces the outcomes in it with the outcomes that
// the test needs.
func copyElectionResult() *votes.VoteResult {
	r := *electionResult()
	return &r
}
