package statsscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// noFigure stands for a figure that is not known. It always comes with the reason.
const noFigure = "–"

// minTileWidth applies at 100 % scale.
const minTileWidth = 140

// formatShare formats a part of a whole, such as "14/15".
func formatShare(s protocol.Share) string {
	return i18n.FormatNumber(s.Part) + "/" + i18n.FormatNumber(s.Whole)
}

// countNote words a count, or returns "" if it is 0.
func countNote(key string, n int) string {
	if n == 0 {
		return ""
	}
	return i18n.T(key, i18n.FormatNumber(n))
}

func panel(objects ...fyne.CanvasObject) fyne.CanvasObject {
	return widget.NewTightPanel(widget.WithPadding(14, 10, widget.Column(2, objects...)))
}

// tiles returns the four main figures. A note gives a figure's exclusions, or the reason that it is unknown.
func tiles(f *protocol.Statistics, isWide bool) fyne.CanvasObject {
	tile := func(value, label, note string) fyne.CanvasObject {
		if note != "" {
			label += "\n(" + note + ")"
		}
		return panel(widget.NewText(value, widget.StyleTitle), widget.NewText(label, widget.StyleSecondary))
	}

	t := f.Total
	u := f.UnitTotal
	attendance := noFigure

	attendanceNote := i18n.T(noAttendanceKey(t))
	if share := t.Attendance(); share.IsKnown() {
		attendance = i18n.FormatNumber(share.Rounded(100)) + "%"
		attendanceNote = countNote("stats.without_unrecorded", t.Unrecorded)
	}

	onTime := noFigure
	onTimeNote := i18n.T(noOnTimeRateKey(u))
	if u.OnTime().IsKnown() {
		onTime = formatShare(u.OnTime())
		onTimeNote = countNote("stats.without_not_due", u.TasksOpen)
	}

	pages := i18n.FormatNumber(t.PagesNotPrinted)
	pagesNote := ""
	switch {
	case t.Meetings == 0:
		pages = noFigure
		pagesNote = i18n.T("stats.no_meetings")
	case t.Pages > 0 && t.PagesNotPrinted == 0:
		pages = noFigure
		pagesNote = i18n.T(noAttendanceKey(t))
	}

	row := func(tiles ...fyne.CanvasObject) fyne.CanvasObject {
		return pane.EqualColumnsOrStack(theme.Gap, minTileWidth, tiles...)
	}

	scope := i18n.T(scopeKey(f))
	all := []fyne.CanvasObject{
		tile(i18n.FormatNumber(t.Meetings), i18n.T("stats.meetings", scope), ""),
		tile(attendance, i18n.T("stats.attended"), attendanceNote),
		tile(onTime, i18n.T("stats.tasks_on_time"), onTimeNote),
		tile(pages, i18n.T("stats.not_printed"), pagesNote),
	}
	if isWide {
		return row(all...)
	}

	return widget.Column(theme.Gap, row(all[:2]...), row(all[2:]...))
}

// noAttendanceKey says why the members' attendance is not known.
func noAttendanceKey(f protocol.MeetingFigures) string {
	switch {
	case f.Meetings == 0 && !f.HasMembers():
		return "stats.no_meetings"
	case !f.HasMembers():
		return "stats.no_members"
	}
	return "stats.no_roll_call"
}

// noOnTimeRateKey says why no task counts for the share that was done on time.
func noOnTimeRateKey(u protocol.UnitFigures) string {
	switch {
	case u.TasksOpen > 0:
		return "stats.none_due"
	case u.TasksUndated > 0:
		return "stats.no_due_date"
	}
	return "stats.no_task"
}

func scopeKey(f *protocol.Statistics) string {
	if f.WholeOffice {
		return "stats.whole_office"
	}
	return "stats.own_meetings"
}

// exclusions describes the data that the figures omit, or returns "".
func exclusions(f *protocol.Statistics) string {
	return i18n.Join(" ", countNote("stats.unfinished", f.Unfinished), countNote("stats.cancelled", f.Cancelled),
		countNote("stats.restricted", f.RestrictedItems))
}
