package widget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Tone is the meaning of a ballot answer, shown by both colour and icon.
type Tone int

// Ballot answer tones.
const (
	TonePlain   Tone = iota // one of several choices
	ToneFor                 // for
	ToneAgainst             // against
	ToneNeutral             // neither for nor against
)

// Icon returns the icon for the tone.
func (t Tone) Icon() icons.Name {
	return [...]icons.Name{icons.Vote, icons.Check, icons.X, icons.Circle}[t]
}

// Colors returns the tone's foreground colour and its pale background colour.
func (t Tone) Colors() (strong, soft fyne.ThemeColorName) {
	switch t {
	case ToneFor:
		return theme.Yes, theme.YesSoft
	case ToneAgainst:
		return theme.No, theme.NoSoft
	case ToneNeutral:
		return theme.Abstain, theme.GreySoft
	case TonePlain:
	}
	return theme.Accent, theme.AccentSoft
}

// BallotButton is a large button for one ballot answer. The icon is above the label if the button is wide enough,
// otherwise beside it. The minimum height is 150, or 88 with the icon beside the label.
type BallotButton struct {
	Pressable
	// OnTapped is called on a press.
	OnTapped func()

	tone       Tone
	icon       icons.Name
	label      string
	subtitle   string
	selected   bool
	row        bool
	iconBeside bool
}

// NewBallotButton creates an answer button with the icon of its tone.
func NewBallotButton(tone Tone, word string, onTapped func()) *BallotButton {
	b := &BallotButton{tone: tone, icon: tone.Icon(), label: word, OnTapped: onTapped}
	b.OnPress = func() { render.CallIfSet(b.OnTapped) }
	b.ExtendBaseWidget(b)
	return b
}

// AsRow styles the button as a list row, at least 72 high, with a smaller second line and a circle that is checked
// when selected.
func (b *BallotButton) AsRow(below string) *BallotButton {
	b.row, b.subtitle, b.icon = true, below, icons.Circle
	b.Refresh()
	return b
}

// WithIconBeside puts the icon beside the label at any width. The minimum height becomes 88.
func (b *BallotButton) WithIconBeside() *BallotButton {
	b.iconBeside = true
	b.Refresh()
	return b
}

// SetSelected sets whether the answer is selected.
func (b *BallotButton) SetSelected(on bool) {
	b.selected = on
	if b.row {
		b.icon = map[bool]icons.Name{true: icons.CircleCheck, false: icons.Circle}[on]
	}
	b.Refresh()
}

// Selected reports whether the answer is selected.
func (b *BallotButton) Selected() bool { return b.selected }

// Word returns the answer's label.
func (b *BallotButton) Word() string { return b.label }

const ballotStackedMinWidth = 220 // from this width the icon is above the label

type ballotMetrics struct {
	iconBeside        bool
	pad, icon         float32
	textX, textW      float32
	labelH, subtitleH float32
	height, textTotal float32
}

func (b *BallotButton) styles() (word, below Style) {
	strong, _ := b.tone.Colors()
	word = Style{Size: theme.Heading, Bold: true, Color: strong, Align: fyne.TextAlignCenter}
	if b.row {
		word.Size = theme.Lead
		if !b.selected {
			word.Color = theme.Foreground
		}
	}
	return word, StyleSecondary.Colored(theme.Secondary)
}

func (b *BallotButton) measure(width float32, word, below *Text) ballotMetrics {
	p := ballotMetrics{iconBeside: b.row || b.iconBeside || width < theme.Scaled(ballotStackedMinWidth), pad: theme.Scaled(16), icon: theme.Scaled(52)}
	minimum := float32(150)
	switch {
	case b.row:
		p.icon, minimum = theme.Scaled(28), 72
	case p.iconBeside:
		p.icon, minimum = theme.Scaled(36), 88
	}
	p.textX, p.textW = p.pad, width-2*p.pad
	if p.iconBeside {
		p.textX += p.icon + p.pad
		p.textW -= p.icon + p.pad
	}
	p.textW = max(p.textW, 1)
	p.labelH = word.HeightFor(p.textW)
	if b.subtitle != "" {
		p.subtitleH = below.HeightFor(p.textW)
	}
	p.textTotal = p.labelH + p.subtitleH
	content := p.textTotal
	if !p.iconBeside {
		content += p.icon + theme.Scaled(12)
	}
	p.height = max(theme.Scaled(minimum), content+theme.Scaled(28))
	return p
}

