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

func (v *PageView) buildObjects() {
	p := &v.objects
	p.background, p.preview, p.fullResolutionImage = render.NewRect(), &canvas.Image{}, &canvas.Image{}
	p.preview.ScaleMode = previewScaleMode()
	p.loadingText = widget.NewText(i18n.T("reader.loading"), widget.StyleSecondary.Centered().Colored(theme.TextOnPage))
	retry := widget.NewButton(i18n.T("common.retry"), widget.ButtonOutlined, v.Retry).WithIcon(icons.RefreshCw)
	p.errorPanel = container.NewStack(widget.NewPanel(widget.EmptyState(icons.CloudOff, i18n.T("reader.failed"), i18n.T("reader.failed_help"), retry)))
	p.highlights = container.NewWithoutLayout()
	p.adjacentViews = newAdjacentViewLayer()
	p.selection, p.links = container.NewWithoutLayout(), container.NewWithoutLayout()
	p.container = container.NewWithoutLayout(p.adjacentViews, p.background, p.loadingText, p.preview, p.fullResolutionImage, p.links, p.highlights, p.selection)
	if v.overlay != nil {
		p.container.Add(v.overlay.Object())
	}
	p.container.Add(p.errorPanel)
	p.clip = container.NewClip(p.container)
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
