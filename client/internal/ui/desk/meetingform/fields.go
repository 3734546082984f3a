package meetingform

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

var formsOfAddress = []meeting.FormOfAddress{meeting.Comrade, meeting.SirMadam, meeting.Deputy}

func formOfAddressLabels() []string {
	return []string{i18n.T("desk.address_comrade"), i18n.T("desk.address_sir_madam"), i18n.T("desk.address_deputy")}
}

// meetingFields holds the fields of the meeting form.
type meetingFields struct {
	form                *form.Form
	title, kind, place  *form.Input
	firstDay, startTime *form.Input
	lastDay, endTime    *form.Input
	formOfAddress       *form.OptionGroup
	body                *deskui.IDDropDown[org.BodyID]
	isBodyCleared       bool // by the user; the drop-down is also empty for a body that it does not list
	hostUnit            *deskui.IDDropDown[org.UnitID]
	conflicts           *pane.Component // see watchConflicts
}

// newMeetingFields creates the fields of the meeting form. draftID is the key under which unsent input is saved on the
// device. It is the ID of the meeting being edited or copied.
func newMeetingFields(mf *Forms, draftID string, m desk.MeetingForm) *meetingFields {
	f := form.New(mf.host, "meeting", draftID)
	f.UseFullWidth = true
	title := f.AddInput(i18n.T("desk.meeting_title"), i18n.T("desk.meeting_title_hint"), m.Title, true, meeting.MaxTitle)
	kind := f.AddInput(i18n.T("desk.kind"), i18n.T("desk.kind_hint"), m.Kind, false, meeting.MaxKind)
	f.AddSuggestions(kind, mf.services.RoomAdmin.People().SuggestionEntries(roster.ListOfMeetingKinds))
	x := addScheduleInputs(mf, f, m)
	x.title = title
	x.kind = kind
	x.formOfAddress = form.NewOptionGroup(false, formOfAddressLabels(), max(slices.Index(formsOfAddress, m.FormOfAddress), 0))
	x.addOrganizerFields(mf.services.RoomAdmin.Org(), m, true, true)
	f.NonTextControlValues = func() any { return []any{x.formOfAddress.SelectedIndex(), x.body.Selected(), x.hostUnit.Selected()} }

	return x
}

// addScheduleInputs adds the fields for the place and the time to a form. The other fields of the result are nil.
func addScheduleInputs(mf *Forms, f *form.Form, m desk.MeetingForm) *meetingFields {
	x := &meetingFields{
		form:      f,
		conflicts: pane.NewComponent(),
		place:     f.AddInput(i18n.T("desk.place"), i18n.T("desk.place_hint"), m.Place, false, meeting.MaxPlace),
		firstDay:  f.AddInput(i18n.T("desk.date"), i18n.T("desk.date_hint"), form.FormatDate(m.Starts), false, 20),
		startTime: f.AddInput(i18n.T("desk.from"), i18n.T("desk.time_hint"), form.FormatTimeOfDay(m.Starts), false, 20),
		endTime:   f.AddInput(i18n.T("desk.to"), i18n.T("desk.time_hint"), form.FormatTimeOfDay(m.Ends), false, 20),
	}

	x.lastDay = f.AddInput(i18n.T("desk.last_day"), i18n.T("desk.last_day_hint"), lastDayText(m), false, 20)
	f.AddSuggestions(x.place, mf.services.RoomAdmin.People().HallNames())
	f.ConfigureAsDateInput(x.firstDay)
	f.ConfigureAsDateInput(x.lastDay)
	f.ConfigureAsTimeInput(x.startTime)
	f.ConfigureAsTimeInput(x.endTime)

	return x
}

// objects returns the fields, with the extra objects placed after the times.
func (x *meetingFields) objects(extra ...fyne.CanvasObject) []fyne.CanvasObject {
	fields := append(x.organizerFields(),
		x.title.Field,
		pane.EqualColumnsOrStack(theme.Gap, 320, x.kind.Object(), x.place.Object()),
		x.timeFields(),
		x.conflicts.Object(),
	)
	return append(append(fields, extra...), x.formOfAddress.Object(i18n.T("desk.address")))
}

func (x *meetingFields) timeFields() fyne.CanvasObject {
	return pane.EqualColumnsOrStack(
		theme.Gap,
		460,
		form.NewFieldPair(x.firstDay.Field, x.startTime.Field),
		form.NewFieldPair(x.endTime.Field, x.lastDay.Field),
	)
}

// readFormValues returns the form's values. If the times are inconsistent, it shows an error under the field and
// returns false.
func (x *meetingFields) readFormValues() (desk.MeetingForm, bool) {
	m, ok := x.readSchedule()
	m.Title = x.title.Value()
	m.Kind = x.kind.Value()
	m.FormOfAddress = formsOfAddress[max(x.formOfAddress.SelectedIndex(), 0)]
	m.Body = x.body.Selected()
	m.HostUnit = x.hostUnit.Selected()
	return m, ok
}

