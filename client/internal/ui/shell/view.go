package shell

import (
	"fmt"
	"slices"
	"strings"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/pane"
)

// Views returns the first view of each open screen, from the bottom.
func (s *Shell) Views() []pane.View { return s.stack.Screens() }

// TopView returns the first view of the top screen, or nil after Close. Pages of that screen may cover it.
func (s *Shell) TopView() pane.View {
	views := s.Views()
	if len(views) == 0 || s.IsClosed() {
		return nil
	}
	return views[len(views)-1]
}

// ResetToFirstView closes all views and shows the first view of the current sign-in stage. It is used, for example,
// after the user changes rooms.
func (s *Shell) ResetToFirstView() {
	s.signInStage = ""
	if !s.IsClosed() {
		s.update()
	}
}

// resetStack replaces the stack with the first view of the current stage.
func (s *Shell) resetStack() {
	layer.CloseBelow(s.Window.Canvas(), layer.Lock)
	s.HideToast() // it may name a task, or open a saved file
	s.closeAllViews()

	if s.ballotOverlay != nil {
		s.ballotOverlay.Close()
	}

	s.stack.OpenScreen(s.router.FirstView(s.signInStage))
	s.Window.Canvas().Unfocus()
}

// NeedsFullRedraw reports whether the language, scale or theme may have changed since the last draw. A view calls it
// from its Model method and, if the result is true, discards its cached objects.
func (s *Shell) NeedsFullRedraw() bool { return s.stack.IsInvalid() }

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
	if s.TopView() == nil {
		return a11y.Screen{}
	}
	return a11y.Screen{ID: fmt.Sprintf("%d %T", s.stack.Len(), s.TopView()), Title: s.TopView().Title()}
}

// Push opens a screen.
func (s *Shell) Push(v pane.View) {
	s.stack.OpenScreen(v)
	s.onTopViewChanged()
}

// closeScreen removes the top screen with its pages, and returns its view for the caller to close.
func (s *Shell) closeScreen() pane.View {
	last := len(s.Views()) - 1
	if last < 2 {
		s.openedPlace = ""
	}

	if host := s.screenHosts[last]; host != nil {
		delete(s.screenHosts, last)
		host.Close()
	}

	return s.stack.CloseScreen()
}

// NewHost returns a host for the pages and requests of one view, which must close it. Unlike Host, it then drops responses.
func (s *Shell) NewHost() *pane.Host {
	host := pane.NewHost(s.stack, s.Update)
	host.Server = s.services.Device
	host.Drafts = s.services.Drafts
	host.Save = s.Files.Save
	return host
}

// ScreenHost is like NewHost for the top screen, and is closed with it.
func (s *Shell) ScreenHost() *pane.Host {
	top := len(s.Views()) - 1
	if s.screenHosts[top] == nil {
		s.screenHosts[top] = s.NewHost()
	}
	return s.screenHosts[top]
}

// Pop closes the top screen, unless it is the only one.
func (s *Shell) Pop() {
	if len(s.Views()) < 2 {
		return
	}
	gone := s.closeScreen()
	s.onTopViewChanged()
	gone.Close()
}

// ReturnTo closes the screens and pages over v, which must be one of Views.
func (s *Shell) ReturnTo(v pane.View) {
	for len(s.Views()) > 1 && s.TopView() != v {
		s.Pop()
	}
	s.stack.Clear()
}

// onTopViewChanged clears the focus and draws the new top screen.
func (s *Shell) onTopViewChanged() {
	s.stack.Invalidate()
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
	for len(s.Views()) > 0 {
		s.closeScreen().Close()
	}
}

// Refresh redraws the navigation and the top screen, as far as their models have changed.
func (s *Shell) Refresh() {
	if s.TopView() == nil {
		return
	}

	s.refreshNavigation()
	s.refreshFooter()
	s.stack.Refresh()
	s.placeMessages()

	if title := s.title(); title != s.Window.Title() {
		s.Window.SetTitle(title)
	}
}

// Redraw draws the top screen even if its model is unchanged.
func (s *Shell) Redraw() {
	s.stack.Invalidate()
	s.Refresh()
}

// IsCovered reports whether a dialog, a menu or a ballot covers the screens.
func (s *Shell) IsCovered() bool { return layer.Top(s.Window.Canvas()) != layer.Page }

// GoBack goes one step back: out of a dialog, within the ballot, within the top view, or to the previous view.
func (s *Shell) GoBack() { s.TryGoBack() }

// TryGoBack is like GoBack, and reports whether there was a step.
func (s *Shell) TryGoBack() bool {
	if layer.Back(s.Window.Canvas()) || s.stack.HandleEscape() {
		return true
	}
	if s.TopView() != nil && s.TopView().Back() {
		return true
	}

	hadPrevious := len(s.Views()) > 1
	s.Pop()
	return hadPrevious
}
