package meetinglist

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
)

// Lengths at 100 % scale.
const (
	minDayWidth        = 104 // below this, the calendar lists only the days that have meetings
	minGridHeight      = 500
	minMouseGridHeight = 720
	dayPadding         = 4
)

// calendar shows a period as a grid with one week per row.
type calendar struct {
	fynewidget.BaseWidget
	period   period
	weekdays []*widget.Text
	days     []calendarDay
	empty    *widget.Text // shown by the narrow layout if the period has no meetings
}

type calendarDay struct {
	date     time.Time
	isToday  bool
	box      *canvas.Rectangle
	number   *widget.Text // the heading in the grid
	fullDate *widget.Text // the heading in the narrow layout
	entries  *fyne.Container
}

func newCalendar(p period, today time.Time, meetings []agenda.MeetingRow, onOpen func(meetingID string)) *calendar {
	c := &calendar{period: p, empty: widget.NewText(i18n.T("schedule.none"), widget.StyleSecondary)}
	for name := range strings.FieldsSeq(i18n.T("date.week")) {
		c.weekdays = append(c.weekdays, widget.NewText(name, widget.StyleSecondary.Centered()))
	}

	for _, date := range p.days() {
		style := widget.StyleSecondary
		number := strconv.Itoa(date.Day())
		fullDate := i18n.FormatDate(date)
		style.Bold = p.contains(date)

		if p.isWeek || !p.contains(date) {
			number = datefmt.DayAndMonth(date)
		}

		if date.Equal(today) {
			style.Color = theme.AccentColor
			number = i18n.JoinWithDots(number, i18n.T("schedule.today"))
			fullDate = i18n.JoinWithDots(fullDate, i18n.T("schedule.today"))
		}

		d := calendarDay{
			date:     date,
			isToday:  date.Equal(today),
			box:      render.NewRect(),
			number:   widget.NewText(number, style),
			fullDate: widget.NewText(fullDate, style),
			entries:  widget.Column(dayPadding),
		}

		for _, m := range meetingsOn(date, meetings) {
			d.entries.Objects = append(d.entries.Objects, newEntry(m, date, p.isWeek, func() { onOpen(m.ID) }))
		}

		c.days = append(c.days, d)
	}

	c.ExtendBaseWidget(c)
	return c
}

// placeFunc positions an object.
type placeFunc func(o fyne.CanvasObject, x, y, w, h float32)

// arrange calls place for each object that is shown at the given width, in paint order, and returns the height.
func (c *calendar) arrange(width float32, place placeFunc) float32 {
	dayWidth := width / daysPerWeek
	pad := theme.Scaled(dayPadding)
	if dayWidth < theme.Scaled(minDayWidth) {
		return c.arrangeAsList(width, place)
	}

	y := c.weekdays[0].HeightFor(dayWidth) + pad
	inner := dayWidth - 2*pad
	for i, name := range c.weekdays {
		place(name, float32(i)*dayWidth, 0, dayWidth, y-pad)
	}

	gridHeight := theme.Scaled(minGridHeight)
	if theme.HasMouseDensity() {
		gridHeight = theme.Scaled(minMouseGridHeight)
	}

	for week := range slices.Chunk(c.days, daysPerWeek) {
		height := gridHeight * daysPerWeek / float32(len(c.days))
		for _, d := range week {
			height = max(height, d.number.HeightFor(inner-pad)+widget.HeightFor(d.entries, inner)+3*pad)
		}

		for i, d := range week {
			x := float32(i) * dayWidth
			heading := d.number.HeightFor(inner - pad)
			place(d.box, x, y, dayWidth, height)
			place(d.number, x+2*pad, y+pad, inner-pad, heading)
			place(d.entries, x+pad, y+2*pad+heading, inner, widget.HeightFor(d.entries, inner))
		}

		y += height
	}

	return y
}

func (c *calendar) arrangeAsList(width float32, place placeFunc) (y float32) {
	add := func(o fyne.CanvasObject, gapBelow float32) {
		height := widget.HeightFor(o, width)
		place(o, 0, y, width, height)
		y += height + theme.Scaled(gapBelow)
	}

	for _, d := range c.days {
		if len(d.entries.Objects) > 0 && c.period.contains(d.date) {
			add(d.fullDate, dayPadding)
			add(d.entries, theme.Gap)
		}
	}

	if y == 0 {
		add(c.empty, 0)
	}

	return y
}

