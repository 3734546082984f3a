//go:build !no_desk

package minutesscreen

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/secretariat"
)

// maxTimeRunes limits a field for a date or a time of day.
const maxTimeRunes = 20

// trimEllipsis turns the label of a menu entry into the title of its dialog.
func trimEllipsis(label string) string { return strings.TrimSuffix(label, "…") }

// submitField passes on the text of a required field, shows any error below it, and reports whether there was none.
func submitField(env shell.Env, field *input.TextField, submit func(string) error) bool {
	value := strings.TrimSpace(field.Text())
	if value == "" {
		field.SetError(i18n.T("proceedings.required"))
		return false
	}
	if err := submit(value); err != nil {
		field.SetError(i18n.ErrorMessage(err))
		return false
	}

	env.Shell.ScheduleUpdate()
	return true
}

// parseHeadCount reads a number of people. An empty text is 0. errorText is "" if the text is valid.
func parseHeadCount(typed string) (n int, errorText string) {
	n, err := strconv.Atoi(cmp.Or(strings.TrimSpace(typed), "0"))
	if err != nil || n < 0 || n > poll.MaxMembers {
		return 0, i18n.T("vote.figures.range", poll.MaxMembers)
	}
	return n, ""
}

func formatHeadCount(n int) string {
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n)
}

// askForPerson adds somebody who is not on the meeting's list, with or without an account, as present at a sitting.
func askForPerson(env shell.Env, meetingID string, sitting int, typed string, onAdded func(meeting.PersonID)) {
	field := input.NewTextField(i18n.T("proceedings.person"), "")
	field.SetHelp(i18n.T("proceedings.person_help"))
	field.SetTextAndMoveToEnd(typed)

	objects := []fyne.CanvasObject{field}
	wasUnnamed := form.NewOptionGroup(true, []string{i18n.T("proceedings.was_unnamed")})
	if all := env.Minutes.State(meetingID).Sittings; sitting >= 1 && sitting <= len(all) && all[sitting-1].Unnamed > 0 {
		wasUnnamed.Set(0, true)
		objects = append(objects, wasUnnamed.Buttons[0])
	}

	add := func(line string) error {
		names := env.Minutes.ParseNames(line)
		switch {
		case len(names) != 1:
			return device.NewError("one_name")
		case names[0].IsAmbiguous:
			return device.NewError("ambiguous_name")
		}

		who, err := env.Minutes.AddAttendee(meetingID, sitting, names[0].Participant, wasUnnamed.Selected[0])
		if err == nil {
			env.Shell.Host.Lifecycle.RunOnMainThread(func() { onAdded(who) }) // once the dialog has given the focus back
		}
		return err
	}

	env.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.T("proceedings.add_person"),
		SubmitLabel: i18n.T("common.add"),
		Objects:     objects,
		Submit:      func() bool { return submitField(env, field, add) },
	})
}

// askForSpeaker is askForPerson for the sitting of the turn at the cursor, or else the last one.
func (v *tab) askForSpeaker(typed string, onAdded func(meeting.PersonID)) {
	sitting := len(v.page.Sittings)
	if turn, ok := v.turnAtCursor(); ok && !v.page.IsLive() {
		sitting = turn.Sitting
	}
	askForPerson(v.Env, v.meetingID, sitting, typed, onAdded)
}

// timeNear returns the time of day in a text on the day of a reference time. An unchanged text keeps the seconds of original. The result
// is zero for an empty text, and valid is false for a text that is no time.
func timeNear(typed string, original, reference time.Time) (at time.Time, valid bool) {
	switch typed = strings.TrimSpace(typed); typed {
	case "":
		return time.Time{}, true
	case form.FormatTimeOfDay(original):
		return original, true
	}

	minute, valid := form.ParseTimeOfDay(typed)
	earliest := reference.Add(-meeting.CheckInWindow).Local() // a sitting may go on after midnight
	at = time.Date(earliest.Year(), earliest.Month(), earliest.Day(), 0, minute, 0, 0, time.Local)
	if at.Before(earliest) {
		at = at.AddDate(0, 0, 1)
	}
	return at, valid
}

// momentFields ask at what time, and in which sitting, something happened. The time may stay empty.
type momentFields struct {
	sittings []meeting.SittingRecorded
	original meeting.Placement
	// originalSitting and sitting count from 1.
	originalSitting, sitting int
	clock                    *input.TextField
}

