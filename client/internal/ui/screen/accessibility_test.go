package screen

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/theme"
)

// leftHandOptions returns options with left-handed mode enabled.
func leftHandOptions() Options {
	o := viOptions(1)
	o.Preferences.LeftHand = true
	return o
}

// The sidebar and page buttons switch sides without a restart, and the preference is saved.
func TestLeftHand(t *testing.T) {
	var kept Preferences
	s := newHarness(t, signedInFake(), Options{Preferences: viOptions(1).Preferences, SavePreferences: func(p Preferences) { kept = p }}, tablet)
	main, side := canvas.NewRectangle(nil), canvas.NewRectangle(nil)
	pair := withSidebar(main, side, 300)
	row := handedRow(main, side)
	place := func() (columns, turns float32) {
		pair.Resize(fyne.NewSize(1000, 500))
		pair.Refresh()
		columns = side.Position().X - main.Position().X
		row = handedRow(main, side)
		row.Resize(fyne.NewSize(1000, 48))
		return columns, main.Position().X - side.Position().X
	}
	if c, turn := place(); c <= 0 || turn <= 0 {
		t.Fatalf("right hand: column %v, buttons %v", c, turn)
	}
	p := s.prefs
	p.LeftHand, p.Still = true, true
	s.setPreferences(p)
	if c, turn := place(); c >= 0 || turn >= 0 {
		t.Errorf("left hand: column %v, buttons %v", c, turn)
	}
	if !theme.ReduceMotion() || !kept.LeftHand || !kept.Still {
		t.Errorf("still %t, kept %+v", theme.ReduceMotion(), kept)
	}
	p.LeftHand = false
	s.setPreferences(p)
	if c, turn := place(); c <= 0 || turn <= 0 {
		t.Errorf("right hand again: column %v, buttons %v", c, turn)
	}
}
