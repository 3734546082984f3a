package readerscreen

import (
	"testing"

	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/ink"
)

func TestRequestedAreaIsTakenOnce(t *testing.T) {
	_, core := newTestCore(t, screentest.TabletSize)
	reflow := newReflowView(core, nil, nil)
	reflow.Enabled = true
	n := &areaNavigator{readerCore: core, reflow: reflow}
	want := ink.Box{MaxX: 10, MaxY: 20}

	n.ShowArea(core.position.current().Position, want)
	if got, ok := n.takeRequest(); !ok || got != want || reflow.isEnabled() {
		t.Errorf("got %v, %t; reflowed text shown: %t", got, ok, reflow.isEnabled())
	}
	if _, ok := n.takeRequest(); ok {
		t.Error("the request is returned twice")
	}
}
