//go:build !no_desk

package officialscreen

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// correctionForm is what the forms for attendance and for speakers share: the reason, the error and the save button.
type correctionForm struct {
	pane.PanelView
	shell.Env
	meetingID string
	reason    *input.TextField
	errorText string
}

func newCorrectionForm(page *correctionsPage) correctionForm {
	return correctionForm{Env: page.Env, meetingID: page.meetingID, reason: input.NewTextField(i18n.T("correct.reason"), "")}
}

// footer returns the error and the save button. submit sends the correction with the given reason.
func (f *correctionForm) footer(submit func(reason string) error) fyne.CanvasObject {
	save := func() {
		err := submit(f.reason.Text())
		if err == nil {
			f.Shell.Pop()
			return
		}
		f.errorText = i18n.ErrorMessage(err)
		f.Shell.Redraw()
	}

	f.reason.OnSubmitted = func(string) { save() }
	f.reason.OnCancelled = f.Shell.Pop

	var above []fyne.CanvasObject
	if f.errorText != "" {
		above = append(above, widget.NewBanner(widget.BannerError, f.errorText, "", nil))
	}

	button := widget.NewButton(i18n.T("correct.save"), widget.ButtonFilled, save).WithIcon(icons.Check)
	content := widget.Column(10, append(above, widget.DialogButtons(button))...)
	return widget.MaxWidth(pane.ListWidth, widget.WithPadding(16, 12, content))
}

// checkLength returns an error if a field's text has more than maxRunes runes.
func checkLength(text string, maxRunes int) error {
	if utf8.RuneCountInString(text) > maxRunes {
		return &meeting.Refusal{Code: "too_long"}
	}
	return nil
}

// presenceOptions lists the kinds of attendance with their label keys, in display order.
var presenceOptions = []struct {
	as  attendance.Presence
	key string
}{{attendance.Present, "attendance.present"}, {attendance.AttendsByPhone, "attendance.phone"}, {attendance.Absent, "attendance.absent"}}

// spanFields are the fields for one period of attendance, with the period that they started with.
type spanFields struct {
	original attendance.Span
	from, to *input.TextField
}

// attendanceForm corrects one person's attendance at one sitting.
type attendanceForm struct {
	correctionForm
	sitting  minutes.Sitting
	attendee minutes.Attendee
	model    attendanceModel
	spans    []spanFields
	excuse   *input.TextField
	scroll   *widget.Scroll
}

type attendanceModel struct {
	selected  int // index in presenceOptions
	spanCount int
}

func newAttendanceForm(page *correctionsPage, sitting minutes.Sitting, a minutes.Attendee) *attendanceForm {
	f := &attendanceForm{
		correctionForm: newCorrectionForm(page),
		sitting:        sitting,
		attendee:       a,
		scroll:         pane.NewScroll(),
		excuse:         input.NewTextField(i18n.T("correct.excuse"), ""),
	}

	f.excuse.SetText(a.Excuse)
	f.excuse.SetHelp(i18n.T("correct.excuse_help"))
	for i, option := range presenceOptions {
		if option.as == a.As {
			f.model.selected = i
		}
	}

	for _, span := range a.Spans {
		f.addSpan(span)
	}

	if len(f.spans) == 0 {
		f.addSpan(attendance.Span{})
	}

	return f
}

func (f *attendanceForm) addSpan(span attendance.Span) {
	fields := spanFields{
		original: span,
		from:     input.NewTextField(i18n.T("correct.from"), ""),
		to:       input.NewTextField(i18n.T("correct.to"), ""),
	}
	fields.from.SetText(form.FormatTimeOfDay(span.From))
	fields.to.SetText(form.FormatTimeOfDay(span.To))
	f.spans = append(f.spans, fields)
}

func (f *attendanceForm) Title() string { return f.attendee.Name }

func (f *attendanceForm) Model() any {
	f.model.spanCount = len(f.spans)
	return f.model
}

func (f *attendanceForm) Draw() fyne.CanvasObject {
	var labels []string
	for _, option := range presenceOptions {
		labels = append(labels, i18n.T(option.key))
	}

	x := f.sitting
	objects := []fyne.CanvasObject{
		widget.NewText(
			display.JoinWithDots(
				i18n.T("correct.sitting", x.Number),
				form.FormatDate(x.Started),
				form.FormatTimeOfDay(x.Started)+" – "+form.FormatTimeOfDay(x.Ended),
			),
			widget.StyleStrong,
		),
		input.NewChoice(labels, f.model.selected, func(i int) {
			f.model.selected = i
			f.errorText = ""
			f.Shell.Refresh()
		}),
	}
	if presenceOptions[f.model.selected].as == attendance.Absent {
		objects = append(objects, f.excuse)
	} else {
		objects = append(objects, widget.NewText(i18n.T("correct.times_help"), widget.StyleSecondary))
		for _, span := range f.spans {
			objects = append(objects, form.NewFieldPair(span.from, span.to))
		}
		more := widget.NewButton(i18n.T("correct.add_span"), widget.ButtonTinted, func() {
			f.addSpan(attendance.Span{})
			f.Shell.Refresh()
		}).WithIcon(icons.Plus)
		more.SetEnabled(f.model.spanCount < attendance.MaxSpans)
		objects = append(objects, widget.NewWrappingRow(theme.Gap, more))
	}

	return widget.NewTopMiddleBottomLayout(f.Shell.Header(widget.PageHeader{Title: f.Title()}),
		pane.FillScrollWithColumn(f.scroll, pane.ListWidth, append(objects, f.reason)...), f.footer(f.submit))
}

