package textedit

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/mobile"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// The opacity of the selection, which lies over the marks.
const (
	selectionAlpha          = 0x50
	unfocusedSelectionAlpha = 0x28
)

// page is the content of the editor's Scroll. It has the height of all blocks, but its children are only what is in view.
type page struct {
	fynewidget.BaseWidget
	editor   *Editor
	children []fyne.CanvasObject
	texts    pool[canvas.Text]
	rects    pool[canvas.Rectangle]
	// shown and wasShown hold the caller's objects in this and in the previous drawing.
	shown, wasShown map[fyne.CanvasObject]bool
}

// pool reuses the canvas objects of the previous drawing.
type pool[T any] struct {
	all  []*T
	used int
}

func (p *pool[T]) next() *T {
	if p.used == len(p.all) {
		p.all = append(p.all, new(T))
	}
	p.used++
	return p.all[p.used-1]
}

// HeightFor implements widget.HeightForWidthProvider. The editor lays out its blocks before it resizes the Scroll.
func (p *page) HeightFor(float32) float32 { return p.editor.pageHeight }

// Parts returns what is in view, so that messages can avoid the controls in it.
func (p *page) Parts() []fyne.CanvasObject { return p.children }

// Parts returns the scrolling area.
func (e *Editor) Parts() []fyne.CanvasObject { return []fyne.CanvasObject{e.scroll} }

func (p *page) CreateRenderer() fyne.WidgetRenderer { return pageRenderer{p} }

// pageRenderer differs from render.Renderer in that it does not refresh the caller's objects after every key.
type pageRenderer struct{ page *page }

func (r pageRenderer) Layout(fyne.Size)             {}
func (r pageRenderer) MinSize() fyne.Size           { return fyne.NewSize(0, r.page.editor.pageHeight) }
func (r pageRenderer) Objects() []fyne.CanvasObject { return r.page.children }
func (r pageRenderer) Refresh()                     { r.page.draw() }
func (r pageRenderer) Destroy()                     {}

func (p *page) draw() {
	e := p.editor
	if !e.isLaidOut() {
		return
	}

	p.children = nil
	p.texts.used = 0
	p.rects.used = 0
	p.wasShown = p.shown
	p.shown = map[fyne.CanvasObject]bool{}

	selected := map[*buffer]span{}
	if e.doc.hasSelection() {
		for _, s := range e.doc.spans(e.doc.selection()) {
			selected[s.block] = s
		}
	}

	from, to := e.visibleRange()
	for _, v := range e.views[from:to] {
		p.drawBlock(v, selected[v.buffer])
	}

	// The caret does not blink, because each blink would repaint the whole window.
	if at, height, ok := e.caretBounds(); ok && e.hasFocus && p.isInView(at.Y, height) {
		p.addBand(theme.Color(theme.AccentColor), at.X-0.5, max(theme.Scaled(2), 2), at.Y, height)
	}

	e.placePopup()
	e.syncKeyboard()
	render.Repaint(p)
}

func (p *page) isInView(y, height float32) bool {
	top := p.editor.scroll.Offset.Y
	return y+height > top && y < top+p.editor.Size().Height
}

// drawBlock adds the parts of a block in reading order. selected is the zero span if the selection is elsewhere.
func (p *page) drawBlock(v *blockView, selected span) {
	m := p.editor.metrics
	if v.HasBar {
		p.addRect(theme.Color(theme.AccentColor), m.textX-theme.Scaled(barIndent), v.top, theme.Scaled(3.5), v.textBottom()-v.top)
	}

	p.addObject(v.Margin, m.padding, v.top, max(m.marginWidth-theme.Scaled(barIndent), 0), v.marginHeight)
	p.addObject(v.Header, m.textX, v.top, m.body.width, v.headerHeight)

	t := v.wrapped
	style := widget.Style{Bold: v.IsHeading}
	if v.placeholder != nil {
		t = v.placeholder
		style.Color = theme.SecondaryTextColor
	}

	for _, l := range t.lines[t.lineAt(p.editor.scroll.Offset.Y-v.textTop()):] {
		if v.buffer.isSkipped || !p.isInView(v.textTop()+l.y, l.height) {
			break
		}
		if v.placeholder == nil {
			p.drawHighlights(v, l, selected)
		}
		p.drawLine(v, t, l, style)
	}

	p.addObject(v.Footer, m.textX, v.footerTop(m), m.body.width, v.footerHeight)
}

func (p *page) drawHighlights(v *blockView, l line, selected span) {
	for _, mark := range v.Marks {
		fill := theme.AccentBackground
		if mark.IsWarning {
			fill = theme.NoticeBackground
		}
		p.highlight(v, l, mark.From, mark.To, theme.Color(fill))
	}

	if selected.block == nil {
		return
	}

	fill, _ := color.NRGBAModel.Convert(theme.Color(theme.AccentColor)).(color.NRGBA)
	fill.A = unfocusedSelectionAlpha
	if p.editor.hasFocus {
		fill.A = selectionAlpha
	}

	t := v.wrapped
	p.highlight(v, l, selected.from, selected.to, fill)
	if l.from == l.to && selected.from <= l.to && l.to < selected.to { // an empty paragraph
		p.addBand(fill, p.editor.metrics.textX+t.xOf(l, l.to), t.font.Size/3, v.textTop()+l.y, l.height)
	}
}

