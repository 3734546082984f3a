package chart

import (
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// SeatState is the state of a seat, shown by icon and background and never by colour alone.
type SeatState int

// Seat states.
const (
	SeatFree             SeatState = iota // drawn with a thin border
	SeatAwaitingOccupant                  // assigned, attendance unknown; drawn with a border
	SeatPresent                           // drawn with a check mark
	SeatAbsent                            // drawn with a cross
	SeatSpeaking                          // raised hand on the accent colour
)

// seatStyles maps each state to its colours and icon.
var seatStyles = map[SeatState]struct {
	fill, border, ink fyne.ThemeColorName
	icon              icons.Name
}{
	SeatFree:             {"", theme.SeparatorColor, theme.SecondaryTextColor, ""},
	SeatAwaitingOccupant: {theme.CardBackground, theme.BorderColor, theme.Foreground, ""},
	SeatPresent:          {theme.PositiveBackground, theme.PositiveColor, theme.PositiveColor, icons.Check},
	SeatAbsent:           {theme.GreyBackground, theme.AbstainColor, theme.AbstainColor, icons.X},
	SeatSpeaking:         {theme.AccentColor, theme.AccentColor, theme.TextOnAccent, icons.Hand},
}

// Icon returns the state's icon, or "" if it has none.
func (l SeatState) Icon() icons.Name { return seatStyles[l].icon }

// Seat is one seat of a SeatMap. X and Y are its centre, measured from the top left in units of one seat.
type Seat struct {
	X, Y     float32
	Number   int
	Name     string // "" if unassigned
	State    SeatState
	Selected bool // drawn with a highlighted border
}

// SeatMap is a seating plan. Two seats never overlap if their X or Y values differ by at least 1. A wide seat shows the
// person's full name, or only the last word (the Vietnamese given name). A small seat shows only an icon, so
// OnSeatPressed should zoom in when a small seat is pressed.
type SeatMap struct {
	widget.Pressable
	// OnSeatPressed is called with the number of the pressed seat and whether it was too small to show a name. If nil,
	// seats cannot be pressed.
	OnSeatPressed func(seatNumber int, tooSmall bool)

	columns, rows    float32
	seats            []Seat
	focusedSeatIndex int // index of the seat with keyboard focus
	fitHeight        bool
	numbersOnly      bool
}

// These are seat widths at 100 % scale: the minimum that shows a full name, the minimum that shows the given name, and
// the maximum.
const (
	SeatFullNameWidth, seatShortNameWidth, seatMaxWidth = 96, 64, 150
	// SeatMapMaxWidth is the maximum width of a map.
	SeatMapMaxWidth = 1360
)

// NewSeatMap creates a map with the given width and height in seat units.
func NewSeatMap(columns, rows float32, seats []Seat, onSeat func(seatNumber int, tooSmall bool)) *SeatMap {
	m := &SeatMap{columns: max(columns, 1), rows: max(rows, 1), seats: seats, OnSeatPressed: onSeat}
	if onSeat != nil {
		m.OnPress = func() { m.PressSeat(m.focusedSeatIndex) }
	}
	m.ExtendBaseWidget(m)
	return m
}

// Describe implements a11y.Describer.
func (m *SeatMap) Describe() a11y.Description {
	if m.OnPress == nil {
		return a11y.Description{}
	}
	return a11y.Description{Role: a11y.RoleKeyboardArea, Name: i18n.T("a11y.keyboard_area")}
}

// Seats returns the seats on the map.
func (m *SeatMap) Seats() []Seat { return m.seats }

// PressSeat simulates a press on the seat with the given zero-based index.
func (m *SeatMap) PressSeat(index int) {
	if m.OnSeatPressed != nil && index >= 0 && index < len(m.seats) {
		m.OnSeatPressed(m.seats[index].Number, m.computeCellLayout(m.Size()).hideNames)
	}
}

// Tapped implements fyne.Tappable.
func (m *SeatMap) Tapped(e *fyne.PointEvent) {
	if e == nil {
		m.PressSeat(m.focusedSeatIndex)
		return
	}

	c := m.computeCellLayout(m.Size())
	for n, s := range m.seats {
		x := (e.Position.X-c.left)/c.seatWidth - s.X
		y := (e.Position.Y-c.top)/c.seatHeight - s.Y
		if max(x, -x, y, -y) <= 0.5 {
			m.focusedSeatIndex = n
			m.PressSeat(n)
			return
		}
	}
}

// TypedKey implements fyne.Focusable. The arrow keys move between seats in number order.
func (m *SeatMap) TypedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyLeft, fyne.KeyUp:
		m.focusedSeatIndex = max(m.focusedSeatIndex-1, 0)
	case fyne.KeyRight, fyne.KeyDown:
		m.focusedSeatIndex = min(m.focusedSeatIndex+1, len(m.seats)-1)
	default:
		m.Pressable.TypedKey(e)
		return
	}

	m.Refresh()
}

