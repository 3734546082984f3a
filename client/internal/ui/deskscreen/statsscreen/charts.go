package statsscreen

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// rowsPerPage is how many bars a chart adds at a time. A province has thousands of people.
const rowsPerPage = 40

// minChartColumnWidth is the width at 100 % scale that a row's name and its bar each need to be side by side.
const minChartColumnWidth = 300

// topic is one bar chart.
type topic struct {
	titleKey, helpKey string
	series            []series
	rows              func(*protocol.Statistics) []row
	// showsEmptyRows keeps the rows that count nothing, so that a series of months has no gaps.
	showsEmptyRows bool
	// summary returns a text for the top of the chart. It may be nil.
	summary func(*protocol.Statistics) string
}

// series is one part of every bar. A series without a label is not listed under the bars.
type series struct {
	labelKey string
	style    chart.BarSegment
}

// row is one bar. counts has an entry for each series.
type row struct {
	name, detail string
	counts       []int
	caption      string // replaces the list of counts
}

func (r row) total() (n int) {
	for _, count := range r.counts {
		n += count
	}
	return n
}

var (
	positive     = chart.BarSegment{Color: theme.PositiveColor}
	palePositive = chart.BarSegment{Color: theme.PositiveColor, PaleFillColor: theme.PositiveBackground}
	negative     = chart.BarSegment{Color: theme.NegativeColor}
	paleNegative = chart.BarSegment{Color: theme.NegativeColor, PaleFillColor: theme.NegativeBackground}
	neutral      = chart.BarSegment{Color: theme.AbstainColor}
	paleNeutral  = chart.BarSegment{Color: theme.AbstainColor, PaleFillColor: theme.GreyBackground}
	accent       = chart.BarSegment{Color: theme.AccentColor}
	paleAccent   = chart.BarSegment{Color: theme.AccentColor, PaleFillColor: theme.AccentBackground}
)

var topics = []topic{
	{titleKey: "stats.by_month", helpKey: "stats.by_month_help", series: []series{{style: accent}}, rows: monthRows, showsEmptyRows: true},
	{titleKey: "stats.attendance", helpKey: "stats.attendance_help",
		series: []series{{"stats.not_late", positive}, {"stats.came_late", palePositive}, {"stats.excused", neutral}, {"stats.other_absence", paleNegative}},
		rows:   attendanceRows},
	{titleKey: "stats.speaking", helpKey: "stats.speaking_help", series: []series{{style: accent}}, rows: speakerRows},
	{titleKey: "stats.votes", helpKey: "stats.votes_help",
		series:  []series{{"stats.for", positive}, {"stats.against", paleNegative}, {"stats.other_choice", neutral}, {"stats.not_cast", paleNeutral}},
		rows:    personRows(func(p protocol.PersonFigures) []int { return ballotCounts(p.Votes) }),
		summary: func(f *protocol.Statistics) string { return voteSummary(f.Votes) }},
	{titleKey: "stats.opinions", helpKey: "stats.opinions_help",
		series:  []series{{"stats.agree", positive}, {"stats.disagree", paleNegative}, {"stats.other_opinion", neutral}, {"stats.no_answer", paleNeutral}},
		rows:    personRows(func(p protocol.PersonFigures) []int { return ballotCounts(p.Opinions) }),
		summary: func(f *protocol.Statistics) string { return voteSummary(f.Opinions) }},
	{titleKey: "stats.documents", helpKey: "stats.documents_help", series: []series{{"stats.in_time", positive}, {"stats.late", paleNegative}},
		rows: unitRows(func(u protocol.UnitFigures) []int { return []int{u.Documents - u.LateDocuments, u.LateDocuments} })},
	{titleKey: "stats.tasks", helpKey: "stats.tasks_help",
		series: []series{{"task.in_time", positive}, {"task.done_late", palePositive}, {"task.late", negative}, {"task.going", paleAccent}},
		rows: unitRows(func(u protocol.UnitFigures) []int {
			return []int{u.TasksOnTime, u.TasksLate, u.TasksOverdue, u.TasksOpen}
		})},
	{titleKey: "stats.not_printed", helpKey: "stats.not_printed_help", series: []series{{style: accent}}, rows: pageRows, showsEmptyRows: true},
}

func formatMinutes(minutes int) string {
	return i18n.FormatHoursAndMinutes(time.Duration(minutes) * time.Minute)
}

// formatShare formats a part of a whole, such as "14/15".
func formatShare(part, whole int) string {
	return i18n.FormatNumber(part) + "/" + i18n.FormatNumber(whole)
}

func monthName(m protocol.MonthFigures) string {
	year, month, _ := strings.Cut(m.Month, "-")
	return i18n.T("search_meetings.month", month+"/"+year)
}

// monthRows and pageRows start with the latest month.
func monthRows(f *protocol.Statistics) (rows []row) {
	for _, m := range slices.Backward(f.Months) {
		rows = append(rows, row{name: monthName(m), counts: []int{m.Meetings}, caption: i18n.JoinWithDots(i18n.N("stats.meeting_count", m.Meetings), formatMinutes(m.Minutes))})
	}
	return rows
}

