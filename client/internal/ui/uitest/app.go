package uitest

import (
	"sync"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/theme"
)

// App gives a test the toolkit's app in a look, with no window of another test. The toolkit's own way reads its fonts anew for each test and
// each look, which takes longer than most tests do; ours are the same in every look. The look stays until it is called again.
func App(o theme.Options) fyne.App {
	// The toolkit's app begins with one window, which stays empty.
	if fyne.CurrentApp() != fyne.App(kept) || len(kept.Driver().AllWindows()) != 1 {
		made := test.NewApp()
		kept = &app{App: made, settings: &settings{Settings: made.Settings(), driver: made.Driver()}}
		fyne.SetCurrentApp(kept)
	}
	kept.Clipboard().SetContent("")
	theme.Apply(kept, o)
	return kept
}

var kept *app

type app struct {
	fyne.App
	settings *settings
}

func (a *app) Settings() fyne.Settings { return a.settings }

// settings tell the toolkit of another look only where it has something to do about it.
type settings struct {
	fyne.Settings
	driver fyne.Driver

	mu   sync.Mutex
	look fyne.Theme
}

func (s *settings) Theme() fyne.Theme {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.look
}

// SetTheme has the toolkit draw anew what is shown, and forget its icons where they get other colours.
func (s *settings) SetTheme(look fyne.Theme) {
	s.mu.Lock()
	before := s.look
	s.look = look
	s.mu.Unlock()
	if s.shows() || !sameColours(before, look) {
		s.Settings.SetTheme(look)
	}
}

func (s *settings) shows() bool {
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
	return (x.Mode == theme.Dark) == (y.Mode == theme.Dark) && x.Contrast == y.Contrast // a test's device is set to light
}
