package voteview

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/widget"
)

// An unused overlay must be emptied, not hidden. Fyne forgets which canvas a hidden object belongs to, and would then
// not repaint the window when a vote starts. An empty overlay is not repainted.
func TestEmptyOverlayIsNotHidden(t *testing.T) {
	d := &fakeBallotActions{}
	test.NewTempApp(t)
	c := test.NewTempWindow(t, widget.Column(0)).Canvas()
	b := NewBallot(c, d, d)

	empty := func(when string) {
		t.Helper()
		b.Refresh()
		if !b.Object().Visible() {
			t.Errorf("%s, the window forgets the layer", when)
		}
		if n := len(test.WidgetRenderer(b.overlay).Objects()) + len(c.Overlays().List()); n != 0 {
			t.Errorf("%s, %d things are in the way", when, n)
		}
	}

	empty("before the first vote")
	d.views = []votes.BallotView{newlyOpenedBallot()}
	b.Refresh()
	if !b.IsModal() || layer.Top(c) != layer.Ballot {
		t.Error("the vote does not show")
	}

	d.views = nil
	empty("after it")
}
