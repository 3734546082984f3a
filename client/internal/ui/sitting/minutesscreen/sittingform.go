//go:build !no_desk

package minutesscreen

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/entryfields"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// chooseSitting opens the form of the only sitting, or asks which one.
func (v *tab) chooseSitting() {
	if len(v.page.Sittings) <= 1 {
		openSittingForm(v.Env, v.meetingID, 1, false)
		return
	}

	var items []widget.MenuItem
	for _, x := range v.page.Sittings {
		open := func() { openSittingForm(v.Env, v.meetingID, x.Sitting, false) }
		items = append(items, widget.MenuItem{Icon: icons.Clock, Label: sittingLabel(x), Run: open})
	}
	v.showMenu(items)
}

// dayFields are the date and the times of a sitting. Both times may stay empty if only the day is known.
type dayFields struct {
	form               *form.Form
	original           meeting.SittingRecorded
	date, start, until *form.Input
	unnamed            *form.Input // nil until addUnnamedInput
}

func addDayFields(f *form.Form, x meeting.SittingRecorded) *dayFields {
	d := &dayFields{form: f, original: x}
	if x.IsTimeUnknown {
		d.original.Started = time.Time{}
		d.original.Ended = time.Time{}
	}

	d.date = f.AddInput(i18n.T("proceedings.date"), "", form.FormatDate(x.Started), true, maxTimeRunes)
	d.start = f.AddInput(i18n.T("proceedings.start"), "", form.FormatTimeOfDay(d.original.Started), false, maxTimeRunes)
	d.until = f.AddInput(i18n.T("proceedings.end"), "", form.FormatTimeOfDay(d.original.Ended), false, maxTimeRunes)
	f.ConfigureAsDateInput(d.date)
	f.ConfigureAsTimeInput(d.start)
	f.ConfigureAsTimeInput(d.until)
	return d
}

// addUnnamedInput adds the field for the number of attendees who are not on the list, and returns it.
func (d *dayFields) addUnnamedInput() fyne.CanvasObject {
	d.unnamed = d.form.AddInput(i18n.T("proceedings.unnamed"), "", formatHeadCount(d.original.Unnamed), false, maxTimeRunes)
	d.unnamed.Validate = func(typed string) string {
		_, errorText := parseHeadCount(typed)
		return errorText
	}
	return d.unnamed.Object()
}

func (d *dayFields) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{
		d.date.Object(),
		form.NewFieldPair(d.start.Field, d.until.Field),
		widget.NewText(i18n.T("proceedings.times_help"), widget.StyleSecondary),
	}
}

// read returns the times. It returns false after showing what is wrong. A sitting on an earlier day always needs an end.
func (d *dayFields) read(now time.Time, needsEnd bool) (x meeting.SittingRecorded, ok bool) {
	refuse := func(in *form.Input, key string) (meeting.SittingRecorded, bool) {
		d.form.ShowFieldError(in, i18n.T(key))
		return x, false
	}

	unnamed, _ := parseHeadCount(d.unnamed.Value()) // the form has validated it
	day, _ := form.ParseDate(d.date.Value(), now)
	midnight := day.AtMinuteOfDay(0)
	switch {
	case midnight.After(now):
		return refuse(d.date, "entry.in_future")
	case d.start.Value() == "" && d.until.Value() == "":
		x = minutes.SittingOnDay(midnight, now)
		x.Unnamed = unnamed
		return x, true
	case d.start.Value() == "":
		return refuse(d.start, "proceedings.both_times")
	case d.until.Value() == "" && (needsEnd || form.FormatDate(midnight) != form.FormatDate(now)):
		return refuse(d.until, "proceedings.both_times")
	}

	minute, _ := form.ParseTimeOfDay(d.start.Value())
	x.Unnamed = unnamed
	x.Started = day.AtMinuteOfDay(minute)
	if x.Started.Equal(d.original.Started.Truncate(time.Minute)) {
		x.Started = d.original.Started
	}

	if minute, hasEnd := form.ParseTimeOfDay(d.until.Value()); hasEnd {
		x.Ended = endOfMinute(day.AtMinuteOfDay(minute), now)
		isSameDay := form.FormatDate(x.Started) == form.FormatDate(d.original.Started)
		if isSameDay && d.until.Value() == form.FormatTimeOfDay(d.original.Ended) { // which may be after midnight
			x.Ended = d.original.Ended
		}
	}

	switch {
	case x.Started.After(now):
		return refuse(d.start, "entry.in_future")
	case x.Ended.After(now):
		return refuse(d.until, "entry.in_future")
	case !x.Ended.IsZero() && x.Ended.Before(x.Started):
		return refuse(d.until, "proceedings.ends_before_start")
	}

	return x, true
}

// endOfMinute returns the last moment that has passed of a minute, so that a sitting includes what was written in it.
func endOfMinute(minute, now time.Time) time.Time {
	last := minute.Add(time.Minute - time.Second)
	if last.After(now) && !minute.After(now) {
		return now
	}
	return last
}

// chairFields say who presided: one person, and optionally those who took over, each with the time.
type chairFields struct {
	people    []device.PersonRow
	pickers   []*input.DropDown
	handovers []*input.TextField // one less than pickers
	original  []time.Time
	rows      *fyne.Container
}

