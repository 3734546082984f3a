package pane

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// FillLayout gives its objects the whole area. Its minimum size fits a small phone, because all content wraps and
// scrolls.
type FillLayout struct{}

// MinSize implements fyne.Layout.
func (FillLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.NewSize(280, 200) }

// Layout implements fyne.Layout.
func (FillLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objects {
		render.Fill(o, size)
	}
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
