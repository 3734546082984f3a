package widget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// TopBar is a screen header, 64 units high: a labelled back button, the title and trailing controls. If the title
// would get less than half the width, it moves to its own line below. A title is clamped to two lines, and a tap then
// shows all of it.
type TopBar struct {
	fynewidget.BaseWidget
	back            *IconButton
	title           *Text
	titleButton     *titleButton
	trailingObjects []fyne.CanvasObject
}

// NewTopBar creates a top bar. A nil onBack omits the back button; backLabel names its destination.
func NewTopBar(backLabel string, onBack func(), title string, trailing ...fyne.CanvasObject) *TopBar {
	style := StyleCardTitle
	style.MaxLines = 2
	b := &TopBar{title: NewText(title, style), titleButton: &titleButton{}, trailingObjects: trailing}
	b.titleButton.OnPress = func() { ShowWholeText(b, title) }
	b.titleButton.ExtendBaseWidget(b.titleButton)

	if onBack != nil {
		b.back = NewIconButton(icons.ChevronLeft, backLabel, onBack).WithLabelBeside()
	}

	b.ExtendBaseWidget(b)
	return b
}

// titleButton is an invisible button over a clamped title.
type titleButton struct{ Pressable }

func (*titleButton) CreateRenderer() fyne.WidgetRenderer {
	return fynewidget.NewSimpleRenderer(render.NewRect())
}

// ShowWholeText shows a clamped text in full, in a dialog on the canvas that contains o.
func ShowWholeText(o fyne.CanvasObject, text string) {
	if c := fyne.CurrentApp().Driver().CanvasForObject(o); c != nil {
		d := NewDialog(NewScroll(NewText(text, StyleCardTitle)), 640)
		d.footer = DialogButtons(NewButton(i18n.T("common.close"), ButtonTinted, d.Hide))
		d.ShowOn(c)
	}
}

type topBarMetrics struct {
	titleX, titleY, titleWidth, titleHeight float32
	trailingX, trailingY                    float32
	trailingWidth, trailingHeight           float32
	backWidth, backHeight                   float32
	rowHeight, height                       float32
}

func (b *TopBar) measure(width float32) topBarMetrics {
	pad := theme.Scaled(16)
	gap := theme.Scaled(theme.Gap)

	p := topBarMetrics{titleX: pad, rowHeight: theme.Scaled(64)}
	if b.back != nil {
		p.backWidth = min(b.back.NaturalWidth(), width-theme.Scaled(16))
		p.backHeight = b.back.HeightFor(p.backWidth)
		p.rowHeight = max(p.rowHeight, p.backHeight)
		p.titleX = theme.Scaled(8) + p.backWidth + gap
	}

	flow := &flowLayout{gap: theme.Gap}
	p.trailingWidth = min(naturalFlowWidth(b.trailingObjects, gap), width-2*pad)
	p.trailingHeight = flow.HeightFor(b.trailingObjects, p.trailingWidth)

	p.titleWidth = width - p.titleX - pad
	if p.trailingWidth > 0 {
		p.titleWidth -= p.trailingWidth + gap
	}
	if p.titleWidth < min(b.title.NaturalWidth(), width*0.45) {
		return b.measureNarrow(p, width)
	}

	p.titleHeight = b.title.HeightFor(p.titleWidth)
	p.rowHeight = max(p.rowHeight, p.titleHeight+theme.Scaled(16), p.trailingHeight+theme.Scaled(12))
	p.titleY = (p.rowHeight - p.titleHeight) / 2
	p.trailingX = width - pad - p.trailingWidth
	p.trailingY = (p.rowHeight - p.trailingHeight) / 2
	p.height = p.rowHeight

	return p
}

// measureNarrow puts the trailing controls beside the back button if they fit, otherwise below it, and the title below
// both. Absent parts take no space.
func (b *TopBar) measureNarrow(p topBarMetrics, width float32) topBarMetrics {
	pad := theme.Scaled(16)
	p.height = p.rowHeight
	switch {
	case b.back == nil && p.trailingWidth == 0:
		p.height = theme.Scaled(8)
	case p.titleX+p.trailingWidth+pad <= width:
		p.rowHeight = max(p.rowHeight, p.trailingHeight+theme.Scaled(12))
		p.trailingX = width - pad - p.trailingWidth
		p.trailingY = (p.rowHeight - p.trailingHeight) / 2
		p.height = p.rowHeight
	case p.trailingWidth > 0:
		if b.back == nil {
			p.rowHeight = theme.Scaled(8)
			p.height = theme.Scaled(8)
		}
		p.trailingX, p.trailingY = pad, p.rowHeight
		p.height += p.trailingHeight + theme.Scaled(8)
	}

	p.titleX = pad
	p.titleY = p.height
	p.titleWidth = max(width-2*pad, 1)

	p.titleHeight = b.title.HeightFor(p.titleWidth)
	if p.titleHeight > 0 {
		p.height += p.titleHeight + theme.Scaled(12)
	}

	return p
}

