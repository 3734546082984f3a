package votescreen

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

func currentScale() float32 { return theme.Scale() }

func newTimeLeftChip() *widget.Chip {
	return widget.NewChip("", widget.ChipNeutral).WithIcon(icons.Clock)
}

// followTimeLeft makes a chip count down until the next update. It does nothing if closesAt is zero.
func followTimeLeft(chip *widget.Chip, closesAt time.Time) *widget.Chip {
	if !closesAt.IsZero() {
		clock.Follow(chip, closesAt, func(now time.Time) {
			chip.Set(i18n.T("vote.left", i18n.FormatDuration(closesAt.Sub(now))), widget.ChipNeutral)
		})
	}
	return chip
}

// overlay covers a window with a dark backdrop and a centred panel, or shows only a banner at the bottom. When idle it
// is empty but never hidden. Fyne forgets a hidden object's canvas within a minute, and the window would then not
// repaint when a vote starts.
type overlay struct {
	fynewidget.BaseWidget
	backdrop   *inputBlockingBackdrop
	background *canvas.Rectangle
	scroll     *widget.Scroll
	content    fyne.CanvasObject
	footer     *fyne.Container // stays visible below the scrolled content
	width      float32
	banner     *widget.Floating  // holds the content while it is minimised; otherwise nil
	screen     fyne.CanvasObject // below the overlay; may be nil
	onChanged  func()            // may be nil
	status     string            // what a screen reader announces; never the voter's choice
}

func newOverlay() *overlay {
	l := &overlay{backdrop: newInputBlockingBackdrop(), background: canvas.NewRectangle(nil), scroll: widget.NewScroll(widget.Column(0)), footer: widget.Column(0)}
	l.ExtendBaseWidget(l)
	return l
}

// overlayPage is the content of an overlay and its maximum width. The footer may be nil; it stays visible if there is
// room for the rest.
type overlayPage struct {
	content fyne.CanvasObject
	footer  fyne.CanvasObject
	width   float32
}

// focusRingMargin is the padding that keeps the focus ring and thick borders from being clipped.
const focusRingMargin = 5

// show displays a page; nil empties the overlay.
func (l *overlay) show(p *overlayPage, minimized bool) {
	if l.banner != nil || p != nil && minimized {
		defer render.CallIfSet(l.onChanged)
	}
	if p == nil {
		if l.content == nil {
			return // avoid a needless repaint
		}
		l.content, l.banner = nil, nil
		l.scroll.SetContentAndScrollToTop(widget.Column(0))
		l.Refresh()
		return
	}
	if minimized {
		l.content, l.banner = p.content, widget.NewFloating(p.content)
		l.Refresh()
		return
	}
	l.footer.Objects = nil
	if p.footer != nil {
		l.footer.Objects = []fyne.CanvasObject{p.footer}
	}
	l.content, l.width, l.banner = widget.WithPadding(focusRingMargin, focusRingMargin, p.content), p.width, nil
	l.scroll.SetContentAndScrollToTop(l.content)
	l.Refresh()
}

// Parts returns the objects that hold controls.
func (l *overlay) Parts() []fyne.CanvasObject {
	switch {
	case l.content == nil:
		return nil
	case l.banner != nil:
		return []fyne.CanvasObject{l.banner}
	}
	return []fyne.CanvasObject{l.scroll, l.footer}
}

func (l *overlay) placeBanner(size fyne.Size) {
	if l.banner != nil && size.Width > 0 {
		b := widget.NoticeArea(l.screen, size, func(w float32) float32 { return widget.HeightFor(l.content, w) })
		render.Place(l.banner, b.X, b.Y, b.Width, b.Height)
	}
}

// Describe implements a11y.Describer.
func (l *overlay) Describe() a11y.Description {
	switch {
	case l.content == nil:
		return a11y.Description{}
	case l.banner != nil:
		return a11y.Description{Status: l.status}
	}
	return a11y.Description{Role: a11y.RoleDialog, Status: l.status}
}

