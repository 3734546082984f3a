package votescreen

import (
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// OnProjector is a vote on the room's big screen: the question before, time and turnout while it runs, and the result once it was
// announced. Nobody scrolls there: it is set as large as it fits, and what is still too much comes part by part, as turn counts up.
func OnProjector(v voting.ProjectedVote, turn int) fyne.CanvasObject {
	return OnWall(turn, sizesOnWall, func(size int) fyne.CanvasObject {
		return widget.Inset(40, 12, widget.Column(20-4*float32(size), onWall(v, size, turn)...))
	})
}

// Share gives the part of a list whose turn it is, at most so many lines: all parts are about as long.
func Share[T any](all []T, most, turn int) (part []T, from int) {
	parts := max((len(all)+most-1)/most, 1)
	n := turn % parts
	from = n * len(all) / parts
	return all[from : (n+1)*len(all)/parts], from
}

// PartOf says which part of a list is shown; nothing where it is all.
func PartOf(from, shown, all int) []fyne.CanvasObject {
	if shown == all {
		return nil
	}
	return []fyne.CanvasObject{widget.NewText(words.T("vote.wall_part", from+1, from+shown, all), widget.StyleLead.Colored(theme.Accent))}
}

// sizesOnWall counts the sizes: 0 is the largest.
const sizesOnWall = 4

// questionOnWall is the style of a question by the size of what is on the wall.
func questionOnWall(question string, size int) widget.Style {
	styles := []widget.Style{widget.StyleFigure, widget.StyleTitle, widget.StyleHeading, widget.StyleLead, widget.StyleBody}
	if len([]rune(question)) > 70 {
		size++
	}
	return styles[min(size, len(styles)-1)]
}

func onWall(v voting.ProjectedVote, size, turn int) []fyne.CanvasObject {
	title := words.T("vote.question_posed")
	switch {
	case v.Result != nil:
		title = words.T("vote.result_of")
	case v.State != meeting.Posed:
		title = words.T("vote.title")
	}
	chips := []fyne.CanvasObject{widget.NewText(title, widget.StyleHeading.Colored(theme.Accent)), modeChip(v.Mode)}
	objects := []fyne.CanvasObject{widget.Flow(14, chips...), widget.NewText(v.Question, questionOnWall(v.Question, size))}
	switch {
	case v.Result != nil:
		objects = append(objects, resultOnWall(*v.Result, size, turn)...)
		if v.Result.Digest != "" {
			objects = append(objects, widget.NewText(words.T("vote.digest", shortDigest(v.Result.Digest)), widget.StyleSecondary.Colored(theme.Secondary)))
		}
	case v.State == meeting.Posed:
		objects = append(objects, posed(v, turn)...)
	case v.State == meeting.Polling:
		objects = append(objects, turnout(v)...)
	case v.State == meeting.PollClosed && v.Mode == poll.Secret:
		objects = append(objects, widget.NewText(words.T("vote.counting"), widget.StyleHeading))
	default:
		objects = append(objects, widget.NewText(words.T("vote.wait_announce"), widget.StyleHeading))
	}
	return objects
}

// mostOnWall is how many options fit on the room's screen, mostGraded how many with their grades, mostPosed how many before the vote.
const (
	mostOnWall = 8
	mostGraded = 4
	mostPosed  = 12
)

// resultOnWall are a result's objects. Many options come in parts: first who is elected, then by their votes.
func resultOnWall(r voting.VoteResult, size, turn int) []fyne.CanvasObject {
	most, big := mostOnWall, size < 2
	if len(r.Grades) > 0 {
		most = mostGraded
	}
	all := slices.Clone(r.Outcomes)
	if len(all) > most {
		slices.SortStableFunc(all, func(a, b voting.Outcome) int {
			if a.Won != b.Won {
				return map[bool]int{true: -1, false: 1}[a.Won]
			}
			return b.Count - a.Count
		})
	}
	part, from := Share(all, most, turn)
	r.Outcomes = part
	return append(PartOf(from, len(part), len(all)), resultObjects(r, big, true)...)
}

// posed shows what can be chosen and what a decision needs.
func posed(v voting.ProjectedVote, turn int) []fyne.CanvasObject {
	out := []fyne.CanvasObject{widget.NewText(say(v.Threshold), widget.StyleHeading.Colored(theme.Secondary))}
	var lines []fyne.CanvasObject
	part, from := Share(v.Choices, mostPosed, turn)
	for _, c := range part {
		tone := toneOf(c.Side)
		strong, _ := tone.Colors()
		lines = append(lines, widget.Row(10, -1, widget.NewIcon(tone.Icon(), strong, 30), widget.NewText(say(c.Label), widget.StyleHeading.Colored(strong))))
	}
	out = append(out, PartOf(from, len(part), len(v.Choices))...)
	return append(out, widget.Flow(28, lines...))
}

// turnout shows the time and how many have voted, never what.
func turnout(v voting.ProjectedVote) []fyne.CanvasObject {
	var figures []fyne.CanvasObject
	if v.Timed {
		color := theme.Foreground
		figures = append(figures, figure(words.Duration(v.Remaining), words.T("vote.time_left"), color, icons.Clock))
	}
	figures = append(figures, figure(strconv.Itoa(v.Turnout)+" / "+strconv.Itoa(v.Voters), words.T("vote.have_voted"), theme.Accent, icons.Vote))
	bar := widget.NewResultBar(40, widget.Segment{Count: v.Turnout, Tone: widget.TonePlain}, widget.Segment{Count: max(v.Voters-v.Turnout, 0), Empty: true})
	return []fyne.CanvasObject{widget.EqualOrStacked(24, 300, figures...), bar, widget.NewText(say(v.Threshold), widget.StyleHeading.Colored(theme.Secondary))}
}

func figure(number, word string, color fyne.ThemeColorName, icon icons.Name) fyne.CanvasObject {
	return widget.NewPanel(widget.Column(4, widget.Row(16, 1, widget.NewIcon(icon, color, 44), widget.NewText(number, widget.StyleFigure.Colored(color))),
		widget.NewText(word, widget.StyleHeading.Colored(theme.Secondary))))
}

// shortDigest is enough of a check code to compare it by eye.
func shortDigest(d string) string {
	if len(d) < 8 {
		return d
	}
	return d[:4] + "-" + d[4:8]
}
