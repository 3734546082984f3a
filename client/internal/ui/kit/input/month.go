package input

import (
	"strconv"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// CalendarDayState is the state of one day in a Month.
type CalendarDayState struct {
	IsDayOff bool // non-working day, shown dimmed
	IsToday  bool
	Selected bool
	Disabled bool // cannot be selected
}

// MonthCalendar is a calendar grid for picking a day, one week per row. If seven touch targets do not fit, it uses
// fewer columns and hides the weekday names.
type MonthCalendar struct {
	fynewidget.BaseWidget
	firstWeekday int // days of the first week that belong to the previous month
	weekdayNames []*widget.Text
	days         []*dayCell
}

// NewMonthCalendar creates a calendar grid. weekdayNames lists the weekdays in order, and firstWeekday is the 0-based
// weekday of the first day.
func NewMonthCalendar(weekdayNames []string, firstWeekday int, days []CalendarDayState, onPicked func(day int)) *MonthCalendar {
	m := &MonthCalendar{firstWeekday: firstWeekday}
	for _, n := range weekdayNames {
		m.weekdayNames = append(m.weekdayNames, widget.NewText(n, widget.StyleSmall.Centered()))
	}

	for i, d := range days {
		c := &dayCell{day: d, dayNumberText: strconv.Itoa(i + 1)}
		c.OnPress = func() { onPicked(i + 1) }
		c.SetEnabled(!d.Disabled)
		c.ExtendBaseWidget(c)
		m.days = append(m.days, c)
	}

	m.ExtendBaseWidget(m)
	return m
}

// Day returns the cell of a day of the month, counted from 1, so that the caller can focus it.
func (m *MonthCalendar) Day(day int) fyne.Focusable { return m.days[day-1] }

// minDayCellSize is the minimum touch target of a day (not scaled).
const minDayCellSize = 41

// columnCount returns how many days fit in a row, at most a week.
func (m *MonthCalendar) columnCount(width float32) int {
	return min(max(int(width/max(minDayCellSize, m.minTextWidth())), 1), max(len(m.weekdayNames), 1))
}

// minTextWidth returns the width needed for two digits.
func (m *MonthCalendar) minTextWidth() float32 { return widget.StyleStrong.Measure("28").Width + 6 }

func (m *MonthCalendar) rowHeight() float32 {
	return max(theme.MinTouchTarget, widget.StyleStrong.Measure("28").Height+10)
}

// arrange positions the weekday names and day cells and returns the total height.
func (m *MonthCalendar) arrange(width float32, place func(o fyne.CanvasObject, x, y, w, h float32)) float32 {
	columns := m.columnCount(width)
	y := float32(0)
	first := 0

	// Limit the width so that the month can be read at a glance.
	w := min(width, theme.Scaled(560)) / float32(columns)
	h := m.rowHeight()
	if columns == len(m.weekdayNames) {
		first = m.firstWeekday
		for _, n := range m.weekdayNames {
			y = max(y, n.HeightFor(w))
		}
	}

	for i, n := range m.weekdayNames {
		n.Hidden = columns != len(m.weekdayNames)
		place(n, float32(i)*w, 0, w, y)
	}

	for i, d := range m.days {
		at := first + i
		place(d, float32(at%columns)*w, y+float32(at/columns)*h, w, h)
	}

	// All months have the same height, so that the controls around the grid stay in place.
	cells := 31
	if columns == len(m.weekdayNames) {
		cells += columns - 1
	}

	return y + float32((cells+columns-1)/columns)*h
}

// HeightFor implements widget.HeightForWidthProvider.
func (m *MonthCalendar) HeightFor(width float32) float32 {
	return m.arrange(width, func(fyne.CanvasObject, float32, float32, float32, float32) {})
}

// CreateRenderer implements fyne.Widget.
func (m *MonthCalendar) CreateRenderer() fyne.WidgetRenderer {
	objects := make([]fyne.CanvasObject, 0, len(m.weekdayNames)+len(m.days))
	for _, n := range m.weekdayNames {
		objects = append(objects, n)
	}

	for _, d := range m.days {
		objects = append(objects, d)
	}

	minSize := func() fyne.Size {
		return fyne.NewSize(widget.MinWrapWidth, m.HeightFor(max(m.Size().Width, widget.MinWrapWidth)))
	}
	return render.NewRenderer(m, func(size fyne.Size) { m.arrange(size.Width, render.Place) }, minSize, func() {}, objects...)
}

// dayCell is a pressable day in a Month.
type dayCell struct {
	widget.Pressable
	day           CalendarDayState
	dayNumberText string
}

func (c *dayCell) style() widget.Style {
	s := widget.StyleStrong.Centered()
	switch {
	case c.day.Selected:
		return s.Colored(theme.TextOnAccent)
	case c.day.IsDayOff, c.day.Disabled:
		s.Bold = false
		return s.Colored(theme.SecondaryTextColor)
	}

	return s
}

func (c *dayCell) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	ring := render.NewRect()
	word := widget.NewText(c.dayNumberText, c.style())

	layout := func(size fyne.Size) {
		render.Place(background, 2, 2, size.Width-4, size.Height-4)
		render.Fill(ring, size)
		h := word.HeightFor(size.Width)
		render.Place(word, 0, (size.Height-h)/2, size.Width, h)
	}

	refresh := func() {
		switch {
		case c.day.Selected:
			render.StyleRect(background, theme.AccentColor, "", 0, theme.SmallCornerRadius)
		case c.day.Disabled:
			render.StyleRect(background, "", "", 0, theme.SmallCornerRadius)
		case c.day.IsToday:
			render.StyleRect(background, theme.CardBackground, theme.AccentColor, 2, theme.SmallCornerRadius)
		default:
			render.StyleRect(background, theme.CardBackground, theme.SeparatorColor, 1, theme.SmallCornerRadius)
		}

		c.PaintFocusRing(ring, theme.SmallCornerRadius)
		word.SetStyle(c.style())
	}

	return render.NewRenderer(c, layout, func() fyne.Size { return fyne.NewSquareSize(minDayCellSize) }, refresh, background, ring, word)
}
