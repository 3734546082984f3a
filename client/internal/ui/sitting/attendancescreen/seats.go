package attendancescreen

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"
	"github.com/google/uuid"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
	"phonghop/shared/protocol"
)

// seatingPage shows the seating plan. A secretary seats everybody with one tap, or one person by tapping the person
// and then the seat. For the chair it is read-only.
type seatingPage struct {
	pane.BaseView
	shell.Env
	meetingID string
	scroll    *widget.Scroll
	seatsView rollcall.SeatsView
	// selectedPerson is the person being reseated. zoomedSeatNumber is the seat on which the plan is zoomed, or 0 for
	// the whole room.
	selectedPerson   device.PersonRow
	zoomedSeatNumber int
	unseated         *table.Table
}

type seatingModel struct {
	View             rollcall.SeatsView
	SelectedPerson   meeting.PersonID
	ZoomedSeatNumber int
	Width            float32
}

func openSeatingPlan(env shell.Env, meetingID string) {
	v := &seatingPage{Env: env, meetingID: meetingID, scroll: pane.NewScroll(), unseated: table.New(table.Column{})}
	v.unseated.SetParentScroll(v.scroll)
	v.unseated.OnActivated = func(id string) {
		people := v.seatsView.PeopleWithoutSeat
		at := slices.IndexFunc(people, func(r rollcall.SeatRow) bool { return string(r.Person.ID) == id })
		if at >= 0 && v.seatsView.CanAssignSeats {
			v.selectPerson(people[at].Person)
		}
	}

	env.Shell.Push(v)
}

func (v *seatingPage) Model() any {
	v.seatsView = v.RollCall.Seats(v.meetingID)
	if v.zoomedSeatNumber > len(v.seatsView.Seats) {
		v.zoomedSeatNumber = 0
	}

	return seatingModel{
		View:             v.seatsView,
		SelectedPerson:   v.selectedPerson.ID,
		ZoomedSeatNumber: v.zoomedSeatNumber,
		Width:            v.Shell.Host.Stack.Object().Size().Width,
	}
}

func (v *seatingPage) Title() string { return i18n.T("seats.title") }

// Back undoes one step. It clears the selected person if there is one, or else zooms out.
// It returns false if there is nothing to undo.
func (v *seatingPage) Back() bool {
	switch {
	case v.selectedPerson.ID != "":
		v.selectedPerson = device.PersonRow{}
	case v.zoomedSeatNumber > 0:
		v.zoomedSeatNumber = 0
	default:
		return false
	}

	v.Shell.Update()
	return true
}

func (v *seatingPage) Draw() fyne.CanvasObject {
	s := v.seatsView
	h := widget.PageHeader{Title: v.Title()}

	var objects []fyne.CanvasObject
	if s.MeetingExists && s.CanAssignSeats {
		h.Menu = v.menu()
		objects = append(objects, widget.NewWrappingRow(theme.Gap, v.buildControls()...))
	}

	switch {
	case !s.MeetingExists:
		objects = append(objects, widget.EmptyState(icons.Calendar, i18n.T("agenda.gone"), "", nil))
	case s.Shape == seating.NoSeatingPlan && s.CanAssignSeats:
		objects = append(objects, widget.EmptyState(icons.LayoutGrid, i18n.T("seats.none_yet"), i18n.T("seats.choose"), nil))
	case s.Shape == seating.NoSeatingPlan:
		objects = append(objects, widget.EmptyState(icons.LayoutGrid, i18n.T("seats.none"), "", nil))
	default:
		objects = slices.Concat(objects, []fyne.CanvasObject{v.buildLegend(), v.buildSeatingPlan()}, v.buildUnseated())
	}

	body := pane.FillScrollWithColumn(v.scroll, chart.SeatMapMaxWidth, objects...)
	return widget.NewTopMiddleBottomLayout(
		v.Shell.Header(h),
		widget.WithNotices(body, pane.BannerStack(v.Shell.StatusBanners(s.Status))),
		v.buildFooter(),
	)
}

