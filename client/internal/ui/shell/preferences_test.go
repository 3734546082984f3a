package shell_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
)

// The sidebar and page buttons switch sides without a restart, and the preference is saved.
func TestLeftHandedModeMirrorsLayout(t *testing.T) {
	var saved shell.Preferences
	s := screentest.New(
		t,
		screentest.SignedInFake(),
		shell.Options{Preferences: screentest.VietnameseOptions(1).Preferences, SavePreferences: func(p shell.Preferences) { saved = p }},
		screentest.TabletSize,
	)

	main := canvas.NewRectangle(nil)
	side := canvas.NewRectangle(nil)
	pair := pane.WithSidebar(main, side, 300)
	row := pane.ToolbarRowForDominantHand(main, side)

	place := func() (columns, turns float32) {
		pair.Resize(fyne.NewSize(1000, 500))
		pair.Refresh()
		columns = side.Position().X - main.Position().X
		row = pane.ToolbarRowForDominantHand(main, side)
		row.Resize(fyne.NewSize(1000, 48))
		return columns, main.Position().X - side.Position().X
	}
	if c, turn := place(); c <= 0 || turn <= 0 {
		t.Fatalf("right hand: column %v, buttons %v", c, turn)
	}

	p := s.Preferences()
	p.LeftHand, p.Still = true, true
	s.SetPreferences(p)
	if c, turn := place(); c >= 0 || turn >= 0 {
		t.Errorf("left hand: column %v, buttons %v", c, turn)
	}
	if !theme.ReduceMotion() || !saved.LeftHand || !saved.Still {
		t.Errorf("reduce motion = %t, saved preferences %+v", theme.ReduceMotion(), saved)
	}

	p.LeftHand = false
	s.SetPreferences(p)
	if c, turn := place(); c <= 0 || turn <= 0 {
		t.Errorf("right hand again: column %v, buttons %v", c, turn)
	}
}

func TestPreferencesAreAppliedAndSaved(t *testing.T) {
	var saved []shell.Preferences
	o := screentest.VietnameseOptions(1)
	o.SavePreferences = func(p shell.Preferences) { saved = append(saved, p) }
	s := screentest.New(t, screentest.SignedInFake(), o, screentest.TabletSize)
	s.OpenSettings()
	s.SetPreferences(shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 1.5})
	if !s.ShowsText("Text size") || theme.Scale() != 1.5 || len(saved) != 1 || saved[0].Language != i18n.English {
		t.Errorf("scale %v, saved preferences %v", theme.Scale(), saved)
	}
}
