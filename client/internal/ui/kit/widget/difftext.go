package widget

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// DiffMark is how words of a DiffText are drawn. A line comes with the colour, for those who cannot tell red from green. The zero value is
// for the words around a change.
type DiffMark struct {
	color, fill fyne.ThemeColorName
	lineAt      float32 // fraction of the line's height, or 0 for no line
}

// The marks of changed words. DiffKept is for the same words in another place or style.
var (
	DiffRemoved = DiffMark{color: theme.NegativeColor, fill: theme.NegativeBackground, lineAt: 0.55}
	DiffAdded   = DiffMark{color: theme.PositiveColor, fill: theme.PositiveBackground, lineAt: 0.98} // below the dot of the nặng tone
	DiffKept    = DiffMark{color: theme.NoticeColor, fill: theme.NoticeBackground}
)

// DiffPart is words with one mark.
type DiffPart struct {
	Text string
	Mark DiffMark
}

// diffRun is the words of a DiffPart on one line.
type diffRun struct {
	DiffPart
	x, y, w float32
}

// DiffText is a wrapping text with removed and added words. Its parent describes it to a screen reader.
type DiffText struct {
	fynewidget.BaseWidget
	parts []DiffPart
	style Style

	runs          []diffRun
	width, height float32 // for which runs were wrapped
}

// NewDiffText creates a text from parts, which it separates by spaces.
func NewDiffText(style Style, parts ...DiffPart) *DiffText {
	t := &DiffText{parts: parts, style: style}
	t.ExtendBaseWidget(t)
	return t
}

func (t *DiffText) lineHeight() float32 { return t.style.Measure("Ậg").Height }

// HeightFor implements HeightForWidthProvider.
func (t *DiffText) HeightFor(width float32) float32 {
	if t.height > 0 && t.width == width {
		return t.height
	}

	space := t.style.Measure(" ").Width
	var x, y float32
	t.runs = nil
	for _, part := range t.parts {
		for whole := range strings.FieldsSeq(part.Text) {
			for _, word := range BreakWord(whole, t.style, max(width, 1)) {
				w := t.style.Measure(word).Width
				if x > 0 && x+w > width {
					x = 0
					y += t.lineHeight()
				}

				if last := len(t.runs) - 1; x > 0 && t.runs[last].Mark == part.Mark {
					t.runs[last].Text += " " + word
					t.runs[last].w = x + w - t.runs[last].x
				} else {
					t.runs = append(t.runs, diffRun{DiffPart{word, part.Mark}, x, y, w})
				}
				x += w + space
			}
		}
	}

	t.width = width
	t.height = y + t.lineHeight()
	return t.height
}

// CreateRenderer implements fyne.Widget.
func (t *DiffText) CreateRenderer() fyne.WidgetRenderer {
	drawnWidth := float32(0)
	d := &render.Renderer{Size: t.Size, OnRefresh: func() {}}
	d.OnLayout = func(size fyne.Size) {
		if size.Width != drawnWidth {
			t.HeightFor(size.Width)
			d.Children = t.drawRuns()
			drawnWidth = size.Width
		}
	}

	d.OnMinSize = func() fyne.Size {
		if t.Size().Width <= 0 { // the parent asks for the height once it knows the width
			return fyne.NewSize(MinWrapWidth, t.lineHeight())
		}
		return fyne.NewSize(MinWrapWidth, t.HeightFor(t.Size().Width))
	}

	return d.Init()
}

func (t *DiffText) drawRuns() (out []fyne.CanvasObject) {
	h := t.lineHeight()
	for _, p := range t.runs {
		style := t.style
		if p.Mark != (DiffMark{}) {
			style = style.Colored(p.Mark.color)
			fill := render.NewRect()
			render.StyleRect(fill, p.Mark.fill, "", 0, 0)
			render.Place(fill, p.x, p.y, p.w, h)
			out = append(out, fill)
		}

		if p.Mark.lineAt > 0 {
			line := render.NewRect()
			render.StyleRect(line, p.Mark.color, "", 0, 0)
			// The next line's fill would cover a line that reaches below this one.
			render.Place(line, p.x, p.y+min(p.Mark.lineAt*h, h-theme.Scaled(2)), p.w, theme.Scaled(1))
			out = append(out, line)
		}

		words := &canvas.Text{}
		SetCanvasText(words, p.Text, style)
		render.Place(words, p.x, p.y, p.w, h)
		out = append(out, words)
	}

	return out
}
