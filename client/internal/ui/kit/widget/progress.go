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
)

// ProgressBar is a plain bar that shows a fraction.
type ProgressBar struct {
	fynewidget.BaseWidget
	fraction float32
	color    fyne.ThemeColorName
}

// NewProgressBar creates a bar that is 8 high, in the accent colour.
func NewProgressBar() *ProgressBar {
	b := &ProgressBar{color: theme.Accent}
	b.ExtendBaseWidget(b)
	return b
}

// Set sets the fraction, clamped to 0..1, and the theme colour.
func (b *ProgressBar) Set(fraction float32, color fyne.ThemeColorName) {
	fraction = min(max(fraction, 0), 1)
	if b.fraction == fraction && b.color == color {
		return
	}
	b.fraction, b.color = fraction, color
	b.Refresh()
}

// CreateRenderer implements fyne.Widget.
func (b *ProgressBar) CreateRenderer() fyne.WidgetRenderer {
	background, part := render.NewRect(), render.NewRect()
	layout := func(size fyne.Size) {
		render.Place(background, 0, 0, size.Width, size.Height)
		render.Place(part, 0, 0, size.Width*b.fraction, size.Height)
	}
	refresh := func() {
		render.StyleRect(background, theme.Separator, "", 0, 4)
		render.StyleRect(part, b.color, "", 0, 4)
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

	icon          icons.Name
	title, detail *Text
	bar           *ProgressBar
	state         ProgressState
	stop, retry   *IconButton
	visibleButton *IconButton
}

// NewProgressRow creates a row with zero progress.
func NewProgressRow(icon icons.Name, title string) *ProgressRow {
	r := &ProgressRow{icon: icon, title: NewText(title, StyleStrong), detail: NewText("", StyleSecondary), bar: NewProgressBar()}
	r.stop = NewIconButton(icons.X, i18n.T("common.cancel"), func() { render.CallIfSet(r.OnCancel) })
	r.retry = NewIconButton(icons.RefreshCw, i18n.T("common.retry"), func() { render.CallIfSet(r.OnRetry) })
	r.ExtendBaseWidget(r)
	return r
}

// Set updates the state, the fraction done (0 to 1) and the detail text.
func (r *ProgressRow) Set(state ProgressState, fraction float32, detail string) {
	same := r.state == state && r.bar.fraction == min(max(fraction, 0), 1) && r.detail.text == detail
	if r.state = state; same && r.button() == r.visibleButton {
		return
	}
	color := map[ProgressState]fyne.ThemeColorName{Running: theme.Accent, Done: theme.Yes, Failed: theme.No}[state]
	r.bar.Set(fraction, color)
	r.detail.SetText(detail)
	r.visibleButton = r.button()
	r.Refresh()
}

func (r *ProgressRow) button() *IconButton {
	switch {
	case r.state == Running && r.OnCancel != nil:
		return r.stop
	case r.state == Failed && r.OnRetry != nil:
		return r.retry
	default:
		return nil
	}
}

// progressMetrics holds the text layout of a ProgressRow at one width.
type progressMetrics struct {
	x, w           float32
	titleH, detail float32
	headerH        float32 // height of the icon and button, plus the gap, when they are above the text; 0 when they are beside it
	height         float32
}

func (r *ProgressRow) measure(width float32) progressMetrics {
	p := progressMetrics{x: theme.Scaled(16 + 28 + 14)}
	p.w = width - p.x - theme.Scaled(16)
	high := theme.Scaled(28)
	if b := r.button(); b != nil {
		p.w -= b.MinSize().Width
		high = max(high, b.MinSize().Height)
	}
	if p.w < minTextWidth {
		p.x, p.w, p.headerH = theme.Scaled(16), width-2*theme.Scaled(16), high+theme.Scaled(8)
	}
	p.w = max(p.w, 1)
	p.titleH, p.detail = r.title.HeightFor(p.w), r.detail.HeightFor(p.w)
	p.height = p.headerH + p.titleH + p.detail + theme.Scaled(24)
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
	background, icon := render.NewRect(), render.NewIconRaster()
	layout := func(size fyne.Size) {
		render.Place(background, 0, 0, size.Width, size.Height)
		p := r.measure(size.Width)
		side, middle := theme.Scaled(28), size.Height/2
		y := (size.Height + p.headerH - p.titleH - p.detail) / 2
		if p.headerH > 0 {
			middle = theme.Scaled(8) + (p.headerH-theme.Scaled(8))/2
		}
		if r.state == Running {
			y -= theme.Scaled(8)
		}
		render.Place(icon, theme.Scaled(16), middle-side/2, side, side)
		render.Place(r.title, p.x, y, p.w, p.titleH)
		render.Place(r.detail, p.x, y+p.titleH, p.w, p.detail)
		render.Place(r.bar, p.x, y+p.titleH+p.detail+theme.Scaled(6), p.w, theme.Scaled(8))
		for _, b := range []*IconButton{r.stop, r.retry} {
			m := b.MinSize()
			render.Place(b, size.Width-m.Width-theme.Scaled(8), middle-m.Height/2, m.Width, m.Height)
		}
	}
	refresh := func() {
		border, ink, name := theme.Separator, theme.Accent, r.icon
		detail := StyleSecondary
		switch r.state {
		case Done:
			ink, name = theme.Yes, icons.CircleCheck
		case Failed:
			border, ink, name = theme.No, theme.No, icons.TriangleAlert
			detail = detail.Colored(theme.No)
		}
		render.StyleRect(background, theme.Surface, border, 1.5, theme.Radius)
		icon.Set(name, ink)
		r.detail.SetStyle(detail)
		r.bar.Hidden = r.state != Running
		r.stop.Hidden, r.retry.Hidden = r.button() != r.stop, r.button() != r.retry
	}
	minSize := func() fyne.Size {
		w := float32(MinWrapWidth)
		return fyne.NewSize(w, r.HeightFor(max(w, r.Size().Width)))
	}
	return render.NewRenderer(r, layout, minSize, refresh, background, icon.Raster, r.title, r.detail, r.bar, r.stop, r.retry)
}
