package pageview

import (
	"image"
	"testing"
)

func bestRender(plan renderPlan) renderedPage {
	return renderedPage{renderPlan: plan, isBestQuality: true, img: &image.RGBA{}}
}

func TestImagesKeepOnlyNeighboursAfterTurn(t *testing.T) {
	m := newPageImages()
	m.setCurrent(bestRender(renderPlan{page: 2}))
	for _, page := range []int{1, 3} {
		m.addPrefetched(bestRender(renderPlan{page: page}))
		m.setPreview(page, &image.RGBA{})
	}

	m.beginTurn(2)
	m.turnTo(3)
	m.endTurn()

	if !m.hasRenderOf(3) || m.preview(3) == nil || m.cachedRender(2).img == nil {
		t.Error("the new page or the previous one was dropped")
	}
	if m.cachedRender(1).img != nil || m.preview(1) != nil {
		t.Error("a distant page was kept")
	}
}

func TestImagesPassBetweenViewsDuringTurn(t *testing.T) {
	main := newPageImages()
	main.setCurrent(renderedPage{renderPlan: renderPlan{page: 1}, img: &image.RGBA{}})
	adjacent := newPageImages()
	adjacent.setCurrent(bestRender(renderPlan{page: 2}))

	main.beginTurn(1)
	main.saveForReuse(&adjacent, 2)
	main.saveForReuse(&main, 1)
	main.turnTo(2)
	adjacent.copyPage(&main, 1)
	main.endTurn()

	if !main.hasRenderOf(2) || !adjacent.hasRenderOf(1) {
		t.Errorf("the views have the pages %d and %d, want 2 and 1", main.current().page, adjacent.current().page)
	}
	if main.cachedRender(1).img != nil {
		t.Error("a low-quality image was kept after the turn")
	}
}
