package widget

import (
	"math"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Style is a text style. The zero value is body text in the default colour with leading alignment.
type Style struct {
	Size  fyne.ThemeSizeName  // a theme text size; defaults to Body
	Color fyne.ThemeColorName // a theme text colour; defaults to theme.Foreground
	Bold  bool
	Align fyne.TextAlign
	Scale float32 // factor applied to Size for user-enlarged text; 0 means none
	// MaxLines limits the number of lines; the last one then ends with an ellipsis. 0 means no limit.
	MaxLines int
}

// Standard text styles. Copies may change Color or Align, but not the size.
var (
	StyleTitle       = Style{Size: theme.Title, Bold: true}
	StyleHeading     = Style{Size: theme.HeadingTextSize, Bold: true}
	StyleCardTitle   = Style{Size: theme.CardTitleTextSize, Bold: true}
	StyleBody        = Style{}
	StyleStrong      = Style{Bold: true}
	StyleSecondary   = Style{Size: theme.SecondaryTextSize, Color: theme.SecondaryTextColor}
	StyleSmall       = Style{Size: theme.SmallTextSize}
	StyleLargeNumber = Style{Size: theme.LargeNumberTextSize, Bold: true}
)

// Centered returns the style with its lines centred.
func (s Style) Centered() Style {
	s.Align = fyne.TextAlignCenter
	return s
}

// Colored returns a copy of the style with colour c.
func (s Style) Colored(c fyne.ThemeColorName) Style {
	s.Color = c
	return s
}

func (s Style) size() fyne.ThemeSizeName {
	if s.Size == "" {
		return theme.BodyTextSize
	}
	return s.Size
}

func (s Style) color() fyne.ThemeColorName {
	if s.Color == "" {
		return theme.Foreground
	}
	return s.Color
}

// Scaled returns the style with its size multiplied by a factor.
func (s Style) Scaled(factor float32) Style {
	s.Scale = factor
	return s
}

func (s Style) fontSize() float32 {
	if s.Scale > 0 {
		return theme.Size(s.size()) * s.Scale
	}
	return theme.Size(s.size())
}

// BaselineShift returns how far to raise text so that the glyphs, not the font's box, are centred. Otherwise text
// looks too low beside an icon.
func (s Style) BaselineShift() float32 { return s.fontSize() * 0.06 }

// Text is a label that wraps at spaces. A word is broken only if it is wider than the line. The
// height follows from the width it is given.
type Text struct {
	fynewidget.BaseWidget
	text  string
	style Style
	lines []*canvas.Text
	// coveredWidth is the part at the right that a NoticeSummary takes. The text keeps its height and is clamped.
	coveredWidth float32
	// wrapCache holds the latest results, because layouts ask for the same widths repeatedly.
	wrapCache [2]wrapResult
}

// wrapResult is a cached result of wrapping a text.
type wrapResult struct {
	text  string
	style Style
	size  float32
	width float32
	lines []string
}

// WrapLines breaks the text into lines no wider than width.
func (t *Text) WrapLines(width float32) []string {
	now := wrapResult{text: t.text, style: t.style, size: t.style.fontSize(), width: width}
	for _, b := range t.wrapCache {
		if b.lines != nil && b.text == now.text && b.style == now.style && b.size == now.size && b.width == now.width {
			return b.lines
		}
	}

	now.lines = wrap(t.text, t.style, width)
	if n := t.style.MaxLines; n > 0 && len(now.lines) > n {
		last := []rune(now.lines[n-1] + " " + now.lines[n])
		for len(last) > 0 && !t.style.fits(string(last)+"…", width) {
			last = last[:len(last)-1]
		}
		now.lines = append(now.lines[:n-1], strings.TrimSpace(string(last))+"…")
	}

	t.wrapCache[0], t.wrapCache[1] = now, t.wrapCache[0]
	return now.lines
}

// NewText creates a Text. Line feeds are preserved.
func NewText(text string, s Style) *Text {
	t := &Text{text: text, style: s}
	t.ExtendBaseWidget(t)
	return t
}

// SetText changes the text.
func (t *Text) SetText(text string) {
	if t.text == text {
		return
	}
	t.text = text
	t.Refresh()
}

// Text returns the text.
func (t *Text) Text() string { return t.text }

// SetStyle changes the style.
func (t *Text) SetStyle(s Style) {
	if t.style == s {
		return
	}
	t.style = s
	t.Refresh()
}

// HeightFor implements Wrapping.
func (t *Text) HeightFor(width float32) float32 {
	if t.text == "" {
		return 0
	}
	return float32(len(t.WrapLines(width))) * t.style.Measure("Ặg").Height
}

// NaturalWidth returns the width needed to show the text without wrapping.
func (t *Text) NaturalWidth() float32 {
	widest := float32(0)
	for line := range strings.SplitSeq(t.text, "\n") {
		widest = max(widest, t.style.Measure(line).Width)
	}
	return widest
}

func (t *Text) minWidth() float32 { return min(t.longestWordWidth(), MinWrapWidth) }

// longestWordWidth returns the width below which a word must be broken.
func (t *Text) longestWordWidth() float32 {
	widest := float32(0)
	font := t.style.font()
	for word := range strings.FieldsSeq(t.text) {
		widest = max(widest, font.Measure(word).Width)
	}
	return widest
}

// CreateRenderer implements fyne.Widget.
func (t *Text) CreateRenderer() fyne.WidgetRenderer {
	d := &render.Renderer{Size: t.Size}
	d.OnLayout = func(size fyne.Size) {
		wrapped := t.WrapLines(size.Width)
		if free := size.Width - t.coveredWidth; t.text == "" || (t.coveredWidth > 0 && free < 2*theme.ControlSize()) {
			wrapped = nil
		} else if t.coveredWidth > 0 {
			clamped := NewText(t.text, t.style)
			clamped.style.MaxLines = len(wrapped)
			wrapped = clamped.WrapLines(free)
		}

		for len(t.lines) < len(wrapped) {
			t.lines = append(t.lines, &canvas.Text{})
		}

		t.lines = t.lines[:len(wrapped)]
		d.Children = d.Children[:0]
		h := t.style.Measure("Ặg").Height
		for i, words := range wrapped {
			SetCanvasText(t.lines[i], words, t.style)
			render.Place(t.lines[i], 0, float32(i)*h-t.style.BaselineShift(), size.Width, h)
			d.Children = append(d.Children, t.lines[i])
		}
	}

	d.OnRefresh = func() {}
	d.OnMinSize = func() fyne.Size {
		width := t.Size().Width
		if width == 0 {
			width = t.NaturalWidth()
		}
		return fyne.NewSize(t.minWidth(), t.HeightFor(width))
	}

	return d.Init()
}

// wrap breaks text into lines no wider than width; a width of 0 or less breaks only at line feeds.
func wrap(text string, s Style, width float32) []string {
	var lines []string
	for paragraph := range strings.SplitSeq(text, "\n") {
		// A paragraph of several hundred characters never fits on one line, so skip measuring it.
		if width <= 0 || (len(paragraph) < 600 && s.fits(paragraph, width+0.5)) {
			lines = append(lines, paragraph)
			continue
		}
		lines = append(lines, wrapParagraph(paragraph, s, width+0.5)...)
	}

	return lines
}

// maxLineWidthEstimateError is the most that a line's width can differ from the sum of its cached word widths.
// Measuring a whole line is slow, so it is done only if the sum is this close to the limit.
const maxLineWidthEstimateError = 4

// fits reports whether text fits on one line.
func (s Style) fits(text string, width float32) bool {
	font := s.font()
	space := font.Measure(" ").Width
	wide := float32(0)
	for word := range strings.FieldsSeq(text) {
		wide += font.Measure(word).Width
		if wide > width+maxLineWidthEstimateError {
			return false
		}
		wide += space
	}

	return s.Measure(text).Width <= width // repeated spaces count too
}

func wrapParagraph(paragraph string, s Style, width float32) []string {
	var lines []string
	font := s.font()

	line := ""
	wide := float32(0)
	space := font.Measure(" ").Width
	for word := range strings.FieldsSeq(paragraph) {
		alone := font.Measure(word).Width
		candidate := word

		length := alone
		if line != "" {
			candidate = line + " " + word
			length = wide + space + length
		}

		if math.Abs(float64(length-width)) < maxLineWidthEstimateError {
			length = s.Measure(candidate).Width
		}

		if length <= width {
			line = candidate
			wide = length
			continue
		}

		if line != "" {
			lines = append(lines, line)
		}

		if alone <= width {
			line = word
			wide = alone
			continue
		}

		pieces := BreakWord(word, s, width)
		lines = append(lines, pieces[:len(pieces)-1]...)
		line = pieces[len(pieces)-1]
		wide = s.Measure(line).Width
	}

	return append(lines, line)
}

// BreakWord splits a word that is wider than a line, such as a URL or file name. Text is NFC, so an accented letter is
// one rune.
func BreakWord(word string, s Style, width float32) []string {
	var pieces []string
	font := s.font()
	for rest := []rune(word); len(rest) > 0; {
		n := 0
		wide := float32(0)
		for n < len(rest) && wide <= width {
			wide += font.Measure(string(rest[n])).Width
			n++
		}

		// Because of kerning, the sum of single-character widths is only an estimate.
		for n < len(rest) && s.Measure(string(rest[:n+1])).Width <= width {
			n++
		}

		for n > 1 && s.Measure(string(rest[:n])).Width > width {
			n--
		}

		pieces = append(pieces, string(rest[:n]))
		rest = rest[n:]
	}

	return pieces
}

// SetCanvasText sets the content and style of one line of text. The caller positions it.
func SetCanvasText(t *canvas.Text, text string, s Style) {
	t.Text = text
	t.TextSize = s.fontSize()
	t.TextStyle = fyne.TextStyle{Bold: s.Bold}
	t.Color = theme.Color(s.color())
	t.Alignment = s.Align
}

// Style returns the current style.
func (t *Text) Style() Style { return t.style }

// IsClamped reports whether Style.MaxLines hides a part of the text at a width.
func (t *Text) IsClamped(width float32) bool {
	return t.style.MaxLines > 0 && len(wrap(t.text, t.style, width)) > t.style.MaxLines
}

// font resolves the style once, because asking the theme for each word would cost as much as measuring it.
func (s Style) font() render.Font { return render.Font{Size: s.fontSize(), Bold: s.Bold} }

// Measure returns the size of text on one line.
func (s Style) Measure(text string) fyne.Size { return s.font().Measure(text) }
