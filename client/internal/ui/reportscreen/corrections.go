//go:build !no_desk

package reportscreen

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/minutes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/attendance"
)

// correctionsPage lists the attendance of each sitting and the speakers of the notes. Tapping a row corrects it.
type correctionsPage struct {
	shell.PanelView
	*Area
	meetingID string
	onClose   func()
	sitting   int // 1-based
	showNotes bool
	view      minutes.CorrectionsView
	list      *rowList
	drawnWith pane.DisplaySettings
}

// openCorrections shows the facts that a secretary can correct. onClose is called when the user leaves the page.
func (a *Area) openCorrections(meetingID string, onClose func()) {
	a.Shell.Push(&correctionsPage{Area: a, meetingID: meetingID, onClose: onClose, sitting: 1})
}

func (v *correctionsPage) Title() string { return i18n.T("correct.title") }

func (v *correctionsPage) Close() { v.onClose() }

func (v *correctionsPage) Model() any {
	v.view = v.Corrections.Corrections(v.meetingID, v.sitting)
	return []any{v.view, v.sitting, v.showNotes, pane.CurrentDisplaySettings()}
}

func (v *correctionsPage) Draw() fyne.CanvasObject {
	if v.list == nil || v.drawnWith != pane.CurrentDisplaySettings() {
		v.list, v.drawnWith = newRowList(), pane.CurrentDisplaySettings()
	}
	rows := []row{{key: "header", model: [2]any{v.sitting, len(v.view.Sittings)}, build: v.buildHeader}}
	if v.showNotes {
		rows = append(rows, v.noteRows()...)
	} else {
		rows = append(rows, v.attendeeRows()...)
	}
	v.list.setRows(rows, "")
	return widget.NewTopMiddleBottomLayout(v.Shell.Header(widget.PageHeader{Title: v.Title()}), v.Shell.WithStatus(v.list.view, v.view.Status), nil)
}

func (v *correctionsPage) buildHeader() fyne.CanvasObject {
	selected := 0
	if v.showNotes {
		selected = 1
	}
	objects := []fyne.CanvasObject{
		input.NewChoice([]string{i18n.T("attendance.title"), i18n.T("correct.speakers")}, selected, func(i int) {
			v.showNotes, v.list = i == 1, nil
			v.Shell.Refresh()
		}),
		widget.NewText(i18n.T("correct.help"), widget.StyleSecondary),
	}
	if !v.showNotes && len(v.view.Sittings) > 1 {
		var labels []string
		for _, x := range v.view.Sittings {
			labels = append(labels, display.JoinWithDots(i18n.T("correct.sitting", x.Number), form.FormatDate(x.Started)))
		}
		objects = append(objects, input.NewChoice(labels, v.sitting-1, func(i int) {
			v.sitting = i + 1
			v.Shell.Refresh()
		}))
	}
	return widget.WithPadding(0, 6, widget.Column(8, objects...))
}

// cardRow returns a row with a card that has an icon, a title and a subtitle.
func cardRow(key string, icon icons.Name, title, subtitle string, selected bool, onTapped func()) row {
	return row{key: key, model: [3]any{title, subtitle, selected}, build: func() fyne.CanvasObject {
		return widget.WithPadding(0, 3, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icon}, Title: title, Subtitle: subtitle, Compact: true, Selected: selected}, onTapped))
	}}
}

func (v *correctionsPage) attendeeRows() (out []row) {
	for _, a := range v.view.Attendees {
		out = append(out, cardRow("person "+string(a.ID), icons.User, a.Name, display.JoinWithDots(a.Position, stayText(a), correctionText(a.Correction)), false, func() {
			// The row may be older than the view.
			if at := slices.IndexFunc(v.view.Attendees, func(x minutes.Attendee) bool { return x.ID == a.ID }); at >= 0 {
				v.Shell.Push(newAttendanceForm(v, v.view.Sittings[v.sitting-1], v.view.Attendees[at]))
			}
		}))
	}
	return out
}

func (v *correctionsPage) noteRows() (out []row) {
	if len(v.view.Notes) == 0 {
		return []row{{key: "none", build: func() fyne.CanvasObject { return widget.NewText(i18n.T("correct.no_notes"), widget.StyleBody) }}}
	}
	for _, n := range v.view.Notes {
		out = append(out, cardRow(string(n.Item)+"/"+string(n.ID), icons.Pencil, n.Text, display.JoinWithDots(noteCaption(n), correctionText(n.Correction)), false,
			func() { v.Shell.Push(newSpeakerForm(v, n)) }))
	}
	return out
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
