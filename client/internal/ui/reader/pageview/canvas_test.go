package pageview

import (
	"image"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/theme"
)

func TestCanvasShowsBestAvailableContent(t *testing.T) {
	theme.Apply(test.NewTempApp(t), theme.Options{Mode: theme.Light})
	var c pageCanvas
	c.build(&fyne.Container{}, nil, func() {})

	images := newPageImages()
	frame := newPageFrame(newTestViewport(newTestArrangement(OnePage, 1)).geometry(), 1, 1)
	frame.hasPage = true

	assertShowsOnly := func(description string, want fyne.CanvasObject) {
		t.Helper()
		c.placePaper(&frame, &images)
		c.placeLoadingOrErrorMessage(&frame)
		for i, o := range []fyne.CanvasObject{c.errorPanel, c.loadingText, c.preview, c.fullResolutionImage} {
			if o.Visible() != (o == want) {
				t.Errorf("%s: object %d has the visibility %t", description, i, o.Visible())
			}
		}
	}

	frame.hasFailed = true
	assertShowsOnly("after a failure", c.errorPanel)

	frame.hasFailed = false
	assertShowsOnly("without images", c.loadingText)

	images.setPreview(1, image.NewRGBA(image.Rect(0, 0, 6, 8)))
	assertShowsOnly("with a preview", c.preview)

	images.setCurrent(bestRender(frame.plan))
	assertShowsOnly("with a rendering", c.fullResolutionImage)
}

func TestLayersAreShownOnlyOnTheirPage(t *testing.T) {
	theme.Apply(test.NewTempApp(t), theme.Options{Mode: theme.Light})
	port := newTestViewport(newTestArrangement(OnePage, 1))
	area := PageRect{X: 100, Y: 100, W: 80, H: 20}

	highlights := newPageHighlights(port, func() {})
	highlights.buildLayer()
	highlights.SetHighlights(1, []Highlight{{Rect: area}})

	links := newPageLinks(port, func() {})
	links.buildLayer()
	links.SetLinks(1, []PageRect{area})

	for _, page := range []int{1, 2} {
		port.turnTo(page, false)
		highlights.place(true)
		links.place(true)

		for name, o := range map[string]fyne.CanvasObject{"highlight": highlights.layer.Objects[0], "link": links.layer.Objects[0]} {
			if o.Visible() != (page == 1) {
				t.Errorf("page %d: the %s has the visibility %t", page, name, o.Visible())
			}
		}
	}
}
