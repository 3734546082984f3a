package meetingform

import (
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// DetailsForms opens the forms of an existing meeting.
type DetailsForms struct {
	forms   *Forms
	meeting *meetingedit.Session
}

// NewDetailsForms returns the forms that edit the details of a meeting that is open in the editor.
func (mf *Forms) NewDetailsForms(m *meetingedit.Session) *DetailsForms {
	return &DetailsForms{forms: mf, meeting: m}
}

// openDiscardForm asks for a reason and deletes the draft. Common reasons are suggested.
func (d *DetailsForms) openDiscardForm() {
	f := form.New(d.forms.host, "discard", d.meeting.ID)
	reason := f.AddInput(i18n.T("discard.reason"), i18n.T("discard.reason_hint"), "", true, meeting.MaxReason)
	reason.ShowPresets(i18n.T("discard.twice"), i18n.T("discard.not_held"), i18n.T("discard.mistake"))

	f.Save = func() error {
		// Not queued while offline, because a colleague might edit the draft before the command arrives.
		d.forms.host.Send(session.Command(d.meeting.ID, meeting.Discard{Reason: reason.Value()}), f.BeginRequest(func() {
			d.meeting.RefusalCode = ""
		}))
		return nil
	}

	f.Open(i18n.T("discard.title"), i18n.T("discard.title"), widget.NewText(d.meeting.View.Title, widget.StyleHeading),
		widget.NewText(i18n.T("discard.help"), widget.StyleSecondary), reason.Object())
}

// Open opens the autosaving form with the meeting's details.
func (d *DetailsForms) Open() {
	x := newMeetingFields(d.forms, d.meeting.ID, d.meeting.View.Form)
	x.addOrganizerFields(d.forms.env.RoomAdmin.Org(), d.meeting.View.Form, false, d.meeting.View.IsUnitDraft)
	e := &meetingedit.FormEditTracker[desk.MeetingForm]{
		Session:   d.meeting,
		BaseValue: d.meeting.View.Form,
		Merge:     mergeMeeting,
		Equal:     sameMeeting,
		Current:   func() (desk.MeetingForm, bool) { return d.meeting.View.Form, d.meeting.View.Exists },
		Set: func(current, want desk.MeetingForm) error {
			return d.meeting.Submit(meeting.Describe{
				Description: want.Description(),
				WithoutBody: want.Body == "" && current.Body != "",
				Replaces:    meeting.DigestOfDescription(current.Description()),
			})
		},
		Describe: func() string { return i18n.T("desk.did_details") },
	}

	x.form.Autosave = func() error { return e.Save(x.readValidValues(e.BaseValue)) }
	x.formOfAddress.OnChange = x.form.ScheduleAutosave
	x.form.ValidateAcrossFields = func() bool {
		_, ok := x.readFormValues()
		return ok
	}
	updateConflicts := x.watchConflicts(d.forms, d.meeting.ID, d.meeting.ID)
	x.form.OnModelChange = func() {
		defer updateConflicts()
		x.applyRemoteChanges(e.BaseValue, d.meeting.View.Form)
		e.BaseValue = d.meeting.View.Form
	}

	objects := x.objects()
	if v := d.meeting.View; v.CanReschedule && !v.Form.Starts.IsZero() { // autosaving a half-typed date would outdate all replies
		objects = append(x.objectsWithoutSchedule(), widget.NewText(i18n.T("schedule.move_elsewhere"), widget.StyleSecondary))
	}

	x.form.Open(i18n.T("desk.details"), i18n.T("common.done"), objects...)
}
