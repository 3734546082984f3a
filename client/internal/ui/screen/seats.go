package screen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/attending"
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
	"phonghop/shared/seating"
)

// seatMap is the room seen from above. The secretary seats everybody with one tap, and one with two: the person, then the seat. The
// chair reads it.
type seatMap struct {
	still
	shell  *Shell
	id     string
	scroll *widget.Scroll
	seen   attending.SeatsView
	// chosen is who is about to get another seat; around is the seat whose part of a large room is shown, 0 for all of it; shapes
	// offers other rooms.
	chosen device.PersonRow
	around int
	shapes bool
}

type seatMapModel struct {
	Seen     attending.SeatsView
	Chosen   meeting.PersonID
	Around   int
	Shapes   bool
	Width    float32
	Language words.Language
}

func (s *Shell) openSeats(id string) { s.push(&seatMap{shell: s, id: id, scroll: newScroll()}) }

// seatsCard leads to the map of seats.
func (s *Shell) seatsCard(id string) fyne.CanvasObject {
	return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.LayoutGrid}, Title: words.T("seats.title"), Chevron: true}, func() { s.openSeats(id) })
}

func (v *seatMap) model() any {
	v.seen = v.shell.act.Seats(v.id)
	if v.around > len(v.seen.Seats) {
		v.around = 0
	}
	return seatMapModel{v.seen, v.chosen.ID, v.around, v.shapes, v.shell.window.Canvas().Size().Width, words.Current()}
}

func (v *seatMap) name() string { return words.T("seats.title") }

// back leaves what is chosen, then the part of the room, then the map.
func (v *seatMap) back() bool {
	switch {
	case v.chosen.ID != "":
		v.chosen = device.PersonRow{}
	case v.shapes:
		v.shapes = false
	case v.around > 0:
		v.around = 0
	default:
		return false
	}
	v.shell.Update()
	return true
}

func (v *seatMap) draw() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("common.back"), func() {
		if !v.back() {
			v.shell.pop()
		}
	}, v.name())
	s := v.seen
	switch {
	case !s.Exists:
		return widget.Frame(top, body(v.scroll, listWidth, widget.EmptyState(icons.Calendar, words.T("agenda.gone"), "", nil)), nil)
	case s.Shape == seating.None && !s.CanAssignSeats:
		return widget.Frame(top, body(v.scroll, listWidth, widget.EmptyState(icons.LayoutGrid, words.T("seats.none"), "", nil)), nil)
	case s.Shape == seating.None || v.shapes:
		return widget.Frame(top, body(v.scroll, listWidth, v.rooms()...), nil)
	}
	objects := append(v.shell.stateBanners(s.Status), v.legend(), v.room())
	if s.CanAssignSeats && v.chosen.ID == "" {
		objects = append(objects, v.tools())
	}
	if len(s.Unseated) > 0 {
		objects = append(objects, widget.NewText(words.N("seats.without", len(s.Unseated)), widget.StyleHeading))
		for _, p := range s.Unseated {
			var choose func()
			if s.CanAssignSeats {
				choose = func() { v.choose(p) }
			}
			objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Name, Subtitle: p.Position, Selected: p.ID == v.chosen.ID}, choose))
		}
	}
	return widget.Frame(top, body(v.scroll, widget.SeatMapMaxWidth, objects...), v.foot())
}

// shapeWords are the rooms that are offered.
var shapeWords = map[seating.Shape]string{seating.U: "seats.u", seating.Round: "seats.round", seating.Rows: "seats.rows", seating.Hall: "seats.hall"}

// rooms offers the usual rooms: one tap seats everybody in the first one, and keeps everybody's number in another.
func (v *seatMap) rooms() []fyne.CanvasObject {
	first := v.seen.Shape == seating.None
	help := "seats.choose_again"
	if first {
		help = "seats.choose"
	}
	objects := []fyne.CanvasObject{widget.NewText(words.T(help), widget.StyleBody)}
	for _, shape := range seating.Shapes() {
		data := widget.CardData{Badge: widget.Badge{Icon: icons.LayoutGrid}, Title: words.T(shapeWords[shape]), Subtitle: words.T("seats.most", words.Number(shape.Capacity())), Selected: shape == v.seen.Shape}
		objects = append(objects, widget.NewCard(data, func() {
			v.shapes, v.around = false, 0
			v.took(v.shell.act.ArrangeSeats(v.id, meeting.ArrangeSeats{Shape: shape, ByPrecedence: first}))
		}))
	}
	return append(objects, widget.Flow(theme.Gap, v.cards()...)) // a door has its code without a plan, too
}

