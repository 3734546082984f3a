package display

import (
	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
)

// markWarning shows a warning with its old and new words.
type markWarning struct {
	fynewidget.BaseWidget
	words *widget.DiffText
	text  string
}

// MarkWarning returns the label of a mark whose words have changed, are doubtful or have shifted in a new version.
func MarkWarning(w annotations.MarkWarning) fyne.CanvasObject { return newMarkWarning(w) }

func newMarkWarning(w annotations.MarkWarning) *markWarning {
	key := "mark.shifted"
	switch {
	case w.IsDoubtful:
		key = "mark.doubtful"
	case len(w.Changes) > 0:
		key = "mark.changed"
	}

	out := &markWarning{text: i18n.T(key)}
	parts := []widget.DiffPart{{Text: out.text}}
	for i, c := range w.Words {
		separator := ";"
		if i == 0 {
			separator = ":"
		}

		parts[len(parts)-1].Text += separator
		parts = append(parts, widget.DiffPart{Text: c.Old, Mark: widget.DiffRemoved})
		change := c.Old + " → " + c.New
		switch {
		case c.Old == "":
			change = i18n.T("changes.added", c.New)
		case c.New == "":
			change = i18n.T("changes.removed", c.Old)
		}

		parts = append(parts, widget.DiffPart{Text: c.New, Mark: widget.DiffAdded}, widget.DiffPart{})
		out.text += separator + " " + change
	}

	style := widget.StyleSecondary
	style.Color = widget.StyleBody.Color
	out.words = widget.NewDiffText(style, parts...)
	out.ExtendBaseWidget(out)
	return out
}

// MarkWarnings returns a MarkWarning for each warning about the parts of one mark, without repeating a text.
func MarkWarnings(all []annotations.MarkWarning) (out []fyne.CanvasObject) {
	isShown := map[string]bool{}
	for _, w := range all {
		if label := newMarkWarning(w); !isShown[label.text] {
			isShown[label.text] = true
			out = append(out, label)
		}
	}
	return out
}

// Describe implements a11y.Describer.
func (w *markWarning) Describe() a11y.Description {
	return a11y.Description{Role: a11y.RoleText, Name: w.text}
}

// HeightFor implements widget.HeightForWidthProvider.
func (w *markWarning) HeightFor(width float32) float32 { return w.words.HeightFor(width) }

// CreateRenderer implements fyne.Widget.
func (w *markWarning) CreateRenderer() fyne.WidgetRenderer {
	return fynewidget.NewSimpleRenderer(w.words)
}

// PassageHighlights returns the marks for the lines of a passage that is shown to the room.
func PassageHighlights(lines [][4]float64) (out []pageview.Highlight) {
	for _, line := range lines {
		out = append(out, pageview.Highlight{Rect: PageRectOf(line), IsCurrent: true})
	}
	return out
}
