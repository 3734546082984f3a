package input

import (
	"strings"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Minimum and maximum PIN length in digits.
const (
	MinPINLength = 6
	MaxPINLength = 12
)

// PINPad is a PIN input: a masked field above twelve keys, each 72 units high. While focused it also accepts digits,
// Backspace and Enter from a keyboard. The submit key is enabled once MinPINLength digits are entered.
type PINPad struct {
	fynewidget.BaseWidget
	// OnSubmit is called with the submitted PIN. The pad keeps the digits until Clear.
	OnSubmit func(pin string)

	digits        string
	digitsVisible bool
	busy          bool
	focused       bool

	digitsText   *widget.Text
	message      *widget.Text
	revealButton *widget.IconButton
	keyButtons   []*widget.Button
	submitButton *widget.Button
}

var _ fyne.Focusable = (*PINPad)(nil)

// NewPINPad creates an empty pad. Focus it with canvas.Focus when its screen appears, so that keyboard input works.
func NewPINPad(onSubmit func(pin string)) *PINPad {
	p := &PINPad{OnSubmit: onSubmit}
	p.digitsText = widget.NewText("", widget.Style{Size: theme.Title, Bold: true, Align: fyne.TextAlignCenter})
	p.message = widget.NewText("", widget.StyleSecondary.Centered())
	p.revealButton = widget.NewIconButton(icons.Eye, i18n.T("pin.show"), p.toggleDigitsVisible)

	for _, d := range "123456789" {
		p.keyButtons = append(p.keyButtons, p.newKeyButton(string(d)))
	}

	del := widget.NewButton("", widget.ButtonTinted, p.backspace).WithIcon(icons.Delete).WithHeight(widget.ButtonHeightExtraLarge)
	p.submitButton = widget.NewButton(i18n.T("pin.enter"), widget.ButtonFilled, p.submit).WithHeight(widget.ButtonHeightExtraLarge)
	p.keyButtons = append(p.keyButtons, del, p.newKeyButton("0"), p.submitButton)
	p.ExtendBaseWidget(p)
	p.update()

	return p
}

func (p *PINPad) newKeyButton(digit string) *widget.Button {
	return widget.NewButton(digit, widget.ButtonTinted, func() { p.addDigit(digit) }).WithHeight(widget.ButtonHeightExtraLarge)
}

func (p *PINPad) addDigit(digit string) {
	if !p.busy && len(p.digits) < MaxPINLength {
		p.digits += digit
		p.update()
	}
}

func (p *PINPad) backspace() {
	if !p.busy && p.digits != "" {
		p.digits = p.digits[:len(p.digits)-1]
		p.update()
	}
}

func (p *PINPad) submit() {
	if !p.busy && len(p.digits) >= MinPINLength && p.OnSubmit != nil {
		p.OnSubmit(p.digits)
	}
}

func (p *PINPad) toggleDigitsVisible() {
	p.digitsVisible = !p.digitsVisible
	p.update()
}

// Clear erases the digits. Call it after a wrong PIN and when leaving the screen.
func (p *PINPad) Clear() {
	p.digits = ""
	p.update()
}

// SetMessage shows help, or an error in red, below the field. Empty text clears it.
func (p *PINPad) SetMessage(text string, isError bool) {
	s := widget.StyleSecondary.Centered()
	if isError {
		s = s.Colored(theme.NegativeColor)
	}
	p.message.SetStyle(s)
	p.message.SetText(text)
	p.Refresh()
}

// SetBusy disables the keys while the PIN is being checked or the user must wait.
func (p *PINPad) SetBusy(busy bool) {
	p.busy = busy
	p.update()
}

func (p *PINPad) update() {
	dots := strings.Repeat("•", len(p.digits))
	icon := icons.Eye

	word := i18n.T("pin.show")
	if p.digitsVisible {
		dots = p.digits
		icon = icons.EyeOff
		word = i18n.T("pin.hide")
	}

	p.digitsText.SetText(dots)
	p.revealButton.Set(icon, word)
	for _, k := range p.keyButtons {
		k.SetEnabled(!p.busy)
	}

	p.submitButton.SetEnabled(!p.busy && len(p.digits) >= MinPINLength)
	p.Refresh()
}

// FocusGained implements fyne.Focusable.
func (p *PINPad) FocusGained() {
	p.focused = true
	p.Refresh()
}

// FocusLost implements fyne.Focusable.
func (p *PINPad) FocusLost() {
	p.focused = false
	p.Refresh()
}

// TypedRune implements fyne.Focusable.
func (p *PINPad) TypedRune(r rune) {
	if r >= '0' && r <= '9' {
		p.addDigit(string(r))
	}
}

// TypedKey implements fyne.Focusable.
func (p *PINPad) TypedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyBackspace, fyne.KeyDelete:
		p.backspace()
	case fyne.KeyReturn, fyne.KeyEnter:
		p.submit()
	}
}

