//go:build !no_desk

package minutesscreen

import (
	"cmp"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/entryfields"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

var _ = shell.Handle(openRecordedAttendance)

func openRecordedAttendance(env shell.Env, r route.RecordedAttendance) {
	v := &attendancePage{Env: env, meetingID: r.Meeting, table: table.New(table.Column{}), scroll: pane.NewScroll()}
	v.model.sitting = cmp.Or(r.Sitting, len(env.Minutes.State(r.Meeting).Sittings))
	if r.Person != "" {
		v.Model()
		v.openForm(string(r.Person))
		return
	}

	v.table.SetParentScroll(v.scroll)
	v.table.OnActivated = v.openForm
	env.Shell.Push(v)
}

// attendancePage lists who attended a sitting. A row opens that person's form.
type attendancePage struct {
	pane.PanelView
	shell.Env
	meetingID string
	model     attendanceModel
	table     *table.Table
	scroll    *widget.Scroll
}

type attendanceModel struct {
	sitting   int // 1-based
	sittings  []meeting.SittingRecorded
	attendees []minutes.Attendee
	canWrite  bool
}

func (v *attendancePage) Title() string { return i18n.T("attendance.title") }

func (v *attendancePage) Model() any {
	page := v.Minutes.Page(v.meetingID, "")
	v.model.sittings = page.Sittings
	v.model.canWrite = page.CanWrite
	v.model.attendees = v.Minutes.Attendees(v.meetingID, v.model.sitting)
	return v.model
}

func (v *attendancePage) Draw() fyne.CanvasObject {
	var people []device.PersonRow
	var unrecorded []meeting.PersonID
	for _, a := range v.model.attendees {
		people = append(people, a.PersonRow)
		if a.As == "" {
			unrecorded = append(unrecorded, a.ID)
		}
	}

	rows := make([]table.Row, len(people))
	for i, a := range v.model.attendees {
		rows[i] = table.Row{ID: string(a.ID), Cells: []table.Cell{{Text: distinctName(a.PersonRow, people)}, {Text: stayText(a)}}}
	}
	v.table.SetColumns(
		table.Column{Title: i18n.T("desk.column_name"), Width: 170, Stretch: 1, Wraps: true},
		table.Column{Title: i18n.T("attendance.title"), Width: 170, Stretch: 1, Wraps: true},
	)
	v.table.SetRows(rows)

	var objects []fyne.CanvasObject
	if len(v.model.sittings) > 1 {
		objects = append(objects, newSittingPicker(v.model.sittings, v.model.sitting, func(number int) {
			v.model.sitting = number
			v.Shell.Refresh()
		}))
	}
	if v.model.canWrite {
		objects = append(objects, widget.NewText(i18n.T("proceedings.attendance_help"), widget.StyleSecondary))
	}

	body := pane.FillScrollWithColumn(v.scroll, pane.ListWidth, append(objects, widget.NewTightPanel(v.table))...)
	return widget.NewTopMiddleBottomLayout(v.Shell.Header(widget.PageHeader{Title: v.Title()}), body, v.buildFooter(unrecorded))
}

func (v *attendancePage) buildFooter(unrecorded []meeting.PersonID) fyne.CanvasObject {
	if !v.model.canWrite {
		return nil
	}

	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("proceedings.add_person"), widget.ButtonTinted, func() {
		askForPerson(v.Env, v.meetingID, v.model.sitting, "", func(meeting.PersonID) { v.Shell.Refresh() })
	}).WithIcon(icons.Plus)}

	if len(unrecorded) > 0 {
		buttons = append(buttons, widget.NewButton(i18n.T("proceedings.rest_present", len(unrecorded)), widget.ButtonTinted, func() {
			markPresent(v.Env, v.meetingID, v.model.sitting, unrecorded)
		}))
	}
	return pane.ButtonFooter(buttons...)
}

