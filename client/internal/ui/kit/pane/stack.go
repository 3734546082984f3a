package pane

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Page is a page on a Stack, such as a picker or a form.
type Page struct {
	// Object fills the screen or a side panel.
	Object fyne.CanvasObject
	// InitialFocus is focused when the page appears. It may be nil.
	InitialFocus fyne.Focusable
	// OnBack, if set, handles Escape and the system back key instead of closing the page. Use it when closing would lose
	// data.
	OnBack func()
	// Refresh is called when models change and reports whether the page should stay open. It is nil for static pages.
	Refresh func() bool
	// Undo and Redo handle the shortcuts while the page is on top. They are nil if the page has no undo history.
	Undo, Redo func()
	// IsPanel shows the page in a side panel on a wide window. Set it for a picker or a form of up to six fields.
	IsPanel bool

	panels PanelUse // of a base page
	isBase bool     // the first page of a screen
	// savedFocus is where the focus was when another page covered this one.
	savedFocus focusState
	hadFocus   bool
}

// PanelUse says which pages of a screen are side panels on a wide window.
type PanelUse int

// The values of PanelUse.
const (
	NoPanels     PanelUse = iota
	BaseInPanel           // over the previous screen
	PagesInPanel          // over the base page
)

// Stack holds the open pages of a window. Only the top page is usable. A screen is a base page with the pages that were
// pushed over it. All methods except OpenScreen, CloseScreen and Len act on the topmost screen.
type Stack struct {
	// OnTopChanged is called after another page has come to the top. It may be nil.
	OnTopChanged func()
	// OnTappedOutside is called for a tap beside a side panel. It may be nil.
	OnTappedOutside func()

	container *fyne.Container
	pages     []Page
	covered   *Covered // nil unless the top page is a panel
}

// NewStack creates a stack that shows base.
func NewStack(base fyne.CanvasObject) *Stack {
	return &Stack{container: container.New(FillLayout{}, base), pages: []Page{{Object: base, isBase: true}}}
}

// Object returns the stack's canvas object.
func (s *Stack) Object() fyne.CanvasObject { return s.container }

// Depth returns the number of pages over the base screen.
func (s *Stack) Depth() int { return len(s.pages) - 1 - s.baseIndex() }

// Len returns the number of pages over the one that NewStack got.
func (s *Stack) Len() int { return len(s.pages) - 1 }

func (s *Stack) baseIndex() int {
	i := len(s.pages) - 1
	for !s.pages[i].isBase {
		i--
	}
	return i
}

// OpenScreen starts a screen with an empty base page; see SetBase.
func (s *Stack) OpenScreen(panels PanelUse) {
	s.Push(Page{Object: widget.Column(0), isBase: true, panels: panels})
}

// CloseScreen removes the screen that OpenScreen started last, with all its pages.
func (s *Stack) CloseScreen() { s.truncate(s.baseIndex()) }

func (s *Stack) truncate(length int) {
	s.pages = slices.Delete(s.pages, length, len(s.pages))
	s.show()
}

// Base returns the content of the base page.
func (s *Stack) Base() fyne.CanvasObject { return s.pages[s.baseIndex()].Object }

// SetBase replaces the content of the base page with the result of draw. If that replaces the focused control, the
// focus moves to its successor.
func (s *Stack) SetBase(draw func() fyne.CanvasObject) {
	previous := s.Base()
	focus, hadFocus := saveFocus(previous)
	content := draw()
	s.pages[s.baseIndex()].Object = content

	if s.Depth() > 0 {
		if s.covered != nil && s.covered.page.Objects[0] == previous {
			s.covered.setPage(content)
		}
		return
	}

	s.container.Objects[len(s.container.Objects)-1] = content
	s.container.Refresh()
	if hadFocus && focus.isLostIn(s.container) {
		focus.restore(s.container)
	}
}

// SetCoveredBase replaces the content of the last base page that is not a panel. Another screen must be over it.
func (s *Stack) SetCoveredBase(content fyne.CanvasObject) {
	i := s.baseIndex()
	for !s.pages[i].isBase || s.pages[i].IsPanel {
		i--
	}
	if s.covered != nil && s.covered.page.Objects[0] == s.pages[i].Object {
		s.covered.setPage(content)
	}
	s.pages[i].Object = content
}

// Top returns the top page, or the base screen.
func (s *Stack) Top() Page { return *s.top() }

func (s *Stack) top() *Page { return &s.pages[len(s.pages)-1] }

