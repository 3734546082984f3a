package votescreen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// statusIconSize is the diameter of a status icon at 100 % scale.
const statusIconSize = 104

// newStatusIcon returns a large, centred icon on a tinted circle.
func newStatusIcon(icon icons.Name, color, background fyne.ThemeColorName) fyne.CanvasObject {
	s := &statusIconWidget{icon: widget.NewIcon(icon, color, 56), background: canvas.NewCircle(theme.Color(background)), backgroundColor: background}
	s.ExtendBaseWidget(s)
	return s
}

type statusIconWidget struct {
	fynewidget.BaseWidget
	icon            *widget.Icon
	background      *canvas.Circle
	backgroundColor fyne.ThemeColorName
}

func (s *statusIconWidget) CreateRenderer() fyne.WidgetRenderer { return &statusIconRenderer{s} }

type statusIconRenderer struct{ *statusIconWidget }

func (r *statusIconRenderer) Destroy() {}
func (r *statusIconRenderer) Objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.background, r.icon}
}
func (r *statusIconRenderer) MinSize() fyne.Size {
	return fyne.NewSquareSize(theme.Scaled(statusIconSize))
}

func (r *statusIconRenderer) Layout(size fyne.Size) {
	side, icon := theme.Scaled(statusIconSize), theme.Scaled(56)
	setBounds(r.background, (size.Width-side)/2, (size.Height-side)/2, side, side)
	setBounds(r.icon, (size.Width-icon)/2, (size.Height-icon)/2, icon, icon)
}

func (r *statusIconRenderer) Refresh() {
	r.background.FillColor = theme.Color(r.backgroundColor)
	r.background.Refresh()
	r.icon.Refresh()
}
