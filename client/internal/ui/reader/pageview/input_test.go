package pageview

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/render"
)

// If the UI thread was blocked, a second tap that is delivered late still makes a double tap. If no second tap comes,
// the single tap fires shortly afterwards.
func TestDoubleTapIsDetectedAfterUIThreadWasBlocked(t *testing.T) {
	for _, second := range []bool{true, false} {
		d := newViewFixture(t, newStripedSource(800, 600), fyne.NewSize(400, 300))
		in := &d.pageInput
		tapped := 0
		d.OnTapped = func() { tapped++ }
		touch := func(phase pointer.EventPhase, at time.Duration) {
			in.handleEvents([]pointer.Event{{ID: 1, Kind: pointer.KindFinger, Phase: phase, X: 200, Y: 150, Time: at}})
		}
		from := in.now()
		touch(pointer.Down, from)
		touch(pointer.Up, from+40*time.Millisecond)
		in.timer.Stop()
		in.startTime = in.startTime.Add(-time.Second) // a one-second stall
		in.checkTimedGestures()
		if tapped != 0 {
			t.Fatal("taken for a single tap before what came meanwhile was heard")
		}

		if second {
			touch(pointer.Down, from+80*time.Millisecond)
			touch(pointer.Up, from+120*time.Millisecond)
			if tapped != 0 || d.viewport.fitMode != FitFree {
				t.Errorf("%d taps, fit %v", tapped, d.viewport.fitMode)
			}
			continue
		}

		d.runUntil("the single tap is told", func() bool { return tapped == 1 })
	}
}

// A tap gives the keyboard focus to the page view. On tablets it must not, because the focus would open the on-screen
// keyboard.
func TestTapOnPageDoesNotOpenKeyboard(t *testing.T) {
	d := newViewFixture(t, &gradientSource{pages: 3, w: 600, h: 800}, fyne.NewSize(800, 800))
	d.pageInput.handleGesture(pointer.Gesture{Kind: pointer.Tap, X: 400, Y: 400})
	if focused := d.window.Canvas().Focused() != nil; focused == render.IsMobileDriver() {
		t.Errorf("on a tablet %t, the keyboard %t", render.IsMobileDriver(), focused)
	}
}

// A tap clears the selection and does nothing else. Only the next tap reaches the owner.
func TestInputOffersGesturesToSelectionFirst(t *testing.T) {
	pages := newTestArrangement(OnePage, 1)
	navigator := newTestNavigator(pages)
	selection := newTextSelection(navigator.viewport, func() {}, func() {})
	selection.SetWords(1, []PageWord{{Rect: PageRect{X: 100, Y: 100, W: 80, H: 20}}})

	in := newPageInput(inputTargets{
		pages:     pages,
		viewport:  navigator.viewport,
		selection: &selection,
		navigator: navigator,
		focus:     func() {},
	})
	taps := 0
	in.OnTapped = func() { taps++ }

	in.handleGesture(pointer.Gesture{Kind: pointer.LongPress, X: 110, Y: 110})
	if !selection.active() {
		t.Fatal("a long press on a word selects nothing")
	}

	for want := range 2 {
		in.handleGesture(pointer.Gesture{Kind: pointer.Tap, X: 300, Y: 300})
		if selection.active() || taps != want {
			t.Errorf("selected %t, %d taps, want no selection and %d", selection.active(), taps, want)
		}
	}
}