func (v *seatingPage) buildUnseated() []fyne.CanvasObject {
	var rows []table.Row
	for _, row := range v.seatsView.PeopleWithoutSeat {
		p := row.Person
		rows = append(rows, table.Row{
			ID:          string(p.ID),
			Highlighted: p.ID == v.selectedPerson.ID,
			Cells:       []table.Cell{{Text: p.Name}, {Text: p.FullPosition()}},
		})
	}

	if len(rows) == 0 {
		return nil
	}

	v.unseated.SetColumns(table.Column{Title: i18n.T("desk.column_name"), Width: 170, Stretch: 1, Wraps: true},
		table.Column{Title: i18n.T("desk.column_position"), Width: 120, Stretch: 3})
	v.unseated.SetRows(rows)
	return []fyne.CanvasObject{widget.NewText(i18n.N("seats.without", len(rows)), widget.StyleStrong), widget.NewTightPanel(v.unseated)}
}

func (v *seatingPage) arrange(cmd meeting.ArrangeSeats) {
	v.zoomedSeatNumber = 0
	v.Shell.ShowCommandResult(v.Device.Submit(v.meetingID, cmd))
}

// translationKeysBySeatingShape maps each seating layout to its translation key.
var translationKeysBySeatingShape = map[seating.Shape]string{
	seating.UShape: "seats.u",
	seating.Round:  "seats.round",
	seating.Rows:   "seats.rows",
	seating.Hall:   "seats.hall",
}

// buildControls returns the choice of the layout, and the frequent actions. When a layout is chosen for the first time,
// everybody is seated by rank. When it is changed later, each person keeps their seat number.
func (v *seatingPage) buildControls() []fyne.CanvasObject {
	s := v.seatsView
	var options []input.MenuOption
	var commands []meeting.ArrangeSeats
	for _, shape := range seating.Shapes() {
		options = append(options, input.MenuOption{
			Label:  i18n.T(translationKeysBySeatingShape[shape]),
			Detail: i18n.T("seats.most", i18n.FormatNumber(shape.MaxSeatCount())),
		})
		commands = append(commands, meeting.ArrangeSeats{Shape: shape, ByPrecedence: s.Shape == seating.NoSeatingPlan})
	}

	if s.HallHasSeatMap {
		options = append(options, input.MenuOption{Label: i18n.T("seats.hall_use")})
		commands = append(commands, meeting.ArrangeSeats{FromHall: true})
	}

	selected := slices.Index(seating.Shapes(), s.Shape)
	layout := input.NewDropDown("", options, selected, nil)
	layout.Placeholder = i18n.T("seats.choose_layout")
	layout.OnSelected = func(i int) {
		layout.SetSelected(selected) // the command may be refused, or change nothing
		v.arrange(commands[i])
	}

	out := []fyne.CanvasObject{layout}
	if s.Shape != seating.NoSeatingPlan {
		out = append(out, widget.NewButton(i18n.T("seats.more"), widget.ButtonTinted, func() {
			v.arrange(meeting.ArrangeSeats{Shape: s.Shape, Seats: len(s.Seats) + max(1, len(s.PeopleWithoutSeat))})
		}).WithIcon(icons.Plus))
	}

	out = append(out, widget.NewButton(i18n.T("seats.cards"), widget.ButtonTinted, func() {
		v.Shell.Download(v.RollCall.SeatCards(v.meetingID), "ma-qr-bao-co-mat.pdf")
	}).WithIcon(icons.QRCode))

	return out
}

// menu returns the rare actions. Reseating everybody asks for confirmation, because it discards manual changes.
func (v *seatingPage) menu() (out []widget.MenuItem) {
	s := v.seatsView
	if s.Shape != seating.NoSeatingPlan {
		ask := widget.Confirmation{
			Title:    i18n.T("seats.by_precedence_ask"),
			YesLabel: i18n.T("seats.by_precedence"),
		}
		out = append(out, widget.MenuItem{Icon: icons.Users, Label: ask.YesLabel, Run: func() {
			v.Shell.Confirm(ask, func() { v.arrange(meeting.ArrangeSeats{Shape: s.Shape, ByPrecedence: true}) })
		}})
		out = append(out, v.hallAction("seats.hall_save", icons.MapPin, s.Hall.Plan)...)
	}

	if s.HallHasSeatMap {
		out = append(out, v.hallAction("seats.hall_delete", icons.Trash2, seating.Plan{})...)
	}

	return out
}

