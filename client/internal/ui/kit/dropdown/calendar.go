package dropdown

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
)

// calendar is an open date picker.
type calendar struct {
	popup           *popup
	title           *widget.Text
	grid            *fyne.Container
	today, selected time.Time
	cursor          time.Time // the day that has the focus; its month is shown
	onPicked        func(time.Time)
}

// ShowCalendar opens a date picker next to anchor. selected may be the zero time. onPicked receives noon of the picked
// day, in the time zone of today. The arrow keys move by a day or a week, and Page Up and Page Down by a month.
func ShowCalendar(anchor fyne.CanvasObject, today, selected time.Time, onPicked func(day time.Time)) {
	c := &calendar{today: today, selected: selected, onPicked: onPicked, title: widget.NewText("", widget.StyleStrong.Centered()), grid: widget.Column(0)}
	header := widget.Row(0, 1, widget.NewIconButton(icons.ChevronLeft, "", func() { c.moveByMonths(-1) }), c.title,
		widget.NewIconButton(icons.ChevronRight, "", func() { c.moveByMonths(1) }))
	c.popup = newPopup(header, c.grid, 330)
	c.popup.onKey = c.typedKey
	if selected.IsZero() {
		selected = today
	}
	if c.popup.show(anchor) {
		c.moveTo(time.Date(selected.Year(), selected.Month(), selected.Day(), 12, 0, 0, 0, today.Location()))
	}
}

func sameDay(a, b time.Time) bool { return a.Year() == b.Year() && a.YearDay() == b.YearDay() }

// moveTo shows the month of day and focuses the day.
func (c *calendar) moveTo(day time.Time) {
	c.cursor = day
	first := day.AddDate(0, 0, 1-day.Day())
	days := make([]input.CalendarDayState, first.AddDate(0, 1, -1).Day())
	for i := range days {
		d := first.AddDate(0, 0, i)
		days[i] = input.CalendarDayState{IsDayOff: d.Weekday() == time.Saturday || d.Weekday() == time.Sunday, IsToday: sameDay(d, c.today), Selected: sameDay(d, c.selected)}
	}
	month := input.NewMonthCalendar(strings.Fields(i18n.T("date.week")), (int(first.Weekday())+6)%7, days, func(n int) {
		c.popup.close()
		c.onPicked(first.AddDate(0, 0, n-1))
	})
	c.title.SetText(i18n.T("search_meetings.month", first.Format("01/2006")))
	c.grid.Objects = []fyne.CanvasObject{month}
	c.popup.Refresh()
	focus(c.popup.canvas, month.Day(day.Day()))
}

// moveByMonths keeps the day of the month, or uses the last day of a shorter month.
func (c *calendar) moveByMonths(months int) {
	first := c.cursor.AddDate(0, 0, 1-c.cursor.Day()).AddDate(0, months, 0)
	c.moveTo(first.AddDate(0, 0, min(c.cursor.Day(), first.AddDate(0, 1, -1).Day())-1))
}

func (c *calendar) typedKey(key fyne.KeyName) {
	if days, ok := map[fyne.KeyName]int{fyne.KeyLeft: -1, fyne.KeyRight: 1, fyne.KeyUp: -7, fyne.KeyDown: 7}[key]; ok {
		c.moveTo(c.cursor.AddDate(0, 0, days))
	} else if months, ok := map[fyne.KeyName]int{fyne.KeyPageUp: -1, fyne.KeyPageDown: 1}[key]; ok {
		c.moveByMonths(months)
	}
}
