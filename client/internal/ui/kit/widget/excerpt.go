package widget

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Excerpt is a pressable row that shows a page number and a line of a document with some words highlighted. It wraps
// and is at least 56 units high.
type Excerpt struct {
	Pressable
	pageNumber                             string
	textBefore, highlightedText, textAfter string
	selected                               bool

	width    float32 // width and font size that lines was wrapped for
	fontSize float32
	lines    [][]textRun
}

// textRun is a sequence of words on one line in one style.
type textRun struct {
	text        string
	highlighted bool
	x, w        float32
}

// NewExcerpt creates an excerpt row; a selected row has a highlighted background.
func NewExcerpt(pageNumber, before, highlighted, after string, selected bool, onTapped func()) *Excerpt {
	e := &Excerpt{pageNumber: pageNumber, textBefore: before, highlightedText: highlighted, textAfter: after, selected: selected}
	e.OnPress = onTapped
	e.ExtendBaseWidget(e)
	return e
}

// Text returns the whole line.
func (e *Excerpt) Text() string {
	return strings.TrimSpace(e.textBefore + " " + e.highlightedText + " " + e.textAfter)
}

func (e *Excerpt) style(highlighted bool) Style {
	if highlighted {
		return StyleStrong
	}
	return StyleBody
}

func (e *Excerpt) numberWidth() float32 { return theme.Scaled(52) }

func (e *Excerpt) lineHeight() float32 {
	return fyne.MeasureText("Ậg", theme.Size(theme.Body), fyne.TextStyle{Bold: true}).Height
}

// textWidth returns the width left for text in a row of the given width.
func (e *Excerpt) textWidth(width float32) float32 {
	return max(width-e.numberWidth()-theme.Scaled(12), 1)
}

// wrapLines breaks the text into lines no wider than the given width.
func (e *Excerpt) wrapLines(available float32) (lines [][]textRun) {
	if e.lines != nil && e.width == available && e.fontSize == theme.Size(theme.Body) {
		return e.lines
	}
	space := StyleBody.Measure(" ").Width
	var line []textRun
	x := float32(0)
	for _, part := range []struct {
		text   string
		marked bool
	}{{e.textBefore, false}, {e.highlightedText, true}, {e.textAfter, false}} {
		style := e.style(part.marked)
		for _, whole := range strings.Fields(part.text) {
			for _, word := range breakWord(whole, style, available) {
				w := style.Measure(word).Width
				if x > 0 && x+2*space+w > available {
					lines, line, x = append(lines, line), nil, 0
				}
				line, x = appendWord(line, x, w, space, word, part.marked)
			}
		}
	}
	return append(lines, line)
}

// appendWord adds a word to a line, extending the last run if it has the same style, and returns the line and its new
// end position.
func appendWord(line []textRun, x, w, space float32, word string, highlighted bool) ([]textRun, float32) {
	if n := len(line); n > 0 {
		x += space
		if last := &line[n-1]; last.highlighted == highlighted {
			last.text += " " + word
			last.w = x + w - last.x
			return line, x + w
		}
		x += theme.Scaled(3) // space for the highlight's border
	}
	return append(line, textRun{word, highlighted, x, w}), x + w
}

// HeightFor implements Wrapping.
func (e *Excerpt) HeightFor(width float32) float32 {
	return max(theme.Scaled(56), float32(len(e.wrapLines(e.textWidth(width))))*e.lineHeight()+theme.Scaled(20))
}

// CreateRenderer implements fyne.Widget.
func (e *Excerpt) CreateRenderer() fyne.WidgetRenderer {
	background, ring, number := render.NewRect(), render.NewRect(), &canvas.Text{}
	d := &render.Renderer{Size: e.Size}
	d.OnLayout = func(size fyne.Size) {
		render.Place(background, 0, 0, size.Width, size.Height)
		PlaceFocusRing(ring, size)
		if available := e.textWidth(size.Width); e.lines == nil || available != e.width || e.fontSize != theme.Size(theme.Body) {
			e.lines = e.wrapLines(available)
			e.width, e.fontSize = available, theme.Size(theme.Body)
			d.Children = append(d.Children[:3:3], e.buildRuns()...)
		}
		top := (size.Height - float32(len(e.lines))*e.lineHeight()) / 2
		render.Place(number, 0, top, e.numberWidth()-theme.Scaled(8), e.lineHeight())
		e.placeRuns(d.Children[3:], top)
	}
	d.OnRefresh = func() {
		fill := fyne.ThemeColorName("")
		switch {
		case e.selected:
			fill = theme.AccentBackground
		case e.hovered:
			fill = theme.Muted
		}
		render.StyleRect(background, fill, "", 0, theme.RadiusSmall)
		e.PaintFocusRing(ring, theme.RadiusSmall+3)
		SetCanvasText(number, e.pageNumber, Style{Size: theme.SubText, Bold: true, Color: theme.Accent, Align: fyne.TextAlignTrailing})
		d.Children = append([]fyne.CanvasObject{background, ring, number}, e.buildRuns()...)
	}
	d.OnMinSize = func() fyne.Size {
		w := float32(MinWrapWidth)
		return fyne.NewSize(w, e.HeightFor(max(w, e.Size().Width)))
	}
	return d.Init()
}

// buildRuns creates a text object for each run and a background for each highlighted run.
func (e *Excerpt) buildRuns() (out []fyne.CanvasObject) {
	for _, line := range e.lines {
		for _, p := range line {
			if p.highlighted {
				box := render.NewRect()
				render.StyleRect(box, theme.NoticeBackground, theme.NoticeColor, 1, 4)
				out = append(out, box)
			}
			t := &canvas.Text{}
			s := e.style(p.highlighted)
			if p.highlighted {
				s = s.Colored(theme.NoticeColor)
			}
			SetCanvasText(t, p.text, s)
			out = append(out, t)
		}
	}
	return out
}

func (e *Excerpt) placeRuns(objects []fyne.CanvasObject, top float32) {
	i, h := 0, e.lineHeight()
	for n, line := range e.lines {
		for _, p := range line {
			x, y := e.numberWidth()+p.x, top+float32(n)*h
			if p.highlighted && i < len(objects) {
				const around = 2
				render.Place(objects[i], x-around, y, p.w+2*around, h)
				i++
			}
			if i < len(objects) {
				render.Place(objects[i], x, y, p.w, h)
				i++
			}
		}
	}
}
