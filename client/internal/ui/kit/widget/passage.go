package widget

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Passage is a paragraph of document text that can be pressed to edit it. An edited paragraph has a bar beside it.
type Passage struct {
	Pressable
	text, note *Text
	isEdited   bool
	tap        *fyne.PointEvent // the tap that is being handled, or nil
}

// NewPassage creates a paragraph, read-only if onTapped is nil. A non-empty note is shown below it and marks it as
// edited.
func NewPassage(text string, s Style, note string, onTapped func()) *Passage {
	p := &Passage{text: NewText(text, s), note: NewText(note, StyleSecondary), isEdited: note != ""}
	p.OnPress = onTapped
	p.ExtendBaseWidget(p)
	return p
}

// Text returns the paragraph's text.
func (p *Passage) Text() string { return p.text.Text() }

// Tapped implements fyne.Tappable.
func (p *Passage) Tapped(e *fyne.PointEvent) {
	p.tap = e
	p.Pressable.Tapped(e)
	p.tap = nil
}

// TapPosition returns where the paragraph was tapped. ok is false outside the callback, and for a key press.
func (p *Passage) TapPosition() (at fyne.Position, ok bool) {
	if p.tap == nil {
		return at, false
	}
	return p.tap.Position, true
}

// Padding and minimum height, so that even a short line is easy to tap.
const (
	passagePadX      = 14
	passagePadY      = 6
	passageMinHeight = 44
)

// heights returns the heights of the text and the note.
func (p *Passage) heights(width float32) (text, note float32) {
	width = max(width-2*theme.Scaled(passagePadX), 1)
	if p.isEdited {
		note = p.note.HeightFor(width)
	}
	return p.text.HeightFor(width), note
}

// HeightFor implements Wrapping.
func (p *Passage) HeightFor(width float32) float32 {
	text, note := p.heights(width)
	return max(text+note+2*theme.Scaled(passagePadY), theme.Scaled(passageMinHeight))
}

// CreateRenderer implements fyne.Widget.
func (p *Passage) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	bar := render.NewRect()
	ring := render.NewRect()

	layout := func(size fyne.Size) {
		side := theme.Scaled(passagePadX)
		text, note := p.heights(size.Width)
		y := (size.Height - text - note) / 2
		render.Fill(background, size)
		render.Place(bar, 0, theme.Scaled(4), theme.Scaled(4), size.Height-2*theme.Scaled(4))
		PlaceFocusRing(ring, size)
		render.Place(p.text, side, y, size.Width-2*side, text)
		render.Place(p.note, side, y+text, size.Width-2*side, note)
	}

	refresh := func() {
		fill := fyne.ThemeColorName("")
		if p.IsHovered() && !p.Disabled() {
			fill = theme.DisabledBackground
		}
		render.StyleRect(background, fill, "", 0, theme.CornerRadius)
		render.StyleRect(bar, theme.AccentColor, "", 0, 2)
		bar.Hidden = !p.isEdited
		p.note.Hidden = !p.isEdited
		p.PaintFocusRing(ring, theme.CornerRadius+3)
	}

	minimum := func() fyne.Size {
		if p.Size().Width <= 0 { // the parent asks for the height once it knows the width
			return fyne.NewSize(MinWrapWidth, theme.Scaled(passageMinHeight))
		}
		return fyne.NewSize(MinWrapWidth, p.HeightFor(max(MinWrapWidth, p.Size().Width)))
	}

	return render.NewRenderer(p, layout, minimum, refresh, []fyne.CanvasObject{ring, background, bar, p.text, p.note}...)
}
