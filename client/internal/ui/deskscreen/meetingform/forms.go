// Package meetingform has the forms for a meeting's title, kind, place and time. Forms creates a meeting, empty or as a
// copy of an earlier one. DetailsForms edits an open meeting, discards a draft, and reschedules or cancels a published
// meeting. All of them warn if the venue or a chair is booked twice.
package meetingform

import (
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
)

// Services holds the feature services that the package uses.
type Services struct {
	Device       DeviceService
	MeetingAdmin MeetingAdmin
	RoomAdmin    RoomAdmin
}

// DeviceService is implemented by device.Device.
type DeviceService interface {
	OpenMeeting(meetingID string)
	LeaveMeeting(meetingID string)
}

// MeetingAdmin is implemented by admin.MeetingService.
type MeetingAdmin interface {
	MeetingEditorView(meetingID string) admin.MeetingEditorView
	PreviewCopy(meetingID string) (summary admin.CopySummary, ok bool)
	CopyMeeting(meetingID string, f admin.MeetingForm, options admin.CopyOptions) (id string, err error)
	CreateMeeting(admin.MeetingForm) (id string, err error)
	ScheduleConflicts(meetingID, chairsFromID string, f admin.MeetingForm) []admin.ScheduleConflict
}

// RoomAdmin is implemented by admin.RoomService.
type RoomAdmin interface {
	People() admin.PeopleView
	Org() admin.OrgView
}

// Forms opens the forms that create a meeting.
type Forms struct {
	host      *pane.Host
	services  Services
	onCreated func(id string, lastErr error)
}

// New creates the forms. They call onCreated with the ID of each new meeting. If a meeting was copied only in part,
// onCreated also receives the error in lastErr.
func New(host *pane.Host, services Services, onCreated func(id string, lastErr error)) *Forms {
	return &Forms{host: host, services: services, onCreated: onCreated}
}

// OpenNewMeetingForm opens the form for a new meeting. earlier lists the user's past meetings, latest first; the form
// offers the unfinished items of one of them.
func (mf *Forms) OpenNewMeetingForm(earlier []agenda.MeetingRow) {
	x := newMeetingFields(mf, "new", admin.MeetingForm{})
	unfinished, updateConflicts := newUnfinishedItemsPanel(mf, x, earlier), x.watchConflicts(mf, "", "")
	x.form.OnModelChange = func() {
		updateConflicts()
		unfinished.refresh()
	}
	x.form.OnClosed = unfinished.close
	x.form.Save = func() error {
		m, ok := x.readFormValues()
		if !ok {
			return nil
		}
		id, err := unfinished.createMeeting(m)
		if id == "" {
			return err
		}
		x.form.Close()
		mf.onCreated(id, err)
		return nil
	}
	x.form.Open(i18n.T("desk.new_meeting"), i18n.T("desk.create"), x.objects(unfinished.component.Object())...)
	unfinished.refresh()
}
