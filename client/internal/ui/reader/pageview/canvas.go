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

// pageCanvas draws one page with canvas objects. From bottom to top they are: writing space, page background, loading text,
// stretched preview, sharp image and error panel.
type pageCanvas struct {
	writingSpace        *fyne.Container
	background          *canvas.Rectangle
	border              [4]*canvas.Rectangle
	loadingText         *widget.Text
	preview             *canvas.Image
	fullResolutionImage *canvas.Image
	errorPanel          *fyne.Container
	clip                *container.Clip // contains everything; nil until build is called
}

// pageFrame describes what a pageCanvas must show.
type pageFrame struct {
	page      int
	hasPage   bool // there is a page, and the view has a size
	hasFailed bool // the error panel is shown
	colorMode ColorMode

	plan       renderPlan
	visible    image.Rectangle // in pixels of the page
	x, y, w, h float32         // the page in the view, on whole pixels
	scale      float32         // pixels per canvas unit
	viewSize   fyne.Size

	noteMarginRatio, blankPages float32 // see WritingSpace
}

// newPageFrame returns a frame that has only its page number and geometric fields set.
func newPageFrame(g pageGeometry, page int, scale float32) pageFrame {
	x, y := g.pageOrigin(scale)
	plan := g.newRenderPlan(page, scale)

	return pageFrame{
		page:            page,
		plan:            plan,
		visible:         g.visiblePixels(scale),
		x:               x,
		y:               y,
		w:               float32(plan.pageWidth) / scale,
		h:               float32(plan.pageHeight) / scale,
		scale:           scale,
		viewSize:        g.viewSize(),
		noteMarginRatio: g.noteMarginRatio,
		blankPages:      g.blankPages,
	}
}

// showsPaper reports whether the page is drawn, even if it is still blank.
func (f *pageFrame) showsPaper() bool { return f.hasPage && !f.hasFailed }

// build creates the canvas objects and returns their root. It puts the layer below under the page, and the layers above
// between the page and the error panel.
func (c *pageCanvas) build(below fyne.CanvasObject, above []fyne.CanvasObject, onRetry func()) fyne.CanvasObject {
	c.background = render.NewRect()
	c.preview = &canvas.Image{}
	c.fullResolutionImage = &canvas.Image{}
	c.preview.ScaleMode = render.FastScaleMode()
	c.loadingText = widget.NewText(i18n.T("reader.loading"), widget.StyleSecondary.Centered().Colored(theme.TextOnPage))
	retry := widget.NewButton(i18n.T("common.retry"), widget.ButtonTinted, onRetry).WithIcon(icons.RefreshCw)

	c.errorPanel = container.NewStack(widget.NewPanel(widget.EmptyState(
		icons.CloudOff,
		i18n.T("reader.failed"),
		i18n.T("reader.failed_help"),
		retry,
	)))

	c.writingSpace = container.NewWithoutLayout()
	c.border = [4]*canvas.Rectangle{render.NewRect(), render.NewRect(), render.NewRect(), render.NewRect()}

	all := container.NewWithoutLayout(
		below, c.writingSpace, c.background, c.border[0], c.border[1], c.border[2], c.border[3],
		c.loadingText, c.preview, c.fullResolutionImage,
	)
	for _, layer := range above {
		all.Add(layer)
	}

	all.Add(c.errorPanel)
	c.clip = container.NewClip(all)
	return c.clip
}

func (c *pageCanvas) isBuilt() bool { return c.clip != nil }

// rootObject returns the result of build.
func (c *pageCanvas) rootObject() fyne.CanvasObject { return c.clip }

func (c *pageCanvas) setCanvasSize(size fyne.Size) {
	render.Fill(c.clip, size)
}

func (c *pageCanvas) hideCanvas()          { c.clip.Hide() }
func (c *pageCanvas) showCanvas()          { c.clip.Hidden = false }
func (c *pageCanvas) isCanvasHidden() bool { return c.clip.Hidden }

func (c *pageCanvas) isPreviewHidden() bool { return c.isBuilt() && c.preview.Hidden }
func (c *pageCanvas) showsSharpImage() bool { return !c.fullResolutionImage.Hidden }

// Repaint repaints the view so that changes to the overlay become visible. Refreshing a new overlay object is not
// enough, because Fyne cannot find the window of an object that it has not painted yet.
func (c *pageCanvas) Repaint() {
	if c.isBuilt() {
		render.Repaint(c.background)
	}
}

