package pageview

import "testing"

func TestSchedulerRequestsOnlyWhatIsMissing(t *testing.T) {
	pages := newTestArrangement(OnePage, 2)
	images := newPageImages()
	s := newRenderScheduler(pages, newTestViewport(pages), &images, func() float32 { return 1 })

	first := s.newRequest(1)
	if !s.needsRender() || first.hasCurrentImage || len(first.prefetch) != 2 {
		t.Fatalf("without images: %+v", first)
	}

	images.setCurrent(bestRender(first.current))
	images.addPrefetched(bestRender(first.prefetch[0]))
	second := s.newRequest(1)
	if s.needsRender() || !second.hasCurrentImage || len(second.prefetch) != 1 || second.prefetch[0].page != 1 {
		t.Errorf("with the pages 2 and 3: %+v", second)
	}

	pages.setLayout(Continuous)
	if got := s.newRequest(1).prefetch; len(got) != 0 {
		t.Errorf("prefetched %v, which adjacent views render", got)
	}
}
