// Package deskscreen is the secretary's screen. Screen shows the list of meetings in preparation and navigates between
// the areas in the packages below this one:
//
//   - editor: one meeting's overview, agenda and publishing. Its parts are documents, participants and invitations,
//     which share a meetingedit.Session.
//   - meetingform: creating and copying a meeting, and editing its details.
//   - roomadmin, rules and signinlog: the room's roster and lists, its voting rules and days off, and its sign-in log.
//   - units: the units with their people and calendars, and the standing bodies.
//   - statsscreen: a separate screen with the statistics of meetings.
//   - serverstatus: a separate screen with the server's health and the room's devices.
//
// Each package declares the methods that it needs from the feature services. Their done callbacks are called later, on
// any goroutine. Requests without logic of their own are sent through the screen's pane.Host.
package deskscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/editor"
	"phonghop/client/internal/ui/deskscreen/meetingform"
	"phonghop/client/internal/ui/deskscreen/roomadmin"
	"phonghop/client/internal/ui/deskscreen/rules"
	"phonghop/client/internal/ui/deskscreen/units"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/domain/meeting"
)

// Services holds the feature services that the package uses.
type Services struct {
	Agenda AgendaService
	Device DeviceService
	Drafts pane.DraftStore

	Editor       editor.Services
	MeetingForms meetingform.Services
	Room         roomadmin.Services
	Rules        rules.Service
	Units        units.Service
}

// AgendaService is implemented by agenda.Service.
type AgendaService interface{ Meetings() agenda.MeetingsView }

// DeviceService is implemented by device.Device.
type DeviceService interface {
	pane.Sender
	OpenMeeting(meetingID string)
	LeaveMeeting(meetingID string)
}

// Callbacks connects the screen to the rest of the app. All fields may be nil.
type Callbacks struct {
	// OnLeave is called when the user leaves the screen.
	OnLeave func()
	// OnOpenDocument opens a document in the reader.
	OnOpenDocument func(meetingID string, item meeting.ItemID, doc meeting.DocumentID)
	// OnOpenFile opens a submission in the reader.
	OnOpenFile func(title string, file session.DocumentRef)
	// SaveFile saves a file on the device; see pane.Host.Save.
	SaveFile func(name string, data []byte, done func(error))
	// PrintFile prints a PDF; see pane.Host.Print.
	PrintFile func(name string, pdf []byte, done func(error))
	// Votes shows the votes of an item.
	Votes editor.VotesPanel
	// OpenEmblem opens the page for the office's emblem.
	OpenEmblem func(*pane.Host)
	// OpenErasures opens the page on which files are erased.
	OpenErasures func(*pane.Host)
}

// Screen is the secretary's screen. All methods must be called on the main goroutine.
type Screen struct {
	host           *pane.Host
	services       Services
	callbacks      Callbacks
	filePicker     *filepicker.Picker
	meetingForms   *meetingform.Forms
	roomAdminPages *roomadmin.Pages
	rulesPages     *rules.Pages
	unitPages      *units.Pages
	// The bottom page of the page stack is either the meeting list (home) or a meeting editor (rootEditor). Only one of
	// these two fields is set.
	home       *homePage
	rootEditor *editor.Editor
	// topEditor is the topmost editor, or nil.
	topEditor *editor.Editor
}

// New creates the screen for one meeting or, if meetingID is "", for the list of meetings that the user prepares. The
// caller must call Close.
func New(stack *pane.Stack, services Services, meetingID string, files filepicker.FileChooser, callbacks Callbacks) *Screen {
	s := &Screen{services: services, callbacks: callbacks}
	s.host = pane.NewHost(services.Device, services.Drafts, s.Refresh)
	s.host.Stack, s.host.Save, s.host.Print = stack, callbacks.SaveFile, callbacks.PrintFile
	s.filePicker, s.roomAdminPages, s.rulesPages = filepicker.New(s.host, files), roomadmin.New(s.host, services.Room), rules.New(s.host, services.Rules)
	s.meetingForms = meetingform.New(s.host, services.MeetingForms, func(id string, lastErr error) {
		s.openEditor(id)
		s.topEditor.Meeting.ShowCommandResult(lastErr)
	})
	s.unitPages = units.New(s.host, services.Units, units.Links{AddPeople: s.roomAdminPages.AddPeople, OpenEditor: s.openEditor,
		PickWorkbook: func(onChosen func([]admin.File)) { s.filePicker.PickFiles(false, onChosen) }})
	if meetingID == "" {
		s.home = newHomePage(s)
		stack.SetBase(s.home.object)
	} else {
		s.rootEditor = s.newEditor(meetingID, 0, s.leave)
		s.topEditor = s.rootEditor
		stack.SetBase(s.topEditor.Object)
	}
	if callbacks.Votes != nil {
		callbacks.Votes.Attach(s.host.Stack)
	}
	s.Refresh()
	if v := services.Agenda.Meetings(); meetingID == "" && v.AdministersUnit && (!v.CanCreate && !v.CanAdminister || v.UnitInvitations > 0) {
		s.unitPages.Open(map[bool]func(){true: s.host.Back, false: s.leave}[v.CanCreate || v.CanAdminister])
	}
	return s
}

