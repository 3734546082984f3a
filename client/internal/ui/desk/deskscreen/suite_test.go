package deskscreen

import (
	"strings"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/admin/roomadmin"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/desk/documents"
	"phonghop/client/internal/ui/desk/editor"
	"phonghop/client/internal/ui/desk/invitations"
	"phonghop/client/internal/ui/desk/meetingform"
	"phonghop/client/internal/ui/desk/participants"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
)

type harness = desktest.Harness[*Desk]

const pageMenu = "common.more_actions"

func openNewMeeting(f *desktest.Fake) func(string, error) {
	return func(id string, err error) {
		f.RecordedCalls = append(f.RecordedCalls, strings.TrimSpace("show "+id+" "+device.ErrorCode(err)))
	}
}

var suite = desktest.Suite[*Desk](func(f *desktest.Fake) (*Desk, *pane.Host) {
	page := desktest.NewMeetingPage()
	desk := New(Services{
		Device:       f,
		Drafts:       f,
		Rules:        f,
		Units:        f,
		MeetingForms: meetingform.Services{Device: f, MeetingAdmin: f, RoomAdmin: f},
		Room:         roomadmin.Services{Agenda: f, RoomAdmin: f},
		Editor: editor.Services{
			Agenda:       f,
			Commands:     f,
			MeetingAdmin: f,
			RoomAdmin:    f,
			Documents:    documents.Services{MeetingAdmin: f, Reader: f, RoomAdmin: f, Library: &f.Library},
			Participants: participants.Services{Agenda: f, MeetingAdmin: f, RoomAdmin: f},
			Invitations:  invitations.Services{Agenda: f, Official: f},
		},
	},
		"m", Options{
			Files:               desktest.DialogWithTwoFiles,
			ShowTab:             page.Show,
			NavigationCallbacks: shell.NavigationCallbacks{Stack: page.Stack, Update: page.Refresh, OpenNewMeeting: openNewMeeting(f)},
		})

	page.Desk = desk
	page.Refresh()
	return desk, desk.host
})

// startNewMeeting does what the buttons of the list of meetings do.
func startNewMeeting(b harness, isCopy bool) {
	f := b.Fake
	meetingform.New(b.Host, meetingform.Services{Device: f, MeetingAdmin: f, RoomAdmin: f}, openNewMeeting(f)).
		OpenFromList(f.MeetingList, isCopy)
}
