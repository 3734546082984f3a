//go:build !no_desk

package officialscreen

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/attendance"
)

// correctionsPage lists the attendance of each sitting and the speakers of the notes. Tapping a row corrects it.
type correctionsPage struct {
	pane.PanelView
	shell.Env
	meetingID string
	onClose   func()
	model     correctionsModel
	table     *table.Table
	scroll    *widget.Scroll
}

type correctionsModel struct {
	view      minutes.CorrectionsView
	sitting   int // 1-based
	showNotes bool
}

// openCorrections shows the facts that a secretary can correct. onClose is called when the user leaves the page.
func openCorrections(env shell.Env, meetingID string, onClose func()) {
	v := &correctionsPage{
		Env:       env,
		meetingID: meetingID,
		onClose:   onClose,
		model:     correctionsModel{sitting: 1},
		table:     table.New(table.Column{}),
		scroll:    pane.NewScroll(),
	}

	v.table.SetParentScroll(v.scroll)
	v.table.OnActivated = v.openForm
	env.Shell.Push(v)
}

func (v *correctionsPage) Title() string { return i18n.T("correct.title") }

func (v *correctionsPage) Close() { v.onClose() }

func (v *correctionsPage) Model() any {
	v.model.view = v.Minutes.Corrections(v.meetingID, v.model.sitting)
	return v.model
}

func (v *correctionsPage) Draw() fyne.CanvasObject {
	var list fyne.CanvasObject = widget.NewTightPanel(v.table)
	switch {
	case !v.model.showNotes:
		v.showAttendees()
	case len(v.model.view.Notes) > 0:
		v.showSpeakers()
	default:
		list = widget.NewText(i18n.T("correct.no_notes"), widget.StyleBody)
	}

	body := pane.FillScrollWithColumn(v.scroll, pane.ListWidth, v.buildHeader(), list)
	return widget.NewTopMiddleBottomLayout(
		v.Shell.Header(widget.PageHeader{Title: v.Title()}),
		v.Shell.WithStatus(body, v.model.view.Status),
		nil,
	)
}

func (v *correctionsPage) showAttendees() {
	rows := make([]table.Row, len(v.model.view.Attendees))
	for i, a := range v.model.view.Attendees {
		rows[i] = table.Row{ID: string(a.ID), Cells: []table.Cell{{Text: a.DistinctName(v.model.view.Attendees)},
			{Text: i18n.Join("\n", stayText(a), correctionText(a.Correction))}}}
	}
	v.table.SetColumns(table.Column{Title: i18n.T("desk.column_name"), Width: 170, Stretch: 1, Wraps: true},
		table.Column{Title: i18n.T("attendance.title"), Width: 170, Stretch: 1, Wraps: true})
	v.table.SetRows(rows)
}

func (v *correctionsPage) showSpeakers() {
	rows := make([]table.Row, len(v.model.view.Notes))
	for i, n := range v.model.view.Notes {
		rows[i] = table.Row{
			ID:    noteRowID(n),
			Cells: []table.Cell{{Text: n.Text}, {Text: i18n.Join("\n", noteCaption(n), correctionText(n.Correction))}},
		}
	}

	v.table.SetColumns(table.Column{Title: i18n.T("correct.note"), Width: 200, Stretch: 1},
		table.Column{Title: i18n.T("correct.speakers"), Width: 240, Stretch: 1, Wraps: true})
	v.table.SetRows(rows)
}

func noteRowID(n minutes.SpokenNote) string { return string(n.Item) + "/" + string(n.ID) }

func (v *correctionsPage) openForm(rowID string) {
	view := v.model.view
	if at := slices.IndexFunc(view.Notes, func(n minutes.SpokenNote) bool { return noteRowID(n) == rowID }); at >= 0 {
		v.Shell.Push(newSpeakerForm(v, view.Notes[at]))
	} else if at := slices.IndexFunc(view.Attendees, func(a minutes.Attendee) bool { return string(a.ID) == rowID }); at >= 0 {
		v.Shell.Push(newAttendanceForm(v, view.Sittings[v.model.sitting-1], view.Attendees[at]))
	}
}

func (v *correctionsPage) buildHeader() fyne.CanvasObject {
	selected := 0
	if v.model.showNotes {
		selected = 1
	}

	objects := []fyne.CanvasObject{
		input.NewChoice([]string{i18n.T("attendance.title"), i18n.T("correct.speakers")}, selected, func(i int) {
			v.model.showNotes = i == 1
			v.scroll.ScrollToTop()
			v.Shell.Refresh()
		}),
		widget.NewText(i18n.T("correct.help"), widget.StyleSecondary),
	}
	if !v.model.showNotes && len(v.model.view.Sittings) > 1 {
		var labels []string
		for _, x := range v.model.view.Sittings {
			labels = append(labels, display.JoinWithDots(i18n.T("correct.sitting", x.Number), form.FormatDate(x.Started)))
		}
		objects = append(objects, input.NewDropDown("", input.MenuLabels(labels...), v.model.sitting-1, func(i int) {
			v.model.sitting = i + 1
			v.Shell.Refresh()
		}))
	}

	return widget.Column(8, objects...)
}

func noteCaption(n minutes.SpokenNote) string {
	item := ""
	if n.ItemNumber != "" {
		item = i18n.T("agenda.item", n.ItemNumber)
	}
	return display.JoinWithDots(cmp.Or(n.Speaker, i18n.T("correct.nobody")), item, form.FormatTimeOfDay(n.At))
}

// stayText describes a person's attendance, such as "Present · arrived 08:15".
func stayText(a minutes.Attendee) string {
	parts := []string{i18n.T("attendance.unknown")}
	for _, option := range presenceOptions {
		if option.as == a.As {
			parts[0] = i18n.T(option.key)
		}
	}

	if a.As == attendance.Absent {
		parts = append(parts, a.Excuse)
	}

	for _, span := range a.Spans {
		if !span.From.IsZero() {
			parts = append(parts, i18n.T("correct.arrived_at", form.FormatTimeOfDay(span.From)))
		}
		if !span.To.IsZero() {
			parts = append(parts, i18n.T("correct.left_at", form.FormatTimeOfDay(span.To)))
		}
	}

	return display.JoinWithDots(parts...)
}

func correctionText(c minutes.Correction) string {
	if c.At.IsZero() {
		return ""
	}
	return i18n.T("correct.done_by", c.ByName, form.FormatDate(c.At), c.Reason)
}
