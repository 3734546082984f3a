package apptest

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/platform/osfile"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// Window is the client in a test window. Each action lets ActionTime pass, so its result is on the screen when it returns.
type Window struct {
	*Room
	App   *app.App
	Shell *shell.Shell
	// Controller is the device that the window shows.
	Controller *controller.Controller
	Canvas     fyne.Canvas
	// Desktop answers the dialogs of the operating system.
	Desktop *Desktop

	setup Setup
	close func()
}

// Setup describes a window. An Option changes the default, which is a tablet in Vietnamese.
type Setup struct {
	shell.Options
	Size fyne.Size
}

// Option changes a Setup.
type Option func(*Setup)

// Size sets the size of the window.
func Size(width, height float32) Option {
	return func(s *Setup) { s.Size = fyne.NewSize(width, height) }
}

// Phone is the Option for a window of 360 x 740.
func Phone(s *Setup) { s.Size = fyne.NewSize(360, 740) }

// Portrait is the Option for a tablet of 800 x 1280.
func Portrait(s *Setup) { s.Size = fyne.NewSize(800, 1280) }

// Mouse is the Option for the smaller controls and the tables of a desk.
func Mouse(s *Setup) { s.Preferences.Mouse = true }

// LargeText is the Option for a text scale of 200 %.
func LargeText(s *Setup) { s.Preferences.Scale = 2 }

// English is the Option for that language.
func English(s *Setup) { s.Preferences.Language = i18n.English }

// Dark is the Option for dark mode.
func Dark(s *Setup) { s.Preferences.Mode = theme.Dark }

// Open signs a person in on a new device and shows it. It closes the window that was open, whose device keeps running.
func (r *Room) Open(person meeting.PersonID, options ...Option) *Window {
	r.T.Helper()
	r.closeWindow()
	return r.Show(r.Device(person), options...)
}

// Show is like Open for a device in any state; see NewDevice.
func (r *Room) Show(c *controller.Controller, options ...Option) *Window {
	w := &Window{Room: r, Controller: c, Desktop: &Desktop{t: r.T}}
	w.setup.Size = fyne.NewSize(1280, 800)
	w.setup.Preferences = shell.Preferences{Language: i18n.Vietnamese, Mode: theme.Light, Scale: 1}
	w.Restart(options...)

	return w
}

// Restart closes the window and shows its device in a new one, with its setup changed by options.
func (w *Window) Restart(options ...Option) {
	w.closeWindow()
	for _, change := range options {
		change(&w.setup)
	}

	uitest.App(theme.Options{Mode: w.setup.Preferences.Mode}) // the Shell applies the other theme options
	window := &dropWindow{Window: test.NewWindow(nil)}
	window.SetPadded(false)
	window.Resize(w.setup.Size)
	restoreDesktop := osfile.ReplaceDesktop(w.Desktop)

	w.window = w
	w.App = app.Start(w.Controller, window, w.setup.Options)
	w.Shell = w.App.Shell
	w.Canvas = window.Canvas()
	w.Shell.StartClocks()
	w.close = func() {
		w.App.Close()
		window.Close()
		restoreDesktop()
		i18n.SetLanguage(i18n.Vietnamese)
	}

	w.Wait(ActionTime)
	w.TakeEvents()
	w.TakeRequests()
}

func (r *Room) closeWindow() {
	if r.window != nil {
		r.window.close()
		r.window = nil
	}
}

// Act calls f as an action of the user, for what no other method does.
func (w *Window) Act(f func()) {
	f()
	w.Wait(ActionTime)
}

// Go opens a screen.
func (w *Window) Go(to route.Route) { w.Act(func() { w.Shell.Go(to) }) }

// OpenPlace opens a place of the navigation.
func (w *Window) OpenPlace(id shell.PlaceID) {
	w.T.Helper()
	if !w.Shell.OpenPlace(id) {
		w.T.Fatalf("cannot open the place %q", id)
	}
	w.Wait(ActionTime)
}

// Back presses the device's back key.
func (w *Window) Back() { w.Act(w.Shell.GoBack) }

// Resize changes the size of the window.
func (w *Window) Resize(width, height float32) {
	w.Act(func() { w.Shell.Window.Resize(fyne.NewSize(width, height)) })
}

// PageCount returns the number of open pages and side panels, including home.
func (w *Window) PageCount() int { return w.Shell.Host.Stack.Len() }
