package statsscreen

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// tab is one table of figures.
type tab struct {
	titleKey string
	// nameKeys are the titles of the columns with names, and figureKeys those of the columns after them.
	nameKeys, figureKeys []string
	// measures are what the chart can show. It begins with the first that has figures.
	measures []*measure
	rows     func(*protocol.Statistics) []row
}

// row is a row of a table, with its figures for the chart.
type row struct {
	cells  []table.Cell
	counts counts
	// day precedes the name in the chart, because meetings often have the same title. It may be empty.
	day string
}

var tabs = []tab{
	{
		titleKey:   "stats.by_member",
		nameKeys:   []string{"stats.member", "stats.position"},
		figureKeys: []string{"stats.present", "stats.unrecorded", "stats.speeches", "stats.replies"},
		measures:   []*measure{attendanceMeasure, repliesMeasure},
		rows:       memberRows,
	},
	{
		titleKey:   "stats.by_meeting",
		nameKeys:   []string{"stats.meeting"},
		figureKeys: []string{"stats.ended", "stats.time", "stats.headcount", "stats.present", "stats.unrecorded", "stats.speeches"},
		measures:   []*measure{headcountMeasure, attendanceMeasure},
		rows:       meetingRows,
	},
	{
		titleKey:   "stats.by_poll",
		nameKeys:   []string{"stats.poll"},
		figureKeys: []string{"stats.ended", "stats.replies", "stats.agreed", "stats.passed"},
		measures:   []*measure{answersMeasure, repliesMeasure},
		rows:       pollRows,
	},
	{
		titleKey:   "stats.by_unit",
		nameKeys:   []string{"stats.unit"},
		figureKeys: []string{"stats.assigned", "stats.in_time", "stats.not_due", "stats.late", "stats.undated", "stats.late_documents"},
		measures:   []*measure{tasksMeasure, documentsMeasure},
		rows:       unitRows,
	},
	{
		titleKey:   "stats.by_month",
		nameKeys:   []string{"stats.month"},
		figureKeys: []string{"stats.meeting_count", "stats.present", "stats.unrecorded"},
		measures:   []*measure{meetingsMeasure, attendanceMeasure},
		rows:       monthRows,
	},
}

func (t tab) namesPeople() bool { return t.nameKeys[0] == "stats.member" }

// fill sets the table's columns and rows. The ID of a row is its index in from. It returns a note for each column that has no
// figures, all for the same reason.
func (t tab) fill(to *table.Table, from []row) (notes []string) {
	var columns []table.Column
	for i, key := range t.nameKeys {
		columns = append(columns, table.Column{
			Title:   i18n.T(key),
			Width:   180,
			Stretch: float32(3 + i),
			Wraps:   i == 0 && t.namesPeople(),
		})
	}

	for _, key := range t.figureKeys {
		columns = append(columns, table.Column{Title: i18n.T(key), Width: 115, Stretch: 1, IsFigure: true})
	}

	var rows []table.Row
	for i, r := range from {
		rows = append(rows, table.Row{ID: strconv.Itoa(i), Cells: r.cells})
	}

	for c := len(t.nameKeys); c < len(columns) && len(rows) > 1; c++ {
		first := rows[0].Cells[c].Text
		reason, isUnknown := strings.CutPrefix(first, noFigure+" ")
		if isUnknown && !slices.ContainsFunc(rows, func(r table.Row) bool { return r.Cells[c].Text != first }) {
			for _, r := range rows {
				r.Cells[c].Text = noFigure
			}
			notes = append(notes, columns[c].Title+": "+reason)
		}
	}

	to.SetColumns(columns...)
	to.SetRows(rows)
	return notes
}

func countCell(n int) table.Cell { return table.Cell{Text: i18n.FormatNumber(n)} }

// ifKnown returns the cell, or else one that says why there is no figure. That one sorts before all figures.
func ifKnown(isKnown bool, cell table.Cell, reasonKey string) table.Cell {
	if isKnown {
		return cell
	}
	return table.Cell{Text: noFigure + " " + i18n.T(reasonKey), Color: theme.SecondaryTextColor, SortKey: "\x00"}
}

// shareCell sorts by the share, not by its part.
func shareCell(s protocol.Share, reasonKey string) table.Cell {
	cell := table.Cell{Text: formatShare(s), SortKey: fmt.Sprintf("%05d", 10_000*s.Part/max(s.Whole, 1))}
	return ifKnown(s.IsKnown(), cell, reasonKey)
}

func dateCell(t time.Time) table.Cell {
	return table.Cell{Text: datefmt.Date(t.In(workday.VietnamTimeZone)), SortKey: table.TimeKey(t)}
}