// readSchedule is like readFormValues, for only the place and the time.
func (x *meetingFields) readSchedule() (desk.MeetingForm, bool) {
	from, to, field, message := parseTimeRange(x.form.Now(), x.firstDay.Value(), x.startTime.Value(), x.lastDay.Value(), x.endTime.Value())
	if message != "" {
		x.form.ShowFieldError(map[string]*form.Input{"day": x.firstDay, "from": x.startTime, "to": x.endTime}[field], message)
	}
	return desk.MeetingForm{Place: x.place.Value(), Starts: from, Ends: to}, message == ""
}

// parseTimeRange combines two date texts and two time-of-day texts into a start and an end. Each text must be valid or
// empty. An empty lastDay defaults to firstDay. On error, the field result identifies the invalid input and message
// describes the error.
func parseTimeRange(now time.Time, firstDay, fromClock, lastDay, toClock string) (from, to time.Time, field, message string) {
	first, hasFirstDay := form.ParseDate(firstDay, now)
	start, hasStart := form.ParseTimeOfDay(fromClock)
	end, hasEnd := form.ParseTimeOfDay(toClock)
	last, hasLastDay := form.ParseDate(lastDay, now)

	if !hasFirstDay {
		if hasStart || hasEnd || hasLastDay {
			return from, to, "day", i18n.T("desk.date_needed")
		}
		return from, to, "", ""
	}
	if !hasStart {
		return from, to, "from", i18n.T("desk.time_needed")
	}

	from = first.AtMinuteOfDay(start)
	if !hasEnd && !hasLastDay {
		return from, to, "", ""
	}
	if !hasEnd {
		return from, to, "to", i18n.T("desk.time_needed")
	}
	if !hasLastDay {
		last = first
	}

	to = last.AtMinuteOfDay(end)
	if !to.After(from) {
		return from, to, "to", i18n.T("desk.ends_before")
	}

	return from, to, "", ""
}

// readValidValues returns the form's values. For each field with invalid input, it uses the value from base. It does
// not report inconsistent start and end times; that happens only when the form is closed.
func (x *meetingFields) readValidValues(base desk.MeetingForm) desk.MeetingForm {
	m := desk.MeetingForm{
		Title:         x.title.ValueOr(base.Title),
		Kind:          x.kind.ValueOr(base.Kind),
		Place:         x.place.ValueOr(base.Place),
		FormOfAddress: formsOfAddress[max(x.formOfAddress.SelectedIndex(), 0)],
		Starts:        base.Starts,
		Ends:          base.Ends,
		Body:          x.body.Selected(),
		HostUnit:      cmp.Or(x.hostUnit.Selected(), base.HostUnit),
	}
	if m.Body == "" && !x.isBodyCleared {
		m.Body = base.Body
	}

	for _, in := range []*form.Input{x.firstDay, x.startTime, x.lastDay, x.endTime} {
		if in.ErrorText() != "" {
			return m
		}
	}

	from, to, _, message := parseTimeRange(x.form.Now(), x.firstDay.Value(), x.startTime.Value(), x.lastDay.Value(), x.endTime.Value())
	if message == "" {
		m.Starts = from
		m.Ends = to
	}

	return m
}

// applyRemoteChanges shows other users' changes in the fields that this user has not edited.
func (x *meetingFields) applyRemoteChanges(base, current desk.MeetingForm) {
	x.title.ApplyRemoteChange(base.Title, current.Title)
	x.kind.ApplyRemoteChange(base.Kind, current.Kind)
	x.place.ApplyRemoteChange(base.Place, current.Place)
	x.firstDay.ApplyRemoteChange(form.FormatDate(base.Starts), form.FormatDate(current.Starts))
	x.startTime.ApplyRemoteChange(form.FormatTimeOfDay(base.Starts), form.FormatTimeOfDay(current.Starts))
	x.lastDay.ApplyRemoteChange(lastDayText(base), lastDayText(current))
	x.endTime.ApplyRemoteChange(form.FormatTimeOfDay(base.Ends), form.FormatTimeOfDay(current.Ends))

	if x.body.Selected() == base.Body {
		x.body.Select(current.Body)
	}
	if x.hostUnit.Selected() == base.HostUnit {
		x.hostUnit.Select(current.HostUnit)
	}
	if formsOfAddress[max(x.formOfAddress.SelectedIndex(), 0)] == base.FormOfAddress {
		x.formOfAddress.Set(max(slices.Index(formsOfAddress, current.FormOfAddress), 0), true)
	}
}

// lastDayText returns the end date, or "" if the meeting ends on the day it starts.
func lastDayText(m desk.MeetingForm) string {
	if m.Ends.IsZero() || form.FormatDate(m.Ends) == form.FormatDate(m.Starts) {
		return ""
	}
	return form.FormatDate(m.Ends)
}
