package pane

import (
	"reflect"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/widget"
)

// Stack holds the open views of a window, and draws them when their models change. Only the top one is usable.
//
// A screen is a view that OpenScreen has added, with the pages that Push has added over it. These share their screen's state, so
// all of them are updated together, and closed with it.
type Stack struct {
	// OnTopChanged is called after another view has come to the top. It may be nil.
	OnTopChanged func()
	// OnTappedOutside is called for a tap beside a side panel. It may be nil.
	OnTappedOutside func()

	container *fyne.Container
	pages     []*page
	covered   *Covered // nil unless the top page is a panel
	drawing   *page    // the covered screen that is being drawn, or nil
}

// page is a View on a Stack.
type page struct {
	view    View
	content *fyne.Container // holds the result of the last Draw

	startsScreen, isPanel bool

	// model and settings are those of the last Draw, unless needsDraw is set.
	model      any
	settings   DisplaySettings
	needsDraw  bool
	isUpdating bool

	// savedFocus is where the focus was when another page covered this one.
	savedFocus focusState
	hadFocus   bool
}

func newPage(v View) *page {
	return &page{view: v, content: container.New(FillLayout{}), isPanel: v.Placement() == InPanel, needsDraw: true}
}

// NewStack creates an empty stack.
func NewStack() *Stack { return &Stack{container: container.New(FillLayout{})} }

// Object returns the stack's canvas object.
func (s *Stack) Object() fyne.CanvasObject { return s.container }

// Len returns the number of views.
func (s *Stack) Len() int { return len(s.pages) }

// Depth returns the number of pages over the first one of the top screen.
func (s *Stack) Depth() int { return max(len(s.pages)-1-s.screenIndex(), 0) }

// screenIndex returns the index of the top screen's first page, or 0 if there is none.
func (s *Stack) screenIndex() int {
	for i, p := range slices.Backward(s.pages) {
		if p.startsScreen {
			return i
		}
	}
	return 0
}

// Top returns the top view, or nil.
func (s *Stack) Top() View {
	if len(s.pages) == 0 {
		return nil
	}
	return s.pages[len(s.pages)-1].view
}

// Screens returns the first view of each screen, from the bottom. While a screen is drawn below a side panel, it is the last one, so
// that it looks as it does on top.
func (s *Stack) Screens() (views []View) {
	for _, p := range s.pages {
		if p.startsScreen {
			views = append(views, p.view)
		}
		if p == s.drawing {
			break
		}
	}

	return views
}

// OpenScreen starts a screen with v. The next Refresh draws it.
func (s *Stack) OpenScreen(v View) {
	p := newPage(v)
	p.startsScreen = true
	s.add(p)
}

// CloseScreen removes the top screen. It closes the pages over its first view, and returns that view for the caller to close.
func (s *Stack) CloseScreen() View {
	at := s.screenIndex()
	first := s.pages[at].view
	s.truncate(at)
	return first
}

// Push draws v and shows it as a page of the top screen, unless its model is Gone.
func (s *Stack) Push(v View) {
	p := newPage(v)
	if len(s.pages) > 0 && s.pages[s.screenIndex()].view.Placement() == FullWindow {
		p.isPanel = true
	}

	if s.update(p) {
		s.add(p)
	}
}

func (s *Stack) add(p *page) {
	if len(s.pages) > 0 {
		below := s.pages[len(s.pages)-1]
		below.savedFocus, below.hadFocus = saveFocus(below.content)
	}

	s.pages = append(s.pages, p)
	s.show()
}

// Back closes the top page, unless it is the first one of its screen, and reports whether it did.
func (s *Stack) Back() bool {
	if s.Depth() == 0 {
		return false
	}
	s.truncate(len(s.pages) - 1)
	return true
}

// HandleEscape is like Back, but lets the page handle the key first.
func (s *Stack) HandleEscape() bool { return s.Depth() > 0 && (s.Top().Back() || s.Back()) }

// Clear closes all pages over the first one of the top screen.
func (s *Stack) Clear() {
	if s.Depth() > 0 {
		s.truncate(s.screenIndex() + 1)
	}
}

func (s *Stack) truncate(length int) {
	removed := slices.Clone(s.pages[length:])
	s.pages = slices.Delete(s.pages, length, len(s.pages))
	s.show()

	for _, p := range slices.Backward(removed) {
		if !p.startsScreen {
			p.view.Close()
		}
	}
}

// Invalidate makes the next Refresh draw the screens even if their models are unchanged. Their pages are not drawn again.
func (s *Stack) Invalidate() {
	for _, p := range s.pages {
		p.needsDraw = p.needsDraw || p.startsScreen
	}
}

