package input

import (
	"cmp"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// Calendar is a date picker that opens next to a control. The arrow keys move by a day or a week, and Page Up and Page
// Down by a month.
type Calendar struct {
	// Selected may be the zero time.
	Today, Selected time.Time
	// DaysOff reports for each day of the month that starts on first whether it is a day off. If it is nil, the weekends are.
	DaysOff func(first time.Time) []bool
	// NoPast disables the days before Today.
	NoPast bool
	// NoneLabel, if set, adds a button that picks the zero time.
	NoneLabel string
	// OnPicked receives noon of the picked day, in the time zone of Today.
	OnPicked func(day time.Time)
}

// openCalendar is a Calendar that is on screen.
type openCalendar struct {
	Calendar
	popup  *widget.Popover
	title  *widget.Text
	grid   *fyne.Container
	cursor time.Time // the day that has the focus; its month is shown
}

// ShowBelow opens the calendar below anchor, or above it if there is no room.
func (calendar Calendar) ShowBelow(anchor fyne.CanvasObject) {
	c := &openCalendar{Calendar: calendar, title: widget.NewText("", widget.StyleStrong.Centered()), grid: widget.Column(0)}
	header := widget.Row(0, 1, widget.NewIconButton(icons.ChevronLeft, "", func() { c.moveByMonths(-1) }), c.title,
		widget.NewIconButton(icons.ChevronRight, "", func() { c.moveByMonths(1) }))
	c.popup = widget.NewPopover(header, c.grid, 330)
	c.popup.OnKey = c.typedKey
	if c.popup.ShowBelow(anchor) {
		c.moveTo(c.noonOf(cmp.Or(c.Selected, c.Today)))
	}
}

func (c *openCalendar) noonOf(day time.Time) time.Time {
	return time.Date(day.Year(), day.Month(), day.Day(), 12, 0, 0, 0, c.Today.Location())
}

func (c *openCalendar) pick(day time.Time) {
	c.popup.Hide()
	c.OnPicked(day)
}

func sameDay(a, b time.Time) bool { return a.Year() == b.Year() && a.YearDay() == b.YearDay() }

// moveTo shows the month of day and focuses the day.
func (c *openCalendar) moveTo(day time.Time) {
	today := c.noonOf(c.Today)
	if c.NoPast && day.Before(today) {
		day = today
	}

	c.cursor = day
	first := day.AddDate(0, 0, 1-day.Day())
	days := make([]CalendarDayState, first.AddDate(0, 1, -1).Day())
	for i := range days {
		d := first.AddDate(0, 0, i)
		days[i] = CalendarDayState{
			IsDayOff: d.Weekday() == time.Saturday || d.Weekday() == time.Sunday,
			IsToday:  sameDay(d, today),
			Selected: sameDay(d, c.Selected),
			Disabled: c.NoPast && d.Before(today),
		}
	}

	if c.DaysOff != nil {
		daysOff := c.DaysOff(first)
		for i := range min(len(days), len(daysOff)) {
			days[i].IsDayOff = daysOff[i]
		}
	}

	month := NewMonthCalendar(strings.Fields(i18n.T("date.week")), (int(first.Weekday())+6)%7, days, func(n int) {
		c.pick(first.AddDate(0, 0, n-1))
	})
	c.title.SetText(i18n.T("search_meetings.month", first.Format("01/2006")))

	c.grid.Objects = []fyne.CanvasObject{month}
	if c.NoneLabel != "" {
		c.grid.Objects = append(c.grid.Objects, widget.NewButton(c.NoneLabel, widget.ButtonPlain, func() { c.pick(time.Time{}) }))
	}

	c.popup.Refresh()
	focus(c.popup.Canvas(), month.Day(day.Day()))
}

// moveByMonths keeps the day of the month, or uses the last day of a shorter month.
func (c *openCalendar) moveByMonths(months int) {
	first := c.cursor.AddDate(0, 0, 1-c.cursor.Day()).AddDate(0, months, 0)
	c.moveTo(first.AddDate(0, 0, min(c.cursor.Day(), first.AddDate(0, 1, -1).Day())-1))
}

func (c *openCalendar) typedKey(key fyne.KeyName) {
	if days, ok := map[fyne.KeyName]int{fyne.KeyLeft: -1, fyne.KeyRight: 1, fyne.KeyUp: -7, fyne.KeyDown: 7}[key]; ok {
		c.moveTo(c.cursor.AddDate(0, 0, days))
	} else if months, ok := map[fyne.KeyName]int{fyne.KeyPageUp: -1, fyne.KeyPageDown: 1}[key]; ok {
		c.moveByMonths(months)
	}
}
