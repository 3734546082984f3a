package screen

import (
	"context"
	"reflect"
	"strings"
	"sync/atomic"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/driver/mobile"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/rollcall"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// view is one screen on the Shell's stack.
type view interface {
	// model returns the data that the screen shows. The screen is redrawn only when this value changes (by
	// reflect.DeepEqual).
	model() any
	// draw builds the screen from the data that model last loaded.
	draw() fyne.CanvasObject
	// typedKey and typedRune receive the keys that nothing else handled, except the back keys.
	typedKey(e *fyne.KeyEvent)
	typedRune(r rune)
	// back goes one step back within the screen and reports whether there was a step.
	back() bool
	// name returns the screen's part of the window title.
	name() string
	// close stops the background work of the screen.
	close()
}

// Options configures a Shell.
type Options struct {
	Preferences Preferences
	// SavePreferences stores changed preferences. If nil, they are lost on exit.
	SavePreferences func(Preferences)
	// Projector makes the window show the projector view.
	Projector bool
	// SingleRoom disables room selection, as in a browser.
	SingleRoom bool
	// Routes persists the user's location. If nil, every start begins at the meeting list.
	Routes RouteStore
	// Arrival is the content of the QR code that opened the app, if any.
	Arrival Arrival
	// Unencrypted is true if the connection uses plain HTTP. Every screen then shows a warning.
	Unencrypted bool
	// ToggleFullScreen toggles the browser's full-screen mode. It is nil where that is not supported.
	ToggleFullScreen func()
	// SystemNotify shows a system notification. It is nil where that is not supported.
	SystemNotify func(title, text string)
	Consoles     Consoles
}

// Shell owns a window. It shows the screen for the current sign-in stage and manages the navigation stack.
type Shell struct {
	actions Actions
	window  fyne.Window
	options Options
	prefs   Preferences

	tabs        map[string]*openTabs // keyed by meeting ID
	stage       device.Stage
	stack       []view
	shownModel  any
	switchingTo string // ID of the meeting being opened in another room
	autoOpened  string // ID of the meeting that was opened automatically
	// pendingRoute is the route saved by the previous run, until it has been restored.
	pendingRoute     *Route
	routeLoaded      bool
	restoredAgenda   bool // restoreRoute has already opened the agenda
	savedRoute       Route
	pendingTarget    *searchTarget // search hit waiting for its data, or nil
	content          *fyne.Container
	toast            *toast
	unattendedPrompt *prompt[chair.ChairAbsence]
	guestCallPrompt  *prompt[rollcall.GuestCall]
	insecureBanner   *widget.Banner   // nil if the connection is encrypted
	ballot           BallotOverlay    // nil in projector mode
	ballotLayout     *ballotBarLayout // lays out the screens and the ballot overlay

	ctx                 context.Context
	cancel              context.CancelFunc
	changed             atomic.Bool
	afterUpdate         chan func() // callback to run after the next Update
	unsubscribeLanguage func()
	appliedTheme        theme.Options
}

// New creates the Shell for a window and shows the first screen. Call Close to release it.
func New(act Actions, window fyne.Window, options Options) *Shell {
	s := &Shell{actions: act, window: window, options: options, prefs: options.Preferences, content: container.New(fillLayout{}), toast: newToast(), unattendedPrompt: newPrompt[chair.ChairAbsence](), guestCallPrompt: newPrompt[rollcall.GuestCall](), afterUpdate: make(chan func(), 1)}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	i18n.SetLanguage(s.prefs.Language)
	s.applyTheme(0)
	s.translateFyne()
	window.SetPadded(false)
	s.ballotLayout = &ballotBarLayout{shell: s}
	s.ballotLayout.box = container.New(s.ballotLayout, s.content, s.ballotLayer())
	window.SetContent(s.withInsecureBanner(container.New(fillLayout{}, s.ballotLayout.box, s.unattendedPrompt.layer, s.guestCallPrompt.layer, s.toast.layer)))
	s.unsubscribeLanguage = i18n.OnChange(func() {
		s.translateFyne()
		s.translateInsecureBanner()
		s.updateUnattendedPrompt(true)
		s.updateGuestCallPrompt(true)
		s.redraw()
	})
	s.bindKeys()
	s.Update()
	return s
}

// Close closes all screens. It does not close the window.
func (s *Shell) Close() {
	s.cancel()
	s.unsubscribeLanguage()
	s.toast.close()
	s.clear()
}

// Changed schedules an Update because the models may have changed. It is safe to call from any goroutine.
func (s *Shell) Changed() {
	if s.changed.CompareAndSwap(false, true) {
		mainthread.Do(s.Update)
	}
}

// AfterUpdate arranges for f to be called after the next Update. If a callback is already waiting, f is dropped. It is
// safe to call from any goroutine.
func (s *Shell) AfterUpdate(f func()) {
	select {
	case s.afterUpdate <- f:
	default:
	}
}

// Notify shows the message for a refusal code as a toast. It is safe to call from any goroutine.
func (s *Shell) Notify(code string) {
	mainthread.Do(func() { s.showResult(code) })
}

// Tick triggers an update every second until the Shell is closed, to keep clocks current. Run it in its own goroutine.
func (s *Shell) Tick() {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-tick.C:
			s.Changed()
		}
	}
}