func (l *overlay) CreateRenderer() fyne.WidgetRenderer { return &overlayRenderer{l} }

type overlayRenderer struct{ *overlay }

func (r *overlayRenderer) Destroy()           {}
func (r *overlayRenderer) MinSize() fyne.Size { return fyne.NewSize(0, 0) }

func (r *overlayRenderer) Objects() []fyne.CanvasObject {
	if r.content == nil || r.banner != nil {
		return r.Parts()
	}
	return []fyne.CanvasObject{r.backdrop, r.background, r.scroll, r.footer}
}

func (r *overlayRenderer) Layout(size fyne.Size) {
	if r.placeBanner(size); r.content == nil || r.banner != nil {
		return
	}
	edge, pad := theme.Scaled(24), theme.Scaled(28)
	if size.Width < theme.Scaled(560) {
		edge, pad = theme.Scaled(8), theme.Scaled(16)
	}
	w := min(size.Width-2*edge, theme.Scaled(r.width))
	// The first pass gives the contents their width, and the second their height.
	r.content.Resize(fyne.NewSize(w-2*pad, size.Height))
	r.footer.Resize(fyne.NewSize(w-2*pad, size.Height))
	footer := r.footer.MinSize().Height
	if footer > 0 {
		footer += theme.Scaled(12)
	}
	h := min(r.content.MinSize().Height+footer+2*pad, size.Height-2*edge)
	x, y := (size.Width-w)/2, (size.Height-h)/2
	r.backdrop.Resize(size)
	r.background.FillColor, r.background.StrokeColor, r.background.StrokeWidth = theme.Color(theme.Background), theme.Color(theme.SeparatorColor), 1
	r.background.CornerRadius = theme.Scaled(theme.CornerRadius)
	render.Place(r.background, x, y, w, h)
	render.Place(r.scroll, x+pad, y+pad, w-2*pad, h-2*pad-footer)
	render.Place(r.footer, x+pad, y+h-pad-footer+theme.Scaled(12), w-2*pad, max(footer-theme.Scaled(12), 0))
}

func (r *overlayRenderer) Refresh() {
	r.Layout(r.Size())
	for _, o := range r.Objects() {
		o.Refresh()
	}
	render.Repaint(r.overlay) // the canvas does not know the new objects yet
}

// inputBlockingBackdrop absorbs all pointer input, so that nothing below can be pressed by accident.
type inputBlockingBackdrop struct {
	fynewidget.BaseWidget
	background *canvas.Rectangle
}

func newInputBlockingBackdrop() *inputBlockingBackdrop {
	v := &inputBlockingBackdrop{background: canvas.NewRectangle(theme.Color(theme.DialogBackdrop))}
	v.ExtendBaseWidget(v)
	return v
}

// Tapped implements fyne.Tappable. A tap outside the panel does nothing.
func (*inputBlockingBackdrop) Tapped(*fyne.PointEvent) {}

func (*inputBlockingBackdrop) Scrolled(*fyne.ScrollEvent) {}

func (*inputBlockingBackdrop) Dragged(*fyne.DragEvent) {}

func (*inputBlockingBackdrop) DragEnd() {}

func (v *inputBlockingBackdrop) CreateRenderer() fyne.WidgetRenderer {
	return &backdropRenderer{v.background, fynewidget.NewSimpleRenderer(v.background)}
}

type backdropRenderer struct {
	background *canvas.Rectangle
	fyne.WidgetRenderer
}

func (r *backdropRenderer) Refresh() {
	r.background.FillColor = theme.Color(theme.DialogBackdrop)
	r.WidgetRenderer.Refresh()
}

// AcceptsDrag keeps a covered text field from declining the drags of everything over it.
func (*inputBlockingBackdrop) AcceptsDrag(fyne.Delta) bool { return true }
