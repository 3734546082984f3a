package readerscreen

import (
	"testing"

	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestPlaceholderIsShownOnlyWithoutAPage(t *testing.T) {
	s, core := newTestCore(t, screentest.TabletSize)
	p := &pagePlaceholder{readerCore: core, scroll: pane.NewScroll()}
	if p.build() != nil {
		t.Error("a loaded document is replaced")
	}

	s.Fake.ReaderView.IsErased = true
	core.position.load()
	if p.build() == nil {
		t.Error("an erased document is shown")
	}
}