// highlight fills the background of the part of a range that is in a line.
func (p *page) highlight(v *blockView, l line, from, to int, fill color.Color) {
	t := v.wrapped
	for _, r := range l.runs {
		if max(from, r.from) < min(to, r.to) {
			left := min(r.x+t.measure(r.from, from), t.width)
			right := min(r.x+t.measure(r.from, min(to, r.to)), t.width)
			p.addBand(fill, p.editor.metrics.textX+left, right-left, v.textTop()+l.y, l.height)
		}
	}
}

func (p *page) drawLine(v *blockView, t *wrappedText, l line, style widget.Style) {
	x := p.editor.metrics.textX
	middle := v.textTop() + l.y + l.height/2
	height := t.font.Measure("Ặg").Height
	for _, r := range l.runs {
		end := max(skipBackward(t.runes, r.to, classSpace), r.from)
		if end > r.from {
			text := p.texts.next()
			widget.SetCanvasText(text, string(t.runes[r.from:end]), style)
			render.Place(text, x+r.x, middle-height/2-style.BaselineShift(), t.measure(r.from, end), height)
			text.Refresh()
			p.children = append(p.children, text)
		}
	}

	for _, chip := range l.chips {
		p.addObject(v.Marks[chip.mark].Chip, x+chip.x, middle-chip.size.Height/2, chip.size.Width, chip.size.Height)
	}
}

// addBand adds a rectangle of the text's height in the middle of a line, which a chip may have made higher.
func (p *page) addBand(fill color.Color, x, width, lineTop, lineHeight float32) {
	height := p.editor.metrics.body.lineHeight
	p.addRect(fill, x, lineTop+(lineHeight-height)/2, width, height)
}

func (p *page) addRect(fill color.Color, x, y, width, height float32) {
	rect := p.rects.next()
	rect.FillColor = fill
	render.Place(rect, x, y, width, height)
	p.children = append(p.children, rect)
}

func (p *page) addObject(o fyne.CanvasObject, x, y, width, height float32) {
	if o == nil {
		return
	}

	render.Place(o, x, y, width, height)
	if !p.wasShown[o] {
		o.Refresh() // the theme may have changed while it was out of view
	}

	p.shown[o] = true
	p.children = append(p.children, o)
}

// popupFrame holds the object of SetPopup, and keeps the taps beside its controls away from the text below.
type popupFrame struct {
	fynewidget.BaseWidget
	content fyne.CanvasObject
	guard   *focusGuard
}

func newPopupFrame() *popupFrame {
	f := &popupFrame{guard: &focusGuard{}}
	f.guard.ExtendBaseWidget(f.guard)
	f.ExtendBaseWidget(f)
	f.Hidden = true
	return f
}

func (f *popupFrame) Tapped(*fyne.PointEvent) {}

func (f *popupFrame) CreateRenderer() fyne.WidgetRenderer {
	r := &render.Renderer{Size: f.Size, OnMinSize: func() fyne.Size { return fyne.Size{} }}
	r.OnRefresh = func() {
		r.Children = nil
		if f.content != nil {
			r.Children = append(r.Children, f.content)
		}
		if render.IsMobileDriver() {
			r.Children = append(r.Children, f.guard)
		}
	}

	r.OnLayout = func(size fyne.Size) {
		for _, o := range r.Children {
			render.Fill(o, size)
		}
	}

	return r.Init()
}

// focusGuard lies over the popup. Fyne's mobile driver removes the focus when a finger lands on anything but a text field, so the
// guard poses as one. It takes no taps.
type focusGuard struct{ fynewidget.BaseWidget }

func (*focusGuard) FocusGained()                  {}
func (*focusGuard) FocusLost()                    {}
func (*focusGuard) TypedRune(rune)                {}
func (*focusGuard) TypedKey(*fyne.KeyEvent)       {}
func (*focusGuard) Keyboard() mobile.KeyboardType { return mobile.DefaultKeyboard }

func (*focusGuard) CreateRenderer() fyne.WidgetRenderer {
	return fynewidget.NewSimpleRenderer(render.NewRect())
}

func (e *Editor) placePopup() {
	at, lineHeight, ok := e.caretBounds()
	content := e.popup.content
	if content == nil || !ok || !e.page.isInView(at.Y, lineHeight) {
		e.popup.Hide()
		return
	}

	size := e.Size()
	width := min(max(widget.NaturalWidth(content), content.MinSize().Width), size.Width)
	height := min(widget.HeightFor(content, width), size.Height)
	above := at.Y - e.scroll.Offset.Y
	below := size.Height - above - lineHeight

	y := min(above+lineHeight, size.Height-height)
	if height > below && above > below {
		y = max(above-height, 0)
	}

	render.Place(e.popup, min(at.X, size.Width-width), y, width, height)
	e.popup.Show()
}
