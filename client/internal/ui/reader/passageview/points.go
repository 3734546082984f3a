package passageview

import (
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/notesummary"
)

// Points shows the user's points on one agenda item. The zero value has none.
type Points struct {
	// All holds the points of the last call of Load.
	All   []Point
	views map[string]*View // by the point's ID
}

// Point is one of Points.
type Point struct {
	notesummary.Point
	View   *View
	number int
}

// PointModel is the visible state of a point.
type PointModel struct {
	ID, Text string
	Page     int
	Passage  Model
}

// Load replaces the points, and returns their visible state.
func (l *Points) Load(env shell.Env, meetingID string, item meeting.ItemID, points []notesummary.Point) (out []PointModel) {
	old := l.views
	l.views = map[string]*View{}
	l.All = nil
	for i, p := range points {
		view := old[p.ID]
		if view == nil {
			view = &View{}
		}

		mark := Mark{Meeting: meetingID, Item: item, Page: p.Page}
		if len(p.Page.Strokes) > 0 {
			mark.Box = notesummary.PlaceOf(p.Page.Strokes)
		}

		l.views[p.ID] = view
		l.All = append(l.All, Point{p, view, i + 1})
		out = append(out, PointModel{p.ID, p.Text, p.Page.Page, view.Load(env, mark)})
	}
	return out
}

// HasMark reports whether the point was made from a mark that still exists.
func (p Point) HasMark() bool { return p.Page.Hash != "" }

// Route returns the place of the point's mark.
func (p Point) Route() route.MarkedArea {
	m := p.View.mark
	return route.MarkedArea{Meeting: m.Meeting, At: agenda.Position{Item: m.Item, Place: m.PageRef}, Box: m.Box}
}

// Draw returns the point's number, passage and words, above some controls.
func (p Point) Draw(isCurrent bool, controls ...fyne.CanvasObject) fyne.CanvasObject {
	place := i18n.T("points.no_mark")
	if p.HasMark() {
		place = i18n.T("summary.page", p.Page.Page)
	}

	quote := widget.StyleSecondary
	quote.Color = widget.StyleBody.Color
	quote.MaxLines = 4

	column := widget.Column(4, widget.NewText(place, widget.StyleSecondary))
	column.Objects = append(column.Objects, p.View.Objects(quote)...)
	if words := i18n.Join("\n", p.View.model.Note, p.Text); words != "" {
		column.Add(pane.Paragraphs(words, widget.StyleBody))
	}
	if len(controls) > 0 {
		column.Add(widget.NewWrappingRow(4, controls...))
	}

	kind := widget.ChipNeutral
	if isCurrent {
		kind = widget.ChipAccent
	}
	return widget.HangingIndent(10, widget.NewChip(strconv.Itoa(p.number), kind), column)
}
