//go:build !no_desk

package app

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/controller"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/ui/admin/adminscreen"
	"phonghop/client/internal/ui/admin/roomadmin"
	"phonghop/client/internal/ui/desk/consultation"
	"phonghop/client/internal/ui/desk/deskscreen"
	"phonghop/client/internal/ui/desk/documents"
	"phonghop/client/internal/ui/desk/editor"
	"phonghop/client/internal/ui/desk/invitations"
	"phonghop/client/internal/ui/desk/meetingform"
	"phonghop/client/internal/ui/desk/participants"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/office/statsscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/shared/domain/roster"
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

	drops := &fileDrops{}
	return shell.ConsoleConstructors{
		Poll: func(id string, nav shell.NavigationCallbacks) shell.Console {
			screen := consultation.New(nav.Stack, consultation.Services{
				Commands: ctrl.Device,
				Desk:     consultations.Desk{Service: ctrl.Consultations},
				Device:   ctrl.Device,
				People:   ctrl.RoomAdmin,
				Uploads:  ctrl.MeetingAdmin,
				Drafts:   ctrl.Drafts,
			}, id, files, nav.Leave)

			screen.OpenDocument = nav.OpenDocument
			screen.OnSubmitted = nav.ShowPoll
			return screen
		},
		NewMeeting: func(host *pane.Host, isCopy bool, nav shell.NavigationCallbacks) {
			meetingform.New(host, deskServices(ctrl).MeetingForms, nav.OpenNewMeeting).OpenFromList(ctrl.Agenda.Meetings(), isCopy)
		},
		MeetingDesk: func(
			id string,
			on fyne.Window,
			nav shell.NavigationCallbacks,
			show func(pane.Tab),
			isOnTop func() bool,
		) shell.MeetingDesk {
			votes := newItemPanel(ctrl, voteview.NewChairPanel(ctrl.Votes, ctrl.Device, ctrl.Drafts, "", files.Save))
			return drops.add(on, isOnTop, deskscreen.New(deskServices(ctrl), id, deskscreen.Options{
				NavigationCallbacks: nav,
				ShowTab:             show,
				Files:               files,
				SaveFile:            files.Save,
				PrintFile:           printFile,
				Votes:               votes,
			}))
		},
		Statistics: func(nav shell.NavigationCallbacks) shell.Console {
			return statsscreen.New(nav.Stack, ctrl.Device, ctrl.RoomAdmin, statsscreen.Callbacks{
				Header:           nav.Header,
				IsCompact:        nav.IsCompact,
				CurrentUser:      func() roster.Person { return ctrl.Device.SessionView().Me },
				Save:             files.Save,
				OpenOfficeExport: nav.OpenOfficeExport,
			})
		},
		AdministrationSections: adminscreen.Sections,
		Administration: func(section string, on fyne.Window, nav shell.NavigationCallbacks) shell.Console {
			room := ctrl.RoomAdmin
			services := adminscreen.Services{
				Agenda:    ctrl.Agenda,
				Device:    ctrl.Device,
				Drafts:    ctrl.Drafts,
				Room:      room,
				Units:     room,
				Rules:     room,
				Emblem:    room,
				Server:    room,
				Security:  room,
				Templates: room,
			}

			return adminscreen.New(nav.Stack, services, adminscreen.Links{
				OpenMeeting:    nav.OpenMeeting,
				Save:           files.Save,
				Print:          printFile,
				PickWorkbook:   pickFiles(on, false, ".xlsx"),
				OpenRegister:   func() { nav.OpenPlace(shell.PlaceDocuments) },
				PickTemplate:   pickFiles(on, false, ".docx", ".doc"),
				PickEmblem:     pickFiles(on, false, admin.EmblemExtensions...),
				PickTrustFiles: pickFiles(on, true, admin.TrustFileExtensions...),
			}, section)
		},
	}
}

// deskServices gives each area of the secretary's screen the services that it uses.
func deskServices(c *controller.Controller) deskscreen.Services {
	agenda := c.Agenda
	meetings := c.MeetingAdmin
	room := c.RoomAdmin

	return deskscreen.Services{
		Device:       c.Device,
		Drafts:       c.Drafts,
		Rules:        room,
		Units:        room,
		MeetingForms: meetingform.Services{Device: c.Device, MeetingAdmin: meetings, RoomAdmin: room},
		Room:         roomadmin.Services{Agenda: agenda, RoomAdmin: room},
		Editor: editor.Services{
			Agenda:       agenda,
			Commands:     c.Device,
			MeetingAdmin: meetings,
			RoomAdmin:    room,
			Offers:       &consultation.Offers{Service: consultations.Desk{Service: c.Consultations}},
			Documents: documents.Services{
				MeetingAdmin: meetings,
				Reader:       c.Reader,
				RoomAdmin:    room,
				Library:      c.Library,
			},
			Participants: participants.Services{Agenda: agenda, MeetingAdmin: meetings, RoomAdmin: room},
			Invitations:  invitations.Services{Agenda: agenda, Official: c.Official},
		},
	}
}

// fileDrops passes the files that are dropped on the window to the open desk whose meeting is shown.
type fileDrops struct{ desks []*dropTarget }

type dropTarget struct {
	*deskscreen.Desk
	drops   *fileDrops
	isOnTop func() bool
}

func (f *fileDrops) add(window fyne.Window, isOnTop func() bool, desk *deskscreen.Desk) *dropTarget {
	window.SetOnDropped(func(_ fyne.Position, files []fyne.URI) {
		if n := len(f.desks); n > 0 && f.desks[n-1].isOnTop() {
			f.desks[n-1].DropFiles(files)
		}
	})
	f.desks = append(f.desks, &dropTarget{Desk: desk, drops: f, isOnTop: isOnTop})
	return f.desks[len(f.desks)-1]
}

// Close does not remove the window's drop handler, because the window may already be destroyed when the program exits.
func (t *dropTarget) Close() {
	t.drops.desks = slices.DeleteFunc(t.drops.desks, func(other *dropTarget) bool { return other == t })
	t.Desk.Close()
}

// pickFiles returns a function that lets the user choose one file or, if multiple is true, several files of the given types.
func pickFiles(on fyne.Window, multiple bool, extensions ...string) func(onChosen func([]desk.File)) {
	return func(onChosen func([]desk.File)) {
		filepicker.FileDialogs{Window: on, Extensions: extensions}.Pick(multiple, onChosen)
	}
}