func (f *attendanceForm) submit(reason string) error {
	c := meeting.CorrectAttendance{
		Sitting: f.sitting.Number,
		Person:  f.attendee.ID,
		As:      presenceOptions[f.model.selected].as,
		Reason:  reason,
	}
	if c.As == attendance.Absent {
		c.Excuse = f.excuse.Text()
	}

	for _, fields := range f.spans {
		from, validFrom := f.parseTime(fields.from, fields.original.From)
		to, validTo := f.parseTime(fields.to, fields.original.To)
		switch {
		case c.As == attendance.Absent: // the times are ignored
		case !validFrom || !validTo:
			return &meeting.Refusal{Code: meeting.OutsideSitting}
		case !from.IsZero() || !to.IsZero():
			c.Spans = append(c.Spans, attendance.Span{From: from, To: to})
		}
	}

	if err := checkLength(reason, secretariat.MaxCorrectionReason); err != nil {
		return err
	}
	if err := checkLength(c.Excuse, meeting.MaxRSVPReasonLen); err != nil {
		return err
	}

	return f.Device.Submit(f.meetingID, c)
}

// parseTime returns the time in a field, which is zero if the field is empty. An unchanged field keeps the seconds of
// the original time. Otherwise the time is the first match from when people could check in, which may be after midnight.
func (f *attendanceForm) parseTime(field *input.TextField, original time.Time) (at time.Time, valid bool) {
	typed := strings.TrimSpace(field.Text())
	switch typed {
	case form.FormatTimeOfDay(original):
		return original, true
	case "":
		return time.Time{}, true
	}

	minute, valid := form.ParseTimeOfDay(typed)
	field.SetError(form.ValidateTimeOfDay(typed))
	earliest := f.sitting.Started.Add(-meeting.CheckInWindow).Local()

	at = time.Date(earliest.Year(), earliest.Month(), earliest.Day(), 0, minute, 0, 0, time.Local)
	if at.Before(earliest) {
		at = at.AddDate(0, 0, 1)
	}

	return at, valid
}

// speakerForm corrects the speaker of one note.
type speakerForm struct {
	correctionForm
	note    minutes.SpokenNote
	speaker meeting.PersonID
	scroll  *widget.Scroll
}

func newSpeakerForm(page *correctionsPage, note minutes.SpokenNote) *speakerForm {
	return &speakerForm{
		correctionForm: newCorrectionForm(page),
		note:           note,
		speaker:        note.SpeakerID,
		scroll:         pane.NewScroll(),
	}
}

func (f *speakerForm) Title() string { return i18n.T("correct.speakers") }

func (f *speakerForm) Model() any { return nil }

func (f *speakerForm) Draw() fyne.CanvasObject {
	people := append([]device.PersonRow{{Name: i18n.T("correct.nobody")}}, f.Minutes.PossibleSpeakers(f.meetingID, f.note.Item)...)
	selected := slices.IndexFunc(people, func(p device.PersonRow) bool { return p.ID == f.speaker })
	speaker := input.NewDropDown(i18n.T("correct.speakers"), display.PersonOptions(people), selected, func(i int) {
		f.speaker = people[i].ID
	})
	note := widget.Column(4, pane.Paragraphs(f.note.Text, widget.StyleBody), widget.NewText(noteCaption(f.note), widget.StyleSecondary))
	return widget.NewTopMiddleBottomLayout(f.Shell.Header(widget.PageHeader{Title: f.Title()}),
		pane.FillScrollWithColumn(f.scroll, pane.ListWidth, widget.NewPanel(note), speaker, f.reason), f.footer(f.submit))
}

func (f *speakerForm) submit(reason string) error {
	if err := checkLength(reason, secretariat.MaxCorrectionReason); err != nil {
		return err
	}

	return f.Device.Submit(f.meetingID, meeting.CorrectSpeaker{
		Item:    f.note.Item,
		Note:    f.note.ID,
		Speaker: f.speaker,
		Reason:  reason,
	})
}