// Update redraws whatever has changed. It must be called on the main goroutine.
func (s *Shell) Update() {
	s.changed.Store(false)
	if s.ctx.Err() != nil {
		return
	}
	if stage := s.actions.Stage(); stage != s.stage || len(s.stack) == 0 {
		s.stage = stage
		s.resetStack()
	}
	s.restoreRoute()
	s.autoOpenMeeting()
	s.openPendingTarget()
	s.refresh()
	s.showPINResets()
	s.refreshBallot()
	s.updateUnattendedPrompt(false)
	s.updateGuestCallPrompt(false)
	s.notifyTaskUpdates()
	s.saveRoute()
	select {
	case f := <-s.afterUpdate:
		f()
	default:
	}
}

// resetStack replaces the stack with the first screen of the current stage.
func (s *Shell) resetStack() {
	s.clear()
	s.autoOpened, s.shownModel = "", nil
	if s.stage != device.StageSignedIn {
		s.tabs = nil // the next user has other documents
	}
	if s.ballot != nil {
		s.ballot.Close()
		s.ballotLayout.relayout()
	}
	switch s.stage {
	case device.StageSignIn:
		s.stack = []view{newSignInPage(s)}
	case device.StageSignedIn:
		s.stack = []view{s.home()}
	default:
		s.stack = []view{newJoinPage(s)}
	}
	s.window.Canvas().Unfocus()
}

func (s *Shell) home() view {
	if s.options.Projector || s.actions.Meetings().Me.Screen {
		return newProjectorPage(s)
	}
	return newMeetingsPage(s)
}

// autoOpenMeeting opens the current meeting automatically, but only once, so that the user can return to the list.
func (s *Shell) autoOpenMeeting() {
	if s.stage != device.StageSignedIn || len(s.stack) != 1 {
		return
	}
	if _, list := s.stack[0].(*meetingsPage); !list {
		return
	}
	if id := s.autoOpenMeetingID(); id != "" && id != s.autoOpened {
		s.autoOpened = id
		s.push(newAgendaPage(s, id))
	}
}

func (s *Shell) top() view { return s.stack[len(s.stack)-1] }

func (s *Shell) push(v view) {
	s.stack = append(s.stack, v)
	s.onTopChanged()
}

// pop closes the top screen, unless it is the only one.
func (s *Shell) pop() {
	if len(s.stack) < 2 {
		return
	}
	gone := s.top()
	s.stack = s.stack[:len(s.stack)-1]
	s.onTopChanged()
	gone.close()
}

// onTopChanged clears the focus and draws the new top screen.
func (s *Shell) onTopChanged() {
	s.shownModel = nil
	s.window.Canvas().Unfocus()
	s.refresh()
}

func (s *Shell) clear() {
	for _, v := range s.stack {
		v.close()
	}
	s.stack = nil
}

// refresh redraws the top screen if its model has changed.
func (s *Shell) refresh() {
	if len(s.stack) == 0 {
		return
	}
	m := s.top().model()
	if s.shownModel != nil && reflect.DeepEqual(m, s.shownModel) {
		return
	}
	s.shownModel = m
	s.content.Objects = []fyne.CanvasObject{s.top().draw()}
	s.content.Refresh()
	s.window.SetTitle(s.title())
}

// redraw draws the top screen even if its model is unchanged.
func (s *Shell) redraw() {
	s.shownModel = nil
	s.refresh()
}

// title returns the window title, which names the screen, the user and the room.
func (s *Shell) title() string {
	parts := []string{}
	if len(s.stack) > 0 {
		parts = append(parts, s.top().name())
	}
	if s.stage == device.StageSignedIn {
		parts = append(parts, s.actions.Meetings().Me.Name)
	}
	if s.stage != device.StageRooms {
		parts = append(parts, s.actions.Projector().Room)
	}
	parts = append(parts, i18n.T("app.title"))
	full := parts[:0]
	for _, p := range parts {
		if p != "" {
			full = append(full, p)
		}
	}
	return strings.Join(full, " - ")
}