// OpenUnitInvitation lets the administrator of an invited unit name who attends.
func (s *Screen) OpenUnitInvitation() { s.unitPages.OpenInvitation() }

// Close saves the valid input of any open autosaving form. Server responses that arrive after Close are ignored. File
// uploads continue in the background.
func (s *Screen) Close() {
	s.host.Close()
	if s.callbacks.Votes != nil {
		s.callbacks.Votes.Close()
	}
}

// Refresh shows the current state of the services. Call it after every change of models, language or theme. It
// rebuilds only what changed, and never a form that is being filled in.
func (s *Screen) Refresh() {
	if s.home != nil {
		s.home.refresh()
	} else {
		s.rootEditor.Refresh()
	}
	s.host.Stack.Refresh()
}

// DropFiles handles files dropped on the window. A single file becomes a document of the visible item; several files
// open the page that assigns them to items.
func (s *Screen) DropFiles(uris []fyne.URI) {
	if s.topEditor != nil {
		s.topEditor.DropFiles(uris)
	}
}

// Undo handles the keyboard shortcut for undo. On a room administration page, it reverts the last change to the room.
// Otherwise it reverts the last change to the meeting.
func (s *Screen) Undo() {
	if undo := s.host.Stack.Top().Undo; undo != nil {
		undo()
	} else if s.topEditor != nil {
		s.topEditor.Undo()
	}
}

// Redo repeats the change that Undo reverted.
func (s *Screen) Redo() {
	if redo := s.host.Stack.Top().Redo; redo != nil {
		redo()
	} else if s.topEditor != nil {
		s.topEditor.Redo()
	}
}

func (s *Screen) leave() {
	if s.callbacks.OnLeave != nil {
		s.callbacks.OnLeave()
	}
}

func (s *Screen) newEditor(id string, depth int, onLeave func()) *editor.Editor {
	return editor.New(s.host, id, s.services.Editor, editor.Options{MeetingForms: s.meetingForms, FilePicker: s.filePicker, Votes: s.callbacks.Votes, PageStackDepth: depth,
		OnLeave: onLeave, OnOpenRules: s.rulesPages.Open, OnOpenIssuing: s.unitPages.OpenIssuing,
		OnImportPeople: s.roomAdminPages.OpenPeopleImportPage, OnOpenDocument: s.callbacks.OnOpenDocument, OnOpenFile: s.callbacks.OnOpenFile})
}

// openEditor opens the editor of a meeting on top of the current page.
func (s *Screen) openEditor(id string) {
	s.services.Device.OpenMeeting(id)
	below := s.topEditor
	leave := func() {
		s.setActiveEditor(below)
		s.host.Back()
		s.services.Device.LeaveMeeting(id)
	}
	ed := s.newEditor(id, s.host.Stack.Depth()+1, leave)
	s.setActiveEditor(ed)
	ed.Refresh()
	s.host.Stack.Push(pane.Page{Object: ed.Object(), OnBack: leave, Refresh: func() bool { ed.Refresh(); return true }})
}

// setActiveEditor makes ed, which may be nil, the only active editor.
func (s *Screen) setActiveEditor(ed *editor.Editor) {
	if s.topEditor != nil {
		s.topEditor.Meeting.IsEditorClosedOrCovered = true
	}
	if s.topEditor = ed; ed != nil {
		ed.Meeting.IsEditorClosedOrCovered = false
	}
}
