package voteview

import (
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/poll"
)

// hasForAndAgainstOptions reports whether the options are "for" and "against".
func hasForAndAgainstOptions(result votes.VoteResult) bool {
	for _, o := range result.OptionResults {
		if o.Side != "" {
			return true
		}
	}
	return false
}

// buildResult shows a result: the counts as a bar or as lines, and the verdict with its rule. largeText
// selects large text, and onProjector selects a layout that saves height.
func buildResult(result votes.VoteResult, largeText, onProjector bool) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	switch {
	case hasForAndAgainstOptions(result):
		out = append(out, buildApprovalResultBar(result, largeText)...)
	case len(result.Grades) > 0:
		out = append(out, buildGradeResultLines(result, onProjector)...)
	default:
		out = append(out, buildOptionCountLines(result, largeText)...)
	}

	if lines := uncountedBallots(result); len(lines) > 0 {
		out = append(out, widget.NewText(i18n.JoinWithDots(lines...), widget.StyleStrong))
	}

	return append(out, buildVoteOutcomePanel(result, largeText))
}

// uncountedBallots returns a line each for the blank and for the invalid ballots, if there are any.
func uncountedBallots(result votes.VoteResult) (lines []string) {
	if result.BlankCount > 0 {
		lines = append(lines, i18n.T("vote.record.blank")+": "+strconv.Itoa(result.BlankCount))
	}
	if result.InvalidCount > 0 {
		lines = append(lines, i18n.T("vote.record.invalid")+": "+strconv.Itoa(result.InvalidCount))
	}
	return lines
}

// buildApprovalResultBar shows for, against and neutral votes as shares of all eligible voters, with a legend.
func buildApprovalResultBar(result votes.VoteResult, largeText bool) []fyne.CanvasObject {
	var segments []chart.ResultBarSegment
	var legend []fyne.CanvasObject

	style := widget.StyleStrong
	if largeText {
		style = widget.StyleHeading
	}

	add := func(s chart.ResultBarSegment, word string, color fyne.ThemeColorName) {
		segments = append(segments, s)
		entry := []fyne.CanvasObject{widget.NewText(word+" "+strconv.Itoa(s.Count), style.Colored(color))}
		if !s.IsNonVoters {
			entry = append([]fyne.CanvasObject{widget.NewIcon(s.Appearance.Icon(), color, 24)}, entry...)
		}
		legend = append(legend, widget.Row(6, -1, entry...))
	}

	for _, o := range result.OptionResults {
		tone := appearanceOf(o.Side)
		strong, _ := tone.Colors()
		add(chart.ResultBarSegment{Count: o.VoteCount, Appearance: tone}, o.Label.Render(i18n.T), strong)
	}

	if result.NotVotedCount > 0 {
		silent := i18n.T("vote.silent")
		if result.IsInAdvance {
			silent = i18n.T("vote.ahead.silent")
		} else if result.IsManual {
			silent = i18n.T("vote.silent_manual")
		}
		add(chart.ResultBarSegment{Count: result.NotVotedCount, IsNonVoters: true}, silent, theme.SecondaryTextColor)
	}

	if result.AbsentCount > 0 {
		add(chart.ResultBarSegment{Count: result.AbsentCount, IsNonVoters: true}, i18n.T("vote.absent"), theme.SecondaryTextColor)
	}

	height := float32(72)
	if largeText {
		height = 112
	}

	return []fyne.CanvasObject{chart.NewResultBar(height, segments...), widget.NewWrappingRow(24, legend...)}
}

// buildOptionCountLines shows each option's count as a share of the ballots cast.
func buildOptionCountLines(result votes.VoteResult, largeText bool) []fyne.CanvasObject {
	name := widget.StyleStrong
	figure := widget.StyleCardTitle
	if largeText {
		name = widget.StyleHeading
		figure = widget.StyleHeading
	}

	var lines []fyne.CanvasObject
	for _, o := range result.OptionResults {
		bar := widget.NewProgressBar()
		bar.Set(
			float32(o.VoteCount)/float32(max(result.BallotCount, 1)),
			map[bool]fyne.ThemeColorName{true: theme.PositiveColor, false: theme.AbstainColor}[o.Won],
		)
		head := []fyne.CanvasObject{widget.NewText(o.Label.Render(i18n.T), name)}

		stretch := 0
		if o.Won {
			head = append([]fyne.CanvasObject{widget.NewIcon(icons.CircleCheck, theme.PositiveColor, 26)}, head...)
			stretch = 1
		}

		head = append(head, widget.NewText(strconv.Itoa(o.VoteCount), figure))
		lines = append(lines, widget.Column(4, widget.Row(10, stretch, head...), bar))
	}

	turnoutKey := "vote.turnout"
	if result.IsManual {
		turnoutKey = "vote.turnout_manual"
	}

	turnout := widget.NewText(i18n.T(turnoutKey, result.BallotCount+result.InvalidCount, result.VoterCount), widget.StyleSecondary)
	return []fyne.CanvasObject{widget.Column(12, append(lines, turnout)...)}
}

