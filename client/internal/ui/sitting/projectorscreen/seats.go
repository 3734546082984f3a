package projectorscreen

import (
	"cmp"
	"strconv"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/sitting/voteview"
)

// maxSeatNames is how many names are listed beside the seating plan at once.
const maxSeatNames = 32

// seatingPlan draws the seating plan. If the seats are too small for full names, they show their numbers and the names
// are listed beside the plan. Guests are not named, because a guest may be invited for a restricted agenda item.
func (p *Page) seatingPlan() fyne.CanvasObject {
	v := p.projectorView.Seats
	var seats, occupied []chart.Seat
	for _, s := range v.Seats {
		seat := chart.Seat{
			X:      float32(s.Location.X),
			Y:      float32(s.Location.Y),
			Number: s.Number,
			Name:   s.Person.Name,
			State:  display.SeatState(s),
		}
		if s.IsGuest {
			seat.Name = i18n.T("role.guest")
		}

		seats = append(seats, seat)
		if seat.Name != "" {
			occupied = append(occupied, seat)
		}
	}

	top := widget.WithPadding(40, 8, widget.NewText(i18n.T("seats.title"), widget.StyleHeading))
	footer := p.footer()
	plan := chart.NewSeatMap(float32(v.Width), float32(v.Height), seats, nil).FitHeight()
	size := p.Shell.Window.Canvas().Size()
	size.Height -= widget.HeightFor(top, size.Width) + widget.HeightFor(footer, size.Width)

	if plan.FitsFullNames(size) {
		return widget.NewTopMiddleBottomLayout(top, plan, footer)
	}

	names := pane.FitToProjector(p.slideIndex(), 2, func(sizeIndex int) fyne.CanvasObject {
		return seatNames(occupied, p.slideIndex(), sizeIndex)
	})
	return widget.NewTopMiddleBottomLayout(top, container.New(planAndNamesLayout{}, plan.WithNumbersOnly(), names), footer)
}

// seatNames lists seat numbers and names in two columns. A long list is split into parts, and slide selects the part.
func seatNames(seats []chart.Seat, slide, sizeIndex int) fyne.CanvasObject {
	part, from := voteview.PaginateSlide(seats, maxSeatNames, slide)
	var columns [2][]fyne.CanvasObject
	for i, s := range part {
		style := widget.Style{Size: []fyne.ThemeSizeName{theme.SecondaryTextSize, theme.SmallTextSize}[sizeIndex], Bold: true}
		if s.State == chart.SeatSpeaking {
			style.Color = theme.AccentColor
		}
		column := 2 * i / (len(part) + len(part)%2)
		columns[column] = append(columns[column],
			widget.Row(6, 1, widget.NewIcon(cmp.Or(s.State.Icon(), icons.Minus), theme.SecondaryTextColor, 16),
				widget.NewText(strconv.Itoa(s.Number)+". "+s.Name, style)),
		)
	}

	list := pane.EqualHalves(widget.Column(2, columns[0]...), widget.Column(2, columns[1]...))
	return widget.Column(4, append([]fyne.CanvasObject{list}, voteview.SlidePageIndicator(from, len(part), len(seats))...)...)
}

// seatNamesWidth is the width at 100 % scale in which two columns of ordinary names do not wrap.
const seatNamesWidth = 700

// planAndNamesLayout gives the plan the left 30 to 45 % of the width, and the names the rest.
type planAndNamesLayout struct{}

func (planAndNamesLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(280, 120) }

func (planAndNamesLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	margin := theme.Scaled(20)
	split := min(size.Width*0.45, max(size.Width*0.3, size.Width-theme.Scaled(seatNamesWidth)))
	render.Place(objects[0], margin, 0, split-2*margin, size.Height)
	render.Place(objects[1], split, 0, size.Width-split-margin, size.Height)
}
