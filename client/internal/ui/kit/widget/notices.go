package widget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// WithNotices shows notices over screen, which keeps its size; see NoticeArea and NoticeSummary.
// notices may be nil or hidden.
func WithNotices(screen, notices fyne.CanvasObject) *fyne.Container {
	if notices == nil {
		return container.NewStack(screen)
	}
	f := NewFloating(notices)
	return container.New(noticesLayout{f}, screen, f)
}

type noticesLayout struct{ notices *Floating }

func (noticesLayout) MinSize(objects []fyne.CanvasObject) fyne.Size { return objects[0].MinSize() }

func (l noticesLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	if !objects[0].Position().IsZero() { // Container.Move repaints even if nothing moves
		objects[0].Move(fyne.Position{})
	}

	objects[0].Resize(size)
	var b Bounds
	if size.Width > 0 && l.notices.content.height(size.Width) > 0 {
		b = NoticeArea(objects[0], size, l.notices.content.height)
	}

	render.Place(l.notices, b.X, b.Y, b.Width, b.Height)
}

// Floating is a message over a screen. Taps do not pass through it, other messages avoid it, and it scrolls if it gets
// less height than it needs.
type Floating struct {
	fynewidget.BaseWidget
	content frameTopOrBottom
}

// NewFloating creates a Floating.
func NewFloating(content fyne.CanvasObject) *Floating {
	f := &Floating{content: frameTopOrBottom{object: content}}
	f.ExtendBaseWidget(f)
	return f
}

// TappedSecondary makes Fyne choose f as the target of any tap, without making it a control.
func (*Floating) TappedSecondary(*fyne.PointEvent) {}

// Parts returns the content.
func (f *Floating) Parts() []fyne.CanvasObject {
	return []fyne.CanvasObject{f.content.displayedObject()}
}

// CreateRenderer implements fyne.Widget.
func (f *Floating) CreateRenderer() fyne.WidgetRenderer {
	d := &render.Renderer{Size: f.Size, Children: f.Parts(), OnRefresh: func() {}}
	d.OnMinSize = func() fyne.Size { return fyne.NewSize(0, f.content.height(max(f.Size().Width, MinWrapWidth))) }
	d.OnLayout = func(size fyne.Size) {
		f.content.setScrollable(size.Width > 0 && size.Height < f.content.height(size.Width)-0.5)
		d.Children = f.Parts()
		render.Fill(d.Children[0], size)
	}
	return d.Init()
}

// Toast shows one temporary message over a screen, where it covers no control. If no such area is large enough, the
// text is shortened, and a tap shows the whole message. Without any gap between the controls, it covers as few as possible.
type Toast struct {
	box    *fyne.Container // the screen, and then the message if there is one
	banner *Banner
	area   Bounds
	size   fyne.Size // for which area was chosen
}

// NewToast creates a Toast without a message.
func NewToast(screen fyne.CanvasObject) *Toast {
	t := &Toast{}
	t.box = &fyne.Container{Layout: t, Objects: []fyne.CanvasObject{screen}}
	return t
}

// Object returns the screen with the message.
func (t *Toast) Object() fyne.CanvasObject { return t.box }

// Message returns the current message, or nil.
func (t *Toast) Message() *Banner { return t.banner }

// Show replaces the message; nil removes it.
func (t *Toast) Show(message *Banner) {
	t.banner = message
	t.size = fyne.Size{}
	t.box.Objects = t.box.Objects[:1:1]
	t.AvoidControls()
	render.Repaint(t.box)
}

// MinSize implements fyne.Layout.
func (t *Toast) MinSize(objects []fyne.CanvasObject) fyne.Size { return objects[0].MinSize() }

// Layout implements fyne.Layout.
func (t *Toast) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	objects[0].Resize(size)
	t.AvoidControls()
}

// AvoidControls moves the message if the screen now has a control below it.
func (t *Toast) AvoidControls() {
	screen := t.box.Objects[0]
	size := t.box.Size()
	if t.banner == nil || size.Width <= 0 {
		return
	}

	f := findObstacles(screen, size, false)
	if size == t.size && t.area.overlap(f.controls...) == 0 {
		return
	}

	area := f.bestArea(t.banner.HeightFor)
	message := fyne.CanvasObject(NewFloating(t.banner))
	if area.overlap(f.controls...) > 0 || area.Height > size.Height/2 {
		area = f.bestGap(minTextWidthBesideChips, theme.Scaled(messageWidth))
		if area.Width == 0 {
			area = f.bestArea(func(float32) float32 { return theme.ControlSize() })
		}
		message = t.shortMessage(area.Width)
	}

	if size != t.size || area != t.area {
		t.area = area
		t.size = size
		t.box.Objects = []fyne.CanvasObject{screen, message}
		render.Place(message, area.X, area.Y, area.Width, area.Height)
		render.Repaint(t.box)
	}
}

// shortMessage returns the message's short form. A tap opens the whole message with its button.
func (t *Toast) shortMessage(width float32) *ShortMessage {
	b := t.banner
	m := newShortMessage()
	m.set(b, b.text.text, b.text.text)

	m.OnPress = func() { ShowWholeText(m, b.text.text) }
	if b.action != nil {
		fits := func(s string) bool {
			return Style{Size: theme.SmallTextSize}.Measure(s).Width <= width-theme.Scaled(2*messageMargin)
		}

		short := i18n.JoinWithDots(b.text.text, b.action.label)
		if fits(b.text.text) && !fits(short) { // the label must not be divided between the lines
			short = b.text.text + "\n" + b.action.label
		}

		m.set(b, b.text.text, short)
		m.OnPress = func() {
			if c := fyne.CurrentApp().Driver().CanvasForObject(m); c != nil {
				NewConfirmDialog(
					Confirmation{Title: b.text.text, YesLabel: b.action.label, NoLabel: i18n.T("common.close")},
					b.action.OnTapped,
				).ShowOn(c)
			}
		}
	}

	return m
}
