package uitest

import (
	"sync"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/theme"
)

// App returns a Fyne test app with the given theme and no windows from other tests. The app is reused because Fyne
// reloads its fonts for each new app and theme, which takes longer than most tests. The theme stays until the next
// call.
func App(o theme.Options) fyne.App {
	// A new Fyne test app has one window, which stays empty.
	if fyne.CurrentApp() != fyne.App(sharedApp) || len(sharedApp.Driver().AllWindows()) != 1 {
		made := test.NewApp()
		sharedApp = &testApp{App: made, settings: &settings{Settings: made.Settings(), driver: made.Driver()}}
		fyne.SetCurrentApp(sharedApp)
	}
	sharedApp.Clipboard().SetContent("")
	theme.Apply(sharedApp, o)
	return sharedApp
}

var sharedApp *testApp

type testApp struct {
	fyne.App
	settings *settings
}

func (a *testApp) Settings() fyne.Settings { return a.settings }

// settings wraps the app's settings. It passes a theme change on to Fyne only when the change has a visible effect.
type settings struct {
	fyne.Settings
	driver fyne.Driver

	mu      sync.Mutex
	current fyne.Theme
}

func (s *settings) Theme() fyne.Theme {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.current
}

// SetTheme sets the theme. It notifies Fyne of the change only if a window has content to redraw or if Fyne's cached
// icons need new colours.
func (s *settings) SetTheme(newTheme fyne.Theme) {
	s.mu.Lock()
	before := s.current
	s.current = newTheme
	s.mu.Unlock()
	if s.anyWindowHasContent() || !sameColours(before, newTheme) {
		s.Settings.SetTheme(newTheme)
	}
}

func (s *settings) anyWindowHasContent() bool {
	for _, w := range s.driver.AllWindows() {
		if w.Content() != nil {
			return true
		}
	}
	return false
}

func sameColours(a, b fyne.Theme) bool {
	one, ours := a.(*theme.Theme)
	other, too := b.(*theme.Theme)
	if !ours || !too {
		return false
	}
	x, y := one.Options(), other.Options()
	return (x.Mode == theme.Dark) == (y.Mode == theme.Dark) && x.HighContrast == y.HighContrast // the test device is in light mode
}