const pinKeyGap = 10

// NaturalWidth returns the keypad's preferred width.
func (p *PINPad) NaturalWidth() float32 { return theme.Scaled(300) }

// HeightFor implements widget.HeightForWidthProvider.
func (p *PINPad) HeightFor(width float32) float32 {
	h := theme.Scaled(72) + p.messageHeight(width) + 4*theme.Scaled(widget.ButtonHeightExtraLarge) +
		3*theme.Scaled(pinKeyGap) + theme.Scaled(12)
	return h
}

// messageHeight reserves at least one line, so that the keys do not move when a message appears.
func (p *PINPad) messageHeight(width float32) float32 {
	return max(p.message.HeightFor(width), p.message.Style().Measure("Ặg").Height) + theme.Scaled(8)
}

// CreateRenderer implements fyne.Widget.
func (p *PINPad) CreateRenderer() fyne.WidgetRenderer {
	box := render.NewRect()
	objects := []fyne.CanvasObject{box, p.digitsText, p.revealButton, p.message}
	for _, k := range p.keyButtons {
		objects = append(objects, k)
	}

	layout := func(size fyne.Size) {
		h := theme.Scaled(64)
		showW := p.revealButton.MinSize().Width
		render.Place(box, 0, 0, size.Width, h)
		inner := size.Width - showW - theme.Scaled(8+6)
		fh := p.digitsText.HeightFor(inner)
		render.Place(p.digitsText, theme.Scaled(8), (h-fh)/2, inner, fh)

		render.Place(
			p.revealButton,
			size.Width-showW-theme.Scaled(2),
			(h-p.revealButton.MinSize().Height)/2,
			showW,
			p.revealButton.MinSize().Height,
		)

		mh := p.messageHeight(size.Width)
		render.Place(p.message, 0, h+theme.Scaled(8), size.Width, mh)
		p.placeKeys(size.Width, h+theme.Scaled(12)+mh)
	}

	refresh := func() {
		border := theme.BorderColor
		stroke := float32(1.5)
		if p.focused {
			border = theme.AccentColor
			stroke = 2.5
		}
		render.StyleRect(box, theme.CardBackground, border, stroke, theme.CornerRadius)
	}

	minSize := func() fyne.Size {
		w := p.NaturalWidth()
		return fyne.NewSize(w, p.HeightFor(max(w, p.Size().Width)))
	}

	return render.NewRenderer(p, layout, minSize, refresh, objects...)
}

func (p *PINPad) placeKeys(width, top float32) {
	gap := theme.Scaled(pinKeyGap)
	w := (width - 2*gap) / 3
	h := theme.Scaled(widget.ButtonHeightExtraLarge)

	// Use an icon for the submit key if its label does not fit.
	label := i18n.T("pin.enter")
	icon := icons.Name("")
	if widget.NewButton(label, widget.ButtonFilled, nil).WithHeight(widget.ButtonHeightExtraLarge).NaturalWidth() > w {
		label = ""
		icon = icons.Check
	}

	p.submitButton.SetLabel(label)
	p.submitButton.SetIcon(icon)
	for i, k := range p.keyButtons {
		render.Place(k, float32(i%3)*(w+gap), top+float32(i/3)*(h+gap), w, h)
	}
}
