package pageview

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// buildObjects creates the view's canvas objects.
func (v *PageView) buildObjects() {
	p := &v.parts
	p.background, p.preview, p.sharp = render.NewRect(), &canvas.Image{}, &canvas.Image{}
	p.preview.ScaleMode = previewScaleMode()
	p.loadingText = widget.NewText(i18n.T("reader.loading"), widget.StyleSecondary.Centered().Colored(theme.OnPage))
	retry := widget.NewButton(i18n.T("common.retry"), widget.Outlined, v.Retry).WithIcon(icons.RefreshCw)
	p.failure = container.NewStack(widget.NewPanel(widget.EmptyState(icons.CloudOff, i18n.T("reader.failed"), i18n.T("reader.failed_help"), retry)))
	p.highlights = container.NewWithoutLayout()
	p.subviews = newSubviewLayer()
	p.selection, p.links = container.NewWithoutLayout(), container.NewWithoutLayout()
	p.holder = container.NewWithoutLayout(p.subviews, p.background, p.loadingText, p.preview, p.sharp, p.links, p.highlights, p.selection)
	if v.overlay != nil {
		p.holder.Add(v.overlay.Object())
	}
	p.holder.Add(p.failure)
	p.clip = container.NewClip(p.holder)
	p.built = true
}

// previewScaleMode returns a scale mode in which the GPU stretches the preview. Not all Fyne drivers support the
// smooth variant.
func previewScaleMode() canvas.ImageScale {
	if d := fyne.CurrentDevice(); d.IsMobile() || d.IsBrowser() {
		return canvas.ImageScalePixels
	}
	return canvas.ImageScaleFastest
}
