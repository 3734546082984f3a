package voteview

import (
	"time"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/sitting/ballotsheet"
)

func newTimeLeftChip() *widget.Chip {
	return widget.NewChip("", widget.ChipNeutral).WithIcon(icons.Clock)
}

// followTimeLeft makes a chip count down until the next update. It does nothing if closesAt is zero.
func followTimeLeft(chip *widget.Chip, closesAt time.Time) *widget.Chip {
	if !closesAt.IsZero() {
		clock.Follow(chip, closesAt, func(now time.Time) {
			left := i18n.FormatDuration(closesAt.Sub(now))
			chip.Set(i18n.T("vote.left", left), widget.ChipNeutral)
		})
	}
	return chip
}

// overlay shows a ballot in one of two layers: as a page over the whole window at layer.Ballot, or as a banner among
// the screen's messages. The widget itself holds only the banner. When idle it is empty but never hidden. Fyne forgets
// a hidden object's canvas within a minute, and the window would then not repaint when a vote starts.
type overlay struct {
	fynewidget.BaseWidget
	cover     *cover
	content   fyne.CanvasObject // of the banner
	banner    *widget.Floating  // nil unless the ballot is minimised
	screen    fyne.CanvasObject // below the overlay; may be nil
	onChanged func()            // may be nil
	status    string            // what a screen reader announces; never the voter's choice
}

func newOverlay(c fyne.Canvas, onBack func()) *overlay {
	l := &overlay{}
	l.cover = &cover{owner: l, canvas: c, onBack: onBack, sheet: ballotsheet.New()}
	l.cover.ExtendBaseWidget(l.cover)
	l.ExtendBaseWidget(l)
	return l
}

// showPage covers the window with a page.
func (l *overlay) showPage(p ballotsheet.Page) {
	l.setBanner(nil)
	l.cover.show(p)
}

// showBanner uncovers the window, and shows content in a banner; nil shows nothing.
func (l *overlay) showBanner(content fyne.CanvasObject) {
	l.cover.Hide()
	l.setBanner(content)
}

func (l *overlay) setBanner(content fyne.CanvasObject) {
	if content == nil && l.banner == nil {
		return // avoid a needless repaint
	}

	l.content = content
	l.banner = nil
	if content != nil {
		l.banner = widget.NewFloating(content)
	}

	l.Refresh()
	render.CallIfSet(l.onChanged)
}

// Parts returns the objects that hold controls.
func (l *overlay) Parts() []fyne.CanvasObject {
	if l.banner == nil {
		return nil
	}
	return []fyne.CanvasObject{l.banner}
}

func (l *overlay) placeBanner(size fyne.Size) {
	if l.banner != nil && size.Width > 0 {
		b := widget.NoticeArea(l.screen, size, func(w float32) float32 { return widget.HeightFor(l.content, w) })
		render.Place(l.banner, b.X, b.Y, b.Width, b.Height)
	}
}

// Describe implements a11y.Describer.
func (l *overlay) Describe() a11y.Description {
	if l.banner == nil {
		return a11y.Description{}
	}
	return a11y.Description{Status: l.status}
}

func (l *overlay) CreateRenderer() fyne.WidgetRenderer { return &overlayRenderer{l} }

type overlayRenderer struct{ *overlay }

func (r *overlayRenderer) Destroy()                     {}
func (r *overlayRenderer) MinSize() fyne.Size           { return fyne.NewSize(0, 0) }
func (r *overlayRenderer) Objects() []fyne.CanvasObject { return r.Parts() }
func (r *overlayRenderer) Layout(size fyne.Size)        { r.placeBanner(size) }

func (r *overlayRenderer) Refresh() {
	r.Layout(r.Size())
	for _, o := range r.Objects() {
		o.Refresh()
	}
	render.Repaint(r.overlay) // the canvas does not know the new objects yet
}

// cover is the layer that holds the page of a ballot. It focuses no control, so keys that were meant for the covered
// screen cannot vote.
type cover struct {
	fynewidget.BaseWidget
	owner   *overlay
	canvas  fyne.Canvas
	onBack  func()
	sheet   *ballotsheet.Sheet
	isShown bool
}

func (c *cover) show(p ballotsheet.Page) {
	if c.isShown {
		c.dropFocusOfButton()
	} else {
		c.isShown = true
		c.fillCanvas()
		layer.Show(c.canvas, layer.Layer{Level: layer.Ballot, Object: c, OnKey: c.onKey})
	}

	c.sheet.SetPage(p)
	c.Refresh()
}

// dropFocusOfButton is called before the page is replaced, because Fyne would go on sending keys to a removed button.
func (c *cover) dropFocusOfButton() {
	_, isButton := c.canvas.Focused().(interface{ IsHovered() bool })
	if isButton && layer.TopObject(c.canvas) == fyne.CanvasObject(c) {
		c.canvas.Unfocus()
	}
}

func (c *cover) fillCanvas() {
	if render.IsMobileDriver() { // the system's bars take the edges
		c.Move(c.canvas.Content().Position())
		c.Resize(c.canvas.Content().Size())
		return
	}
	c.Resize(c.canvas.Size())
}

// Hide removes the layer.
func (c *cover) Hide() {
	if c.isShown {
		c.isShown = false
		layer.Remove(c.canvas, c)
		c.sheet.SetPage(ballotsheet.Page{})
	}
}

func (c *cover) onKey(e *fyne.KeyEvent) {
	if e.Name == fyne.KeyEscape {
		c.onBack()
		return
	}
	c.sheet.ScrollByKey(e.Name)
}

// Describe implements a11y.Describer.
func (c *cover) Describe() a11y.Description {
	return a11y.Description{Role: a11y.RoleDialog, Status: c.owner.status}
}

func (c *cover) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	layout := func(size fyne.Size) {
		background.Resize(size)
		c.sheet.Resize(size)
	}
	refresh := func() { render.StyleRect(background, theme.Background, "", 0, 0) }
	return render.NewRenderer(c, layout, func() fyne.Size { return fyne.Size{} }, refresh, background, c.sheet)
}
