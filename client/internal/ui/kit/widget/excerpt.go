package widget

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// ExcerptRow is a pressable row that shows a page number and a line of a document with some words highlighted.
// It wraps and is at least 56 units high.
type ExcerptRow struct {
	Pressable
	pageNumber string
	parts      []string
	selected   bool

	width    float32 // width and font size that lines was wrapped for
	fontSize float32
	lines    [][]textSegment
}

// textSegment is a sequence of words on one line in one style.
type textSegment struct {
	text        string
	highlighted bool
	x, w        float32
}

// NewExcerptRow creates an excerpt row. The parts with an odd index are highlighted, and a selected row has a highlighted background.
func NewExcerptRow(pageNumber string, parts []string, selected bool, onTapped func()) *ExcerptRow {
	e := &ExcerptRow{pageNumber: pageNumber, parts: parts, selected: selected}
	e.OnPress = onTapped
	e.ExtendBaseWidget(e)
	return e
}

// Text returns the whole line.
func (e *ExcerptRow) Text() string {
	return strings.TrimSpace(strings.Join(e.parts, " "))
}

func (e *ExcerptRow) style(highlighted bool) Style {
	if highlighted {
		return StyleStrong
	}
	return StyleBody
}

func (e *ExcerptRow) pageNumberWidth() float32 { return theme.Scaled(52) }

func (e *ExcerptRow) lineHeight() float32 {
	return fyne.MeasureText("Ậg", theme.Size(theme.BodyTextSize), fyne.TextStyle{Bold: true}).Height
}

// textWidth returns the width left for text in a row of the given width.
func (e *ExcerptRow) textWidth(width float32) float32 {
	return max(width-e.pageNumberWidth()-theme.Scaled(12), 1)
}

// wrapLines breaks the text into lines no wider than the given width.
func (e *ExcerptRow) wrapLines(available float32) (lines [][]textSegment) {
	if e.lines != nil && e.width == available && e.fontSize == theme.Size(theme.BodyTextSize) {
		return e.lines
	}

	space := StyleBody.Measure(" ").Width
	var line []textSegment
	x := float32(0)
	for i, part := range e.parts {
		isMarked := i%2 == 1
		style := e.style(isMarked)
		for _, whole := range strings.Fields(part) {
			for _, word := range BreakWord(whole, style, available) {
				w := style.Measure(word).Width
				if x > 0 && x+2*space+w > available {
					lines = append(lines, line)
					line = nil
					x = 0
				}
				line, x = appendWord(line, x, w, space, word, isMarked)
			}
		}
	}

	return append(lines, line)
}

// appendWord adds a word to a line, extending the last run if it has the same style, and returns the line and its new
// end position.
func appendWord(line []textSegment, x, w, space float32, word string, highlighted bool) ([]textSegment, float32) {
	if n := len(line); n > 0 {
		x += space
		if last := &line[n-1]; last.highlighted == highlighted {
			last.text += " " + word
			last.w = x + w - last.x
			return line, x + w
		}
		x += theme.Scaled(3) // space for the highlight's border
	}

	return append(line, textSegment{text: word, highlighted: highlighted, x: x, w: w}), x + w
}

// HeightFor implements Wrapping.
func (e *ExcerptRow) HeightFor(width float32) float32 {
	return max(theme.Scaled(56), float32(len(e.wrapLines(e.textWidth(width))))*e.lineHeight()+theme.Scaled(20))
}

// CreateRenderer implements fyne.Widget.
func (e *ExcerptRow) CreateRenderer() fyne.WidgetRenderer {
	background := render.NewRect()
	ring := render.NewRect()
	number := &canvas.Text{}
	d := &render.Renderer{Size: e.Size}

	d.OnLayout = func(size fyne.Size) {
		render.Fill(background, size)
		PlaceFocusRing(ring, size)
		if available := e.textWidth(size.Width); e.lines == nil || available != e.width || e.fontSize != theme.Size(theme.BodyTextSize) {
			e.lines = e.wrapLines(available)
			e.width = available
			e.fontSize = theme.Size(theme.BodyTextSize)
			d.Children = append(d.Children[:3:3], e.buildTextSegments()...)
		}

		top := (size.Height - float32(len(e.lines))*e.lineHeight()) / 2
		render.Place(number, 0, top, e.pageNumberWidth()-theme.Scaled(8), e.lineHeight())
		e.placeTextSegments(d.Children[3:], top)
	}

	d.OnRefresh = func() {
		fill := fyne.ThemeColorName("")
		switch {
		case e.selected:
			fill = theme.AccentBackground
		case e.IsHovered():
			fill = theme.DisabledBackground
		}

		render.StyleRect(background, fill, "", 0, theme.SmallCornerRadius)
		e.PaintFocusRing(ring, theme.SmallCornerRadius+3)
		SetCanvasText(number, e.pageNumber, Style{
			Size:  theme.SecondaryTextSize,
			Bold:  true,
			Color: theme.AccentColor,
			Align: fyne.TextAlignTrailing,
		})

		d.Children = append([]fyne.CanvasObject{background, ring, number}, e.buildTextSegments()...)
	}

	d.OnMinSize = func() fyne.Size {
		w := float32(MinWrapWidth)
		return fyne.NewSize(w, e.HeightFor(max(w, e.Size().Width)))
	}

	return d.Init()
}

// buildTextSegments creates a text object for each run and a background for each highlighted run.
func (e *ExcerptRow) buildTextSegments() (out []fyne.CanvasObject) {
	for _, line := range e.lines {
		for _, p := range line {
			if p.highlighted {
				box := render.NewRect()
				render.StyleRect(box, theme.AccentBackground, theme.AccentColor, 1, 4)
				out = append(out, box)
			}

			t := &canvas.Text{}
			s := e.style(p.highlighted)
			if p.highlighted {
				s = s.Colored(theme.AccentColor)
			}

			SetCanvasText(t, p.text, s)
			out = append(out, t)
		}
	}

	return out
}

func (e *ExcerptRow) placeTextSegments(objects []fyne.CanvasObject, top float32) {
	i := 0
	h := e.lineHeight()
	for n, line := range e.lines {
		for _, p := range line {
			x, y := e.pageNumberWidth()+p.x, top+float32(n)*h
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
