package pageview

import (
	"image"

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
	p.background = render.NewRect()
	p.preview = &canvas.Image{}
	p.fullResolutionImage = &canvas.Image{}
	p.preview.ScaleMode = previewScaleMode()
	p.loadingText = widget.NewText(i18n.T("reader.loading"), widget.StyleSecondary.Centered().Colored(theme.TextOnPage))
	retry := widget.NewButton(i18n.T("common.retry"), widget.ButtonTinted, v.Retry).WithIcon(icons.RefreshCw)

	p.errorPanel = container.NewStack(widget.NewPanel(widget.EmptyState(
		icons.CloudOff,
		i18n.T("reader.failed"),
		i18n.T("reader.failed_help"),
		retry,
	)))

	p.highlights = container.NewWithoutLayout()
	p.writingSpace = container.NewWithoutLayout()
	p.adjacentViews = newAdjacentViewLayer()
	p.selection = container.NewWithoutLayout()
	p.links = container.NewWithoutLayout()
	p.border = [4]*canvas.Rectangle{render.NewRect(), render.NewRect(), render.NewRect(), render.NewRect()}

	p.container = container.NewWithoutLayout(
		p.adjacentViews, p.writingSpace, p.background, p.border[0], p.border[1], p.border[2], p.border[3],
		p.loadingText, p.preview, p.fullResolutionImage, p.links, p.highlights, p.selection,
	)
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

// placeBackground places the blank page and its border. Call it after the images are placed. Under a bitmap of the whole
// page it draws only four lines, because a rectangle would double the GPU's work in each frame, even without a fill.
func (v *PageView) placeBackground(shown bool, x, y, w, h float32) {
	p := &v.objects
	whole := v.wholePageRender.picture()
	isCovered := whole != nil && (p.fullResolutionImage.Image == whole || p.preview.Image == whole)

	// Make the background transparent instead of hiding it. The view requests repaints through the background object,
	// and Fyne forgets which canvas a hidden object belongs to.
	render.StyleRect(p.background, "", "", 0, 0)
	if shown && !isCovered {
		render.StyleRect(p.background, theme.PageBackground, theme.SeparatorColor, 1, 0)
		v.updateBackgroundColor()
	}

	render.Place(p.background, x-1, y-1, w+2, h+2)
	for i, at := range [4][4]float32{{x - 1, y - 1, w + 2, 1}, {x - 1, y + h, w + 2, 1}, {x - 1, y, 1, h}, {x + w, y, 1, h}} {
		p.border[i].Hidden = !shown || !isCovered
		if !p.border[i].Hidden {
			render.StyleRect(p.border[i], theme.SeparatorColor, "", 0, 0)
			render.Place(p.border[i], at[0], at[1], at[2], at[3])
		}
	}
}

func (v *PageView) placeFullResolutionImage(fits bool, x, y, scale float32) {
	img := v.objects.fullResolutionImage
	img.Hidden = !fits
	if !fits {
		img.Image = nil
		return
	}

	r := v.fullResolutionRender.region
	at := fyne.NewPos(x+float32(r.Min.X)/scale, y+float32(r.Min.Y)/scale)
	size := fyne.NewSize(float32(r.Dx())/scale, float32(r.Dy())/scale)
	fresh := img.Image != v.fullResolutionRender.picture()
	img.Image = v.fullResolutionRender.picture()
	img.Move(at)
	img.Resize(size)

	if fresh {
		img.Refresh()
	}
}

// previewPicture returns the best image of the whole current page to stretch, or nil.
func (v *PageView) previewPicture() image.Image {
	switch r := v.fullResolutionRender; {
	case v.wholePageRender.bitmap != nil:
		return v.wholePageRender.bitmap
	case v.previewsByPage[v.page] != nil:
		return v.previewsByPage[v.page]
	case r.page == v.page && r.region.Size() == r.size():
		return r.picture()
	}

	return nil
}

// placePreview shows a temporary image stretched over the page.
func (v *PageView) placePreview(wanted bool, x, y, w, h float32) {
	img := v.objects.preview
	var picture image.Image
	if wanted {
		picture = v.previewPicture()
	}

	img.Hidden = picture == nil
	if picture == nil {
		img.Image = nil
		return
	}

	fresh := img.Image != picture
	img.Image = picture
	img.Move(fyne.NewPos(x, y))
	img.Resize(fyne.NewSize(w, h))

	if fresh {
		img.Refresh()
	}
}
