// Package deskscreen connects the tabs of the secretary's desk (package editor) and the forms for a meeting's details
// (package meetingform) to the shell. The parts of the editor share a meetingedit.Session.
//
// Each package of the desk declares the methods that it needs from the feature services. Their done callbacks are called
// later, on any goroutine. Requests without logic of their own are sent through a pane.Host.
package deskscreen

import (
	"phonghop/client/internal/ui/admin/auditlog"
	"phonghop/client/internal/ui/admin/roomadmin"
	"phonghop/client/internal/ui/admin/rules"
	"phonghop/client/internal/ui/admin/units"
	"phonghop/client/internal/ui/desk/editor"
	"phonghop/client/internal/ui/desk/meetingform"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
)

// Services holds the feature services that the package uses.
type Services struct {
	Device       pane.Sender
	Drafts       pane.DraftStore
	Editor       editor.Services
	MeetingForms meetingform.Services
	Room         roomadmin.Services
	Rules        rules.Service
	Units        units.Service
}

// Options connects a Desk to the window.
type Options struct {
	shell.NavigationCallbacks
	// ShowTab brings one of the desk's tabs to the front.
	ShowTab func(pane.Tab)
	Files   filepicker.FileChooser
	// SaveFile and PrintFile are those of pane.Host.
	SaveFile, PrintFile func(name string, data []byte, done func(error))
	// Votes shows the votes of an item. It may be nil.
	Votes editor.VotesPanel
}

// Desk implements shell.MeetingDesk. Use it only on the main goroutine.
type Desk struct {
	*editor.Editor
	host  *pane.Host
	votes editor.VotesPanel
}

// New creates the desk of a meeting. The caller must call Close.
func New(services Services, meetingID string, o Options) *Desk {
	host := pane.NewHost(services.Device, services.Drafts, o.Update)
	host.Stack = o.Stack
	host.Save = o.SaveFile
	host.Print = o.PrintFile

	if o.Votes != nil {
		o.Votes.Attach(o.Stack)
	}

	openLog := func(title, hash string) {
		auditlog.New(host, services.Editor.RoomAdmin, true, auditlog.Filter{File: hash}).
			Push(host, i18n.Join(": ", i18n.T("audit.who_opened"), title))
	}
	bodies := units.New(host, services.Units, units.Links{})
	people := roomadmin.New(host, services.Room)

	return &Desk{host: host, votes: o.Votes, Editor: editor.New(host, meetingID, services.Editor, editor.Options{
		MeetingForms:   meetingform.New(host, services.MeetingForms, o.OpenNewMeeting),
		FilePicker:     filepicker.New(host, o.Files),
		OnOpenLog:      openLog,
		Votes:          o.Votes,
		ShowTab:        o.ShowTab,
		OnOpenDocument: o.OpenDocument,
		OnOpenFile:     o.OpenFile,
		OnOpenOfficial: o.OpenOfficial,
		OnOpenRules:    rules.New(host, services.Rules).Open,
		OnOpenBody:     bodies.OpenBody,
		OnOpenIssuing:  bodies.OpenIssuing,
		OnImportPeople: people.OpenPeopleImportPage,
		OnOpenPerson:   people.OpenPersonForm,
	})}
}

// Close saves the valid input of an open autosaving form. Later responses are ignored, and uploads continue.
func (d *Desk) Close() {
	d.host.Close()
	if d.votes != nil {
		d.votes.Close()
	}
}
