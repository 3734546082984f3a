package shell_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
)

// openSettings returns the settings page, and the preferences that it has saved last.
func openSettings(r *apptest.Room) (*apptest.Window, *shell.Preferences) {
	saved := &shell.Preferences{}
	w := r.Open(apptest.Member, func(s *apptest.Setup) {
		s.SavePreferences = func(p shell.Preferences) { *saved = p }
	})
	w.Go(route.Settings{})

	return w, saved
}

// The sidebar and page buttons switch sides without a restart, and the preference is saved.
func TestLeftHandedModeMirrorsLayout(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, saved := openSettings(r)
		main := canvas.NewRectangle(nil)
		side := canvas.NewRectangle(nil)
		pair := pane.WithSidebar(main, side, 300)

		place := func() (columns, turns float32) {
			pair.Resize(fyne.NewSize(1000, 500))
			pair.Refresh()
			columns = side.Position().X - main.Position().X
			pane.ToolbarRowForDominantHand(main, side).Resize(fyne.NewSize(1000, 48))
			return columns, main.Position().X - side.Position().X
		}
		if c, turn := place(); c <= 0 || turn <= 0 {
			r.T.Fatalf("right hand: column %v, buttons %v", c, turn)
		}

		w.Tap(i18n.T("settings.left_hand"))
		w.Tap(i18n.T("settings.motion_off"))
		if c, turn := place(); c >= 0 || turn >= 0 {
			r.T.Errorf("left hand: column %v, buttons %v", c, turn)
		}
		if !theme.ReduceMotion() || !saved.LeftHand || !saved.Still {
			r.T.Errorf("reduce motion = %t, saved preferences %+v", theme.ReduceMotion(), saved)
		}

		w.Tap(i18n.T("settings.right_hand"))
		if c, turn := place(); c <= 0 || turn <= 0 {
			r.T.Errorf("right hand again: column %v, buttons %v", c, turn)
		}
	})
}

func TestPreferencesAreAppliedAndSaved(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w, saved := openSettings(r)
		w.Tap("150%")
		w.Tap(i18n.T("common.dark"))
		w.Tap(i18n.T("language.switch"))

		w.ExpectText("Text size")
		if want := (shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 1.5}); *saved != want || theme.Scale() != 1.5 {
			r.T.Errorf("scale %v, saved preferences %+v", theme.Scale(), saved)
		}
	})
}

func TestOneChangeIsSavedOnce(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		saves := 0
		w := r.Open(apptest.Member, func(s *apptest.Setup) {
			s.SavePreferences = func(shell.Preferences) { saves++ }
		})
		w.Go(route.Settings{})

		w.Tap("150%")
		apptest.ExpectEqual(r, "the number of saves", saves, 1)
	})
}
