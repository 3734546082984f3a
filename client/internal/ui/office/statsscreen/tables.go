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
	cells                func(*protocol.Statistics) [][]table.Cell
}

var tabs = []tab{
	{"stats.by_member", []string{"stats.member", "stats.position"},
		[]string{"stats.present", "stats.unrecorded", "stats.speeches", "stats.replies"}, memberCells},
	{"stats.by_meeting", []string{"stats.meeting"},
		[]string{"stats.ended", "stats.time", "stats.present", "stats.unrecorded", "stats.speeches"}, meetingCells},
	{"stats.by_poll", []string{"stats.poll"}, []string{"stats.ended", "stats.replies", "stats.passed"}, pollCells},
	{"stats.by_unit", []string{"stats.unit"},
		[]string{"stats.assigned", "stats.in_time", "stats.not_due", "stats.late", "stats.undated", "stats.late_documents"}, unitCells},
}

// fill sets the table's columns and rows. It returns a note for each column that has no figures, all for the same reason.
func (t tab) fill(to *table.Table, f *protocol.Statistics) (notes []string) {
	var columns []table.Column
	for i, key := range t.nameKeys {
		columns = append(columns, table.Column{
			Title:   i18n.T(key),
			Width:   180,
			Stretch: float32(3 + i),
			Wraps:   key == "stats.member",
		})
	}

	for _, key := range t.figureKeys {
		columns = append(columns, table.Column{Title: i18n.T(key), Width: 140, Stretch: 1, IsFigure: true})
	}

	var rows []table.Row
	for i, cells := range t.cells(f) {
		rows = append(rows, table.Row{ID: strconv.Itoa(i), Cells: cells})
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

func memberCells(f *protocol.Statistics) (rows [][]table.Cell) {
	for _, p := range f.People {
		reasonKey := "stats.no_roll_call"
		if p.Unrecorded == 0 {
			reasonKey = "stats.not_summoned"
		}
		rows = append(rows, []table.Cell{{Text: p.Name}, {Text: p.Position}, shareCell(p.Attendance(), reasonKey), countCell(p.Unrecorded),
			ifKnown(p.MeetingsWithSpeeches > 0, countCell(p.Speeches), "stats.not_recorded"), shareCell(p.ReplyRate(), "stats.not_asked")})
	}

	return rows
}

func meetingCells(f *protocol.Statistics) (rows [][]table.Cell) {
	for _, m := range slices.Backward(f.Meetings) {
		length := table.Cell{
			Text:    i18n.FormatHoursAndMinutes(time.Duration(m.Minutes) * time.Minute),
			SortKey: fmt.Sprintf("%06d", m.Minutes),
		}
		rows = append(rows, []table.Cell{{Text: cmp.Or(m.Title, i18n.T("state.restricted"))}, dateCell(m.Ended),
			ifKnown(m.TimedMeetings > 0, length, "stats.not_recorded"), shareCell(m.Attendance(), "stats.no_roll_call"),
			countCell(m.Unrecorded), ifKnown(m.MeetingsWithSpeeches > 0, countCell(m.Speeches), "stats.not_recorded")})
	}

	return rows
}

func pollCells(f *protocol.Statistics) (rows [][]table.Cell) {
	for _, p := range slices.Backward(f.Polls) {
		passed := protocol.Share{Part: p.Questions.Passed, Whole: p.Questions.Passed + p.Questions.NotPassed}
		rows = append(rows, []table.Cell{{Text: p.Title}, dateCell(p.Ended), shareCell(p.ReplyRate(), "stats.not_recorded"),
			shareCell(passed, "stats.non_binding")})
	}
	return rows
}

func unitCells(f *protocol.Statistics) (rows [][]table.Cell) {
	for _, u := range f.Units {
		rows = append(rows, []table.Cell{{Text: unitName(u)}, countCell(u.Tasks()), shareCell(u.OnTime(), noOnTimeRateKey(u)),
			countCell(u.TasksOpen), countCell(u.TasksLate + u.TasksOverdue), countCell(u.TasksUndated),
			shareCell(protocol.Share{Part: u.LateDocuments, Whole: u.Documents}, "stats.no_documents")})
	}
	return rows
}