// hallAction returns the menu item that replaces the seat map of the meeting's place with plan, if the user may do so.
func (v *seatingPage) hallAction(labelKey string, icon icons.Name, plan seating.Plan) []widget.MenuItem {
	hall := roster.SetHall{ID: cmp.Or(v.seatsView.Hall.ID, roster.HallID(uuid.NewString())), Name: v.seatsView.Hall.Name, Plan: &plan}
	if hall.Name == "" {
		return nil
	}

	ask := widget.Confirmation{
		Title:    i18n.JoinWithDots(i18n.T(labelKey), hall.Name),
		HelpText: i18n.T("seats.hall_help"),
		YesLabel: i18n.T("common.yes"),
	}

	return []widget.MenuItem{{Icon: icon, Label: i18n.T(labelKey), Run: func() {
		v.Shell.Confirm(ask, func() {
			v.Shell.Host.Send(protocol.SaveHall.With(hall).Call, func(err error) {
				v.Shell.ShowCommandResult(err)
				if err == nil {
					v.Shell.ShowSuccess(i18n.T("seats.hall_done"))
				}
			})
		})
	}}}
}

// buildLegend explains the seat symbols and shows how many people are in each attendance state. The numbers must match
// the attendance list, so they include the current speaker and people without a seat.
func (v *seatingPage) buildLegend() fyne.CanvasObject {
	count := map[chart.SeatState]int{}
	speaker := ""
	for _, s := range slices.Concat(v.seatsView.Seats, v.seatsView.PeopleWithoutSeat) {
		if s.IsSpeaking {
			speaker = s.Person.Name
			s.IsSpeaking = false
		}
		count[display.SeatState(s)]++
	}

	var chips []fyne.CanvasObject
	if speaker != "" {
		chips = append(chips, widget.NewChip(i18n.T("seats.speaks", speaker), widget.ChipAccent).WithIcon(chart.SeatSpeaking.Icon()))
	}

	for _, l := range []struct {
		state chart.SeatState
		key   string
		kind  widget.ChipKind
	}{
		{chart.SeatPresent, "attendance.present", widget.ChipPositive},
		{chart.SeatAbsent, "seats.away", widget.ChipOffline},
		{chart.SeatAwaitingOccupant, "attendance.unknown", widget.ChipNeutral},
		{chart.SeatFree, "seats.free", widget.ChipNeutral},
	} {
		if count[l.state] > 0 {
			chip := widget.NewChip(i18n.T("seats.count", i18n.T(l.key), i18n.FormatNumber(count[l.state])), l.kind)
			if icon := l.state.Icon(); icon != "" {
				chip.WithIcon(icon)
			}
			chips = append(chips, chip)
		}
	}

	if n := len(v.seatsView.PeopleWithoutSeat); n > 0 {
		chips = append(chips, widget.NewChip(i18n.N("seats.without", n), widget.ChipWaiting))
	}

	return widget.NewWrappingRow(8, chips...)
}

// buildSeatingPlan draws the whole seating plan, or the region around the zoomed seat.
func (v *seatingPage) buildSeatingPlan() fyne.CanvasObject {
	left, top, across, down := v.visibleRegion()
	var seats []chart.Seat
	for _, s := range v.seatsView.Seats {
		x, y := s.Location.X-left, s.Location.Y-top
		if x < 0.5-1e-6 || y < 0.5-1e-6 || x > across-0.5+1e-6 || y > down-0.5+1e-6 {
			continue
		}

		seats = append(seats, chart.Seat{
			X:        float32(x),
			Y:        float32(y),
			Number:   s.Number,
			Name:     s.Person.Name,
			State:    display.SeatState(s),
			Selected: v.selectedPerson.ID != "" && s.Person.ID == v.selectedPerson.ID,
		})
	}

	return chart.NewSeatMap(float32(across), float32(down), seats, v.onSeatTapped)
}

