package votescreen

import (
	"strconv"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/poll"
)

// hasSides reports whether a result's options are for and against.
func hasSides(r votes.VoteResult) bool {
	for _, o := range r.Outcomes {
		if o.Side != "" {
			return true
		}
	}
	return false
}

// resultObjects shows a result: the counts as a bar or as lines, and the verdict with its rule. big selects large
// text, and onProjector a layout that saves height.
func resultObjects(r votes.VoteResult, big, onProjector bool) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	switch {
	case hasSides(r):
		out = append(out, approvalBar(r, big)...)
	case len(r.Grades) > 0:
		out = append(out, gradeLines(r, onProjector)...)
	default:
		out = append(out, countLines(r, big)...)
	}
	return append(out, verdictPanel(r, big))
}

// approvalBar shows for, against and neutral votes as shares of all eligible voters, with a legend.
func approvalBar(r votes.VoteResult, big bool) []fyne.CanvasObject {
	var segments []chart.Segment
	var legend []fyne.CanvasObject
	style := widget.StyleStrong
	if big {
		style = widget.StyleHeading
	}
	add := func(s chart.Segment, word string, color fyne.ThemeColorName) {
		segments = append(segments, s)
		entry := []fyne.CanvasObject{widget.NewText(word+" "+strconv.Itoa(s.Count), style.Colored(color))}
		if !s.Empty {
			entry = append([]fyne.CanvasObject{widget.NewIcon(s.Tone.Icon(), color, 24)}, entry...)
		}
		legend = append(legend, widget.Row(6, -1, entry...))
	}
	for _, o := range r.Outcomes {
		tone := toneOf(o.Side)
		strong, _ := tone.Colors()
		add(chart.Segment{Count: o.Count, Tone: tone}, phraseText(o.Label), strong)
	}
	if r.NotVoted > 0 {
		silent := i18n.T("vote.silent")
		if r.IsWrittenOpinion {
			silent = i18n.T("vote.ahead.silent")
		}
		add(chart.Segment{Count: r.NotVoted, Empty: true}, silent, theme.Secondary)
	}
	if r.Absent > 0 {
		add(chart.Segment{Count: r.Absent, Empty: true}, i18n.T("vote.absent"), theme.Secondary)
	}
	height := float32(72)
	if big {
		height = 112
	}
	return []fyne.CanvasObject{chart.NewResultBar(height, segments...), widget.Flow(24, legend...)}
}

// countLines shows each option's count as a share of the ballots cast.
func countLines(r votes.VoteResult, big bool) []fyne.CanvasObject {
	name, figure := widget.StyleStrong, widget.StyleLead
	if big {
		name, figure = widget.StyleHeading, widget.StyleHeading
	}
	var lines []fyne.CanvasObject
	for _, o := range r.Outcomes {
		bar := widget.NewProgressBar()
		bar.Set(float32(o.Count)/float32(max(r.Cast, 1)), map[bool]fyne.ThemeColorName{true: theme.Yes, false: theme.Abstain}[o.Won])
		head := []fyne.CanvasObject{widget.NewText(phraseText(o.Label), name)}
		stretch := 0
		if o.Won {
			head, stretch = append([]fyne.CanvasObject{widget.NewIcon(icons.CircleCheck, theme.Yes, 26)}, head...), 1
		}
		head = append(head, widget.NewText(strconv.Itoa(o.Count), figure))
		lines = append(lines, widget.Column(4, widget.Row(10, stretch, head...), bar))
	}
	return []fyne.CanvasObject{widget.Column(12, lines...)}
}

