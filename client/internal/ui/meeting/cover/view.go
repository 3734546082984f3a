package cover

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

const (
	inset        = 2 // between the frame and the image; not scaled
	cornerRadius = 4
)

// view is one cover.
type view struct {
	widget.Pressable
	title       string
	size        fyne.Size // at 100 % scale
	placeholder icons.Name
	picture     *canvas.Image
	caption     fyne.CanvasObject
}

func newView(d agenda.DocumentRow, size fyne.Size, onTap func()) *view {
	v := &view{
		title:       d.Title,
		size:        size,
		placeholder: icons.FileText,
		picture:     &canvas.Image{},
		caption:     widget.Column(0),
	}
	if !d.File.IsOrdinary() && !d.File.IsErased() {
		v.placeholder = icons.Lock
	}

	v.OnPress = onTap
	v.ExtendBaseWidget(v)
	return v
}

// Describe implements a11y.Describer.
func (v *view) Describe() a11y.Description {
	return a11y.Description{Role: a11y.RoleButton, Name: v.title}
}

// CreateRenderer implements fyne.Widget.
func (v *view) CreateRenderer() fyne.WidgetRenderer {
	frame := render.NewRect()
	ring := render.NewRect()
	icon := widget.NewIcon(v.placeholder, theme.SecondaryTextColor, 32)
	pageSize := func() fyne.Size { return fyne.NewSize(theme.Scaled(v.size.Width), theme.Scaled(v.size.Height)) }
	minSize := func() fyne.Size { return pageSize().AddWidthHeight(0, widget.HeightFor(v.caption, pageSize().Width)) }

	layout := func(fyne.Size) {
		size := pageSize()
		side := icon.MinSize().Width
		render.Fill(frame, size)
		render.PlaceCentered(icon, size, side)
		render.Place(v.picture, inset, inset, size.Width-2*inset, size.Height-2*inset)
		render.Place(v.caption, 0, size.Height, size.Width, minSize().Height-size.Height)
		widget.PlaceFocusRing(ring, size)
	}

	refresh := func() {
		render.StyleRect(frame, theme.CardBackground, theme.SeparatorColor, 1, cornerRadius)
		icon.Hidden = v.picture.Image != nil
		v.picture.Hidden = v.picture.Image == nil
		v.PaintFocusRing(ring, cornerRadius)
	}

	return render.NewRenderer(v, layout, minSize, refresh, frame, icon, v.picture, ring, v.caption)
}
