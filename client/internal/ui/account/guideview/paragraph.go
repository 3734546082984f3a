package guideview

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/feature/account/guide"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// paragraph is a widget that shows word-wrapped text in several styles. It replaces Fyne's RichText, which does not
// report its height for a given width and therefore cannot be used in a widget.Column.
type paragraph struct {
	fynewidget.BaseWidget
	textRunsPerWord [][]textRun // a word has several runs if its style changes, as before a comma
	// wrappedRuns caches the result of the wrap method. The cache is valid for the stored width and lineHeight.
	wrappedRuns       []textRun
	width, lineHeight float32
}

// textRun is text in one style on one line.
type textRun struct {
	text  string
	style widget.Style
	x, y  float32
}

func (r textRun) width() float32 { return r.style.Measure(r.text).Width }

func newParagraph(spans []guide.Span) *paragraph {
	p := &paragraph{textRunsPerWord: [][]textRun{nil}}
	for _, s := range spans {
		style := widget.Style{Bold: s.Bold}
		if s.Code {
			style.Color = theme.NoticeColor
		}

		for i, text := range strings.Split(s.Text, " ") {
			if i > 0 {
				p.textRunsPerWord = append(p.textRunsPerWord, nil)
			}
			if last := len(p.textRunsPerWord) - 1; text != "" {
				p.textRunsPerWord[last] = append(p.textRunsPerWord[last], textRun{text: text, style: style})
			}
		}
	}

	p.ExtendBaseWidget(p)
	return p
}

// wrap splits the text into lines that fit the given width, and positions them. It breaks lines at spaces. It breaks a
// word only if the word is wider than a whole line.
func (p *paragraph) wrap(width float32) []textRun {
	lineHeight := widget.StyleBody.Measure("Ặg").Height
	if width == p.width && lineHeight == p.lineHeight {
		return p.wrappedRuns
	}

	p.wrappedRuns = nil
	p.width = width
	p.lineHeight = lineHeight
	var x, y float32

	place := func(parts []textRun, space string) {
		gap := widget.StyleBody.Measure(space).Width
		if x > 0 && x+gap+totalWidth(parts) > width {
			x = 0
			y += lineHeight
			gap = 0
		}

		for _, part := range parts {
			if last := len(p.wrappedRuns) - 1; x > 0 && p.wrappedRuns[last].style == part.style {
				p.wrappedRuns[last].text += space + part.text
			} else {
				if x > 0 {
					x = p.wrappedRuns[last].x + p.wrappedRuns[last].width() // kerning makes the sum of word widths inexact
				} else {
					gap = 0
				}
				p.wrappedRuns = append(p.wrappedRuns, textRun{text: part.text, style: part.style, x: x + gap, y: y})
			}

			x = x + gap + part.width()
			gap = 0
			space = ""
		}
	}

	for _, word := range p.textRunsPerWord {
		if totalWidth(word) <= width {
			place(word, " ")
			continue
		}

		space := " "
		for _, part := range word {
			for _, r := range part.text {
				place([]textRun{{text: string(r), style: part.style}}, space)
				space = ""
			}
		}
	}

	return p.wrappedRuns
}

func totalWidth(runs []textRun) (width float32) {
	for _, r := range runs {
		width += r.width()
	}
	return width
}

func (p *paragraph) HeightFor(width float32) float32 {
	if runs := p.wrap(width); len(runs) > 0 {
		return runs[len(runs)-1].y + p.lineHeight
	}
	return 0
}

func (p *paragraph) CreateRenderer() fyne.WidgetRenderer {
	r := &render.Renderer{Size: p.Size, OnRefresh: func() {}}
	r.OnLayout = func(size fyne.Size) {
		runs := p.wrap(size.Width)
		for len(r.Children) < len(runs) {
			r.Children = append(r.Children, &canvas.Text{})
		}
		r.Children = r.Children[:len(runs)]
		for i, run := range runs {
			text := r.Children[i].(*canvas.Text)
			widget.SetCanvasText(text, run.text, run.style)
			render.Place(text, run.x, run.y-run.style.BaselineShift(), run.width(), p.lineHeight)
		}
	}

	r.OnMinSize = func() fyne.Size {
		if p.Size().Width == 0 {
			return fyne.Size{}
		}
		return fyne.NewSize(0, p.HeightFor(p.Size().Width))
	}

	return r.Init()
}