// gradeLines shows each person's grades as a bar, with their consequence. On the projector, one legend at the top
// replaces the per-person labels.
func gradeLines(r votes.VoteResult, onProjector bool) []fyne.CanvasObject {
	tones := []widget.Tone{widget.ToneFor, widget.ToneNeutral, widget.ToneAgainst}
	toneAt := func(g int) widget.Tone {
		if len(r.Grades) == len(tones) {
			return tones[g]
		}
		return widget.TonePlain
	}
	var lines, legend []fyne.CanvasObject
	for g, grade := range r.Grades {
		strong, _ := toneAt(g).Colors()
		legend = append(legend, widget.Row(6, -1, widget.NewIcon(toneAt(g).Icon(), strong, 24), widget.NewText(phraseText(grade.Label), widget.StyleStrong.Colored(strong))))
	}
	if onProjector {
		lines = append(lines, widget.Flow(24, legend...))
	}
	for _, o := range r.Outcomes {
		var parts []string
		segments := make([]chart.Segment, 0, len(o.Grades))
		for g, n := range o.Grades {
			segments = append(segments, chart.Segment{Count: n, Tone: toneAt(g)})
			if g < len(r.Grades) {
				parts = append(parts, phraseText(r.Grades[g].Label)+" "+strconv.Itoa(n))
			}
		}
		head := []fyne.CanvasObject{widget.NewText(phraseText(o.Label), widget.StyleStrong)}
		if o.Mark != "" {
			head = append(head, widget.NewChip(i18n.T("vote.mark."+o.Mark), widget.ChipNotice))
		}
		objects := []fyne.CanvasObject{widget.Flow(12, head...), chart.NewResultBar(44, segments...)}
		if !onProjector {
			objects = append(objects, widget.NewText(strings.Join(parts, " · "), widget.StyleSecondary))
		}
		lines = append(lines, widget.Column(4, objects...))
	}
	return []fyne.CanvasObject{widget.Column(12, lines...)}
}

// verdictPanel states the outcome in one sentence, with the rule that applied.
func verdictPanel(r votes.VoteResult, big bool) fyne.CanvasObject {
	color, fill, icon := theme.Secondary, theme.GreySoft, icons.Info
	switch r.Verdict {
	case poll.Passed:
		color, fill, icon = theme.Yes, theme.YesSoft, icons.CircleCheck
	case poll.Failed:
		color, fill, icon = theme.No, theme.NoSoft, icons.X
	case poll.Undecided:
		color, fill, icon = theme.Notice, theme.NoticeSoft, icons.TriangleAlert
	case poll.NonBinding:
	}
	head, sentence, side := widget.StyleHeading, widget.StyleBody, float32(32)
	if big {
		head, sentence, side = widget.StyleFigure, widget.StyleHeading, 48
	}
	objects := []fyne.CanvasObject{
		widget.Row(12, 1, widget.NewIcon(icon, color, side), widget.NewText(strings.ToUpper(phraseText(r.Headline)), head.Colored(color))),
		widget.NewText(phraseText(r.Sentence), sentence),
		widget.NewText(upperFirst(phraseText(r.Source)), widget.StyleSecondary),
	}
	return widget.NewPanel(widget.Column(6, objects...)).Colored(fill, color)
}

func upperFirst(s string) string {
	for i, r := range s {
		return strings.ToUpper(string(r)) + s[i+len(string(r)):]
	}
	return s
}

// statusIconSize is the diameter of a status icon at 100 % scale.
const statusIconSize = 104

// newStatusIcon returns a large, centred icon on a tinted circle.
func newStatusIcon(icon icons.Name, color, soft fyne.ThemeColorName) fyne.CanvasObject {
	s := &statusIconWidget{icon: widget.NewIcon(icon, color, 56), background: canvas.NewCircle(theme.Color(soft)), backgroundColor: soft}
	s.ExtendBaseWidget(s)
	return s
}

type statusIconWidget struct {
	fynewidget.BaseWidget
	icon            *widget.Icon
	background      *canvas.Circle
	backgroundColor fyne.ThemeColorName
}

// CreateRenderer implements fyne.Widget.
func (s *statusIconWidget) CreateRenderer() fyne.WidgetRenderer { return &statusIconRenderer{s} }

type statusIconRenderer struct{ *statusIconWidget }

func (r *statusIconRenderer) Destroy() {}
func (r *statusIconRenderer) Objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.background, r.icon}
}
func (r *statusIconRenderer) MinSize() fyne.Size {
	return fyne.NewSquareSize(theme.Scaled(statusIconSize))
}

func (r *statusIconRenderer) Layout(size fyne.Size) {
	side, icon := theme.Scaled(statusIconSize), theme.Scaled(56)
	setBounds(r.background, (size.Width-side)/2, (size.Height-side)/2, side, side)
	setBounds(r.icon, (size.Width-icon)/2, (size.Height-icon)/2, icon, icon)
}

func (r *statusIconRenderer) Refresh() {
	r.background.FillColor = theme.Color(r.backgroundColor)
	r.background.Refresh()
	r.icon.Refresh()
}