// FitHeight makes the map fit the height it is given, for the projector view. Names are larger, and are shortened if
// there is too little height.
func (m *SeatMap) FitHeight() *SeatMap {
	m.fitHeight = true
	return m
}

// FitsFullNames reports whether a map made with FitHeight shows every name in full at the given size.
func (m *SeatMap) FitsFullNames(size fyne.Size) bool {
	c := m.computeCellLayout(size)
	return !c.hideNames && !slices.ContainsFunc(m.seats, func(s Seat) bool { return m.nameText(s, c).Text() != s.Name })
}

// WithNumbersOnly makes the seats show their numbers instead of names, for a map with a list of names beside it.
func (m *SeatMap) WithNumbersOnly() *SeatMap {
	m.numbersOnly = true
	return m
}

// seatCellLayout is the grid of a map: the seat size and the origin. Small seats show no names.
type seatCellLayout struct {
	seatWidth, seatHeight, left, top float32
	hideNames                        bool
}

// computeCellLayout computes the grid for a map size. The height is used only with FitHeight.
func (m *SeatMap) computeCellLayout(size fyne.Size) seatCellLayout {
	c := seatCellLayout{seatWidth: min(size.Width/m.columns, theme.Scaled(seatMaxWidth))}
	c.hideNames = c.seatWidth < theme.Scaled(seatShortNameWidth)
	if m.fitHeight {
		c.seatHeight = min(size.Height/m.rows, c.seatWidth)
		c.hideNames = c.hideNames || c.seatHeight < m.headerHeight()+widget.NewText("A", m.nameStyle()).HeightFor(c.seatWidth)
		c.top = max(size.Height-c.seatHeight*m.rows, 0) / 2
	} else if !c.hideNames {
		c.seatHeight = theme.ControlSize()
		for _, s := range m.seats {
			c.seatHeight = max(c.seatHeight, m.headerHeight()+m.nameText(s, c).HeightFor(c.seatWidth-m.namePadding())+theme.Scaled(10))
		}
	}

	if m.numbersOnly {
		c.hideNames = true
		c.seatWidth = min(c.seatWidth, 1.5*c.seatHeight)
	} else if c.hideNames && !m.fitHeight {
		c.seatHeight = c.seatWidth
	} else if c.hideNames {
		c.seatWidth = c.seatHeight
	}

	c.left = (size.Width - c.seatWidth*m.columns) / 2
	return c
}

// headerHeight is the height of the line with the number and icon; namePadding is the horizontal padding of the name.
func (m *SeatMap) headerHeight() float32 { return theme.Scaled(24) }
func (m *SeatMap) namePadding() float32  { return theme.Scaled(12) }

func (m *SeatMap) nameStyle() widget.Style {
	if m.fitHeight {
		return widget.StyleStrong.Centered()
	}
	return widget.Style{Size: theme.SmallTextSize, Bold: true}.Centered()
}

// maxSeatsWithIcons is the largest number of seats for which every small seat shows an icon. On a map with more seats,
// only the speaker's seat has an icon, and the other seats show their state by background and size.
const maxSeatsWithIcons = 200

// maxFullNameRunes is the length of the longest name that is shown in full.
const maxFullNameRunes = 32

// nameText returns the full name, or its last word if space is short.
func (m *SeatMap) nameText(s Seat, c seatCellLayout) *widget.Text {
	style := m.nameStyle().Colored(seatStyles[s.State].ink)
	whole := widget.NewText(s.Name, style)
	words := strings.Fields(s.Name)

	fits := func() bool {
		return !m.fitHeight || m.headerHeight()+whole.HeightFor(c.seatWidth-m.namePadding()) <= c.seatHeight
	}
	if len(words) == 0 || (c.seatWidth >= theme.Scaled(SeatFullNameWidth) && len([]rune(s.Name)) <= maxFullNameRunes) {
		if !fits() { // prefer a smaller font to shortening the name
			smaller := style
			smaller.Size = theme.SmallTextSize
			whole = widget.NewText(s.Name, smaller)
		}
		if fits() {
			return whole
		}
	}

	return widget.NewText(words[len(words)-1], style)
}

// HeightFor implements widget.HeightForWidthProvider.
func (m *SeatMap) HeightFor(width float32) float32 {
	if m.fitHeight {
		return theme.ControlSize()
	}
	return m.computeCellLayout(fyne.NewSize(width, 0)).seatHeight * m.rows
}

