package section

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Severity is the state of a Status. The most urgent one is the lowest.
type Severity int

// Values of Severity.
const (
	Failed Severity = iota // data may be lost, or devices cannot join
	ToDo
	Good
)

// Status is a row of a checklist. It has a button if Run is set.
type Status struct {
	Severity              Severity
	Title, Detail, Button string
	Run                   func()
}

// StatusList returns the rows in one panel.
func StatusList(rows ...Status) fyne.CanvasObject {
	column := widget.Column(0)
	for i, r := range rows {
		icon := icons.TriangleAlert
		color := theme.NoticeColor
		kind := widget.ButtonTinted
		switch r.Severity {
		case Failed:
			color = theme.NegativeColor
		case Good:
			icon = icons.CircleCheck
			color = theme.PositiveColor
			kind = widget.ButtonPlain
		}

		line := widget.Row(
			theme.Gap,
			1,
			widget.NewIcon(icon, color, theme.IconSize),
			widget.Column(0, widget.NewText(r.Title, widget.StyleBody), Note(r.Detail)),
		)
		if r.Run != nil {
			line.Add(widget.NewButton(r.Button, kind, r.Run))
		}
		if i > 0 {
			column.Add(widget.Divider())
		}

		column.Add(widget.WithPadding(12, 8, line))
	}

	return widget.NewTightPanel(column)
}
