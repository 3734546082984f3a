package widget

import (
	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// ProgressState is the state of the operation shown in a ProgressRow.
type ProgressState int

// Progress states.
const (
	Running ProgressState = iota
	Done
	Failed
	Warning // done, but the user must check the result
)

// ProgressBar is a plain bar that shows a fraction.
type ProgressBar struct {
	fynewidget.BaseWidget
	fraction float32
	color    fyne.ThemeColorName
}

// NewProgressBar creates a bar that is 8 units high, in the accent colour.
func NewProgressBar() *ProgressBar {
	b := &ProgressBar{color: theme.AccentColor}
	b.ExtendBaseWidget(b)
	return b
}

// Set sets the fraction, clamped to 0..1, and the theme colour. Without a colour the bar keeps its space but is invisible.
func (b *ProgressBar) Set(fraction float32, color fyne.ThemeColorName) {
	fraction = min(max(fraction, 0), 1)
	if b.fraction == fraction && b.color == color {
		return
	}
	b.fraction = fraction
	b.color = color
	b.Refresh()
}

// CreateRenderer implements fyne.Widget.
func (b *ProgressBar) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	part := render.NewRect()
	layout := func(size fyne.Size) {
		render.Fill(background, size)
		render.Place(part, 0, 0, size.Width*b.fraction, size.Height)
	}

	refresh := func() {
		render.StyleRect(background, theme.SeparatorColor, "", 0, 4)
		render.StyleRect(part, b.color, "", 0, 4)
		background.Hidden = b.color == ""
		part.Hidden = b.fraction == 0
	}

	minSize := func() fyne.Size { return fyne.NewSize(theme.Scaled(40), theme.Scaled(8)) }
	return render.NewRenderer(b, layout, minSize, refresh, background, part)
}

// ProgressRow shows an operation such as an upload: its title, its progress or error, and a cancel or retry button.
type ProgressRow struct {
	fynewidget.BaseWidget
	// OnCancel is called to stop a running operation, and OnRetry to repeat a failed one. A nil callback hides its
	// button.
	OnCancel func()
	OnRetry  func()

	icon                      icons.Name
	title, detail             *Text
	bar                       *ProgressBar
	state                     ProgressState
	cancelButton, retryButton *IconButton
	visibleButton             *IconButton
}

// NewProgressRow creates a row with zero progress.
func NewProgressRow(icon icons.Name, title string) *ProgressRow {
	r := &ProgressRow{
		icon:   icon,
		title:  NewText(title, StyleBody),
		detail: NewText("", StyleSecondary),
		bar:    NewProgressBar(),
	}

	r.cancelButton = NewIconButton(icons.X, i18n.T("common.cancel"), func() { render.CallIfSet(r.OnCancel) })
	r.retryButton = NewIconButton(icons.RefreshCw, i18n.T("common.retry"), func() { render.CallIfSet(r.OnRetry) })
	r.ExtendBaseWidget(r)
	return r
}

// Set updates the state, the fraction done (0 to 1) and the detail text.
func (r *ProgressRow) Set(state ProgressState, fraction float32, detail string) {
	same := r.state == state && r.bar.fraction == min(max(fraction, 0), 1) && r.detail.Text() == detail
	r.state = state
	if same && r.button() == r.visibleButton {
		return
	}

	color := map[ProgressState]fyne.ThemeColorName{
		Running: theme.AccentColor,
		Done:    theme.PositiveColor,
		Failed:  theme.NegativeColor,
		Warning: theme.NoticeColor,
	}[state]

	r.bar.Set(fraction, color)
	r.detail.SetText(detail)
	r.visibleButton = r.button()
	r.Refresh()
}

func (r *ProgressRow) button() *IconButton {
	switch {
	case r.state == Running && r.OnCancel != nil:
		return r.cancelButton
	case r.state == Failed && r.OnRetry != nil:
		return r.retryButton
	default:
		return nil
	}
}

