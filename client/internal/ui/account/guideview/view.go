// Package guideview displays a user guide. View is laid out for small touch screens: each link is a button, and each
// table row is a panel. Use it only on Fyne's main goroutine.
package guideview

import (
	"slices"
	"strings"
	"unicode"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/account/guide"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// maxTextWidth is the maximum width of the text at 100 % scale. Longer lines are hard to read.
const maxTextWidth = 720

// View is the scrolling text of one guide.
type View struct {
	fynewidget.BaseWidget
	guideFile        string
	scroll           *widget.Scroll
	headingsByAnchor map[string]fyne.CanvasObject // by anchor
	pendingAnchor    string                       // shown as soon as the view has a size
	onOpenLink       func(guide.Link)
	pictures         []*picture
}

// New creates a View that starts at the given position. It follows links within the guide itself, and calls onOpenLink
// for links to other guides.
func New(link guide.Link, onOpen func(guide.Link)) *View {
	v := &View{
		guideFile:        link.File,
		headingsByAnchor: map[string]fyne.CanvasObject{},
		pendingAnchor:    link.Anchor,
		onOpenLink:       onOpen,
	}

	g := guide.Find(link.File)
	objects := []fyne.CanvasObject{widget.NewText(g.Title, widget.StyleHeading)}
	for _, b := range g.Blocks {
		objects = append(objects, v.buildBlock(b))
	}

	objects = append(objects, widget.Divider(), widget.NewText(i18n.T("help.guide_omissions"), widget.StyleSecondary))
	content := widget.WithPadding(16, theme.Gap, widget.Column(theme.Gap, objects...))
	v.scroll = widget.NewScroll(widget.MaxWidth(maxTextWidth, content))
	v.ExtendBaseWidget(v)
	return v
}

func (v *View) buildBlock(b guide.Block) fyne.CanvasObject {
	switch {
	case b.HeadingAnchor != "":
		var title strings.Builder
		for _, s := range b.Text {
			title.WriteString(s.Text)
		}
		v.headingsByAnchor[b.HeadingAnchor] = widget.Column(
			theme.Gap,
			widget.Divider(),
			widget.NewText(title.String(), widget.StyleHeading),
		)
		return v.headingsByAnchor[b.HeadingAnchor]
	case b.Picture != "":
		return v.buildPicture(b)
	case b.ListMarker != "":
		return widget.HangingIndent(8, widget.NewText(b.ListMarker, widget.StyleStrong.Colored(theme.AccentColor)), v.buildText(b.Text))
	case b.Cells != nil:
		var cells []fyne.CanvasObject
		for _, c := range b.Cells {
			cells = append(cells, widget.Column(0, widget.NewText(c.Header, widget.StyleSecondary), v.buildText(c.Text)))
		}
		return widget.NewPanel(widget.Column(8, cells...))
	}

	return v.buildText(b.Text)
}

// buildText returns a text block followed by one button for each link in the text. Links are shown as buttons because a
// single word is too small to tap.
func (v *View) buildText(spans []guide.Span) fyne.CanvasObject {
	var buttons []fyne.CanvasObject
	for _, s := range spans {
		if s.Link.File != "" {
			label := []rune(s.Text)
			label[0] = unicode.ToUpper(label[0])
			button := widget.NewButton(string(label), widget.ButtonTinted, func() { v.followLink(s.Link) })
			if s.Link.File != v.guideFile {
				button.SetIcon(icons.BookOpen)
			}
			button.OnFocus(func() { v.scroll.ScrollIntoView(button) })
			buttons = append(buttons, button)
		}
	}

	if buttons == nil {
		return newParagraph(spans)
	}

	spans = trimTrailingLinks(spans)
	if len(spans) == 0 {
		return widget.NewWrappingRow(8, buttons...)
	}

	return widget.Column(8, newParagraph(spans), widget.NewWrappingRow(8, buttons...))
}

// trimTrailingLinks removes the links and punctuation at the end of a text. Each link is also shown as a button below
// the text, so a trailing link would appear twice in a row.
func trimTrailingLinks(spans []guide.Span) []guide.Span {
	end := len(spans)
	for i, s := range slices.Backward(spans) {
		if s.Link.File != "" {
			end = i
		} else if strings.Trim(s.Text, " ·,.()") != "" {
			break
		}
	}

	spans = slices.Clone(spans[:end])
	if end > 0 {
		spans[end-1].Text = strings.TrimRight(spans[end-1].Text, " (")
	}

	return spans
}

func (v *View) followLink(to guide.Link) {
	if to.File != v.guideFile {
		v.onOpenLink(to)
		return
	}

	if c := fyne.CurrentApp().Driver().CanvasForObject(v); c != nil {
		c.Unfocus() // or the view would scroll back to the link when the window is activated again
	}

	// Scroll to the heading. The text has a top margin of Gap, so the heading ends up that distance below the top edge
	// of the view.
	v.scrollBy(v.headingsByAnchor[to.Anchor].Position().Y - v.scroll.Offset.Y)
}

func (v *View) scrollBy(dy float32) {
	v.scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -dy)})
}

// HandleKey scrolls for the up, down, page, Home and End keys.
func (v *View) HandleKey(e *fyne.KeyEvent) {
	line := theme.Scaled(48)
	page := 0.9 * v.Size().Height
	all := v.scroll.Content.Size().Height

	v.scrollBy(
		map[fyne.KeyName]float32{
			fyne.KeyUp:       -line,
			fyne.KeyDown:     line,
			fyne.KeyPageUp:   -page,
			fyne.KeyPageDown: page,
			fyne.KeyHome:     -all,
			fyne.KeyEnd:      all,
		}[e.Name],
	)
}

// Resize implements fyne.CanvasObject.
func (v *View) Resize(size fyne.Size) {
	v.BaseWidget.Resize(size)
	if v.pendingAnchor != "" && size.Width > 0 && size.Height > 0 {
		v.followLink(guide.Link{File: v.guideFile, Anchor: v.pendingAnchor})
		v.pendingAnchor = ""
	}
}

// CreateRenderer implements fyne.Widget.
func (v *View) CreateRenderer() fyne.WidgetRenderer { return fynewidget.NewSimpleRenderer(v.scroll) }