// markPresent records people as present from the start of a sitting. If that changes the attendance at an announced vote, it asks once
// for the reason and the chair's consent.
func markPresent(env shell.Env, meetingID string, sitting int, people []meeting.PersonID) {
	err := env.Minutes.MarkPresent(meetingID, sitting, minutes.Correction{}, people...)
	if device.ErrorCode(err) != string(meeting.NeedsReason) {
		env.Shell.ShowCommandResult(err)
		return
	}

	reason := input.NewTextField(i18n.T("proceedings.correction_reason"), "")
	consent := newConsentField(env, meetingID)
	env.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.T("proceedings.correct_attendance"),
		SubmitLabel: i18n.T("common.save"),
		Objects:     []fyne.CanvasObject{correctionHelp(), reason, consent.object()},
		Submit: func() bool {
			return submitField(env, reason, func(text string) error {
				return env.Minutes.MarkPresent(meetingID, sitting, minutes.Correction{Reason: text, ConsentOf: consent.chair()}, people...)
			})
		},
	})
}

func correctionHelp() fyne.CanvasObject {
	return widget.NewText(i18n.T("proceedings.result_rests_on_it"), widget.StyleBody)
}

func (v *attendancePage) openForm(rowID string) {
	at := slices.IndexFunc(v.model.attendees, func(a minutes.Attendee) bool { return string(a.ID) == rowID })
	if at >= 0 && v.model.canWrite {
		openAttendanceForm(v.Env, v.meetingID, v.model.sittings[v.model.sitting-1], v.model.attendees[at])
	}
}

// presences lists the kinds of attendance in display order.
var presences = []attendance.Presence{attendance.Present, attendance.AttendsByPhone, attendance.Absent}

func presenceLabels() []string {
	return []string{i18n.T("attendance.present"), i18n.T("attendance.phone"), i18n.T("attendance.absent")}
}

// stayText describes a person's attendance, such as "Present · arrived 08:15".
func stayText(a minutes.Attendee) string {
	parts := []string{i18n.T("attendance.unknown")}
	if at := slices.Index(presences, a.As); at >= 0 {
		parts[0] = presenceLabels()[at]
	}
	if a.As == attendance.Absent {
		parts = append(parts, a.Excuse)
	}

	for _, span := range a.Spans {
		if !span.From.IsZero() {
			parts = append(parts, i18n.T("proceedings.arrived_at", form.FormatTimeOfDay(span.From)))
		}
		if !span.To.IsZero() {
			parts = append(parts, i18n.T("proceedings.left_at", form.FormatTimeOfDay(span.To)))
		}
	}

	return i18n.JoinWithDots(parts...)
}

// spanFields are the fields for one period of attendance, with the period that they started with.
type spanFields struct {
	original attendance.Span
	from, to *form.Input
}

// attendanceForm records one person's attendance at one sitting. It asks for a reason only after the command has been refused without.
type attendanceForm struct {
	shell.Env
	meetingID string
	sitting   meeting.SittingRecorded
	attendee  minutes.Attendee

	form           *form.Form
	presence       *input.Choice
	spans          []spanFields
	excuse, reason *form.Input
	consent        consentField
	evidence       *entryfields.Fields

	spanRows, times, correction *fyne.Container
}

