package shell

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/pane"
)

// View is one screen on the Shell's stack. The Shell redraws a view when the view's model changes. The view is
// responsible for keeping typed text and scroll offsets across redraws. A view may also implement Searcher, Copier,
// Undoer and HistoryNavigator.
type View interface {
	// Model loads and returns the data that the screen shows. The screen is redrawn only when this value changes (by
	// reflect.DeepEqual).
	Model() any
	// Draw builds the screen from the data that Model last loaded.
	Draw() fyne.CanvasObject
	// TypedKey and TypedRune receive the keys that nothing else handled, except the back keys.
	TypedKey(e *fyne.KeyEvent)
	TypedRune(r rune)
	// Back goes one step back within the screen and reports whether there was a step.
	Back() bool
	// Title returns the screen's part of the window title.
	Title() string
	// Close stops the background work of the screen.
	Close()
}

// InPlaceUpdater is a View that can show some changes of its model without a new Draw, after which the whole window is
// laid out and refreshed.
type InPlaceUpdater interface {
	// UpdateInPlace updates the objects of the last Draw from the data that Model last loaded. It returns false if the
	// change, or a new title, needs a Draw.
	UpdateInPlace() bool
}

// BaseView provides the optional methods of a View, for views to embed.
type BaseView struct{}

// TypedKey ignores the key.
func (BaseView) TypedKey(*fyne.KeyEvent) {}

// TypedRune ignores the rune.
func (BaseView) TypedRune(rune) {}

// Back reports that the view has no steps of its own.
func (BaseView) Back() bool { return false }

// Close does nothing.
func (BaseView) Close() {}

// Views returns the navigation stack, bottom first. The caller must not modify it.
func (s *Shell) Views() []View { return s.viewStack }

// TopView returns the view that is shown, or nil after Close.
func (s *Shell) TopView() View {
	if len(s.viewStack) == 0 {
		return nil
	}
	return s.viewStack[len(s.viewStack)-1]
}

// ResetToFirstView closes all views and shows the first view of the current sign-in stage. It is used, for example,
// after the user changes rooms.
func (s *Shell) ResetToFirstView() {
	s.signInStage = ""
	s.Update()
}

// resetStack replaces the stack with the first view of the current stage.
func (s *Shell) resetStack() {
	layer.CloseBelow(s.Window.Canvas(), layer.Lock)
	s.HideToast() // it may name a task, or open a saved file
	s.closeAllViews()
	s.lastDrawnModel = nil

	if s.ballotOverlay != nil {
		s.ballotOverlay.Close()
	}

	s.openScreen(s.router.FirstView(s.signInStage))
	s.Window.Canvas().Unfocus()
}

// NeedsFullRedraw reports whether the language, scale or theme may have changed since the last draw. A view calls it
// from its Model method and, if the result is true, discards its cached objects.
func (s *Shell) NeedsFullRedraw() bool { return s.lastDrawnModel == nil }

// title returns the window title, which names the screen, the user and the room.
func (s *Shell) title() string {
	parts := []string{s.TopView().Title()}
	if s.signInStage == device.StageSignedIn {
		parts = append(parts, s.services.Agenda.CurrentUser().Name)
	}
	if s.signInStage != device.StageRoomList {
		parts = append(parts, s.RoomName())
	}

	parts = append(parts, i18n.T("app.title"))
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), " - ")
}

// AccessibleScreen identifies the top view for an a11y.Mirror.
func (s *Shell) AccessibleScreen() a11y.Screen {
	if len(s.viewStack) == 0 {
		return a11y.Screen{}
	}
	return a11y.Screen{ID: fmt.Sprintf("%d %T", s.Host.Stack.Len(), s.TopView()), Title: s.TopView().Title()}
}

// Push shows a view on top of the stack.
func (s *Shell) Push(v View) {
	s.openScreen(v)
	s.onTopViewChanged()
}

func (s *Shell) openScreen(v View) {
	s.viewStack = append(s.viewStack, v)
	s.Host.Stack.OpenScreen(panelUseOf(v))
}

// closeScreen removes the top view with its pages, and returns it for the caller to close.
func (s *Shell) closeScreen() View {
	gone := s.TopView()
	last := len(s.viewStack) - 1
	s.viewStack = s.viewStack[:last]

	if last < 2 {
		s.openedPlace = ""
	}

	if host := s.screenHosts[last]; host != nil {
		delete(s.screenHosts, last)
		host.Close()
	}

	s.Host.Stack.CloseScreen()
	return gone
}

// ScreenHost returns the host for the pages and forms of the top view. Unlike Host, it drops responses once that view
// has closed.
func (s *Shell) ScreenHost() *pane.Host {
	top := len(s.viewStack) - 1
	if s.screenHosts[top] == nil {
		host := *s.Host
		s.screenHosts[top] = &host
		host.Lifecycle = pane.NewLifecycle()
	}
	return s.screenHosts[top]
}

// Pop closes the top screen, unless it is the only one.
func (s *Shell) Pop() {
	if len(s.viewStack) < 2 {
		return
	}
	gone := s.closeScreen()
	s.onTopViewChanged()
	gone.Close()
}

// onTopViewChanged clears the focus and draws the new top screen.
func (s *Shell) onTopViewChanged() {
	s.lastDrawnModel = nil
	s.Window.Canvas().Unfocus()
	s.Refresh()
	s.ScheduleUpdate() // navigation may have waited for this view
}

// onTopPageChanged lets the navigation, the notices and the browser's history follow the stack.
func (s *Shell) onTopPageChanged() {
	if s.Options.History != nil || s.noticeSummary.IsShown() || s.navigationForm() == pane.NavigationBottomBar {
		s.ScheduleUpdate()
	}
}

func (s *Shell) closeAllViews() {
	for len(s.viewStack) > 0 {
		s.closeScreen().Close()
	}
}

// Refresh redraws the top screen if its model has changed.
func (s *Shell) Refresh() {
	if len(s.viewStack) == 0 {
		return
	}

	s.refreshNavigation()
	s.refreshFooter()
	s.refreshCoveredView()
	s.refreshView()

	if _, isConsole := s.TopView().(*ConsoleView); !isConsole {
		s.Host.Stack.Refresh()
	}

	s.placeMessages()
}

func (s *Shell) refreshView() {
	m := s.TopView().Model()
	if s.lastDrawnModel != nil && reflect.DeepEqual(m, s.lastDrawnModel) {
		return
	}

	isOnScreen := s.lastDrawnModel != nil
	s.lastDrawnModel = m
	if u, ok := s.TopView().(InPlaceUpdater); ok && isOnScreen && u.UpdateInPlace() {
		return
	}

	s.Host.Stack.SetBase(s.TopView().Draw)
	s.Window.SetTitle(s.title())
}

// Redraw draws the top screen even if its model is unchanged.
func (s *Shell) Redraw() {
	s.lastDrawnModel = nil
	s.Refresh()
}

// IsCovered reports whether a dialog, a menu or a ballot covers the screens.
func (s *Shell) IsCovered() bool { return layer.Top(s.Window.Canvas()) != layer.Page }

// GoBack goes one step back: out of a dialog, within the ballot, within the top view, or to the previous view.
func (s *Shell) GoBack() { s.TryGoBack() }

// TryGoBack is like GoBack, and reports whether there was a step.
func (s *Shell) TryGoBack() bool {
	if layer.Back(s.Window.Canvas()) || s.Host.Stack.HandleEscape() {
		return true
	}
	if len(s.viewStack) > 0 && s.TopView().Back() {
		return true
	}

	hadPrevious := len(s.viewStack) > 1
	s.Pop()
	return hadPrevious
}