// IsInvalid reports whether the top screen has not been drawn since it was opened or Invalidate was called.
func (s *Stack) IsInvalid() bool { return len(s.pages) == 0 || s.pages[s.screenIndex()].needsDraw }

// IsUpdating reports whether a view is being loaded or drawn.
func (s *Stack) IsUpdating() bool {
	return slices.ContainsFunc(s.pages, func(p *page) bool { return p.isUpdating })
}

// Refresh loads the models of the top screen's pages, and of a Live or FullWindow screen below a side panel. It draws those that
// have changed.
func (s *Stack) Refresh() {
	if len(s.pages) == 0 {
		return
	}

	if below := s.liveScreenBelowPanels(); below != nil {
		s.update(below)
	}

	for i := s.screenIndex(); i < len(s.pages); i++ { // an update may add or remove pages
		p := s.pages[i]
		if s.update(p) {
			continue
		}

		if at := slices.Index(s.pages, p); at >= 0 {
			s.truncate(at)
		}
		return
	}
}

func (s *Stack) liveScreenBelowPanels() *page {
	top := s.screenIndex()
	for i, p := range slices.Backward(s.pages) {
		if !p.startsScreen || p.isPanel {
			continue
		}
		if placement := p.view.Placement(); i != top && (placement == Live || placement == FullWindow) {
			return p
		}
		break
	}

	return nil
}

// update draws a page if it has changed. It returns false if the page is Gone.
func (s *Stack) update(p *page) bool {
	if p.isUpdating { // the view has asked for a refresh while it was loaded or drawn
		return true
	}
	p.isUpdating = true
	defer func() { p.isUpdating = false }()

	model := p.view.Model()
	if _, isGone := model.(gone); isGone {
		return false
	}

	isOnScreen := !p.needsDraw && p.settings == CurrentDisplaySettings()
	if isOnScreen && reflect.DeepEqual(model, p.model) {
		return true
	}

	p.model = model
	p.settings = CurrentDisplaySettings()
	p.needsDraw = false
	if u, ok := p.view.(InPlaceUpdater); !ok || !isOnScreen || !u.UpdateInPlace() {
		s.draw(p)
	}

	return true
}

// draw replaces the content of a page. If that replaces the focused control, the focus moves to its successor.
func (s *Stack) draw(p *page) {
	if p.startsScreen && slices.Index(s.pages, p) < s.screenIndex() {
		s.drawing = p
		defer func() { s.drawing = nil }()
	}

	focus, hadFocus := saveFocus(p.content)
	p.content.Objects = []fyne.CanvasObject{p.view.Draw()}
	if !p.content.Size().IsZero() { // otherwise show lays it out
		p.content.Refresh()
		render.Repaint(p.content)
	}

	if hadFocus && focus.isLostIn(p.content) {
		focus.restore(p.content)
	}
}

// arrange puts the top page in the container. If it is a panel, the last full page goes below it.
func (s *Stack) arrange() {
	if s.covered != nil {
		s.covered.page.Objects = nil // Fyne keeps its renderer for a while
	}

	s.covered = nil
	s.container.Layout = FillLayout{}
	s.container.Objects = nil
	if len(s.pages) == 0 {
		return
	}

	top := s.pages[len(s.pages)-1]
	s.container.Objects = []fyne.CanvasObject{top.content}

	full := len(s.pages) - 1
	for full > 0 && s.pages[full].isPanel {
		full--
	}

	if s.pages[full] != top {
		s.covered = newCovered(s.OnTappedOutside)
		s.covered.page.Objects = []fyne.CanvasObject{s.pages[full].content}
		s.container.Layout = panelLayout{}
		s.container.Objects = []fyne.CanvasObject{s.covered, top.content}
	}
}

// show displays the top page and restores its saved or initial focus. Focus never stays on a hidden page.
func (s *Stack) show() {
	if focus, inside := saveFocus(s.container); inside {
		focus.canvas.Unfocus()
	}

	widget.HideTooltip()
	s.arrange()
	render.CallIfSet(s.OnTopChanged)
	s.container.Refresh()
	if len(s.pages) == 0 {
		return
	}

	top := s.pages[len(s.pages)-1]
	if top.hadFocus && !render.IsPhoneOrTablet() { // do not open the on-screen keyboard unasked
		top.savedFocus.restore(s.container)
	} else if v, ok := top.view.(InitialFocuser); ok && v.InitialFocus() != nil {
		Focus(s.container, v.InitialFocus())
	}

	top.hadFocus = false
}
