//go:build !no_desk

package minutesscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/entryfields"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/secretariat/entry"
)

var _ = shell.Handle(func(env shell.Env, _ route.PastMeeting) { openPastMeetingForm(env) })

// pastMeetingForm creates a meeting that was held without the program, and leads to its proceedings.
type pastMeetingForm struct {
	shell.Env
	form                *form.Form
	title, chair, place *form.Input
	day                 *dayFields
	attendees, items    *input.TextField
	listDraft           *pane.Draft
	bodies              []org.Body // the first is the zero value
	body                *input.DropDown
	evidence            *entryfields.Fields
}

func openPastMeetingForm(env shell.Env) {
	f := &pastMeetingForm{Env: env, form: form.New(env.Shell.ScreenHost(), "past-meeting")}
	f.form.Save = f.save
	f.title = f.form.AddInput(i18n.T("past.title"), "", "", true, meeting.MaxTitle)
	f.day = addDayFields(f.form, meeting.SittingRecorded{})
	f.place = f.form.AddInput(i18n.T("past.place"), "", "", false, meeting.MaxPlace)
	f.chair = f.form.AddInput(i18n.T("proceedings.chair"), "", "", true, meeting.MaxTitle)
	f.chair.Field.SetHelp(i18n.T("proceedings.person_help"))
	f.form.AddSuggestions(f.chair, env.Minutes.RosterNames())

	f.attendees = input.NewTextArea(i18n.T("past.attendees"), "", 5)
	f.items = input.NewTextArea(i18n.T("past.items"), "", 4)
	f.form.NonTextControlValues = func() any { return [2]string{f.attendees.Text(), f.items.Text()} }
	f.attendees.OnChanged = func(string) { f.describeAttendees() }
	for _, area := range []*input.TextField{f.attendees, f.items} {
		area.OnSubmitted = func(string) { f.form.Submit() }
		area.OnCancelled = f.form.CloseAfterConfirmingUnsavedInput
	}

	f.bodies = append([]org.Body{{Name: i18n.T("past.no_body")}}, env.Minutes.Bodies()...)
	var names []string
	for _, b := range f.bodies {
		names = append(names, b.Name)
	}
	f.body = input.NewDropDown(i18n.T("past.body"), input.MenuLabels(names...), 0, nil)
	f.evidence = entryfields.New(env, entryfields.Options{Evidence: entry.Seen, OnChanged: func() { f.form.Refresh() }})

	objects := slices.Concat(
		[]fyne.CanvasObject{f.title.Object()},
		f.day.objects(),
		[]fyne.CanvasObject{f.place.Object(), f.chair.Object(), f.attendees, f.day.addUnnamedInput(), f.items},
	)
	if len(f.bodies) > 1 {
		objects = append(objects, f.body)
	}

	f.form.Open(i18n.T("past.heading"), i18n.T("desk.step_record"), append(objects, f.evidence.Object())...)
	f.listDraft = pane.NewDraft(env.Drafts, "past-meeting-lists", f.attendees, f.items)
	f.form.OnClosed = f.listDraft.Discard
	f.describeAttendees()
}

// describeAttendees names the people who have no account, so that the user sees a misspelt name before it becomes a second person.
func (f *pastMeetingForm) describeAttendees() {
	names := f.Minutes.ParseNames(f.attendees.Text())
	var unknown []string
	for _, n := range names {
		if n.HasNoAccount {
			unknown = append(unknown, n.Name)
		}
	}

	switch {
	case len(names) == 0:
		f.attendees.SetHelp(i18n.T("past.attendees_help"))
	case len(unknown) == 0:
		f.attendees.SetHelp(i18n.T("past.all_known", len(names)))
	default:
		f.attendees.SetHelp(i18n.T("past.some_unknown", len(names), strings.Join(unknown, ", ")))
	}
	f.form.Refresh()
}

func (f *pastMeetingForm) save() error {
	sitting, isValid := f.day.read(f.Device.Now(), true)
	source, hasSource := f.evidence.Source()
	if !isValid || !hasSource {
		return nil
	}

	m := minutes.PastMeeting{Sitting: sitting, Source: source, Items: minutes.ParseTitles(f.items.Text())}
	m.Title = f.title.Value()
	m.Place = f.place.Value()
	m.Body = f.bodies[f.body.Selected()].ID
	m.HostUnit = f.bodies[f.body.Selected()].Unit

	switch chairs := f.Minutes.ParseNames(f.chair.Value()); {
	case len(chairs) != 1:
		f.form.ShowFieldError(f.chair, i18n.Refusal("one_name"))
		return nil
	case chairs[0].IsAmbiguous:
		f.form.ShowFieldError(f.chair, i18n.Refusal("ambiguous_name"))
		return nil
	default:
		m.Chair = chairs[0].Participant
	}

	for _, n := range f.Minutes.ParseNames(f.attendees.Text()) {
		if n.IsAmbiguous {
			f.attendees.SetError(i18n.Join(": ", n.Name, i18n.Refusal("ambiguous_name")))
			f.form.Refresh()
			return nil
		}
		m.Attendees = append(m.Attendees, n.Participant)
	}

	id, err := f.Minutes.WriteUp(m)
	if err == nil {
		f.form.Close()
		f.Shell.Go(route.Meeting{ID: id, Tab: proceedingsTab})
	}
	return err
}