// lookOf is what is to be seen of a seat.
func lookOf(s attending.SeatRow) widget.SeatState {
	switch {
	case s.Person.ID == "":
		return widget.SeatFree
	case s.IsSpeaking:
		return widget.SeatSpeaking
	case s.Presence == attendance.Present:
		return widget.SeatPresent
	case s.Presence == "":
		return widget.SeatExpected
	}
	return widget.SeatAbsent
}

// legend says in words what the signs of the seats are, with their numbers.
func (v *seatMap) legend() fyne.CanvasObject {
	count, speaker := map[widget.SeatState]int{}, ""
	for _, s := range v.seen.Seats {
		look := lookOf(s)
		count[look]++
		if look == widget.SeatSpeaking {
			speaker = s.Person.Name
		}
	}
	var chips []fyne.CanvasObject
	if speaker != "" {
		chips = append(chips, widget.NewChip(words.T("seats.speaks", speaker), widget.ChipAccent).WithIcon(widget.SeatSpeaking.Icon()))
	}
	for _, l := range []struct {
		look widget.SeatState
		key  string
		kind widget.ChipKind
	}{
		{widget.SeatPresent, "attendance.present", widget.ChipLive},
		{widget.SeatAbsent, "seats.away", widget.ChipOffline},
		{widget.SeatExpected, "attendance.unknown", widget.ChipNeutral},
		{widget.SeatFree, "seats.free", widget.ChipNeutral},
	} {
		if count[l.look] > 0 {
			chip := widget.NewChip(words.T("seats.count", words.T(l.key), words.Number(count[l.look])), l.kind)
			if icon := l.look.Icon(); icon != "" {
				chip.WithIcon(icon)
			}
			chips = append(chips, chip)
		}
	}
	if n := len(v.seen.Unseated); n > 0 {
		chips = append(chips, widget.NewChip(words.N("seats.without", n), widget.ChipNotice))
	}
	return widget.Flow(8, chips...)
}

// room is the map: all of it, or the part around one seat.
func (v *seatMap) room() fyne.CanvasObject {
	left, top, across, down := v.part()
	var seats []widget.Seat
	for _, s := range v.seen.Seats {
		x, y := s.At.X-left, s.At.Y-top
		if x < 0.5-1e-6 || y < 0.5-1e-6 || x > across-0.5+1e-6 || y > down-0.5+1e-6 {
			continue
		}
		seats = append(seats, widget.Seat{X: float32(x), Y: float32(y), Number: s.Number, Name: s.Person.Name, State: lookOf(s),
			Selected: v.chosen.ID != "" && s.Person.ID == v.chosen.ID})
	}
	return widget.NewSeatMap(float32(across), float32(down), seats, v.tapped)
}

// seats is the room on its big screen. Guests are not named there: what they are invited to may be restricted.
func (p *projector) seats() fyne.CanvasObject {
	v := p.seen.Seats
	seats := make([]widget.Seat, len(v.Seats))
	for i, s := range v.Seats {
		seats[i] = widget.Seat{X: float32(s.At.X), Y: float32(s.At.Y), Number: s.Number, Name: s.Person.Name, State: lookOf(s)}
		if s.Guest {
			seats[i].Name = ""
		}
	}
	top := widget.Inset(40, 12, widget.Flow(24, widget.NewText(words.T("seats.title"), widget.StyleHeading), widget.Flow(16, p.people()...)))
	return widget.Frame(top, widget.NewSeatMap(float32(v.Width), float32(v.Height), seats, nil).FitHeight(), p.foot())
}

// part is the part of the room that is shown, in seats.
func (v *seatMap) part() (left, top, across, down float64) {
	across, down = v.seen.Width, v.seen.Height
	if v.around == 0 {
		return 0, 0, across, down
	}
	wide := min(v.shell.window.Canvas().Size().Width, theme.Scaled(widget.SeatMapMaxWidth)) - theme.Scaled(32)
	at := v.seen.Seats[v.around-1].At
	part := func(middle, all, most float64) (from, size float64) {
		size = min(all, most)
		return min(max(middle-size/2, 0), all-size), size
	}
	left, across = part(at.X, across, max(2, float64(int(wide/theme.Scaled(widget.SeatFullNameWidth)))))
	top, down = part(at.Y, down, 7)
	return left, top, across, down
}