// Push shows p on top of the stack.
func (s *Stack) Push(p Page) {
	if !p.IsPanel {
		p.IsPanel = p.panels == BaseInPanel || (!p.isBase && s.pages[s.baseIndex()].panels == PagesInPanel)
	}

	below := s.top()
	below.savedFocus, below.hadFocus = saveFocus(below.Object)
	s.pages = append(s.pages, p)
	s.show()
}

// PushPageWithModel pushes a page that is rebuilt when its model changes. The model function returns the current model
// and whether the page should stay open.
func (s *Stack) PushPageWithModel(model func() (any, bool), build func() fyne.CanvasObject) {
	s.pushWithModel(Page{}, model, build)
}

func (s *Stack) pushWithModel(p Page, model func() (any, bool), build func() fyne.CanvasObject) {
	part := NewSpaceFillingComponent()
	refresh := func() bool {
		m, there := model()
		if there {
			part.RebuildIfChanged(m, build)
		}
		return there
	}
	if refresh() {
		p.Object = part.Object()
		p.Refresh = refresh
		s.Push(p)
	}
}

// Back removes the top page and reports whether there was one.
func (s *Stack) Back() bool {
	if s.Depth() == 0 {
		return false
	}
	s.truncate(len(s.pages) - 1)
	return true
}

// HandleEscape handles Escape and the system back key: it calls the top page's OnBack, or removes the page. It reports
// whether there was a page.
func (s *Stack) HandleEscape() bool {
	if onBack := s.top().OnBack; onBack != nil {
		onBack()
		return true
	}
	return s.Back()
}

// Clear removes all pages over the base page.
func (s *Stack) Clear() {
	if s.Depth() > 0 {
		s.truncate(s.baseIndex() + 1)
	}
}

// Refresh calls the Refresh function of each page. If a page reports that it should close, that page and all pages
// above it are removed.
func (s *Stack) Refresh() {
	for i := s.baseIndex() + 1; i < len(s.pages); i++ {
		if p := s.pages[i]; p.Refresh != nil && !p.Refresh() {
			s.truncate(min(i, len(s.pages)))
			return
		}
	}
}

// FillLayout gives its objects the whole area. Its minimum size fits a small phone, because all content wraps and
// scrolls.
type FillLayout struct{}

// MinSize implements fyne.Layout.
func (FillLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(280, 200) }

// Layout implements fyne.Layout.
func (FillLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objects {
		o.Move(fyne.NewPos(0, 0))
		o.Resize(size)
	}
}

// arrange puts the top page in the container. If it is a panel, the last full page goes below it.
func (s *Stack) arrange() {
	full := len(s.pages) - 1
	for s.pages[full].IsPanel {
		full--
	}

	if s.covered != nil {
		s.covered.page.Objects = nil // Fyne keeps its renderer for a while
	}

	s.covered = nil
	s.container.Layout = FillLayout{}

	s.container.Objects = []fyne.CanvasObject{s.top().Object}
	if s.top().IsPanel {
		s.covered = newCovered(s.OnTappedOutside)
		s.covered.setPage(s.pages[full].Object)
		s.container.Layout = panelLayout{}
		s.container.Objects = []fyne.CanvasObject{s.covered, s.top().Object}
	}
}

// show displays the top page and restores its saved or initial focus. Focus never stays on a hidden page.
func (s *Stack) show() {
	if focus, inside := saveFocus(s.container); inside {
		focus.canvas.Unfocus()
	}

	top := s.top()
	widget.HideTooltip()
	s.arrange()

	if s.OnTopChanged != nil {
		s.OnTopChanged()
	}

	s.container.Refresh()
	switch {
	case top.hadFocus && !render.IsPhoneOrTablet(): // do not open the on-screen keyboard unasked
		top.savedFocus.restore(s.container)
	case top.InitialFocus != nil:
		Focus(s.container, top.InitialFocus)
	}

	top.hadFocus = false
}

// connectControlsToScroll connects the controls in objects to the scroll container s. Then s keeps the focused control
// visible and receives the mouse wheel events over text fields. Lists that build only their visible rows also get s,
// which they need to find those rows.
func connectControlsToScroll(s *widget.Scroll, objects []fyne.CanvasObject) {
	connectControlsToScrollFunc(
		func() *widget.Scroll { return s },
		func(o interface{ SetParentScroll(*widget.Scroll) }) { o.SetParentScroll(s) },
		objects,
	)
}