// newMomentFields needs at least one sitting.
func newMomentFields(sittings []meeting.SittingRecorded, sitting int, p meeting.Placement) *momentFields {
	f := &momentFields{sittings: sittings, original: p, originalSitting: sitting, sitting: sitting}
	f.clock = input.NewTextField(i18n.T("proceedings.time"), "")
	f.clock.SetHelp(i18n.T("proceedings.time_help"))
	if !p.IsTimeUnknown {
		f.clock.SetTextAndSelectAll(form.FormatTimeOfDay(p.At))
	}
	return f
}

func (f *momentFields) objects() []fyne.CanvasObject {
	if len(f.sittings) == 1 {
		return []fyne.CanvasObject{f.clock}
	}
	return []fyne.CanvasObject{f.clock, newSittingPicker(f.sittings, f.sitting, func(number int) { f.sitting = number })}
}

// read returns the original placement with the stated time. It returns false after showing why the time is invalid.
func (f *momentFields) read(now time.Time) (meeting.Placement, bool) {
	x := f.sittings[f.sitting-1]
	p := f.original
	if f.sitting != f.originalSitting {
		p.At = x.Started.Add(time.Minute)
	}

	at, valid := timeNear(f.clock.Text(), p.At, x.Started)
	switch {
	case at.IsZero():
		p.IsTimeUnknown = true
		return p, true
	case !valid:
		f.clock.SetError(form.ValidateTimeOfDay(f.clock.Text()))
	case x.IsTimeUnknown:
		f.clock.SetError(i18n.T("proceedings.sitting_times_first"))
	case at.Before(x.Started.Truncate(time.Minute)) || at.After(now) || (!x.Ended.IsZero() && at.After(x.Ended)):
		f.clock.SetError(i18n.T("proceedings.outside_sitting", sittingTimes(x)))
	default:
		p.At = at
		if at.Before(x.Started) { // in the first minute
			p.At = x.Started
		}
		p.IsTimeUnknown = false
		return p, true
	}

	return p, false
}

func (v *tab) askForTimeOfTurn(id secretariat.NoteID) {
	turn, ok := v.page.Turn(id)
	if !ok || v.asksForOpening() {
		return
	}

	fields := newMomentFields(v.page.Sittings, turn.Sitting, turn.Placement)
	v.Shell.ShowForm(shell.FormDialog{
		Title:       trimEllipsis(i18n.T("proceedings.change_time")),
		SubmitLabel: i18n.T("common.save"),
		Objects:     fields.objects(),
		Submit: func() bool {
			p, valid := fields.read(v.Minutes.Now(v.meetingID))
			if valid {
				v.placeTurn(id, v.page.Item.ID, p)
			}
			return valid
		},
	})
}

// asksForOpening opens the form for the first sitting if there is none, and reports whether it did.
func (v *tab) asksForOpening() bool {
	if len(v.page.Sittings) == 0 {
		openSittingForm(v.Env, v.meetingID, 1, false)
	}
	return len(v.page.Sittings) == 0
}

func newSittingPicker(sittings []meeting.SittingRecorded, selected int, onSelected func(number int)) fyne.CanvasObject {
	var labels []string
	for _, x := range sittings {
		labels = append(labels, sittingLabel(x))
	}
	return input.NewDropDown("", input.MenuLabels(labels...), selected-1, func(i int) { onSelected(i + 1) })
}

// sittingLabel describes a sitting, as in "Buổi 1 · 23/11/2026 · 08:00 – 11:30".
func sittingLabel(x meeting.SittingRecorded) string {
	return i18n.JoinWithDots(i18n.T("proceedings.sitting", x.Sitting), form.FormatDate(x.Started), sittingTimes(x))
}

func sittingTimes(x meeting.SittingRecorded) string {
	switch {
	case x.IsTimeUnknown:
		return ""
	case x.Ended.IsZero():
		return i18n.T("proceedings.since", form.FormatTimeOfDay(x.Started))
	}
	return form.FormatTimeOfDay(x.Started) + " – " + form.FormatTimeOfDay(x.Ended)
}

// consentField asks which chair has agreed to a correction. Nobody is selected at first.
type consentField struct {
	chairs  []device.PersonRow
	options *form.OptionGroup
}

func newConsentField(env shell.Env, meetingID string) consentField {
	f := consentField{chairs: env.Minutes.Chairs(meetingID)}
	var labels []string
	for _, p := range f.chairs {
		labels = append(labels, i18n.T("proceedings.has_consented", p.Name))
	}

	f.options = form.NewOptionGroup(true, labels)
	return f
}

func (f consentField) object() fyne.CanvasObject {
	return f.options.Object(i18n.T("proceedings.consent"))
}

// chair returns "" if nobody is selected.
func (f consentField) chair() meeting.PersonID {
	if at := f.options.SelectedIndex(); at >= 0 {
		return f.chairs[at].ID
	}
	return ""
}
