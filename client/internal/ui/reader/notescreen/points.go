package notescreen

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/passageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/official"
	"phonghop/shared/notesummary"
)

// pointsPage lets the user add, order and remove their points on an agenda item.
type pointsPage struct {
	pane.PanelView
	shell.Env
	route.Points
	scroll *widget.Scroll
	model  pointsModel
	points passageview.Points
}

type pointsModel struct {
	ItemTitle string
	Points    []passageview.PointModel
}

var _ = shell.Handle(openPoints)

// openPoints begins with the form for a point if there is none yet.
func openPoints(env shell.Env, r route.Points) {
	v := &pointsPage{Env: env, Points: r, scroll: pane.NewScroll()}
	env.Shell.Push(v)
	if len(env.Annotations.Points(r.Meeting, r.Item).Points) == 0 {
		v.edit(notes.Point{})
	}
}

func (v *pointsPage) Title() string { return i18n.T("points.title") }

func (v *pointsPage) Model() any {
	view := v.Annotations.Points(v.Meeting, v.Item)
	v.model = pointsModel{view.ItemTitle, v.points.Load(v.Env, v.Meeting, v.Item, view.Points)}
	return v.model
}

func (v *pointsPage) Draw() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(v.model.ItemTitle, widget.Style{MaxLines: 2}), secondary("points.help")}
	for i, p := range v.points.All {
		objects = append(objects, widget.NewPanel(p.Draw(false, v.controls(i)...)))
	}

	add := widget.NewButton(i18n.T("points.add"), widget.ButtonFilled, func() { v.edit(notes.Point{}) }).WithIcon(icons.Plus)
	header := v.Shell.Header(widget.PageHeader{Title: v.Title(), Actions: []fyne.CanvasObject{add}})
	return widget.NewTopMiddleBottomLayout(header, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), nil)
}

func (v *pointsPage) controls(i int) (out []fyne.CanvasObject) {
	all := v.points.All
	p := all[i].Point.Point
	add := func(isEnabled bool, icon icons.Name, key string, run func()) {
		button := widget.NewIconButton(icon, i18n.T(key), run).WithoutLabel()
		button.SetEnabled(isEnabled)
		out = append(out, button)
	}
	moveBefore := func(moved, before int) func() {
		return func() {
			v.Shell.ShowCommandResult(v.Annotations.MovePoint(v.Meeting, v.Item, all[moved].ID, all[before].ID))
		}
	}

	add(i > 0, icons.ArrowUp, "points.up", moveBefore(i, i-1))
	add(i+1 < len(all), icons.ArrowDown, "points.down", moveBefore(i+1, i))
	add(true, icons.Pencil, "points.edit", func() { v.edit(p) })
	add(true, icons.X, "points.remove", func() {
		remove := func() { v.Shell.ShowCommandResult(v.Annotations.RemovePoint(v.Meeting, v.Item, p)) }
		if p.Text == "" { // its mark stays
			remove()
			return
		}
		question := widget.Confirmation{Title: i18n.T("points.remove_ask"), YesLabel: i18n.T("points.remove"), Destructive: true}
		v.Shell.Confirm(question, remove)
	})
	return out
}

// edit opens the form for the text of a point, or for a new point if p has no ID.
func (v *pointsPage) edit(p notes.Point) {
	field := input.NewTextArea(i18n.T("summary.speaking_private"), "", 5)
	draft := pane.NewDraft(v.Drafts, strings.TrimSuffix("speaking/"+v.Meeting+"/"+string(v.Item)+"/"+p.ID, "/"), field)
	draft.Prefill(p.Text)
	if p.ID == "" {
		p.ID = annotations.NewStrokeID()
	}

	submit := func() bool {
		if len([]rune(field.Text())) > notes.MaxPointText {
			field.SetError(i18n.Refusal("too_long"))
			return false
		}

		p.Text = field.Text()
		if err := v.Annotations.SetPoint(v.Meeting, v.Item, p, draft.Base()); err != nil {
			field.SetError(i18n.ErrorMessage(err))
			return false
		}

		draft.Discard()
		v.Shell.ScheduleUpdate()
		return true
	}

	v.Shell.ShowForm(shell.FormDialog{
		Title:       v.Title(),
		SubmitLabel: i18n.T("common.save"),
		Submit:      submit,
		Objects:     []fyne.CanvasObject{field},
	})
}

// PointsSection returns the row of an agenda item that leads to its points.
func PointsSection(env shell.Env, meetingID string, item meeting.ItemID) display.Section {
	view := env.Annotations.Points(meetingID, item)
	data := widget.CardData{Badge: widget.Badge{Icon: icons.Pencil}, Title: i18n.T("summary.speaking_write"), ShowChevron: true}
	if len(view.Points) > 0 {
		data.Title = i18n.T("points.title")
		first := display.Truncate(strings.Join(strings.Fields(view.Points[0].Text), " "), 160)
		data.Subtitle = display.JoinWithDots(i18n.N("points.count", len(view.Points)), first)
	}

	model := struct {
		IsOffered bool
		Subtitle  string
	}{view.IsOffered, data.Subtitle}
	return display.Section{Model: model, Draw: func() []fyne.CanvasObject {
		if !view.IsOffered {
			return nil
		}
		return []fyne.CanvasObject{widget.NewCard(data, func() { env.Shell.Go(route.Points{Meeting: meetingID, Item: item}) })}
	}}
}

func (l *list) pointsCard(item notesummary.Item) fyne.CanvasObject {
	content := widget.Column(theme.Gap, secondary("points.title"))
	for _, p := range l.points[item.ID].All {
		content.Add(p.Draw(false))
	}
	return widget.NewTightPanel(passageview.NewRow("", content, func() { l.Shell.Go(route.Points{Meeting: l.meetingID, Item: item.ID}) }))
}

func (l *list) chooseItemToSpeakOn() {
	var menu []widget.MenuItem
	for _, item := range l.model.summary.Items {
		if item.ID == official.RouteItem {
			continue
		}
		menu = append(menu, widget.MenuItem{
			Icon:  icons.Pencil,
			Label: display.Truncate(itemHeading(item), 80),
			Run:   func() { l.Shell.Go(route.Points{Meeting: l.meetingID, Item: item.ID}) },
		})
	}

	widget.ShowMenu(l.Shell.Window.Canvas(), menu...)
}
