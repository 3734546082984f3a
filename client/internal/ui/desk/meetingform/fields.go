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

// textField is a line of text in the meeting form.
type textField struct {
	labelKey, hintKey string
	isRequired        bool
	maxRunes          int
	in                func(*desk.MeetingForm) *string
}

// textFields lists the lines of text that are not part of the schedule.
var textFields = []textField{
	{"desk.meeting_title", "desk.meeting_title_hint", true, meeting.MaxTitle, func(m *desk.MeetingForm) *string { return &m.Title }},
	{"desk.kind", "desk.kind_hint", false, meeting.MaxKind, func(m *desk.MeetingForm) *string { return &m.Kind }},
}

// firstTextAfterTimes is the index in textFields from which the fields stand below the times.
const firstTextAfterTimes = 2

// meetingFields holds the fields of the meeting form.
type meetingFields struct {
	form                *form.Form
	texts               []*form.Input // one for each of textFields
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

	var texts []*form.Input
	for _, t := range textFields {
		texts = append(texts, f.AddInput(i18n.T(t.labelKey), i18n.T(t.hintKey), *t.in(&m), t.isRequired, t.maxRunes))
	}

	x := addScheduleInputs(mf, f, m)
	x.texts = texts
	x.title = texts[0]
	x.kind = texts[1]
	f.AddSuggestions(x.kind, mf.env.RoomAdmin.People().SuggestionEntries(roster.ListOfMeetingKinds))
	x.formOfAddress = form.NewOptionGroup(false, formOfAddressLabels(), max(slices.Index(formsOfAddress, m.Address), 0))
	x.addOrganizerFields(mf.env.RoomAdmin.Org(), m, true, true)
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
	f.AddSuggestions(x.place, mf.env.RoomAdmin.People().HallNames())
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
	return slices.Concat(fields, extra, x.lastObjects())
}

// objectsWithoutSchedule is like objects, without the place and the times.
func (x *meetingFields) objectsWithoutSchedule() []fyne.CanvasObject {
	return append(append(x.organizerFields(), x.title.Field, x.kind.Object()), x.lastObjects()...)
}

func (x *meetingFields) lastObjects() (out []fyne.CanvasObject) {
	for _, in := range x.texts[firstTextAfterTimes:] {
		out = append(out, in.Object())
	}
	return append(out, x.formOfAddress.Object(i18n.T("desk.address")))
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
	for i, t := range textFields {
		*t.in(&m) = x.texts[i].Value()
	}

	m.Address = formsOfAddress[max(x.formOfAddress.SelectedIndex(), 0)]
	m.Body = x.body.Selected()
	m.HostUnit = x.hostUnit.Selected()
	return m, ok
}

// readSchedule is like readFormValues, for only the place and the time.
func (x *meetingFields) readSchedule() (desk.MeetingForm, bool) {
	from, to, field, message := x.timeRange()
	if message != "" {
		x.form.ShowFieldError(map[string]*form.Input{"day": x.firstDay, "from": x.startTime, "to": x.endTime}[field], message)
	}
	return desk.MeetingForm{Place: x.place.Value(), Starts: from, Ends: to}, message == ""
}

// timeRange returns the result of parseTimeRange for the form's fields.
func (x *meetingFields) timeRange() (from, to time.Time, field, message string) {
	return parseTimeRange(x.form.Now(), x.firstDay.Value(), x.startTime.Value(), x.lastDay.Value(), x.endTime.Value())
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
		Place:    x.place.ValueOr(base.Place),
		Address:  formsOfAddress[max(x.formOfAddress.SelectedIndex(), 0)],
		Starts:   base.Starts,
		Ends:     base.Ends,
		Body:     x.body.Selected(),
		HostUnit: cmp.Or(x.hostUnit.Selected(), base.HostUnit),
	}
	for i, t := range textFields {
		*t.in(&m) = x.texts[i].ValueOr(*t.in(&base))
	}
	if m.Body == "" && !x.isBodyCleared {
		m.Body = base.Body
	}

	for _, in := range []*form.Input{x.firstDay, x.startTime, x.lastDay, x.endTime} {
		if in.ErrorText() != "" {
			return m
		}
	}

	from, to, _, message := x.timeRange()
	if message == "" {
		m.Starts = from
		m.Ends = to
	}

	return m
}

// applyRemoteChanges shows other users' changes in the fields that this user has not edited.
func (x *meetingFields) applyRemoteChanges(base, current desk.MeetingForm) {
	for i, t := range textFields {
		x.texts[i].ApplyRemoteChange(*t.in(&base), *t.in(&current))
	}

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
	if formsOfAddress[max(x.formOfAddress.SelectedIndex(), 0)] == base.Address {
		x.formOfAddress.Set(max(slices.Index(formsOfAddress, current.Address), 0), true)
	}
}

// completeFrom fills the fields that the list of meetings lacks, once the meeting that is being copied has loaded. It keeps what the
// user has entered.
func (x *meetingFields) completeFrom(source desk.MeetingForm) {
	for i := firstTextAfterTimes; i < len(textFields); i++ {
		x.texts[i].ApplyRemoteChange("", *textFields[i].in(&source))
	}
	if x.formOfAddress.SelectedIndex() == 0 {
		x.formOfAddress.Set(max(slices.Index(formsOfAddress, source.Address), 0), true)
	}
}

func sameMeeting(a, b desk.MeetingForm) bool {
	hasSameTimes := a.Starts.Equal(b.Starts) && a.Ends.Equal(b.Ends)
	b.Starts = a.Starts // == would also compare the time zones
	b.Ends = a.Ends
	return hasSameTimes && a == b
}

func mergeMeeting(current, from, to desk.MeetingForm, ifUnchanged bool) desk.MeetingForm {
	for _, t := range textFields {
		form.MergeField(t.in(&current), *t.in(&from), *t.in(&to), ifUnchanged)
	}

	form.MergeField(&current.Place, from.Place, to.Place, ifUnchanged)
	form.MergeField(&current.Address, from.Address, to.Address, ifUnchanged)
	form.MergeField(&current.Body, from.Body, to.Body, ifUnchanged)
	form.MergeField(&current.HostUnit, from.HostUnit, to.HostUnit, ifUnchanged)

	// Treat the start and end times as one field. If the edit changed either time, both times are copied together.
	editChangesTimes := !from.Starts.Equal(to.Starts) || !from.Ends.Equal(to.Ends)
	timesAreUnchanged := current.Starts.Equal(from.Starts) && current.Ends.Equal(from.Ends)
	if editChangesTimes && (!ifUnchanged || timesAreUnchanged) {
		current.Starts = to.Starts
		current.Ends = to.Ends
	}

	return current
}

// lastDayText returns the end date, or "" if the meeting ends on the day it starts.
func lastDayText(m desk.MeetingForm) string {
	if m.Ends.IsZero() || form.FormatDate(m.Ends) == form.FormatDate(m.Starts) {
		return ""
	}
	return form.FormatDate(m.Ends)
}