func (b *BallotButton) texts() (word, below *Text) {
	ws, bs := b.styles()
	return NewText(b.label, ws), NewText(b.subtitle, bs)
}

// HeightFor implements Wrapping.
func (b *BallotButton) HeightFor(width float32) float32 {
	word, below := b.texts()
	return b.measure(width, word, below).height
}

// CreateRenderer implements fyne.Widget.
func (b *BallotButton) CreateRenderer() fyne.WidgetRenderer {
	background, ring, icon := render.NewRect(), render.NewRect(), render.NewIconRaster()
	word, below := b.texts()
	layout := func(size fyne.Size) {
		p := b.measure(size.Width, word, below)
		render.Place(background, 0, 0, size.Width, size.Height)
		PlaceRing(ring, size)
		align := fyne.TextAlignCenter
		top := (size.Height - p.textTotal) / 2
		if p.iconBeside {
			align = fyne.TextAlignLeading
			render.Place(icon, p.pad, (size.Height-p.icon)/2, p.icon, p.icon)
		} else {
			total := p.icon + theme.Scaled(12) + p.textTotal
			render.Place(icon, (size.Width-p.icon)/2, (size.Height-total)/2, p.icon, p.icon)
			top = (size.Height-total)/2 + p.icon + theme.Scaled(12)
		}
		ws, bs := b.styles()
		ws.Align, bs.Align = align, align
		word.SetStyle(ws)
		below.SetStyle(bs)
		render.Place(word, p.textX, top, p.textW, p.labelH)
		render.Place(below, p.textX, top+p.labelH, p.textW, p.subtitleH)
	}
	refresh := func() {
		strong, soft := b.tone.Colors()
		edge, stroke := strong, float32(2)
		if b.row {
			edge, soft = theme.Border, theme.Surface
			if b.selected {
				_, soft = b.tone.Colors()
				edge, stroke = strong, 3
			}
		}
		if b.hovered && b.active() {
			stroke = 3
		}
		render.StyleRect(background, soft, edge, stroke, theme.Radius)
		b.PaintFocus(ring, theme.Radius+3)
		icon.Set(b.icon, strong)
	}
	minimum := func() fyne.Size {
		return fyne.NewSize(theme.Scaled(120), b.HeightFor(max(b.Size().Width, theme.Scaled(120))))
	}
	return render.NewRenderer(b, layout, minimum, refresh, ring, background, icon.Raster, word, below)
}

// EqualOrStacked lays out objects side by side with equal width and height if each gets the minimum width (at 100 %
// scale), and stacks them otherwise.
func EqualOrStacked(gap, minimum float32, objects ...fyne.CanvasObject) *fyne.Container {
	return container.New(&equalOrStackedLayout{gap: gap, minWidth: minimum}, objects...)
}

type equalOrStackedLayout struct {
	gap, minWidth float32
	width         float32
}

func (l *equalOrStackedLayout) itemWidth(n int, width float32) (each float32, sideBySide bool) {
	gap := theme.Scaled(l.gap)
	each = (width - gap*float32(n-1)) / float32(max(n, 1))
	if each >= theme.Scaled(l.minWidth) {
		return each, true
	}
	return width, false
}

func (l *equalOrStackedLayout) heightFor(objects []fyne.CanvasObject, width float32) float32 {
	each, sideBySide := l.itemWidth(len(objects), width)
	total, highest := theme.Scaled(l.gap)*float32(max(len(objects)-1, 0)), float32(0)
	for _, o := range objects {
		h := HeightFor(o, each)
		total, highest = total+h, max(highest, h)
	}
	if sideBySide {
		return highest
	}
	return total
}

func (l *equalOrStackedLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	width := l.width
	if width == 0 {
		width = MinWrapWidth
	}
	return fyne.NewSize(theme.Scaled(120), l.heightFor(objects, width))
}

func (l *equalOrStackedLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	l.width = size.Width
	each, sideBySide := l.itemWidth(len(objects), size.Width)
	x, y := float32(0), float32(0)
	for _, o := range objects {
		h := HeightFor(o, each)
		if sideBySide {
			h = l.heightFor(objects, size.Width)
		}
		render.Place(o, x, y, each, h)
		if sideBySide {
			x += each + theme.Scaled(l.gap)
		} else {
			y += h + theme.Scaled(l.gap)
		}
	}
}