func (v *seatMap) tapped(number int, small bool) {
	seat := v.seen.Seats[number-1]
	switch {
	case small:
		v.around = number
		v.shell.Update()
	case v.chosen.ID != "" && seat.Person.ID == v.chosen.ID:
		v.choose(device.PersonRow{})
	case v.chosen.ID != "":
		who := v.chosen.ID
		v.chosen = device.PersonRow{}
		v.took(v.shell.act.AssignSeat(v.id, meeting.AssignSeat{Person: who, Seat: number, ExpectedOccupant: seat.Person.ID}))
	case seat.Person.ID == "":
	case v.seen.CanAssignSeats:
		v.choose(seat.Person)
	default:
		widget.NewDialog(widget.Column(8, widget.NewText(seat.Person.Name, widget.StyleHeading), widget.NewText(seat.Person.Position, widget.StyleBody)), 420).ShowOn(v.shell.window.Canvas())
	}
}

func (v *seatMap) choose(p device.PersonRow) {
	v.chosen = p
	v.shell.Update()
}

// tools change the whole room. Seating everybody anew asks first: it undoes what was done by hand.
func (v *seatMap) tools() fyne.CanvasObject {
	button := func(key string, icon icons.Name, do func()) fyne.CanvasObject {
		return widget.NewButton(words.T(key), widget.Outlined, do).WithIcon(icon)
	}
	return widget.Flow(theme.Gap, append(v.cards(),
		button("seats.more", icons.Plus, func() {
			v.took(v.shell.act.ArrangeSeats(v.id, meeting.ArrangeSeats{Shape: v.seen.Shape, Seats: len(v.seen.Seats) + max(1, len(v.seen.Unseated))}))
		}),
		button("seats.by_precedence", icons.Users, func() {
			v.shell.confirm(widget.Confirmation{Title: words.T("seats.by_precedence_ask"), Yes: words.T("seats.by_precedence"), No: words.T("common.cancel")}, func() {
				v.took(v.shell.act.ArrangeSeats(v.id, meeting.ArrangeSeats{Shape: v.seen.Shape, ByPrecedence: true}))
			})
		}),
		button("seats.other", icons.LayoutGrid, func() { v.shapes = true; v.shell.Update() }))...)
}

// cards has the button that prints the codes by which people say that they are there, where there is a way to keep a paper.
func (v *seatMap) cards() []fyne.CanvasObject {
	if v.shell.options.Consoles.Save == nil {
		return nil
	}
	return []fyne.CanvasObject{widget.NewButton(words.T("seats.cards"), widget.Outlined, func() {
		v.shell.savePaper("ma-qr-bao-co-mat.pdf", func(done func([]byte, string)) { v.shell.act.SeatCards(v.id, done) }, v.took)
	}).WithIcon(icons.QRCode)}
}

// foot says for whom a seat is chosen, and leads back to the whole room. nil where there is nothing to say.
func (v *seatMap) foot() fyne.CanvasObject {
	var buttons []fyne.CanvasObject
	add := func(key string, icon icons.Name, do func()) {
		buttons = append(buttons, widget.NewButton(words.T(key), widget.Outlined, do).WithIcon(icon))
	}
	if v.around > 0 {
		add("seats.whole", icons.ZoomOut, func() { v.around = 0; v.shell.Update() })
	}
	who := v.chosen.ID
	if who == "" {
		if len(buttons) == 0 {
			return nil
		}
		return widget.Inset(16, 12, widget.Flow(theme.Gap, buttons...))
	}
	if slices.ContainsFunc(v.seen.Seats, func(s attending.SeatRow) bool { return s.Person.ID == who }) {
		add("seats.take_away", icons.X, func() {
			v.chosen = device.PersonRow{}
			v.took(v.shell.act.AssignSeat(v.id, meeting.AssignSeat{Person: who}))
		})
	}
	add("common.cancel", icons.CornerUpLeft, func() { v.choose(device.PersonRow{}) })
	return widget.Inset(16, 12, widget.Column(10, widget.NewText(words.T("seats.where", v.chosen.Name), widget.StyleHeading), widget.Flow(theme.Gap, buttons...)))
}

func (v *seatMap) took(code string) {
	if code != "" {
		v.shell.refused(code)
	}
	v.shell.Update()
}