// connectControlsToScrollFunc is like connectControlsToScroll, but it calls parentScroll on each event to find the
// scroll container. It calls onList for each list that builds only its visible rows.
func connectControlsToScrollFunc(
	parentScroll func() *widget.Scroll,
	onList func(interface{ SetParentScroll(*widget.Scroll) }),
	objects []fyne.CanvasObject,
) {
	for _, o := range objects {
		if l, ok := o.(interface{ SetParentScroll(*widget.Scroll) }); ok {
			onList(l) // the list keeps its own rows visible
			continue
		}

		if f, ok := o.(interface{ OnFocus(func()) }); ok {
			f.OnFocus(func() {
				if s := parentScroll(); s != nil {
					s.KeepVisible(o)
				}
			})
		}

		if f, ok := o.(interface {
			OnWheel(func(*fyne.ScrollEvent))
		}); ok {
			f.OnWheel(func(e *fyne.ScrollEvent) {
				if s := parentScroll(); s != nil {
					s.Scrolled(e)
				}
			})
		}

		switch o := o.(type) {
		case *fyne.Container:
			connectControlsToScrollFunc(parentScroll, onList, o.Objects)
		case interface{ Parts() []fyne.CanvasObject }:
			connectControlsToScrollFunc(parentScroll, onList, o.Parts())
		}
	}
}

// CanvasOf returns the canvas that contains o, or nil.
func CanvasOf(o fyne.CanvasObject) fyne.Canvas { return fyne.CurrentApp().Driver().CanvasForObject(o) }

// Focus focuses f on the canvas of o.
func Focus(o fyne.CanvasObject, f fyne.Focusable) {
	if c := CanvasOf(o); c != nil {
		c.Focus(f)
	}
}

// FooterWithNotices is a footer argument of FormLayout, WideLayout and PageLayout that also shows notices over the
// page; see widget.WithNotices. The footer may be nil, and there may be no notices.
func FooterWithNotices(footer fyne.CanvasObject, notices ...fyne.CanvasObject) fyne.CanvasObject {
	return footerWithNotices{footer, notices}
}

type footerWithNotices struct {
	fyne.CanvasObject
	notices []fyne.CanvasObject
}

func splitFooter(o fyne.CanvasObject) (footer fyne.CanvasObject, notices []fyne.CanvasObject) {
	if f, ok := o.(footerWithNotices); ok {
		return f.CanvasObject, f.notices
	}
	return o, nil
}

// FormLayout stacks objects in a scrollable column, at most 680 wide, under a header with a back button. footer stays
// at the bottom and may be nil.
func FormLayout(title string, onBack func(), footer fyne.CanvasObject, objects ...fyne.CanvasObject) fyne.CanvasObject {
	if buttons, notices := splitFooter(footer); buttons != nil {
		footer = FooterWithNotices(widget.MaxWidth(680, buttons), notices...)
	}
	return WideLayout(title, onBack, footer, widget.MaxWidth(680, widget.Column(theme.Gap, objects...)))
}

// WideLayout is like FormLayout, but uses the whole width of the window.
func WideLayout(title string, onBack func(), footer fyne.CanvasObject, objects ...fyne.CanvasObject) fyne.CanvasObject {
	return PageLayout(title, onBack, footer, ScrollColumn(objects...))
}

// ActionLayout is like WideLayout, but with a mouse the buttons are in the header, which leaves the height to a table.
func ActionLayout(title string, onBack func(), buttons []fyne.CanvasObject, objects ...fyne.CanvasObject) fyne.CanvasObject {
	if !theme.HasMouseDensity() {
		return WideLayout(title, onBack, widget.DialogButtons(buttons...), objects...)
	}
	header := widget.PageHeader{Title: title, OnBack: onBack, Actions: buttons}
	return widget.NewTopMiddleBottomLayout(header.Build(nil), ScrollColumn(objects...), nil)
}

// PageLayout gives body all the space between a header with a back button and footer, which may be nil. Use it for a
// body that scrolls by itself, such as a table.
func PageLayout(title string, onBack func(), footer, body fyne.CanvasObject) fyne.CanvasObject {
	footer, notices := splitFooter(footer)
	if footer != nil {
		footer = widget.Column(0, widget.Divider(), widget.WithPadding(16, 12, footer))
	}

	return widget.NewTopMiddleBottomLayout(
		widget.PageHeader{Title: title, OnBack: onBack, IsCompact: !theme.HasMouseDensity()}.Build(nil),
		widget.WithNotices(body, BannerStack(notices)),
		footer,
	)
}
