// Package meetinglist shows meetings as a table or as a calendar of a week or a month. List is the main type.
package meetinglist

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// view is a way to show the meetings. The values are the indexes of the view switch.
type view int

const (
	tableView view = iota
	weekView
	monthView
)

// List remembers the chosen view and period across redraws. Use it only on the main goroutine.
type List struct {
	onChange func()
	table    *table.Table
	view     view
	calendar Calendar
}

// New creates a list. It calls onChange when it must be built again.
func New(onOpen func(meetingID string), onChange func()) *List {
	l := &List{onChange: onChange, table: table.New(table.Column{}), calendar: Calendar{OnOpen: onOpen, OnChange: onChange}}
	l.table.OnActivated = onOpen
	return l
}

// Build returns the view switch and the meetings, for a column as wide as the window. The table keeps the order of
// meetings. Times are shown in the device's time zone.
func (l *List) Build(meetings []agenda.MeetingRow, now time.Time) []fyne.CanvasObject {
	views := input.NewChoice(
		[]string{i18n.T("schedule.list"), i18n.T("schedule.week"), i18n.T("schedule.month")},
		int(l.view),
		func(i int) {
			l.view = view(i)
			l.onChange()
		},
	)
	if l.view == tableView {
		columns, rows := Table(meetings)
		l.table.SetColumns(columns...)
		l.table.SetRows(rows)
		return []fyne.CanvasObject{widget.NewWrappingRow(0, views), l.table}
	}

	return l.calendar.Build(meetings, now, l.view == weekView, views)
}

// Calendar is the calendar without the table. It remembers its period across redraws.
type Calendar struct {
	OnOpen   func(meetingID string)
	OnChange func()    // the calendar must be built again
	day      time.Time // a day of the displayed period; zero for today
}

// Build returns a week or a month below a row with controls and the buttons that change the period.
func (c *Calendar) Build(meetings []agenda.MeetingRow, now time.Time, isWeek bool, controls ...fyne.CanvasObject) []fyne.CanvasObject {
	today := startOfDay(now)
	day := c.day

	unit := monthView
	if isWeek {
		unit = weekView
	}
	if day.IsZero() {
		day = today
	}

	p := periodAround(day, unit)
	show := func(day time.Time) func() {
		return func() {
			c.day = day
			c.OnChange()
		}
	}

	previous := periodAround(p.first.AddDate(0, 0, -1), unit)
	objects := []fyne.CanvasObject{
		widget.NewWrappingRow(8, append(controls,
			widget.NewButton(i18n.T("schedule.previous"), widget.ButtonTinted, show(previous.first)).
				WithIcon(icons.ChevronLeft).Repeating(),
			widget.NewButton(i18n.T("schedule.today"), widget.ButtonTinted, show(time.Time{})),
			widget.NewButton(i18n.T("schedule.next"), widget.ButtonTinted, show(p.end)).WithIcon(icons.ChevronRight).Repeating(),
			widget.WithPadding(8, 0, widget.Column(0)), widget.NewText(p.title(), widget.StyleCardTitle))...),
		newCalendar(p, today, meetings, c.OnOpen),
	}

	undated := len(slices.DeleteFunc(slices.Clone(meetings), func(m agenda.MeetingRow) bool { return !m.Starts.IsZero() }))
	if undated > 0 {
		objects = append(objects, widget.NewText(i18n.T("schedule.undated", undated), widget.StyleSecondary))
	}

	return objects
}

// Table returns the columns and rows that show meetings. A row has the ID of its meeting.
func Table(meetings []agenda.MeetingRow) ([]table.Column, []table.Row) {
	rows := make([]table.Row, len(meetings))
	for i, m := range meetings {
		when := table.Cell{Text: i18n.FormatTimeRange(m.Starts, m.Ends), SortKey: table.TimeKey(m.Starts)}
		if when.Text == "" {
			when.Text = i18n.T("desk.no_time")
			when.Color = theme.SecondaryTextColor
		}
		kind := map[meeting.Phase]widget.ChipKind{meeting.Published: widget.ChipAccent, meeting.Open: widget.ChipPositive}[m.Phase]
		rows[i] = table.Row{
			ID:    m.ID,
			Cells: []table.Cell{{Text: m.Title}, when, {Text: m.Kind}, {Text: m.Place}, table.ChipCell(i18n.T(m.PhaseKey), kind)},
		}
	}

	return []table.Column{
		{Title: i18n.T("schedule.meeting"), Width: 180, Stretch: 5},
		{Title: i18n.T("schedule.time"), Width: 315},
		{Title: i18n.T("desk.kind"), Width: 130, Stretch: 1, IsFilter: true, WideOnly: true},
		{Title: i18n.T("schedule.place"), Width: 120, Stretch: 1},
		{Title: i18n.T("schedule.state"), Width: 180, IsFilter: true},
	}, rows
}

func phaseColors(phase meeting.Phase) (text, background fyne.ThemeColorName) {
	switch phase {
	case meeting.Published:
		return theme.AccentColor, theme.AccentBackground
	case meeting.Open, meeting.Paused:
		return theme.PositiveColor, theme.PositiveBackground
	default:
		return theme.AbstainColor, theme.GreyBackground
	}
}
