//go:build !no_desk

package main

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/controller"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/consultations"
	"phonghop/client/internal/ui/deskscreen"
	"phonghop/client/internal/ui/deskscreen/auditscreen"
	"phonghop/client/internal/ui/deskscreen/consultation"
	"phonghop/client/internal/ui/deskscreen/documents"
	"phonghop/client/internal/ui/deskscreen/editor"
	"phonghop/client/internal/ui/deskscreen/erasefiles"
	"phonghop/client/internal/ui/deskscreen/invitations"
	"phonghop/client/internal/ui/deskscreen/meetingform"
	"phonghop/client/internal/ui/deskscreen/participants"
	"phonghop/client/internal/ui/deskscreen/roomadmin"
	"phonghop/client/internal/ui/deskscreen/serverstatus"
	"phonghop/client/internal/ui/deskscreen/statsscreen"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/votescreen"
)

// deskConsoles returns the factories for the secretary's and administrator's screens.
func deskConsoles(ctrl *controller.Controller, files filepicker.FileDialogs) shell.ConsoleConstructors {
	printFile := func(name string, pdf []byte, done func(error)) {
		ctrl.RoomAdmin.ReportPrinted(name, pdf)
		files.Print(name, pdf, done)
	}
	if render.IsMobileDriver() { // the mobile apps cannot print
		printFile = nil
	}
	return shell.ConsoleConstructors{
		Secretary: func(id string, on fyne.Window, nav shell.NavigationCallbacks) shell.Console {
			if id, ok := strings.CutPrefix(id, consultations.ConsolePrefix); ok {
				screen := consultation.New(nav.Stack, consultation.Services{Commands: ctrl.Device, Desk: consultations.Desk{Service: ctrl.Consultations}, Device: ctrl.Device,
					People: ctrl.RoomAdmin, Uploads: ctrl.MeetingAdmin, Drafts: ctrl.Drafts}, id, files, nav.Leave)
				screen.OpenDocument = nav.OpenDocument
				return screen
			}
			desk := deskscreen.New(nav.Stack, deskServices(ctrl), id, files, deskscreen.Callbacks{OnLeave: nav.Leave,
				OnOpenDocument: nav.OpenDocument, OnOpenFile: nav.OpenFile,
				Votes: newItemPanel(ctrl, votescreen.NewChairPanel(ctrl.Votes, ctrl.Device, ctrl.Drafts, "", files.Save)), OpenEmblem: emblemPageOpener(ctrl, on), SaveFile: files.Save, PrintFile: printFile,
				OpenErasures: erasefiles.Opener(ctrl.RoomAdmin)})
			target := &fileDropTarget{Screen: desk}
			on.SetOnDropped(func(_ fyne.Position, files []fyne.URI) { target.drop(files) })
			return target
		},
		AuditLog: func(nav shell.NavigationCallbacks) shell.Console {
			return auditscreen.New(nav.Stack, ctrl.Device, ctrl.RoomAdmin, nav.Leave, files.Save)
		},
		Statistics: func(nav shell.NavigationCallbacks) shell.Console {
			return statsscreen.New(nav.Stack, ctrl.Device, ctrl.RoomAdmin, nav.Leave, files.Save)
		},
		ServerStatus: func(on fyne.Window, nav shell.NavigationCallbacks) shell.Console {
			screen := serverstatus.New(nav.Stack, ctrl.Device, ctrl.RoomAdmin, nav.Leave, files.Save)
			screen.PickTrustFiles = filepicker.FileDialogs{Window: on, Extensions: admin.TrustFileExtensions}.Pick
			return screen
		},
	}
}

// deskServices gives each area of the secretary's screen the services that it uses.
func deskServices(c *controller.Controller) deskscreen.Services {
	agenda, meetings, room := c.Agenda, c.MeetingAdmin, c.RoomAdmin
	return deskscreen.Services{Agenda: agenda, Device: c.Device, Drafts: c.Drafts, Rules: room, Units: room,
		MeetingForms: meetingform.Services{Device: c.Device, MeetingAdmin: meetings, RoomAdmin: room},
		Room:         roomadmin.Services{Agenda: agenda, RoomAdmin: room},
		Editor: editor.Services{Agenda: agenda, Commands: c.Device, MeetingAdmin: meetings, RoomAdmin: room,
			Offers:       &consultation.Offers{Service: consultations.Desk{Service: c.Consultations}},
			Documents:    documents.Services{MeetingAdmin: meetings, Reader: c.Reader, RoomAdmin: room, Library: c.Library},
			Participants: participants.Services{Agenda: agenda, MeetingAdmin: meetings, RoomAdmin: room},
			Invitations:  invitations.Services{Agenda: agenda}}}
}

// fileDropTarget is a meeting editor that accepts files dropped on the window until the editor is closed. Close does
// not remove the window's drop handler, because the window may already be destroyed when the program exits.
type fileDropTarget struct {
	*deskscreen.Screen
	closed bool
}

func (d *fileDropTarget) drop(files []fyne.URI) {
	if !d.closed {
		d.DropFiles(files)
	}
}

// Close closes the editor.
func (d *fileDropTarget) Close() {
	d.closed = true
	d.Screen.Close()
}
