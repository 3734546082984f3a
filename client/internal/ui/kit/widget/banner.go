package widget

import (
	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// BannerKind is the type of message in a Banner.
type BannerKind int

// Banner kinds.
const (
	BannerOffline           BannerKind = iota // no connection; no data is lost
	BannerNotice                              // waits for the user
	BannerReturnToPresenter                   // the user is not following the presenter
	BannerError                               // something failed
	BannerSuccess                             // what the user did has succeeded
	BannerInfo                                // a fact or a hint
)

// Banner is a full-width status message with at most one action button. It is at least 56 units high; the text wraps,
// and the button moves below it if needed.
type Banner struct {
	fynewidget.BaseWidget
	kind   BannerKind
	text   *Text
	action *Button
	// Compact, if set, replaces the text and the button in a NoticeSummary. It must fit the height of a control.
	Compact fyne.CanvasObject
}

// NewBanner creates a banner. An empty actionLabel omits the button.
func NewBanner(kind BannerKind, text, actionLabel string, onAction func()) *Banner {
	b := &Banner{kind: kind, text: NewText(text, StyleBody)}
	if actionLabel != "" {
		b.action = NewButton(actionLabel, ButtonTinted, onAction)
		if kind == BannerReturnToPresenter {
			b.action.SetKind(ButtonFilled)
			b.action.SetIcon(icons.CornerUpLeft)
		}
	}

	b.ExtendBaseWidget(b)
	return b
}

// SetText changes the message.
func (b *Banner) SetText(text string) {
	b.text.SetText(text)
	b.Refresh()
}

func (b *Banner) appearance() (fill, foreground fyne.ThemeColorName, icon icons.Name) {
	switch b.kind {
	case BannerNotice:
		return theme.NoticeBackground, theme.NoticeColor, icons.Info
	case BannerInfo:
		return theme.GreyBackground, theme.Foreground, icons.Info
	case BannerReturnToPresenter:
		return theme.AccentBackground, theme.AccentColor, icons.BookOpen
	case BannerSuccess:
		return theme.PositiveBackground, theme.PositiveColor, icons.CircleCheck
	case BannerError:
		return theme.NegativeBackground, theme.NegativeColor, icons.TriangleAlert
	default:
		return theme.GreyBackground, theme.AbstainColor, icons.CloudOff
	}
}

type bannerMetrics struct {
	textX, textWidth, textHeight float32
	actionWidth, actionHeight    float32
	actionIsBelowText            bool
	height                       float32
}

func (b *Banner) measure(width float32) bannerMetrics {
	pad := theme.Scaled(16)
	gap := theme.Scaled(theme.Gap)
	p := bannerMetrics{textX: pad + theme.Scaled(theme.IconSize) + gap}

	p.textWidth = width - p.textX - pad
	if b.action != nil {
		p.actionWidth = min(b.action.NaturalWidth(), p.textWidth)
		p.actionHeight = b.action.HeightFor(p.actionWidth)
		p.actionIsBelowText = p.textWidth-p.actionWidth-gap < min(b.text.NaturalWidth(), width*0.4)
		if !p.actionIsBelowText {
			p.textWidth -= p.actionWidth + gap
		}
	}

	p.textHeight = b.text.HeightFor(max(p.textWidth, 1))
	p.height = p.textHeight + theme.Scaled(24)
	if p.actionIsBelowText {
		p.height += p.actionHeight + theme.Scaled(8)
	}

	p.height = max(p.height, theme.Scaled(56), p.actionHeight+theme.Scaled(16))
	return p
}

// HeightFor implements Wrapping.
func (b *Banner) HeightFor(width float32) float32 { return b.measure(width).height }

// CreateRenderer implements fyne.Widget.
func (b *Banner) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	icon := render.NewIconRaster()

	objects := []fyne.CanvasObject{background, icon.Raster, b.text}
	if b.action != nil {
		objects = append(objects, b.action)
	}

	layout := func(size fyne.Size) {
		p := b.measure(size.Width)
		pad := theme.Scaled(16)
		side := theme.Scaled(theme.IconSize)
		render.Fill(background, size)

		top := (size.Height - p.textHeight) / 2
		if p.actionIsBelowText {
			top = theme.Scaled(12)
		}

		render.Place(icon, pad, top+(min(p.textHeight, theme.Scaled(24))-side)/2, side, side)
		render.Place(b.text, p.textX, top, p.textWidth, p.textHeight)
		if b.action == nil {
			return
		}

		if p.actionIsBelowText {
			render.Place(b.action, p.textX, top+p.textHeight+theme.Scaled(8), p.actionWidth, p.actionHeight)
		} else {
			render.Place(b.action, size.Width-pad-p.actionWidth, (size.Height-p.actionHeight)/2, p.actionWidth, p.actionHeight)
		}
	}

	refresh := func() {
		fill, ink, name := b.appearance()
		render.StyleRect(background, fill, theme.SeparatorColor, 1, theme.CornerRadius)
		icon.Set(name, ink)
		b.text.SetStyle(StyleBody.Colored(ink))
	}

	minSize := func() fyne.Size {
		w := float32(MinWrapWidth)
		return fyne.NewSize(w, b.HeightFor(max(w, b.Size().Width)))
	}

	return render.NewRenderer(b, layout, minSize, refresh, objects...)
}

// EmptyState returns the placeholder for an empty list: an icon, a title, optional help and an optional action.
func EmptyState(icon icons.Name, title, help string, action *Button) fyne.CanvasObject {
	objects := []fyne.CanvasObject{NewRoundIcon(icon, theme.AccentColor, theme.AccentBackground), NewText(title, StyleHeading.Centered())}
	if help != "" {
		objects = append(objects, NewText(help, StyleSecondary.Centered()))
	}
	if action != nil {
		objects = append(objects, MaxWidth(320, action))
	}
	return WithPadding(24, 32, MaxWidth(520, Column(14, objects...)))
}

// roundIcon is an icon in a tinted circle.
type roundIcon struct {
	fynewidget.BaseWidget
	icon       icons.Name
	fill       fyne.ThemeColorName
	foreground fyne.ThemeColorName
}

// NewRoundIcon returns a large, centred icon in a tinted circle.
func NewRoundIcon(icon icons.Name, foreground, fill fyne.ThemeColorName) fyne.CanvasObject {
	p := &roundIcon{icon: icon, fill: fill, foreground: foreground}
	p.ExtendBaseWidget(p)
	return p
}

func (p *roundIcon) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	icon := render.NewIconRaster()
	layout := func(size fyne.Size) {
		side := theme.Scaled(80)
		inner := theme.Scaled(42)
		render.Place(background, (size.Width-side)/2, 0, side, side)
		render.Place(icon, (size.Width-inner)/2, (side-inner)/2, inner, inner)
	}

	refresh := func() {
		render.StyleRect(background, p.fill, "", 0, 40)
		icon.Set(p.icon, p.foreground)
	}
	minSize := func() fyne.Size { return fyne.NewSquareSize(theme.Scaled(80)) }

	return render.NewRenderer(p, layout, minSize, refresh, background, icon.Raster)
}