// CreateRenderer implements fyne.Widget.
func (m *SeatMap) CreateRenderer() fyne.WidgetRenderer {
	d := &render.Renderer{Size: m.Size}
	d.OnMinSize = func() fyne.Size {
		return fyne.NewSize(widget.MinWrapWidth, m.HeightFor(max(widget.MinWrapWidth, m.Size().Width)))
	}
	d.OnRefresh = func() {}

	d.OnLayout = func(size fyne.Size) {
		c := m.computeCellLayout(size)
		d.Children = nil
		for n, s := range m.seats {
			d.Children = append(d.Children, m.buildSeat(s, n, c)...)
		}
	}

	return d.Init()
}

// buildSeat returns the canvas objects of one seat.
func (m *SeatMap) buildSeat(s Seat, index int, c seatCellLayout) []fyne.CanvasObject {
	x := c.left + (s.X-0.5)*c.seatWidth
	y := c.top + (s.Y-0.5)*c.seatHeight
	w := c.seatWidth

	h := c.seatHeight
	if number := m.numberThatFits(s, c); number != nil {
		return buildNumberedSeat(s, number, x, y, w, h)
	}

	look := seatStyles[s.State]
	box := render.NewRect()

	small := c.hideNames
	few := len(m.seats) <= maxSeatsWithIcons
	gap := min(theme.Scaled(4), w*0.1)
	switch {
	case small && s.State == SeatAbsent && !few, small && s.State == SeatFree: // distinguish them by size too
		gap = w * 0.3
	case small && s.State == SeatPresent:
		look.fill = theme.PositiveColor
	case small && s.State == SeatSpeaking:
		gap = 0
	}

	border := float32(1.5)
	if s.Selected || (m.HasFocus && index == m.focusedSeatIndex) {
		look.border = theme.AccentColor
		border = 4
	}

	render.StyleRect(box, look.fill, look.border, border, min(theme.SmallCornerRadius, w/6))
	render.Place(box, x+gap, y+gap, w-2*gap, h-2*gap)

	sign := render.NewIconRaster()
	if small && (s.State == SeatSpeaking || few) {
		if s.State == SeatPresent {
			look.ink = theme.TextOnAccent
		}
		sign.Set(look.icon, look.ink)
		render.Place(sign, x+w*0.2, y+h*0.2, w*0.6, h*0.6)
		return []fyne.CanvasObject{box, sign.Raster}
	}

	if small {
		return []fyne.CanvasObject{box}
	}

	number := &canvas.Text{}
	name := m.nameText(s, c)
	widget.SetCanvasText(number, strconv.Itoa(s.Number), widget.Style{Size: theme.SmallTextSize, Color: look.ink})
	size := number.MinSize()
	render.Place(number, x+m.namePadding(), y+theme.Scaled(6), size.Width, size.Height)
	sign.Set(look.icon, look.ink)
	side := theme.Scaled(18)
	render.Place(sign, x+w-m.namePadding()-side, y+theme.Scaled(7), side, side)
	render.Place(name, x+m.namePadding()/2, y+m.headerHeight(), w-m.namePadding(), name.HeightFor(w-m.namePadding()))

	return []fyne.CanvasObject{box, number, sign.Raster, name}
}

// numberThatFits returns the seat's number if the map shows only numbers and the seat is large enough, or else nil.
func (m *SeatMap) numberThatFits(s Seat, c seatCellLayout) *canvas.Text {
	if !m.numbersOnly {
		return nil
	}

	number := &canvas.Text{}
	widget.SetCanvasText(number, strconv.Itoa(s.Number), widget.Style{
		Size:  theme.SmallTextSize,
		Bold:  true,
		Color: seatStyles[s.State].ink,
	})

	if size := number.MinSize(); size.Width > c.seatWidth || size.Height > c.seatHeight {
		return nil
	}

	return number
}

// buildNumberedSeat returns a seat that shows only its number. The state's icon is in the list of names.
func buildNumberedSeat(s Seat, number *canvas.Text, x, y, w, h float32) []fyne.CanvasObject {
	look := seatStyles[s.State]
	box := render.NewRect()
	gap := theme.Scaled(1.5)
	size := number.MinSize()
	render.StyleRect(box, look.fill, look.border, 1.5, 4)
	render.Place(box, x+gap, y+gap, w-2*gap, h-2*gap)
	render.Place(number, x+(w-size.Width)/2, y+(h-size.Height)/2, size.Width, size.Height)
	return []fyne.CanvasObject{box, number}
}
