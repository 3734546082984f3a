package pane

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// View is a page of a Stack: a whole screen, a form or a side panel. The stack loads its model whenever anything may have changed,
// and draws it again if the model, the language or the text scale has. A view keeps the widgets that must survive that, such as text
// fields and scroll containers.
//
// Embed BaseView, or one of its variants, for the optional methods. For a short page, use Page.
type View interface {
	// Model loads and returns one value with everything that Draw shows: what the services return, and what the user has chosen on
	// the page. Values are compared with reflect.DeepEqual, so a model must not share memory that changes later.
	//
	// A view that consists of Components updates them here instead, and returns only what its outer layout depends on.
	Model() any
	// Draw builds the page from the model that was loaded last.
	Draw() fyne.CanvasObject
	// Title returns the view's part of the window title.
	Title() string
	Placement() Placement
	// TypedKey and TypedRune receive the keys that nothing else has handled, except the back keys.
	TypedKey(e *fyne.KeyEvent)
	TypedRune(r rune)
	// Back goes one step back within the view, and reports whether there was a step. If not, the view is closed.
	Back() bool
	// Close stops the background work of the view.
	Close()
}

// Gone is the model of a page whose subject no longer exists. The stack closes that page and those over it. The first page of a
// screen cannot be Gone.
var Gone any = gone{}

type gone struct{}

// InPlaceUpdater is a View that can show some changes of its model without a new Draw, after which the whole page is laid out and
// refreshed.
type InPlaceUpdater interface {
	// UpdateInPlace updates the objects of the last Draw from the model that was loaded last. It returns false if the change needs a
	// Draw.
	UpdateInPlace() bool
}

// Placement is the part of the window in which a View is shown.
type Placement int

// The values of Placement.
const (
	// BesideNavigation is the usual place. The view is not updated while another screen covers it.
	BesideNavigation Placement = iota
	// Live is like BesideNavigation, but the view is also updated below a side panel. A view that shows documents needs that, because
	// they must disappear when the user loses access.
	Live
	// FullWindow is like Live, and hides the navigation. All pages that the view pushes are side panels.
	FullWindow
	// InPanel is a side panel if the window is wide. It is for a picker, or a form of up to six fields.
	InPanel
)

// BaseView provides the optional methods of a View, for views to embed.
type BaseView struct{}

// Placement returns BesideNavigation.
func (BaseView) Placement() Placement { return BesideNavigation }

// TypedKey ignores the key.
func (BaseView) TypedKey(*fyne.KeyEvent) {}

// TypedRune ignores the rune.
func (BaseView) TypedRune(rune) {}

// Back reports that the view has no steps of its own.
func (BaseView) Back() bool { return false }

// Close does nothing.
func (BaseView) Close() {}

// PanelView is BaseView for a side panel.
type PanelView struct{ BaseView }

// Placement returns InPanel.
func (PanelView) Placement() Placement { return InPanel }

// DeskPanelView is BaseView for the details of a table's row.
type DeskPanelView struct{ BaseView }

// Placement returns InPanel at mouse density, and otherwise BesideNavigation.
func (DeskPanelView) Placement() Placement {
	if theme.HasMouseDensity() {
		return InPanel
	}
	return BesideNavigation
}

// LiveView is BaseView for a page that shows documents.
type LiveView struct{ BaseView }

// Placement returns Live.
func (LiveView) Placement() Placement { return Live }

// FullWindowView is BaseView for a page that hides the navigation.
type FullWindowView struct{ BaseView }

// Placement returns FullWindow.
func (FullWindowView) Placement() Placement { return FullWindow }

// Page is a View that is written as a literal, for a short page without a type of its own. Set either Build or Object.
type Page struct {
	BaseView
	// Load returns the model (see View.Model), and false if the page is Gone. It may be nil.
	Load func() (model any, exists bool)
	// Build draws the page from the model that was loaded last.
	Build func() fyne.CanvasObject
	// Object is the content of a page that is never drawn again.
	Object fyne.CanvasObject
	// IsPanel gives the page the placement InPanel.
	IsPanel bool
	// Focus is focused when the page appears. It may be nil.
	Focus fyne.Focusable
	// OnBack, if set, handles Escape and the system back key instead of closing the page. Use it when closing would lose data.
	OnBack func()
	// OnUndo and OnRedo handle the shortcuts while the page is on top. They may be nil.
	OnUndo, OnRedo func()
}

// Model implements View.
func (p *Page) Model() any {
	if p.Load == nil {
		return nil
	}

	model, exists := p.Load()
	if !exists {
		return Gone
	}

	return model
}

// Draw implements View.
func (p *Page) Draw() fyne.CanvasObject {
	if p.Build == nil {
		return p.Object
	}
	return p.Build()
}

// Title returns "", because the window keeps the title of the page's screen.
func (*Page) Title() string { return "" }

// Placement implements View.
func (p *Page) Placement() Placement {
	if p.IsPanel {
		return InPanel
	}
	return BesideNavigation
}

// Back implements View.
func (p *Page) Back() bool {
	render.CallIfSet(p.OnBack)
	return p.OnBack != nil
}

// InitialFocus implements InitialFocuser.
func (p *Page) InitialFocus() fyne.Focusable { return p.Focus }

// Undo calls OnUndo.
func (p *Page) Undo() { render.CallIfSet(p.OnUndo) }

// Redo calls OnRedo.
func (p *Page) Redo() { render.CallIfSet(p.OnRedo) }

// InitialFocuser is a View with a control that gets the focus when the view appears.
type InitialFocuser interface {
	// InitialFocus returns the control, or nil.
	InitialFocus() fyne.Focusable
}
