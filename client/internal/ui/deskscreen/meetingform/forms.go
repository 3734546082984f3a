// Package meetingform has the forms for a meeting's title, kind, place and time. Forms creates a meeting, empty or as a
// copy of an earlier one. Details edits an open meeting and discards a draft.
package meetingform

import (
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
)

// Services holds the feature services that the package uses.
type Services struct {
	Device       Device
	MeetingAdmin MeetingAdmin
	RoomAdmin    RoomAdmin
}

// Device is implemented by device.Device.
type Device interface {
	OpenMeeting(meeting string)
	LeaveMeeting(meeting string)
}

// MeetingAdmin is implemented by admin.MeetingAdminService.
type MeetingAdmin interface {
	MeetingEditor(meeting string) admin.EditorView
	PreviewCopy(meeting string) (n admin.CopySummary, ok bool)
	CopyMeeting(meeting string, f admin.MeetingForm, documents bool) (id, code string)
	CreateMeeting(admin.MeetingForm) (id, code string)
	SetMeeting(meeting string, f admin.MeetingForm) string
	DiscardMeeting(meeting, reason string, done func(code string))
	RestoreMeeting(meeting string) string
}

// RoomAdmin is implemented by admin.RoomAdminService.
type RoomAdmin interface{ People() admin.PeopleView }

// Forms opens the forms that create a meeting.
type Forms struct {
	host      *pane.Host
	services  Services
	onCreated func(id, refusalCode string)
}

// New creates the forms. onCreated is called with each new meeting; refusalCode is not "" if a copy is incomplete.
func New(host *pane.Host, services Services, onCreated func(id, refusalCode string)) *Forms {
	return &Forms{host: host, services: services, onCreated: onCreated}
}

// OpenNew opens the form for a new meeting.
func (mf *Forms) OpenNew() {
	x := newMeetingFields(mf, "new", admin.MeetingForm{})
	x.form.Save = func() string {
		m, ok := x.read()
		if !ok {
			return ""
		}
		id, code := mf.services.MeetingAdmin.CreateMeeting(m)
		if code == "" {
			x.form.Close()
			mf.onCreated(id, "")
		}
		return code
	}
	x.form.Open(i18n.T("desk.new_meeting"), i18n.T("desk.create"), x.objects()...)
}