func memberRows(f *protocol.Statistics) (rows []row) {
	for _, p := range f.People {
		reasonKey := "stats.no_roll_call"
		if p.Unrecorded == 0 {
			reasonKey = "stats.not_summoned"
		}

		rows = append(rows, row{
			cells: []table.Cell{{Text: p.Name}, {Text: p.Position}, shareCell(p.Attendance(), reasonKey), countCell(p.Unrecorded),
				ifKnown(p.MeetingsWithSpeeches > 0, countCell(p.Speeches), "stats.not_recorded"),
				shareCell(p.ReplyRate(), "stats.not_asked")},
			counts: counts{}.
				add(attendanceMeasure, p.Attended, p.Excused, p.OtherAbsences(), p.Unrecorded).
				add(repliesMeasure, p.Answered, p.Asked-p.Answered),
		})
	}

	return rows
}

func attendanceCounts(f protocol.MeetingFigures) counts {
	return counts{}.add(attendanceMeasure, f.Attended, f.Excused, f.Expected-f.Attended-f.Excused, f.Unrecorded)
}

func meetingRows(f *protocol.Statistics) (rows []row) {
	for _, m := range slices.Backward(f.Meetings) {
		length := table.Cell{
			Text:    i18n.FormatHoursAndMinutes(time.Duration(m.Minutes) * time.Minute),
			SortKey: fmt.Sprintf("%06d", m.Minutes),
		}

		rows = append(rows, row{
			cells: []table.Cell{{Text: cmp.Or(m.Title, i18n.T("state.restricted"))}, dateCell(m.Ended),
				ifKnown(m.TimedMeetings > 0, length, "stats.not_recorded"),
				ifKnown(m.Headcount > 0, countCell(m.Headcount), "stats.no_roll_call"),
				shareCell(m.Attendance(), noAttendanceKey(m.MeetingFigures)), countCell(m.Unrecorded),
				ifKnown(m.MeetingsWithSpeeches > 0, countCell(m.Speeches), "stats.not_recorded")},
			counts: attendanceCounts(m.MeetingFigures).add(headcountMeasure, m.Headcount),
			day:    datefmt.DayAndMonth(m.Ended.In(workday.VietnamTimeZone)),
		})
	}

	return rows
}

func pollRows(f *protocol.Statistics) (rows []row) {
	for _, p := range slices.Backward(f.Polls) {
		passed := protocol.Share{Part: p.Questions.Passed, Whole: p.Questions.Passed + p.Questions.NotPassed}
		agreed := protocol.Share{Part: p.Answers.For, Whole: p.Answers.Total()}
		rows = append(rows, row{
			cells: []table.Cell{{Text: p.Title}, dateCell(p.Ended), shareCell(p.ReplyRate(), "stats.not_recorded"),
				shareCell(agreed, "stats.not_recorded"), shareCell(passed, "stats.non_binding")},
			counts: counts{}.
				add(answersMeasure, p.Answers.For, p.Answers.Other, p.Answers.Against, p.Answers.NotCast).
				add(repliesMeasure, p.Answered, p.Asked-p.Answered),
		})
	}

	return rows
}

func unitRows(f *protocol.Statistics) (rows []row) {
	for _, u := range f.Units {
		late := u.TasksLate + u.TasksOverdue
		rows = append(rows, row{
			cells: []table.Cell{{Text: cmp.Or(u.Unit, i18n.T("task.no_unit"))}, countCell(u.Tasks()),
				shareCell(u.OnTime(), noOnTimeRateKey(u)), countCell(u.TasksOpen), countCell(late), countCell(u.TasksUndated),
				shareCell(protocol.Share{Part: u.LateDocuments, Whole: u.Documents}, "stats.no_documents")},
			counts: counts{}.
				add(tasksMeasure, u.TasksOnTime, u.TasksOpen, late, u.TasksUndated).
				add(documentsMeasure, u.Documents-u.LateDocuments, u.LateDocuments),
		})
	}

	return rows
}

func monthRows(f *protocol.Statistics) (rows []row) {
	for _, m := range f.Months {
		year, month, _ := strings.Cut(m.Month, "-")
		figures := attendanceCounts(m.MeetingFigures)
		figures[meetingsMeasure] = []int{m.Meetings} // a month without meetings keeps its place

		rows = append(rows, row{
			cells: []table.Cell{{Text: month + "/" + year, SortKey: m.Month}, countCell(m.Meetings),
				shareCell(m.Attendance(), noAttendanceKey(m.MeetingFigures)), countCell(m.Unrecorded)},
			counts: figures,
		})
	}

	return rows
}
