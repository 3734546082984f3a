package voteview

import (
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// NewSlide shows a vote on the projector: first the question, then the time and turnout, and the result once it
// is announced. The content is as large as fits; what still overflows is paged as slideIndex increases. The caller
// keeps the text of timeLeft current.
func NewSlide(v votes.VoteOnProjector, slideIndex int, timeLeft *widget.Text) fyne.CanvasObject {
	return pane.FitToProjector(slideIndex, projectorTextSizeCount, func(size int) fyne.CanvasObject {
		return widget.WithPadding(40, 12, widget.Column(20-4*float32(size), projectorContent(v, size, slideIndex, timeLeft)...))
	})
}

// PaginateSlide splits items into pages of about equal length, at most maxPerPage each, and returns the page for slideIndex
// (wrapping around) and its start index.
func PaginateSlide[T any](items []T, maxPerPage, slideIndex int) (page []T, startIndex int) {
	parts := max((len(items)+maxPerPage-1)/maxPerPage, 1)
	n := slideIndex % parts
	startIndex = n * len(items) / parts
	return items[startIndex : (n+1)*len(items)/parts], startIndex
}

// SlidePageIndicator returns a label for the visible range of a list, or nil if the whole list is shown.
func SlidePageIndicator(startIndex, shownCount, total int) []fyne.CanvasObject {
	if shownCount == total {
		return nil
	}

	return []fyne.CanvasObject{
		widget.NewText(
			i18n.T("vote.wall_part", startIndex+1, startIndex+shownCount, total),
			widget.StyleCardTitle.Colored(theme.AccentColor),
		),
	}
}

// projectorTextSizeCount is the number of content sizes; size 0 is the largest.
const projectorTextSizeCount = 4

// questionStyle returns the text style of a question for a content size.
func questionStyle(question string, sizeIndex int) widget.Style {
	styles := []widget.Style{widget.StyleLargeNumber, widget.StyleTitle, widget.StyleHeading, widget.StyleCardTitle, widget.StyleBody}
	if len([]rune(question)) > 70 {
		sizeIndex++
	}
	return styles[min(sizeIndex, len(styles)-1)]
}

func projectorContent(v votes.VoteOnProjector, sizeIndex, slideIndex int, timeLeft *widget.Text) []fyne.CanvasObject {
	title := i18n.T("vote.question_posed")
	switch {
	case v.Result != nil:
		title = i18n.T("vote.result_of")
	case v.State != meeting.QuestionDisplayed:
		title = i18n.T("vote.title")
	}

	chips := []fyne.CanvasObject{widget.NewText(title, widget.StyleHeading.Colored(theme.AccentColor)), modeChip(v.Mode)}
	if v.IsManual {
		chips = append(chips, widget.NewChip(manualMethodLabel(v.Mode), widget.ChipNeutral))
	}
	if v.EarlierRounds > 0 {
		chips = append(chips, widget.NewChip(i18n.T("vote.round", v.EarlierRounds+1), widget.ChipNeutral))
	}

	objects := []fyne.CanvasObject{widget.NewWrappingRow(14, chips...), widget.NewText(v.Question, questionStyle(v.Question, sizeIndex))}
	switch {
	case v.Result != nil:
		objects = append(objects, projectorResult(*v.Result, sizeIndex, slideIndex)...)
		if v.Result.BallotListDigest != "" {
			objects = append(objects, widget.NewText(
				i18n.T("vote.digest", shortDigest(v.Result.BallotListDigest)),
				widget.StyleSecondary,
			))
		}
	case v.State == meeting.QuestionDisplayed:
		objects = append(objects, projectorBallotChoiceObjects(v, slideIndex)...)
	case v.State == meeting.AcceptingBallots:
		objects = append(objects, projectorTurnout(v, timeLeft)...)
	case v.State == meeting.PollClosed && v.Mode == poll.Secret:
		objects = append(objects, widget.NewText(i18n.T("vote.counting"), widget.StyleHeading))
	default:
		objects = append(objects, widget.NewText(i18n.T("vote.wait_announce"), widget.StyleHeading))
	}

	return objects
}

// These constants limit the options per projector slide: for a result, for a graded result, and for a vote that is not
// open yet.
const (
	maxProjectorOptions       = 8
	maxProjectorGradedOptions = 4
	maxProjectorChoices       = 12
)

// projectorResult builds a result. Many options are paged, with the winners first and then by vote count.
func projectorResult(result votes.VoteResult, sizeIndex, slideIndex int) []fyne.CanvasObject {
	limit := maxProjectorOptions
	big := sizeIndex < 2
	if len(result.Grades) > 0 {
		limit = maxProjectorGradedOptions
	}

	all := slices.Clone(result.OptionResults)
	if len(all) > limit {
		slices.SortStableFunc(all, func(a, b votes.OptionResult) int {
			if a.Won != b.Won {
				return map[bool]int{true: -1, false: 1}[a.Won]
			}
			return b.VoteCount - a.VoteCount
		})
	}

	part, from := PaginateSlide(all, limit, slideIndex)
	result.OptionResults = part
	return append(SlidePageIndicator(from, len(part), len(all)), buildResult(result, big, true)...)
}

// projectorBallotChoiceObjects shows the choices and the required majority.
func projectorBallotChoiceObjects(v votes.VoteOnProjector, slideIndex int) []fyne.CanvasObject {
	out := []fyne.CanvasObject{widget.NewText(v.Threshold.Render(i18n.T), widget.StyleHeading.Colored(theme.SecondaryTextColor))}
	var lines []fyne.CanvasObject
	part, from := PaginateSlide(v.Choices, maxProjectorChoices, slideIndex)
	for _, c := range part {
		tone := appearanceOf(c.Side)
		strong, _ := tone.Colors()
		lines = append(lines, widget.Row(
			10,
			-1,
			widget.NewIcon(tone.Icon(), strong, 30),
			widget.NewText(c.Label.Render(i18n.T), widget.StyleHeading.Colored(strong)),
		))
	}

	out = append(out, SlidePageIndicator(from, len(part), len(v.Choices))...)
	return append(out, widget.NewWrappingRow(28, lines...))
}

// projectorTurnout shows the remaining time and how many have voted, but never their choices.
func projectorTurnout(v votes.VoteOnProjector, timeLeft *widget.Text) []fyne.CanvasObject {
	var figures []fyne.CanvasObject
	if v.HasDeadline {
		figures = append(figures, buildLabeledNumberPanel(timeLeft, i18n.T("vote.time_left"), theme.Foreground, icons.Clock))
	}

	voted := widget.NewText(strconv.Itoa(v.VotedCount)+" / "+strconv.Itoa(v.VoterCount), widget.StyleLargeNumber.Colored(theme.AccentColor))
	label := i18n.T("vote.have_voted")
	if v.AbsentCount > 0 {
		label = i18n.JoinWithDots(label, i18n.T("vote.chair.rest_absent", v.AbsentCount))
	}

	figures = append(figures, buildLabeledNumberPanel(voted, label, theme.AccentColor, icons.Vote))
	bar := chart.NewResultBar(
		40,
		chart.ResultBarSegment{Count: v.VotedCount, Appearance: widget.AnswerPlain},
		chart.ResultBarSegment{Count: max(v.VoterCount-v.VotedCount, 0), IsNonVoters: true},
	)

	return []fyne.CanvasObject{
		pane.EqualColumnsOrStack(24, 300, figures...),
		bar,
		widget.NewText(v.Threshold.Render(i18n.T), widget.StyleHeading.Colored(theme.SecondaryTextColor)),
	}
}

func buildLabeledNumberPanel(number *widget.Text, label string, color fyne.ThemeColorName, icon icons.Name) fyne.CanvasObject {
	return widget.NewPanel(widget.Column(4, widget.Row(16, 1, widget.NewIcon(icon, color, 44), number),
		widget.NewText(label, widget.StyleHeading.Colored(theme.SecondaryTextColor))))
}

// shortDigest shortens a digest so that it can be compared by eye.
func shortDigest(digest string) string {
	if len(digest) < 8 {
		return digest
	}
	return digest[:4] + "-" + digest[4:8]
}
