package readerscreen

import (
	"slices"
	"testing"

	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestViewportIsSentOncePerPresentedPage(t *testing.T) {
	s, core := newTestCore(t, screentest.TabletSize)
	sent := 0
	sender := &viewportSender{
		readerCore:    core,
		readerService: s.Fake,
		ink:           newTestInkLayer(t, s, core),
		reflow:        newReflowView(core, nil, nil),
		onSent:        func() { sent++ },
	}

	var counts []int
	for _, v := range []reader.View{screentest.ViewFollowingPresenter(), presenterView(), presenterView()} {
		s.Fake.ReaderView = v
		core.position.load()
		sender.sendIfMoved()
		counts = append(counts, sent)
	}

	if !slices.Equal(counts, []int{0, 1, 1}) {
		t.Errorf("viewports sent so far: %v", counts)
	}
}