// HeightFor implements widget.HeightForWidthProvider.
func (c *calendar) HeightFor(width float32) float32 {
	return c.arrange(width, func(fyne.CanvasObject, float32, float32, float32, float32) {})
}

// Parts returns the entries, so that the page can scroll the focused one into view.
func (c *calendar) Parts() (parts []fyne.CanvasObject) {
	for _, d := range c.days {
		parts = append(parts, d.entries)
	}
	return parts
}

// CreateRenderer implements fyne.Widget.
func (c *calendar) CreateRenderer() fyne.WidgetRenderer {
	r := &render.Renderer{Size: c.Size}
	r.OnLayout = func(size fyne.Size) {
		r.Children = nil
		c.arrange(size.Width, func(o fyne.CanvasObject, x, y, w, h float32) {
			render.Place(o, x, y, w, h)
			r.Children = append(r.Children, o)
		})
	}

	r.OnRefresh = func() {
		for _, d := range c.days {
			switch {
			case d.isToday:
				render.StyleRect(d.box, theme.CardBackground, theme.AccentColor, 2, 0)
			case c.period.contains(d.date):
				render.StyleRect(d.box, theme.CardBackground, theme.SeparatorColor, 1, 0)
			default:
				render.StyleRect(d.box, "", theme.SeparatorColor, 1, 0)
			}
		}
	}

	r.OnMinSize = func() fyne.Size {
		return fyne.NewSize(widget.MinWrapWidth, c.HeightFor(max(c.Size().Width, widget.MinWrapWidth)))
	}
	return r.Init()
}

// entry is a meeting on one day of the calendar.
type entry struct {
	widget.Pressable
	title      string
	background fyne.ThemeColorName
	content    fyne.CanvasObject
}

// newEntry creates an entry. A detailed one has the whole title, the end time and the place.
func newEntry(m agenda.MeetingRow, day time.Time, detailed bool, onPress func()) *entry {
	color, background := phaseColors(m.Phase)
	when := ""
	if !m.Starts.Before(day) && !i18n.IsWholeDay(m.Starts, m.Ends) {
		when = datefmt.Time(m.Starts.Local())
		if detailed && !m.Ends.IsZero() && startOfDay(m.Ends).Equal(day) {
			when += " - " + datefmt.Time(m.Ends.Local())
		}
	}

	title := widget.Style{Size: theme.SecondaryTextSize, Color: color, MaxLines: 2}
	above := i18n.JoinWithDots(when, i18n.T(m.PhaseKey))

	below := ""
	if detailed {
		title.MaxLines = 0
		above = when
		below = i18n.Join("\n", m.Place, i18n.T(m.PhaseKey))
	}

	small := widget.StyleSmall.Colored(color)
	lines := widget.Column(0, widget.NewText(above, small), widget.NewText(m.Title, title), widget.NewText(below, small))
	e := &entry{title: m.Title, background: background, content: widget.WithPadding(6, 4, lines)}
	e.OnPress = onPress
	e.ExtendBaseWidget(e)

	return e
}

// Label returns the meeting's title, by which the focus is restored after a redraw.
func (e *entry) Label() string { return e.title }

// HeightFor implements widget.HeightForWidthProvider.
func (e *entry) HeightFor(width float32) float32 {
	return max(widget.HeightFor(e.content, width), theme.ControlSize())
}

// CreateRenderer implements fyne.Widget.
func (e *entry) CreateRenderer() fyne.WidgetRenderer {
	box, ring := render.NewRect(), render.NewRect()
	layout := func(size fyne.Size) {
		render.Fill(box, size)
		render.Fill(e.content, size)
		widget.PlaceFocusRing(ring, size)
	}

	refresh := func() {
		render.StyleRect(box, e.background, "", 0, theme.SmallCornerRadius)
		e.PaintFocusRing(ring, theme.SmallCornerRadius+3)
	}
	minSize := func() fyne.Size { return fyne.NewSquareSize(theme.ControlSize()) }

	return render.NewRenderer(e, layout, minSize, refresh, ring, box, e.content)
}