func openAttendanceForm(env shell.Env, meetingID string, x meeting.SittingRecorded, a minutes.Attendee) {
	f := &attendanceForm{Env: env, meetingID: meetingID, sitting: x, attendee: a, spanRows: widget.Column(8)}
	f.form = form.New(env.Shell.ScreenHost(), "attendance", meetingID, strconv.Itoa(x.Sitting), string(a.ID))
	f.form.Save = f.save
	f.presence = input.NewChoice(presenceLabels(), max(0, slices.Index(presences, a.As)), func(int) { f.showFields() })

	for _, span := range a.Spans {
		f.addSpan(span)
	}
	if len(f.spans) == 0 {
		f.addSpan(attendance.Span{})
	}

	more := widget.NewButton(i18n.T("proceedings.add_span"), widget.ButtonPlain, func() {
		if len(f.spans) < attendance.MaxSpans {
			f.addSpan(attendance.Span{})
			f.form.Refresh()
		}
	})
	help := widget.NewText(i18n.T("proceedings.span_help"), widget.StyleSecondary)
	f.times = widget.Column(8, f.spanRows, help, widget.NewWrappingRow(0, more))

	f.excuse = f.form.AddInput(i18n.T("proceedings.excuse"), "", a.Excuse, false, meeting.MaxRSVPReasonLen)
	f.excuse.Field.SetHelp(i18n.T("proceedings.excuse_help"))
	f.reason = f.form.AddInput(i18n.T("proceedings.correction_reason"), "", "", false, secretariat.MaxCorrectionReason)
	f.consent = newConsentField(env, meetingID)
	f.correction = widget.Column(8, correctionHelp(), f.reason.Field, f.consent.object())
	f.correction.Hide()

	options := entryfields.Options{Evidence: env.Minutes.Entered(meetingID).Entry.Evidence, OnChanged: func() { f.form.Refresh() }}
	f.evidence = entryfields.New(env, options)
	about := widget.NewText(i18n.Join("\n", sittingLabel(x), entryfields.Describe(a.Entry, a.EnteredBy)), widget.StyleSecondary)
	objects := []fyne.CanvasObject{about, f.presence, f.times, f.excuse.Field, f.evidence.Object(), f.correction}
	if a.IsRemovable {
		remove := widget.NewButton(i18n.T("proceedings.remove_person"), widget.ButtonPlain, f.remove)
		objects = append(objects, widget.NewWrappingRow(0, remove))
	}

	f.showFields()
	f.form.Open(a.Name, i18n.T("common.save"), objects...)
}

func (f *attendanceForm) addSpan(span attendance.Span) {
	fields := spanFields{
		original: span,
		from:     f.form.AddInput(i18n.T("proceedings.arrived"), "", form.FormatTimeOfDay(span.From), false, maxTimeRunes),
		to:       f.form.AddInput(i18n.T("proceedings.left"), "", form.FormatTimeOfDay(span.To), false, maxTimeRunes),
	}
	f.form.ConfigureAsTimeInput(fields.from)
	f.form.ConfigureAsTimeInput(fields.to)
	f.spans = append(f.spans, fields)
	f.spanRows.Add(form.NewFieldPair(fields.from.Field, fields.to.Field))
}

func (f *attendanceForm) isAbsent() bool {
	return presences[f.presence.Selected()] == attendance.Absent
}

func (f *attendanceForm) showFields() {
	f.times.Hidden = f.isAbsent() || f.sitting.IsTimeUnknown
	f.excuse.Field.Hidden = !f.isAbsent()
	f.form.Refresh()
}

func (f *attendanceForm) save() error {
	source, ok := f.evidence.Source()
	if !ok {
		return nil
	}

	c := meeting.CorrectAttendance{
		Entered:   meeting.Entered{Entry: source},
		Sitting:   f.sitting.Sitting,
		Person:    f.attendee.ID,
		As:        presences[f.presence.Selected()],
		Reason:    f.reason.Value(),
		ConsentOf: f.consent.chair(),
	}
	if f.isAbsent() {
		c.Excuse = f.excuse.Value()
	}

	for _, fields := range f.spans {
		from, _ := timeNear(fields.from.Value(), fields.original.From, f.sitting.Started) // the form has validated them
		to, _ := timeNear(fields.to.Value(), fields.original.To, f.sitting.Started)
		if !f.times.Hidden && (!from.IsZero() || !to.IsZero()) {
			c.Spans = append(c.Spans, attendance.Span{From: from, To: to})
		}
	}

	err := f.Device.Submit(f.meetingID, c)
	switch {
	case err == nil:
		f.form.Close()
	case device.ErrorCode(err) == string(meeting.NeedsReason):
		f.correction.Show()
		f.form.ShowFieldError(f.reason, i18n.ErrorMessage(err))
		return nil
	}
	return err
}

func (f *attendanceForm) remove() {
	err := f.Device.Submit(f.meetingID, meeting.RemoveParticipant{Person: f.attendee.ID})
	f.form.ShowSaveError(err)
	if err == nil {
		f.form.Close()
	}
}
