package deskscreen

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

var addressForms = []meeting.FormOfAddress{meeting.Comrade, meeting.SirMadam, meeting.Deputy}

func addressFormLabels() []string {
	return []string{i18n.T("desk.address_comrade"), i18n.T("desk.address_sir_madam"), i18n.T("desk.address_deputy")}
}

// meetingFields holds the fields of the meeting form.
type meetingFields struct {
	form               *form
	title, kind, place *formInput
	day, from          *formInput
	lastDay, to        *formInput
	address            *optionGroup
}

// newMeetingFields creates the fields. about identifies the draft: the meeting, or the source of a new one.
func newMeetingFields(s *Screen, about string, m admin.MeetingForm) *meetingFields {
	f := newForm(s, "meeting", about)
	x := &meetingFields{form: f,
		title: f.addInput(i18n.T("desk.meeting_title"), i18n.T("desk.meeting_title_hint"), m.Title, true, meeting.MaxTitle),
		kind:  f.addInput(i18n.T("desk.kind"), i18n.T("desk.kind_hint"), m.Kind, false, meeting.MaxKind),
		place: f.addInput(i18n.T("desk.place"), i18n.T("desk.place_hint"), m.Place, false, meeting.MaxPlace),
		day:   f.addInput(i18n.T("desk.date"), i18n.T("desk.date_hint"), formatDay(m.Starts), false, 20),
		from:  f.addInput(i18n.T("desk.from"), i18n.T("desk.time_hint"), formatClock(m.Starts), false, 20),
		to:    f.addInput(i18n.T("desk.to"), i18n.T("desk.time_hint"), formatClock(m.Ends), false, 20),
	}
	x.lastDay = f.addInput(i18n.T("desk.last_day"), i18n.T("desk.last_day_hint"), lastDayText(m), false, 20)
	f.suggest(x.kind, s.listEntries(roster.ListMeetings))
	f.suggest(x.place, s.listEntries(roster.ListPlaces))
	s.makeDateInput(x.day)
	s.makeDateInput(x.lastDay)
	x.from.validate, x.to.validate = validateClock, validateClock
	x.address = newOptionGroup(false, addressFormLabels(), max(slices.Index(addressForms, m.Address), 0))
	f.extraState = func() any { return x.address.index() }
	return x
}

func (x *meetingFields) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{x.title.field, x.kind.object(), x.place.object(), newFieldPair(x.day.field, x.from.field), newFieldPair(x.lastDay.field, x.to.field), x.address.object(i18n.T("desk.address"))}
}

// read returns the form's values. If the times are inconsistent, it shows an error under the field and returns false.
func (x *meetingFields) read() (admin.MeetingForm, bool) {
	m := admin.MeetingForm{Title: x.title.value(), Kind: x.kind.value(), Place: x.place.value(), Address: addressForms[max(x.address.index(), 0)]}
	from, to, field, what := parseTimeRange(x.form.screen.now(), x.day.value(), x.from.value(), x.lastDay.value(), x.to.value())
	if what != "" {
		x.form.showFieldError(map[string]*formInput{"day": x.day, "from": x.from, "to": x.to}[field], what)
		return m, false
	}
	m.Starts, m.Ends = from, to
	return m, true
}

// parseTimeRange combines four texts, each valid or empty, into a start and an end. lastDay defaults to firstDay. On
// error, field names the wrong field and what is the message.
func parseTimeRange(now time.Time, firstDay, fromClock, lastDay, toClock string) (from, to time.Time, field, what string) {
	first, dated := parseDay(firstDay, now)
	start, timed := parseClock(fromClock)
	end, ends := parseClock(toClock)
	last, other := parseDay(lastDay, now)
	switch {
	case !dated && (timed || ends || other):
		return from, to, "day", i18n.T("desk.date_needed")
	case dated && !timed:
		return from, to, "from", i18n.T("desk.time_needed")
	case !dated:
		return from, to, "", ""
	}
	from = first.at(start)
	if !ends && !other {
		return from, to, "", ""
	}
	if !ends {
		return from, to, "to", i18n.T("desk.time_needed")
	}
	if !other {
		last = first
	}
	if to = last.at(end); !to.After(from) {
		return from, to, "to", i18n.T("desk.ends_before")
	}
	return from, to, "", ""
}

