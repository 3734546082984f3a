package widget

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// TooltipDelay is how long the mouse must rest before a tooltip appears.
const TooltipDelay = 500 * time.Millisecond

// tooltip is the state of the program's one tooltip. Only the main goroutine uses it.
var tooltip struct {
	layer *fyne.Container
	timer *time.Timer // nil unless a tooltip is shown or awaited
}

// NewTooltipLayer returns the layer on which tooltips appear from now on. Put it over the whole window. It is not an
// overlay of the canvas, because that would take the pointer's events.
func NewTooltipLayer() fyne.CanvasObject {
	HideTooltip()
	tooltip.layer = container.NewWithoutLayout()
	return tooltip.layer
}

// ShowTooltip shows text below a position of the canvas after TooltipDelay, unless HideTooltip is called first. It
// does nothing without a mouse.
func ShowTooltip(text string, at fyne.Position) {
	HideTooltip()
	if text == "" || tooltip.layer == nil || IsTouchInput() || !theme.HasMouseDensity() {
		return
	}

	var timer *time.Timer
	timer = time.AfterFunc(TooltipDelay, func() {
		mainthread.Do(func() {
			if tooltip.timer == timer {
				placeTooltip(text, at)
			}
		})
	})

	tooltip.timer = timer
}

func placeTooltip(text string, at fyne.Position) {
	const maxWidth, padX, padY, pointerHeight = 520, 10, 6, 22
	box := tooltip.layer

	driver := fyne.CurrentApp().Driver()
	if c := driver.CanvasForObject(box); c != nil && layer.Top(c) > layer.Message {
		return // it would be below the dialog
	}

	words := NewText(text, Style{Size: theme.SecondaryTextSize, Color: theme.TextOnNavigation})
	panel := NewBar(WithPadding(padX, padY, words)).WithColors(theme.NavigationBackground, "")
	window := box.Size()
	w := min(words.NaturalWidth()+theme.Scaled(2*padX)+1, theme.Scaled(maxWidth), window.Width)
	h := panel.HeightFor(w)

	at = at.Subtract(driver.AbsolutePositionForObject(box))
	if at.Y+pointerHeight+h <= window.Height {
		at.Y += pointerHeight
	} else {
		at.Y -= h + padY
	}

	render.Place(panel, max(min(at.X, window.Width-w), 0), max(at.Y, 0), w, h)
	box.Objects = []fyne.CanvasObject{panel}
	render.Repaint(box)
}

// HideTooltip removes or cancels the tooltip.
func HideTooltip() {
	if tooltip.timer == nil {
		return
	}

	tooltip.timer.Stop()
	tooltip.timer = nil
	if len(tooltip.layer.Objects) > 0 {
		tooltip.layer.Objects = nil
		render.Repaint(tooltip.layer)
	}
}