// bindKeys installs the keyboard handlers. Escape, the device's back key and Alt+Left go back; other keys go to the
// top screen.
func (s *Shell) bindKeys() {
	c := s.window.Canvas()
	c.SetOnTypedKey(func(e *fyne.KeyEvent) {
		if c.Overlays().Top() != nil {
			return
		}
		switch e.Name {
		case fyne.KeyEscape, mobile.KeyBack:
			s.goBack()
		case fyne.KeyF1:
			if !s.isBallotOpen() {
				s.openHelp()
			}
		default:
			if len(s.stack) > 0 && !s.isBallotOpen() {
				s.top().typedKey(e)
			}
		}
	})
	c.SetOnTypedRune(func(r rune) {
		switch {
		case s.isCovered():
		case r == '?':
			s.openHelp()
		case len(s.stack) > 0:
			s.top().typedRune(r)
		}
	})
	s.bindUndoKeys(c)
	c.AddShortcut(&fyne.ShortcutCopy{}, func(fyne.Shortcut) {
		if len(s.stack) > 0 && !s.isCovered() {
			if r, ok := s.top().(*readerPage); ok {
				r.textLayer.copy()
			}
		}
	})
	c.AddShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyF, Modifier: fyne.KeyModifierShortcutDefault}, func(fyne.Shortcut) { s.openSearch() })
	c.AddShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyLeft, Modifier: fyne.KeyModifierAlt}, func(fyne.Shortcut) { s.navigateHistory((*readerPage).goBack, s.goBack) })
	c.AddShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyRight, Modifier: fyne.KeyModifierAlt}, func(fyne.Shortcut) { s.navigateHistory((*readerPage).goForward, func() {}) })
}

// navigateHistory calls where if the top screen is a reader with a reading history, and other otherwise.
func (s *Shell) navigateHistory(where func(*readerPage), other func()) {
	if s.window.Canvas().Overlays().Top() != nil {
		return
	}
	if len(s.stack) > 0 && !s.isBallotOpen() {
		if r, ok := s.top().(*readerPage); ok && (r.data.CanGoBack || r.data.CanGoForward) {
			where(r)
			return
		}
	}
	other()
}

// openSearch opens the search of the top screen, if it has one.
func (s *Shell) openSearch() {
	if len(s.stack) == 0 || s.isCovered() {
		return
	}
	switch v := s.top().(type) {
	case *readerPage:
		v.openSearch()
	case *agendaPage:
		v.openSearch()
	case *meetingsPage:
		v.typedRune(0)
	}
}

func (s *Shell) goBack() {
	if s.ballot != nil && s.ballot.Back() {
		return
	}
	if len(s.stack) > 0 && !s.top().back() {
		s.pop()
	}
}

// applyTheme applies the preferred theme. A positive scale overrides the preferred one and selects projector mode.
func (s *Shell) applyTheme(scale float32) {
	if s.ctx.Err() != nil {
		return // Fyne has already released the window at shutdown
	}
	o := theme.Options{Mode: s.prefs.Mode, Scale: s.prefs.Scale, LeftHanded: s.prefs.LeftHand, ReduceMotion: s.prefs.Still, HighContrast: s.prefs.Contrast}
	if scale > 0 {
		o.Scale, o.Projector = scale, true
	}
	if s.appliedTheme == o {
		return
	}
	s.appliedTheme = o
	theme.Apply(fyne.CurrentApp(), o)
	s.shownModel = nil
}

func (s *Shell) translateFyne() {
	if err := i18n.InstallFyneTranslations(); err != nil {
		fyne.LogError("the toolkit's own words stay in its language", err)
	}
}

// setPreferences saves and applies changed preferences.
func (s *Shell) setPreferences(p Preferences) {
	s.prefs = p
	if s.options.SavePreferences != nil {
		s.options.SavePreferences(p)
	}
	s.applyTheme(0)
	i18n.SetLanguage(p.Language)
	s.redraw()
}

// showResult shows a toast for a refusal code, unless it is "", and updates the screen.
func (s *Shell) showResult(code string) {
	if code != "" {
		s.toast.show(i18n.Refusal(code))
	}
	s.Update()
}

// leaveRoomAction returns the action that goes back to the room list, or nil in single-room mode.
func (s *Shell) leaveRoomAction() func() {
	if s.options.SingleRoom {
		return nil
	}
	return func() {
		s.actions.LeaveRoom()
		s.Update()
	}
}

func (s *Shell) confirm(q widget.Confirmation, yes func()) {
	widget.NewConfirmDialog(q, yes).ShowOn(s.window.Canvas())
}

// baseView provides no-op key, back and close methods for views to embed.
type baseView struct{}

func (baseView) typedKey(*fyne.KeyEvent) {}
func (baseView) typedRune(rune)          {}
func (baseView) back() bool              { return false }
func (baseView) close()                  {}
