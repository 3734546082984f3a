package editor

import (
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/deskscreen/documents"
	"phonghop/client/internal/ui/deskscreen/invitations"
	"phonghop/client/internal/ui/deskscreen/meetingform"
	"phonghop/client/internal/ui/deskscreen/participants"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/domain/meeting"
)

type harness = desktest.Harness[*Editor]

var suite = desktest.Suite[*Editor](func(f *desktest.Fake) (*Editor, *pane.Host) {
	var ed *Editor
	host := pane.NewHost(f, f, nil)
	host.Refresh = func() { ed.Refresh(); host.Stack.Refresh() }
	services := Services{Agenda: f, Commands: f, MeetingAdmin: f, RoomAdmin: f,
		Documents:    documents.Services{MeetingAdmin: f, Reader: f, RoomAdmin: f, Library: &f.Library},
		Participants: participants.Services{Agenda: f, MeetingAdmin: f, RoomAdmin: f},
		Invitations:  invitations.Services{Agenda: f}}
	forms := meetingform.New(host, meetingform.Services{Device: f, MeetingAdmin: f, RoomAdmin: f}, nil)
	ed = New(host, "m", services, Options{MeetingForms: forms, FilePicker: filepicker.New(host, desktest.DialogWithTwoFiles), OnLeave: func() {}})
	host.Stack = pane.NewStack(ed.Object())
	host.Refresh()
	return ed, host
})

// itemChange returns the command that edits an item for discussion that has no reporter.
func itemChange(id meeting.ItemID, title, unit string, minutes int) meeting.ChangeItem {
	return meeting.ChangeItem{ID: id, Type: meeting.ItemDiscuss, Minutes: minutes, Details: meeting.ItemDetails{Title: title, Unit: unit}}
}

// description returns the command that changes the title and place of the sample meeting.
func description(title, place string) meeting.Describe {
	d := desktest.DraftMeetingView().Form.Description()
	d.Title, d.Place = title, place
	return meeting.Describe{Description: d}
}