func newChairFields(people []device.PersonRow, x meeting.SittingRecorded) *chairFields {
	c := &chairFields{people: people, original: x.Handovers, rows: widget.Column(8)}
	for _, who := range x.Chairs {
		c.add(who)
	}
	if len(c.pickers) == 0 {
		c.add("")
	}
	return c
}

func (c *chairFields) add(who meeting.PersonID) {
	selected := slices.IndexFunc(c.people, func(p device.PersonRow) bool { return p.ID == who })
	if len(c.pickers) == 0 {
		c.pickers = append(c.pickers, input.NewDropDown(i18n.T("proceedings.chair"), display.PersonOptions(c.people), selected, nil))
		c.rows.Add(c.pickers[0])
		return
	}

	clock := input.NewTextField(i18n.T("proceedings.handover_time"), "")
	clock.SetHelp(i18n.T("proceedings.handover_help"))
	if n := len(c.handovers); n < len(c.original) {
		clock.SetText(form.FormatTimeOfDay(c.original[n]))
	}

	picker := input.NewDropDown(i18n.T("proceedings.next_chair"), display.PersonOptions(c.people), selected, nil)
	c.pickers = append(c.pickers, picker)
	c.handovers = append(c.handovers, clock)
	c.rows.Add(picker)
	c.rows.Add(clock)
}

// read adds the chairs to a sitting that has its times. A handover without a time is left out.
func (c *chairFields) read(x *meeting.SittingRecorded) error {
	for i, picker := range c.pickers {
		if i > 0 {
			var original time.Time
			if i <= len(c.original) {
				original = c.original[i-1]
			}

			at, valid := timeNear(c.handovers[i-1].Text(), original, x.Started)
			if !valid {
				return device.NewError(meeting.OutsideSitting)
			}
			if at.IsZero() {
				continue
			}
			x.Handovers = append(x.Handovers, at)
		}

		if picker.Selected() < 0 {
			return device.NewError("chair_not_chosen")
		}
		x.Chairs = append(x.Chairs, c.people[picker.Selected()].ID)
	}

	return nil
}

// openSittingForm records the times and the chair of the sitting with a 1-based number, which may be the next one. With isEnding, it
// proposes to close the meeting now.
func openSittingForm(env shell.Env, meetingID string, number int, isEnding bool) {
	env.Minutes.SaveTexts(meetingID)
	s := env.Minutes.State(meetingID)
	x := env.Minutes.ProposedSitting(meetingID, number)
	needsEnd := !x.Ended.IsZero() || isEnding
	if isEnding && form.FormatDate(x.Started) == form.FormatDate(env.Minutes.Now(meetingID)) {
		x.Ended = cmp.Or(x.Ended, env.Minutes.Now(meetingID))
	}

	f := form.New(env.Shell.ScreenHost(), "sitting", meetingID, strconv.Itoa(number))
	day := addDayFields(f, x)
	chairs := newChairFields(env.Minutes.PossibleChairs(meetingID), x)
	handover := widget.NewButton(i18n.T("proceedings.add_handover"), widget.ButtonPlain, func() {
		chairs.add("")
		f.Refresh()
	})
	objects := append(day.objects(), chairs.rows, widget.NewWrappingRow(0, handover), day.addUnnamedInput())

	closes := form.NewOptionGroup(false, []string{i18n.T("proceedings.closes"), i18n.T("proceedings.continues")}, 0)
	if !isEnding && needsEnd { // it was adjourned
		closes.Tap(1)
	}

	mayClose := number >= len(s.Sittings) && s.Phase != meeting.Closed
	afterEnd := widget.Column(0, closes.Object(i18n.T("proceedings.after_end")))
	showAfterEnd := func() {
		afterEnd.Hidden = !mayClose || (day.start.Value() != "" && day.until.Value() == "")
		f.Refresh()
	}
	showAfterEnd()
	for _, in := range []*form.Input{day.start, day.until} {
		onChanged := in.Field.OnChanged
		in.Field.OnChanged = func(text string) {
			if onChanged != nil {
				onChanged(text)
			}
			showAfterEnd()
		}
	}

	options := entryfields.Options{Evidence: env.Minutes.Entered(meetingID).Entry.Evidence, OnChanged: func() { f.Refresh() }}
	evidence := entryfields.New(env, options)
	f.Save = func() error {
		want, isValid := day.read(env.Minutes.Now(meetingID), needsEnd)
		source, hasSource := evidence.Source()
		if !isValid || !hasSource {
			return nil
		}

		want.Sitting = number
		if err := chairs.read(&want); err != nil {
			return err
		}

		c := meeting.RecordSitting{Entered: meeting.Entered{Entry: source}, SittingRecorded: want}
		c.Closes = mayClose && !want.Ended.IsZero() && closes.SelectedIndex() == 0
		if err := env.Device.Submit(meetingID, c); err != nil {
			return err
		}

		f.Close()
		return nil
	}

	title := i18n.T("proceedings.times")
	if number > 1 {
		title = i18n.JoinWithDots(title, i18n.T("proceedings.sitting", number))
	}
	f.Open(title, i18n.T("common.save"), append(objects, afterEnd, evidence.Object())...)
}