func pageRows(f *protocol.Statistics) (rows []row) {
	for _, m := range slices.Backward(f.Months) {
		rows = append(rows, row{name: monthName(m), counts: []int{m.PagesNotPrinted}, caption: i18n.N("stats.page_count", m.PagesNotPrinted)})
	}
	return rows
}

func attendanceRows(f *protocol.Statistics) (rows []row) {
	for _, p := range f.People {
		rows = append(rows, row{name: p.Name, detail: i18n.Join("\n", p.Position, i18n.T("stats.present", formatShare(p.Attended, p.Sittings))),
			counts: []int{p.Attended - p.Late, p.Late, p.Excused, p.OtherAbsences()}})
	}
	return rows
}

// speakerRows starts with the person who spoke longest.
func speakerRows(f *protocol.Statistics) (rows []row) {
	for _, p := range f.People {
		rows = append(rows, row{p.Name, p.Position, []int{max(p.SpeakingSeconds, p.Speeches)}, // a very short speech still gets a bar
			i18n.JoinWithDots(i18n.N("stats.speech_count", p.Speeches), formatMinutes((p.SpeakingSeconds+30)/60))})
	}
	slices.SortStableFunc(rows, func(a, b row) int { return b.total() - a.total() })
	return rows
}

func personRows(counts func(protocol.PersonFigures) []int) func(*protocol.Statistics) []row {
	return func(f *protocol.Statistics) (rows []row) {
		for _, p := range f.People {
			rows = append(rows, row{name: p.Name, detail: p.Position, counts: counts(p)})
		}
		return rows
	}
}

func unitRows(counts func(protocol.UnitFigures) []int) func(*protocol.Statistics) []row {
	return func(f *protocol.Statistics) (rows []row) {
		for _, u := range f.Units {
			rows = append(rows, row{name: cmp.Or(u.Unit, i18n.T("task.no_unit")), counts: counts(u)})
		}
		return rows
	}
}

func ballotCounts(c protocol.BallotCounts) []int { return []int{c.For, c.Against, c.Other, c.NotCast} }

func voteSummary(c protocol.VoteCounts) string {
	var parts []string
	for i, n := range []int{c.Passed, c.NotPassed, c.NonBinding, c.Secret} {
		if n > 0 {
			parts = append(parts, i18n.T([]string{"stats.passed", "stats.not_passed", "stats.non_binding", "stats.secret"}[i], i18n.FormatNumber(n)))
		}
	}
	return i18n.JoinWithDots(parts...)
}

// draw returns the chart with at most limit bars, all on one scale.
func (t topic) draw(f *protocol.Statistics, limit int, onMore func()) (out []fyne.CanvasObject) {
	if t.summary != nil && t.summary(f) != "" {
		out = append(out, widget.NewText(t.summary(f), widget.StyleStrong))
	}
	out = append(out, widget.NewText(i18n.T(t.helpKey), widget.StyleSecondary))
	rows := slices.DeleteFunc(t.rows(f), func(r row) bool { return r.total() == 0 && !t.showsEmptyRows })
	if len(rows) == 0 {
		return append(out, widget.NewText(i18n.T("stats.no_rows"), widget.StyleBody))
	}
	longest := slices.MaxFunc(rows, func(a, b row) int { return a.total() - b.total() }).total()
	for _, r := range rows[:min(limit, len(rows))] {
		out = append(out, widget.Divider(), t.drawRow(r, longest))
	}
	if rest := len(rows) - limit; rest > 0 {
		out = append(out, widget.NewButton(i18n.T("stats.more", i18n.FormatNumber(rest)), widget.ButtonTinted, onMore))
	}
	return out
}

func (t topic) drawRow(r row, longest int) fyne.CanvasObject {
	var segments []chart.BarSegment
	var legend []fyne.CanvasObject
	for i, s := range t.series {
		s.style.Count = r.counts[i]
		if segments = append(segments, s.style); s.labelKey != "" && r.counts[i] > 0 {
			label := widget.NewText(i18n.T(s.labelKey)+" "+i18n.FormatNumber(r.counts[i]), widget.StyleBody)
			legend = append(legend, widget.Row(8, -1, chart.NewLegendSwatch(s.style), label))
		}
	}
	var caption fyne.CanvasObject = widget.NewWrappingRow(18, legend...)
	if r.caption != "" {
		caption = widget.NewText(r.caption, widget.StyleBody)
	}
	name := []fyne.CanvasObject{widget.NewText(r.name, widget.StyleStrong)}
	if r.detail != "" {
		name = append(name, widget.NewText(r.detail, widget.StyleSecondary))
	}
	return widget.EqualColumnsOrStack(8, minChartColumnWidth, widget.Column(2, name...), widget.Column(6, chart.NewStackedBar(longest, segments...), caption))
}
