package widget

import (
	"cmp"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Dialog is a modal dialog: a centred panel on a dark backdrop that covers the whole canvas. Nothing behind it can be
// pressed.
type Dialog struct {
	fynewidget.BaseWidget
	// OnDismissed is called when the user closes the dialog with Escape, the back key or a tap outside it. The dialog
	// hides itself.
	OnDismissed func()
	// OnTappedOutside, if set, handles a tap outside the dialog instead, and the dialog stays open.
	OnTappedOutside func()

	content fyne.CanvasObject
	// footer holds the buttons that stay visible while the content scrolls. It may be nil.
	footer     fyne.CanvasObject
	isSheet    bool           // see ShowMenu
	corner     *fyne.Position // of a context menu, which has no backdrop; otherwise nil
	width      float32
	canvas     fyne.Canvas
	inputField fyne.Focusable // receives keyboard input
}

// NewDialog creates a dialog around content with a maximum width at 100 % scale.
func NewDialog(content fyne.CanvasObject, width float32) *Dialog {
	s := &Dialog{content: content, width: width}
	s.ExtendBaseWidget(s)
	return s
}

// WithFooter adds buttons that stay visible while the content scrolls. Call it before ShowOn.
func (s *Dialog) WithFooter(buttons ...fyne.CanvasObject) *Dialog {
	s.footer = DialogButtons(buttons...)
	return s
}

// Confirmation is the content of a confirmation dialog. If Destructive is set, the Yes button is red.
type Confirmation struct {
	Title       string
	HelpText    string // one sentence about the consequences; may be empty
	YesLabel    string
	NoLabel     string // "" means Cancel
	Destructive bool
}

// NewConfirmDialog creates a confirmation dialog. onYes runs after the dialog closes. The Yes button ignores presses
// for the first DoubleTapGuardDelay, so that a double tap cannot confirm by accident.
func NewConfirmDialog(q Confirmation, onYes func()) *Dialog {
	s := &Dialog{width: 520}
	kind := ButtonFilled
	if q.Destructive {
		kind = ButtonDestructive
	}

	yes := NewButton("", kind, func() {
		s.Hide()
		if onYes != nil {
			onYes()
		}
	}).WithDoubleTapGuard()

	yes.SetLabel(q.YesLabel)
	no := NewButton(cmp.Or(q.NoLabel, i18n.T("common.cancel")), ButtonTinted, s.dismiss)

	objects := []fyne.CanvasObject{NewText(q.Title, StyleHeading)}
	if q.HelpText != "" {
		objects = append(objects, NewText(q.HelpText, StyleBody.Colored(theme.SecondaryTextColor)))
	}

	s.content = NewScroll(Column(dialogGap, objects...))
	s.footer = DialogButtons(no, yes)
	s.ExtendBaseWidget(s)
	return s
}

// NewCancelButton creates the button that leaves a form or a dialog without a change.
func NewCancelButton(onTapped func()) *Button {
	return NewButton(i18n.T("common.cancel"), ButtonTinted, onTapped)
}

// dialogGap is the gap between the texts and above the buttons, at 100 % scale.
const dialogGap = 18

// padding returns the panel's padding, reduced when large text leaves little space.
func (s *Dialog) padding(size fyne.Size) float32 {
	if s.corner != nil {
		return theme.Scaled(6)
	}
	if s.isSheet || size.Width < theme.Scaled(280) {
		return theme.Scaled(14)
	}
	return theme.Scaled(28)
}

// contentHeights returns the full, unscrolled height of the content and the height of the footer with its gap.
func (s *Dialog) contentHeights(width float32) (content, footer float32) {
	whole := s.content
	if scroll, ok := whole.(*Scroll); ok {
		whole = scroll.column
	}
	if s.footer != nil {
		footer = HeightFor(s.footer, width) + theme.Scaled(dialogGap)
	}
	return HeightFor(whole, width), footer
}

// ShowOn shows the dialog on c at layer.Dialog. While a ballot is open, it waits below the ballot.
func (s *Dialog) ShowOn(c fyne.Canvas) {
	if s.canvas != nil {
		return
	}

	s.canvas = c
	s.Resize(c.Size())
	s.BaseWidget.Show()
	layer.Show(c, layer.Layer{Level: layer.Dialog, Object: s, OnKey: s.onKey, OnRune: s.onRune, IsMenu: s.isSheet})

	s.focusField()
	// A mouse click may have opened the dialog. Fyne then clears the focus, so set it again.
	mainthread.Do(func() { s.focusField() })
}

func (s *Dialog) onKey(e *fyne.KeyEvent) {
	switch {
	case s.focusField():
		s.inputField.TypedKey(e)
	case e.Name == fyne.KeyEscape:
		s.dismiss()
	case s.isSheet && e.Name == fyne.KeyDown:
		s.canvas.FocusNext()
	case s.isSheet && e.Name == fyne.KeyUp:
		s.canvas.FocusPrevious()
	}
}

func (s *Dialog) onRune(r rune) {
	if s.focusField() {
		s.inputField.TypedRune(r)
	}
}

// WithFocus sends all typing to f while the dialog is open, wherever the user last pressed.
func (s *Dialog) WithFocus(f interface{ Focusable() fyne.Focusable }) *Dialog {
	s.inputField = f.Focusable()
	return s
}

// focusField focuses the dialog's field if nothing has focus. It returns false if there is no field or the dialog is
// not on top.
func (s *Dialog) focusField() bool {
	if s.canvas == nil || s.inputField == nil || layer.TopObject(s.canvas) != fyne.CanvasObject(s) {
		return false
	}
	if s.canvas.Focused() == nil {
		s.canvas.Focus(s.inputField)
	}
	return true
}

// Hide closes the dialog. It does nothing if the dialog is not shown.
func (s *Dialog) Hide() {
	if s.canvas == nil {
		return
	}
	c := s.canvas
	s.canvas = nil
	layer.Remove(c, s)
	s.BaseWidget.Hide()
}

// IsShown reports whether the dialog is open.
func (s *Dialog) IsShown() bool { return s.canvas != nil }

func (s *Dialog) dismiss() {
	s.Hide()
	render.CallIfSet(s.OnDismissed)
}

// Tapped implements fyne.Tappable. A tap outside the panel dismisses the dialog; a tap on the panel does nothing.
func (s *Dialog) Tapped(e *fyne.PointEvent) {
	x, y, w, h := s.panelBounds(s.Size())
	if e.Position.X >= x && e.Position.X < x+w && e.Position.Y >= y && e.Position.Y < y+h {
		return
	}

	if s.OnTappedOutside != nil {
		s.OnTappedOutside()
		return
	}

	s.dismiss()
}

// TappedSecondary implements fyne.SecondaryTappable. It closes a context menu.
func (s *Dialog) TappedSecondary(e *fyne.PointEvent) {
	if s.corner != nil {
		s.Tapped(e)
	}
}

// panelBounds returns the position and size of the panel.
func (s *Dialog) panelBounds(size fyne.Size) (x, y, w, h float32) {
	pad := s.padding(size)
	w = min(theme.Scaled(s.width), size.Width-theme.Scaled(24))

	isAtBottom := s.isSheet && w < theme.Scaled(s.width)
	if isAtBottom {
		w = size.Width
	}

	content, foot := s.contentHeights(w - 2*pad)
	h = min(content+foot+2*pad, size.Height-theme.Scaled(24))
	if isAtBottom {
		return 0, size.Height - h, w, h
	}
	if at := s.corner; at != nil {
		return max(min(at.X, size.Width-w-pad), 0), max(min(at.Y+pad, size.Height-h-pad), 0), w, h
	}

	return (size.Width - w) / 2, (size.Height - h) / 2, w, h
}

// ContentWidth returns the width of the content on a canvas of the given size.
func (s *Dialog) ContentWidth(size fyne.Size) float32 {
	_, _, w, _ := s.panelBounds(size)
	return w - 2*s.padding(size)
}

// CreateRenderer implements fyne.Widget.
func (s *Dialog) CreateRenderer() fyne.WidgetRenderer {
	scrim := canvas.NewRectangle(nil)
	panel := render.NewRect()
	layout := func(size fyne.Size) {
		render.Fill(scrim, size)
		x, y, w, h := s.panelBounds(size)
		render.Place(panel, x, y, w, h)
		pad := s.padding(size)
		_, foot := s.contentHeights(w - 2*pad)
		render.Place(s.content, x+pad, y+pad, w-2*pad, h-2*pad-foot)
		if s.footer != nil {
			gap := theme.Scaled(dialogGap)
			render.Place(s.footer, x+pad, y+h-pad-foot+gap, w-2*pad, foot-gap)
		}
	}

	refresh := func() {
		scrim.FillColor = theme.Color(theme.DialogBackdrop)
		render.StyleRect(panel, theme.CardBackground, theme.SeparatorColor, 1, theme.CornerRadius)
		scrim.Hidden = s.corner != nil
		if scrim.Hidden {
			render.StyleRect(panel, theme.CardBackground, theme.BorderColor, 1, theme.SmallCornerRadius)
		}
	}

	// On the narrowest canvas the panel has a margin of 12 and a padding of 14 on each side.
	minSize := func() fyne.Size { return s.content.MinSize().AddWidthHeight(theme.Scaled(52), theme.Scaled(80)) }
	objects := []fyne.CanvasObject{scrim, panel, s.content}
	if s.footer != nil {
		objects = append(objects, s.footer)
	}

	return render.NewRenderer(s, layout, minSize, refresh, objects...)
}