// placePaper places the page with the best of its images.
func (c *pageCanvas) placePaper(f *pageFrame, images *pageImages) {
	current := images.current()
	fits := f.hasPage && current.matches(f.plan)
	c.placeFullResolutionImage(f, current, fits)

	var preview image.Image
	if isSharp := fits && current.covers(f.plan, f.visible); f.hasPage && !isSharp {
		preview = images.previewPicture(f.page)
	}

	c.placePreview(f, preview)
	c.placeBackground(f, images.wholePagePicture())
	c.placeWritingSpace(f)
}

func (c *pageCanvas) placeFullResolutionImage(f *pageFrame, current renderedPage, fits bool) {
	img := c.fullResolutionImage
	img.Hidden = !fits
	if !fits {
		img.Image = nil
		return
	}

	r := current.region
	at := fyne.NewPos(f.x+float32(r.Min.X)/f.scale, f.y+float32(r.Min.Y)/f.scale)
	size := fyne.NewSize(float32(r.Dx())/f.scale, float32(r.Dy())/f.scale)
	showPicture(img, current.picture(), at, size)
}

// placePreview shows a temporary image stretched over the page, or none if picture is nil.
func (c *pageCanvas) placePreview(f *pageFrame, picture image.Image) {
	img := c.preview
	img.Hidden = picture == nil
	if picture == nil {
		img.Image = nil
		return
	}

	showPicture(img, picture, fyne.NewPos(f.x, f.y), fyne.NewSize(f.w, f.h))
}

func showPicture(img *canvas.Image, picture image.Image, at fyne.Position, size fyne.Size) {
	fresh := img.Image != picture
	img.Image = picture
	img.Move(at)
	img.Resize(size)

	if fresh {
		img.Refresh()
	}
}

// placeBackground places the blank page and its border. Call it after the images are placed. Under a bitmap of the whole
// page it draws only four lines, because a rectangle would double the GPU's work in each frame, even without a fill.
func (c *pageCanvas) placeBackground(f *pageFrame, whole image.Image) {
	shown := f.showsPaper()
	isCovered := whole != nil && (c.fullResolutionImage.Image == whole || c.preview.Image == whole)

	// Make the background transparent instead of hiding it. The view requests repaints through the background object,
	// and Fyne forgets which canvas a hidden object belongs to.
	render.StyleRect(c.background, "", "", 0, 0)
	if shown && !isCovered {
		render.StyleRect(c.background, theme.PageBackground, theme.SeparatorColor, 1, 0)
		c.updateBackgroundColor(f.colorMode)
	}

	render.Place(c.background, f.x-1, f.y-1, f.w+2, f.h+2)
	edges := [4][4]float32{
		{f.x - 1, f.y - 1, f.w + 2, 1},
		{f.x - 1, f.y + f.h, f.w + 2, 1},
		{f.x - 1, f.y, 1, f.h},
		{f.x + f.w, f.y, 1, f.h},
	}

	for i, at := range edges {
		c.border[i].Hidden = !shown || !isCovered
		if !c.border[i].Hidden {
			render.StyleRect(c.border[i], theme.SeparatorColor, "", 0, 0)
			render.Place(c.border[i], at[0], at[1], at[2], at[3])
		}
	}
}

// updateBackgroundColor colours the blank page for a colour mode.
func (c *pageCanvas) updateBackgroundColor(mode ColorMode) {
	ink := theme.TextOnPage
	switch mode {
	case ColorModeSepia:
		c.background.FillColor = sepiaBackground
	case ColorModeNight:
		c.background.FillColor = nightBackground
		ink = theme.PageBackground
	}

	c.loadingText.SetStyle(widget.StyleSecondary.Centered().Colored(ink))
}

// placeLoadingOrErrorMessage shows the loading text or the error panel. Call it after placePaper.
func (c *pageCanvas) placeLoadingOrErrorMessage(f *pageFrame) {
	view := f.viewSize
	c.loadingText.Hidden = !f.showsPaper() || !c.preview.Hidden || !c.fullResolutionImage.Hidden
	if !c.loadingText.Hidden {
		c.loadingText.SetText(i18n.T("reader.loading"))
		ww := min(f.w, view.Width)
		wh := c.loadingText.HeightFor(ww)
		render.Place(c.loadingText, max(f.x, 0), max(f.y, 0)+(min(f.h, view.Height)-wh)/2, ww, wh)
	}

	c.errorPanel.Hidden = !f.hasFailed
	if !c.errorPanel.Hidden {
		fw := min(view.Width-24, theme.Scaled(560))
		fh := widget.HeightFor(c.errorPanel.Objects[0], fw)
		render.Place(c.errorPanel, (view.Width-fw)/2, max((view.Height-fh)/2, 0), fw, fh)
	}
}
