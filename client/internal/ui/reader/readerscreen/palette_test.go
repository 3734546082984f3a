package readerscreen

import (
	"testing"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestToolDoesNotMakeAFingerWriteAfterAPenWasSeen(t *testing.T) {
	s, core := newTestCore(t, screentest.TabletSize)
	layer := newTestInkLayer(t, s, core)
	p := &toolPalette{
		readerCore: core,
		inkService: s.Fake,
		ink:        layer,
		reflow:     newReflowView(core, layer, nil),
		usesPen:    new(bool),
	}

	p.notePen(true)
	p.selectTool(annotations.ToolEraser)
	if layer.FingerWrites() || !p.isToolActive() {
		t.Errorf("finger writes: %t, tool active: %t", layer.FingerWrites(), p.isToolActive())
	}
}