// visibleRegion returns the visible part of the seating plan, in the plan's own coordinates (not pixels).
func (v *seatingPage) visibleRegion() (left, top, width, height float64) {
	width = v.seatsView.Width
	height = v.seatsView.Height
	if v.zoomedSeatNumber == 0 {
		return 0, 0, width, height
	}

	wide := min(v.Shell.Host.Stack.Object().Size().Width, theme.Scaled(chart.SeatMapMaxWidth)) - theme.Scaled(32)
	at := v.seatsView.Seats[v.zoomedSeatNumber-1].Location
	part := func(middle, all, limit float64) (from, size float64) {
		size = min(all, limit)
		return min(max(middle-size/2, 0), all-size), size
	}
	left, width = part(at.X, width, max(2, float64(int(wide/theme.Scaled(chart.SeatFullNameWidth)))))
	top, height = part(at.Y, height, 7)

	return left, top, width, height
}

func (v *seatingPage) onSeatTapped(seatNumber int, tooSmall bool) {
	seat := v.seatsView.Seats[seatNumber-1]
	switch {
	case tooSmall:
		v.zoomedSeatNumber = seatNumber
		v.Shell.Update()
	case v.selectedPerson.ID != "" && seat.Person.ID == v.selectedPerson.ID:
		v.selectPerson(device.PersonRow{})
	case v.selectedPerson.ID != "":
		who := v.selectedPerson.ID
		v.selectedPerson = device.PersonRow{}
		v.Shell.ShowCommandResult(v.Device.Submit(v.meetingID, meeting.AssignSeat{
			Person:           who,
			Seat:             seatNumber,
			ExpectedOccupant: seat.Person.ID,
		}))
	case seat.Person.ID == "": // an empty seat has nobody to select or show
	case v.seatsView.CanAssignSeats:
		v.selectPerson(seat.Person)
	default:
		widget.NewDialog(
			widget.Column(
				8,
				widget.NewText(seat.Person.Name, widget.StyleHeading),
				widget.NewText(seat.Person.FullPosition(), widget.StyleBody),
			),
			420,
		).ShowOn(v.Shell.Window.Canvas())
	}
}

func (v *seatingPage) selectPerson(p device.PersonRow) {
	v.selectedPerson = p
	v.Shell.Update()
}

// buildFooter shows the name of the person who is being moved to another seat, and a zoom-out button if the plan is
// zoomed in. It returns nil if there is nothing to show.
func (v *seatingPage) buildFooter() fyne.CanvasObject {
	var buttons []fyne.CanvasObject
	add := func(key string, icon icons.Name, do func()) {
		buttons = append(buttons, widget.NewButton(i18n.T(key), widget.ButtonTinted, do).WithIcon(icon))
	}
	if v.zoomedSeatNumber > 0 {
		add("seats.whole", icons.ZoomOut, func() {
			v.zoomedSeatNumber = 0
			v.Shell.Update()
		})
	}

	who := v.selectedPerson.ID
	if who == "" {
		if len(buttons) == 0 {
			return nil
		}
		return widget.WithPadding(16, 12, widget.NewWrappingRow(theme.Gap, buttons...))
	}

	if slices.ContainsFunc(v.seatsView.Seats, func(s rollcall.SeatRow) bool { return s.Person.ID == who }) {
		add("seats.take_away", icons.X, func() {
			v.selectedPerson = device.PersonRow{}
			v.Shell.ShowCommandResult(v.Device.Submit(v.meetingID, meeting.AssignSeat{Person: who}))
		})
	}

	add("common.cancel", icons.CornerUpLeft, func() { v.selectPerson(device.PersonRow{}) })
	return widget.WithPadding(16, 12, widget.Column(
		10,
		widget.NewText(i18n.T("seats.where", v.selectedPerson.Name), widget.StyleHeading),
		widget.NewWrappingRow(theme.Gap, buttons...),
	))
}