// buildGradeResultLines shows each person's grades as a bar, with their consequence. On the projector, one legend at
// the top replaces the per-person labels.
func buildGradeResultLines(result votes.VoteResult, onProjector bool) []fyne.CanvasObject {
	tones := []widget.Answer{widget.AnswerFor, widget.AnswerNeutral, widget.AnswerAgainst}
	toneAt := func(g int) widget.Answer {
		if len(result.Grades) == len(tones) {
			return tones[g]
		}
		return widget.AnswerPlain
	}

	var lines, legend []fyne.CanvasObject
	for g, grade := range result.Grades {
		strong, _ := toneAt(g).Colors()
		legend = append(legend, widget.Row(
			6,
			-1,
			widget.NewIcon(toneAt(g).Icon(), strong, 24),
			widget.NewText(grade.Label.Render(i18n.T), widget.StyleStrong.Colored(strong)),
		))
	}

	if onProjector {
		lines = append(lines, widget.NewWrappingRow(24, legend...))
	}

	for _, o := range result.OptionResults {
		var parts []string
		segments := make([]chart.ResultBarSegment, 0, len(o.CountByGrade))
		for g, n := range o.CountByGrade {
			segments = append(segments, chart.ResultBarSegment{Count: n, Appearance: toneAt(g)})
			if g < len(result.Grades) {
				parts = append(parts, result.Grades[g].Label.Render(i18n.T)+" "+strconv.Itoa(n))
			}
		}

		head := []fyne.CanvasObject{widget.NewText(o.Label.Render(i18n.T), widget.StyleStrong)}
		if o.ConsequenceTranslationKey != "" {
			head = append(head, widget.NewChip(i18n.T("vote.mark."+o.ConsequenceTranslationKey), widget.ChipNegative))
		}

		objects := []fyne.CanvasObject{widget.NewWrappingRow(12, head...), chart.NewResultBar(44, segments...)}
		if !onProjector {
			objects = append(objects, widget.NewText(strings.Join(parts, " · "), widget.StyleSecondary))
		}

		lines = append(lines, widget.Column(4, objects...))
	}

	return []fyne.CanvasObject{widget.Column(12, lines...)}
}

// buildVoteOutcomePanel states the outcome in one sentence, with the rule that applied.
func buildVoteOutcomePanel(result votes.VoteResult, largeText bool) fyne.CanvasObject {
	color := theme.SecondaryTextColor
	fill := theme.GreyBackground
	icon := icons.Info
	switch result.Verdict {
	case poll.Passed:
		color = theme.PositiveColor
		fill = theme.PositiveBackground
		icon = icons.CircleCheck
	case poll.Failed:
		color = theme.NegativeColor
		fill = theme.NegativeBackground
		icon = icons.X
	case poll.Undecided:
		color = theme.NoticeColor
		fill = theme.NoticeBackground
		icon = icons.TriangleAlert
	case poll.NonBinding:
	}

	head := widget.StyleHeading
	sentence := widget.StyleBody

	side := float32(32)
	if largeText {
		head = widget.StyleLargeNumber
		sentence = widget.StyleHeading
		side = 48
	}

	objects := []fyne.CanvasObject{
		widget.Row(
			12,
			1,
			widget.NewIcon(icon, color, side),
			widget.NewText(strings.ToUpper(result.Headline.Render(i18n.T)), head.Colored(color)),
		),
		widget.NewText(result.Sentence.Render(i18n.T), sentence),
		widget.NewText(result.RuleCitation.Render(i18n.T), widget.StyleSecondary),
	}

	return widget.NewPanel(widget.Column(6, objects...)).WithColors(fill, color)
}

// appearanceOf returns the colour and icon of an answer.
func appearanceOf(s poll.Side) widget.Answer {
	switch s {
	case poll.For:
		return widget.AnswerFor
	case poll.Against:
		return widget.AnswerAgainst
	case poll.Neutral:
		return widget.AnswerNeutral
	}

	return widget.AnswerPlain
}

// modeChip says whether a vote is open or secret.
func modeChip(m poll.Mode) fyne.CanvasObject {
	chip := widget.NewChip(i18n.T("vote.mode."+string(m)), widget.ChipNeutral)
	if m == poll.Secret {
		return chip.WithIcon(icons.Lock)
	}
	return chip.WithIcon(icons.Users)
}

// manualMethodLabel names the way in which a vote is held without devices.
func manualMethodLabel(mode poll.Mode) string {
	if mode == poll.Secret {
		return i18n.T("vote.method.paper")
	}
	return i18n.T("vote.method.hands")
}

// buildBallotListByVoter lists the ballots of a non-secret vote by voter name.
func buildBallotListByVoter(list *nameList, result votes.VoteResult) []fyne.CanvasObject {
	if len(result.NamedBallots) == 0 {
		return nil
	}

	rows := make([]nameRow, len(result.NamedBallots))
	for i, v := range result.NamedBallots {
		rows[i] = nameRow{
			ID:      string(v.ID),
			Name:    v.Name,
			Cells:   []table.Cell{{Text: i18n.Join("\n", choiceText(v), v.Remark)}},
			Objects: func() []fyne.CanvasObject { return buildVoterBallotRow(v) },
		}
	}

	return []fyne.CanvasObject{
		widget.Divider(),
		widget.NewText(i18n.T("vote.names"), widget.StyleStrong.Colored(theme.SecondaryTextColor)),
		list.TableOrList(rows, table.Column{Title: i18n.T("vote.column_choice"), Width: 170, Stretch: 2, Wraps: true}),
	}
}

func choiceText(v votes.VoterWithChoice) string {
	parts := make([]string, len(v.Choice))
	for i, p := range v.Choice {
		parts[i] = translatePhrase(p)
	}
	return strings.Join(parts, "; ")
}

func buildVoterBallotRow(v votes.VoterWithChoice) []fyne.CanvasObject {
	choice := widget.NewText(choiceText(v), widget.StyleStrong)
	lines := []fyne.CanvasObject{widget.Row(12, 0, widget.NewText(v.Name, widget.StyleBody), choice)}
	if v.Remark != "" {
		lines = append(lines, widget.WithPadding(16, 0, widget.NewText(v.Remark, widget.StyleSecondary)))
	}
	return lines
}
