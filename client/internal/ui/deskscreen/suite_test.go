package deskscreen

import (
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/deskscreen/documents"
	"phonghop/client/internal/ui/deskscreen/editor"
	"phonghop/client/internal/ui/deskscreen/invitations"
	"phonghop/client/internal/ui/deskscreen/meetingform"
	"phonghop/client/internal/ui/deskscreen/participants"
	"phonghop/client/internal/ui/deskscreen/roomadmin"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

type harness = desktest.Harness[*Screen]

var homeSuite, meetingSuite = newSuite(""), newSuite("m")

func newSuite(meetingID string) desktest.Suite[*Screen] {
	return func(f *desktest.Fake) (*Screen, *pane.Host) {
		s := New(pane.NewStack(widget.Column(0)), Services{Agenda: f, Device: f, Drafts: f, Rules: f, Units: f,
			MeetingForms: meetingform.Services{Device: f, MeetingAdmin: f, RoomAdmin: f},
			Room:         roomadmin.Services{Agenda: f, RoomAdmin: f},
			Editor: editor.Services{Agenda: f, Commands: f, MeetingAdmin: f, RoomAdmin: f,
				Documents:    documents.Services{MeetingAdmin: f, Reader: f, RoomAdmin: f, Library: &f.Library},
				Participants: participants.Services{Agenda: f, MeetingAdmin: f, RoomAdmin: f},
				Invitations:  invitations.Services{Agenda: f}}},
			meetingID, desktest.DialogWithTwoFiles, Callbacks{})
		return s, s.host
	}
}