// openNewMeetingForm opens the form for a new meeting. Saving opens its desk.
func (s *Screen) openNewMeetingForm() {
	x := newMeetingFields(s, "new", admin.MeetingForm{})
	x.form.save = func() string {
		m, ok := x.read()
		if !ok {
			return ""
		}
		id, code := s.actions.CreateMeeting(m)
		if code == "" {
			x.form.close()
			s.openDesk(id)
		}
		return code
	}
	x.form.open(i18n.T("desk.new_meeting"), i18n.T("desk.create"), x.objects()...)
}

// editMeeting opens the autosaving form with the meeting's details.
func (d *desk) editMeeting() {
	x := newMeetingFields(d.screen, d.id, d.view.Form)
	e := &editSession[admin.MeetingForm]{desk: d, base: d.view.Form, merge: mergeMeeting, equal: sameMeeting,
		current:  func() (admin.MeetingForm, bool) { return d.view.Form, d.view.Exists },
		set:      func(_, want admin.MeetingForm) string { return d.screen.actions.SetMeeting(d.id, want) },
		describe: func() string { return i18n.T("desk.did_details") }}
	x.form.autosave = func() string { return e.save(x.validValues(e.base)) }
	x.address.onChange = x.form.scheduleAutosave
	x.form.crossCheck = func() bool {
		_, ok := x.read()
		return ok
	}
	x.form.onModelChange = func() {
		x.applyRemote(e.base, d.view.Form)
		e.base = d.view.Form
	}
	objects := x.objects()
	if d.view.CanDiscard {
		objects = append(objects, widget.Inset(0, 16, widget.Flow(theme.Gap, widget.NewButton(i18n.T("discard.title"), widget.Danger, func() {
			if x.form.flush() {
				x.form.close()
				d.openDiscardForm()
			}
		}).WithIcon(icons.Trash2))))
	}
	x.form.open(i18n.T("desk.details"), i18n.T("common.done"), objects...)
}

// validValues returns the values of the valid fields, and the values from base for the others. Inconsistent times are
// reported only when the form is closed.
func (x *meetingFields) validValues(base admin.MeetingForm) admin.MeetingForm {
	m := admin.MeetingForm{Title: x.title.valueOr(base.Title), Kind: x.kind.valueOr(base.Kind), Place: x.place.valueOr(base.Place), Address: addressForms[max(x.address.index(), 0)],
		Starts: base.Starts, Ends: base.Ends}
	for _, in := range []*formInput{x.day, x.from, x.lastDay, x.to} {
		if in.errorText() != "" {
			return m
		}
	}
	if from, to, _, what := parseTimeRange(x.form.screen.now(), x.day.value(), x.from.value(), x.lastDay.value(), x.to.value()); what == "" {
		m.Starts, m.Ends = from, to
	}
	return m
}

// applyRemote shows other users' changes in the fields that this user has not edited.
func (x *meetingFields) applyRemote(base, now admin.MeetingForm) {
	x.title.applyRemote(base.Title, now.Title)
	x.kind.applyRemote(base.Kind, now.Kind)
	x.place.applyRemote(base.Place, now.Place)
	x.day.applyRemote(formatDay(base.Starts), formatDay(now.Starts))
	x.from.applyRemote(formatClock(base.Starts), formatClock(now.Starts))
	x.lastDay.applyRemote(lastDayText(base), lastDayText(now))
	x.to.applyRemote(formatClock(base.Ends), formatClock(now.Ends))
	if addressForms[max(x.address.index(), 0)] == base.Address {
		x.address.set(max(slices.Index(addressForms, now.Address), 0), true)
	}
}

// lastDayText returns the end date, or "" if the meeting ends on the day it starts.
func lastDayText(m admin.MeetingForm) string {
	if m.Ends.IsZero() || formatDay(m.Ends) == formatDay(m.Starts) {
		return ""
	}
	return formatDay(m.Ends)
}