// progressMetrics holds the text layout of a ProgressRow at one width.
type progressMetrics struct {
	textX, textWidth          float32
	titleHeight, detailHeight float32
	// height of the icon and button, plus the gap, when they are above the text; 0 when they are beside it
	headerHeight float32
	height       float32
}

func (r *ProgressRow) measure(width float32) progressMetrics {
	p := progressMetrics{textX: theme.Scaled(16 + 28 + 14)}
	p.textWidth = width - p.textX - theme.Scaled(16)

	high := theme.Scaled(28)
	if b := r.button(); b != nil {
		p.textWidth -= b.MinSize().Width
		high = max(high, b.MinSize().Height)
	}

	if p.textWidth < MinTextWidth {
		p.textX = theme.Scaled(16)
		p.textWidth = width - 2*theme.Scaled(16)
		p.headerHeight = high + theme.Scaled(8)
	}

	p.textWidth = max(p.textWidth, 1)
	p.titleHeight = r.title.HeightFor(p.textWidth)
	p.detailHeight = r.detail.HeightFor(p.textWidth)

	p.height = p.headerHeight + p.titleHeight + p.detailHeight + theme.Scaled(24)
	if r.state == Running {
		p.height += theme.Scaled(8 + 8)
	}

	p.height = max(p.height, theme.Scaled(72))
	return p
}

// HeightFor implements Wrapping.
func (r *ProgressRow) HeightFor(width float32) float32 { return r.measure(width).height }

// CreateRenderer implements fyne.Widget.
func (r *ProgressRow) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	icon := render.NewIconRaster()
	layout := func(size fyne.Size) {
		render.Fill(background, size)
		p := r.measure(size.Width)
		side := theme.Scaled(28)
		middle := size.Height / 2
		y := (size.Height + p.headerHeight - p.titleHeight - p.detailHeight) / 2

		if p.headerHeight > 0 {
			middle = theme.Scaled(8) + (p.headerHeight-theme.Scaled(8))/2
		}
		if r.state == Running {
			y -= theme.Scaled(8)
		}

		render.Place(icon, theme.Scaled(16), middle-side/2, side, side)
		render.Place(r.title, p.textX, y, p.textWidth, p.titleHeight)
		render.Place(r.detail, p.textX, y+p.titleHeight, p.textWidth, p.detailHeight)
		render.Place(r.bar, p.textX, y+p.titleHeight+p.detailHeight+theme.Scaled(6), p.textWidth, theme.Scaled(8))

		for _, b := range []*IconButton{r.cancelButton, r.retryButton} {
			m := b.MinSize()
			render.Place(b, size.Width-m.Width-theme.Scaled(8), middle-m.Height/2, m.Width, m.Height)
		}
	}

	refresh := func() {
		border := theme.SeparatorColor
		ink := theme.AccentColor
		name := r.icon
		detail := StyleSecondary
		switch r.state {
		case Done:
			ink = theme.PositiveColor
			name = icons.CircleCheck
		case Warning:
			border = theme.NoticeColor
			ink = theme.NoticeColor
			name = icons.TriangleAlert
		case Failed:
			border = theme.NegativeColor
			ink = theme.NegativeColor
			name = icons.TriangleAlert
			detail = detail.Colored(theme.NegativeColor)
		}

		render.StyleRect(background, theme.CardBackground, border, 1.5, theme.CornerRadius)
		icon.Set(name, ink)
		r.detail.SetStyle(detail)
		r.bar.Hidden = r.state != Running
		r.cancelButton.Hidden = r.button() != r.cancelButton
		r.retryButton.Hidden = r.button() != r.retryButton
	}

	minSize := func() fyne.Size {
		w := float32(MinWrapWidth)
		return fyne.NewSize(w, r.HeightFor(max(w, r.Size().Width)))
	}

	return render.NewRenderer(r, layout, minSize, refresh, background, icon.Raster, r.title, r.detail, r.bar, r.cancelButton, r.retryButton)
}

// Parts returns the row's buttons; at most one is visible.
func (r *ProgressRow) Parts() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.cancelButton, r.retryButton}
}