// HeightFor implements Wrapping.
func (b *TopBar) HeightFor(width float32) float32 { return b.measure(width).height }

// CreateRenderer implements fyne.Widget.
func (b *TopBar) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	line := canvas.NewLine(nil)
	d := &render.Renderer{Size: b.Size}

	d.OnLayout = func(size fyne.Size) {
		p := b.measure(size.Width)
		background.Resize(size)
		if b.back != nil {
			render.Place(b.back, theme.Scaled(8), (p.rowHeight-p.backHeight)/2, p.backWidth, p.backHeight)
		}

		render.Place(b.title, p.titleX, p.titleY, p.titleWidth, p.titleHeight)
		render.Place(b.titleButton, p.titleX, p.titleY, p.titleWidth, p.titleHeight)
		b.titleButton.Hidden = len(wrap(b.title.text, b.title.style, p.titleWidth)) <= b.title.style.MaxLines
		flow := &flowLayout{gap: theme.Gap}
		flow.arrange(b.trailingObjects, p.trailingWidth+1, func(o fyne.CanvasObject, x, y, w, h float32) {
			render.Place(o, p.trailingX+x, p.trailingY+y, w, h)
		})
		line.Position1 = fyne.NewPos(0, size.Height-0.5)
		line.Position2 = fyne.NewPos(size.Width, size.Height-0.5)
	}

	d.OnRefresh = func() {
		line.StrokeColor = theme.Color(theme.SeparatorColor)
		line.StrokeWidth = 1
		render.StyleRect(background, theme.CardBackground, "", 0, 0)
		d.Children = []fyne.CanvasObject{background, line, b.title, b.titleButton}
		if b.back != nil {
			d.Children = append(d.Children, b.back)
		}
		d.Children = append(d.Children, b.trailingObjects...)
	}

	d.OnMinSize = func() fyne.Size {
		w := float32(MinWrapWidth)
		return fyne.NewSize(w, b.HeightFor(max(w, b.Size().Width)))
	}

	return d.Init()
}

// Divider returns a thin horizontal separator.
func Divider() fyne.CanvasObject { return fynewidget.NewSeparator() }

// Panel draws content, such as a statistic or a group of fields, on a card background with a thin border.
type Panel struct {
	fynewidget.BaseWidget
	content fyne.CanvasObject
	fill    fyne.ThemeColorName
	border  fyne.ThemeColorName
	radius  float32
	summary *Banner
}

// NewPanel creates a panel around content with a padding of 20.
func NewPanel(content fyne.CanvasObject) *Panel {
	p := &Panel{
		content: WithPadding(20, 18, content),
		fill:    theme.CardBackground,
		border:  theme.SeparatorColor,
		radius:  theme.CornerRadius,
	}
	p.ExtendBaseWidget(p)
	return p
}

// NewTightPanel is like NewPanel with almost no padding, for controls that have their own.
func NewTightPanel(content fyne.CanvasObject) *Panel {
	p := NewPanel(content)
	p.content = WithPadding(4, 2, content)
	return p
}

// NewBar draws content on a card background without padding, border or round corners, for an edge of the window.
func NewBar(content fyne.CanvasObject) *Panel {
	p := &Panel{content: content, fill: theme.CardBackground}
	p.ExtendBaseWidget(p)
	return p
}

// WithColors sets the background and border colours and returns the panel. An empty border name omits the border.
func (p *Panel) WithColors(fill, border fyne.ThemeColorName) *Panel {
	p.fill = fill
	p.border = border
	p.Refresh()
	return p
}

// HeightFor implements Wrapping.
func (p *Panel) HeightFor(width float32) float32 { return HeightFor(p.content, width) }

// CreateRenderer implements fyne.Widget.
func (p *Panel) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	layout := func(size fyne.Size) {
		render.Fill(background, size)
		render.Fill(p.content, size)
	}
	refresh := func() { render.StyleRect(background, p.fill, p.border, 1, p.radius) }
	return render.NewRenderer(p, layout, func() fyne.Size { return p.content.MinSize() }, refresh, background, p.content)
}
