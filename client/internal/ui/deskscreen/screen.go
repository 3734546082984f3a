package deskscreen

import (
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	desks "phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// Actions is the part of the controller that the screen uses. A sole or last string result is a refusal code, "" if
// the command was accepted. The done callbacks receive the code later, on any goroutine.
type Actions interface {
	pane.DraftStore
	StatusActions
	Meetings() agenda.MeetingsView
	MeetingEditor(meeting string) admin.EditorView
	OpenMeeting(meeting string)
	LeaveMeeting(meeting string)

	PreviewCopy(meeting string) (n admin.CopySummary, ok bool)
	CopyMeeting(meeting string, f admin.MeetingForm, documents bool) (id, code string)
	CreateMeeting(admin.MeetingForm) (id, code string)
	SetMeeting(meeting string, f admin.MeetingForm) string
	Publish(meeting string) string
	DiscardMeeting(meeting, reason string, done func(code string))
	RestoreMeeting(meeting string) string
	AddItem(meeting string, f admin.ItemForm, before meeting.ItemID) (meeting.ItemID, string)
	SetItem(meeting string, item meeting.ItemID, f admin.ItemForm) string
	MoveItem(meeting string, item, parent, before meeting.ItemID) string
	RestoreItem(meeting string, item, parent, before meeting.ItemID) string
	RemoveItem(meeting string, item meeting.ItemID) string
	SetAudience(meeting string, item meeting.ItemID, restricted bool, audience []meeting.PersonID, wider bool) string
	SetParticipant(meeting string, p meeting.Participant) string
	RemoveParticipant(meeting string, who meeting.PersonID) string
	AnswerInvitation(meeting string, a meeting.GiveRSVP) string
	RemindInvited(meeting string) string
	AddStandIn(meeting string, of meeting.PersonID, account roster.Person) string
	Invitations(meeting string, done func(found protocol.Invitations, code string))
	SendInvitations(meeting string, which protocol.SendInvitations, done func(found protocol.Invitations, code string))
	PhoneList(meeting string, done func(data []byte, code string))
	CalendarEntry(meeting string, done func(data []byte, code string))
	// TaskStatistics returns task statistics. The next method puts the open tasks on the agenda, or updates their list
	// if it is already there.
	TaskStatistics(look session.TaskFilter, done func(all []task.Stats, code string))
	AddTaskReviewItem(meeting string, done func(item meeting.ItemID, code string))
	Contacts(done func(found map[meeting.PersonID]roster.Contact, code string))
	SetContact(person meeting.PersonID, to roster.Contact, done func(code string))

	AttachFile(meeting string, item meeting.ItemID, f admin.File) (upload string)
	ReplaceFile(meeting string, item meeting.ItemID, doc meeting.DocumentID, f admin.File) (upload string)
	CancelUpload(upload string)
	RetryUpload(upload string)
	RequestSubmission(meeting string, item meeting.ItemID, from meeting.PersonID, due string) string
	RemindSubmitter(meeting string, item meeting.ItemID) string
	AcceptSubmission(meeting string, item meeting.ItemID, paper desks.SubmissionID, title, kind string) string
	ReturnSubmission(meeting string, item meeting.ItemID, paper desks.SubmissionID, word string) string
	SubmissionPageImage(meeting string, item meeting.ItemID, hash string, page int, done func(picture []byte, code string))
	RemoveDocument(meeting string, item meeting.ItemID, doc meeting.DocumentID) string
	DocumentOf(meeting string, item meeting.ItemID, doc meeting.DocumentID) (meeting.Document, bool)
	RestoreDocument(meeting string, item meeting.ItemID, doc meeting.Document, before meeting.DocumentID) string
	GeneratedDocument(meeting, paper, form string, item meeting.ItemID, done func(data []byte, code string))
	Signatures(meeting string, item meeting.ItemID, hash string) (all []protocol.Signature, code string)
	OriginalFile(meeting string, item meeting.ItemID, doc meeting.DocumentID, done func(data []byte, code string))
	RotatePages(meeting string, item meeting.ItemID, doc meeting.DocumentID, pages []int, degrees int, done func(code string))
	UseVersion(meeting string, item meeting.ItemID, doc meeting.DocumentID, v meeting.Version) string
	RenameDocument(meeting string, item meeting.ItemID, doc meeting.DocumentID, title, kind string) string
	MoveDocument(meeting string, item meeting.ItemID, doc, before meeting.DocumentID) string

	People() admin.PeopleView
	AddPerson(p roster.Person, pin string, to roster.Contact, done func(code string)) meeting.PersonID
	// FindPeople searches the people of all rooms. The code protocol.CodeNotFound means that there are no other rooms.
	FindPeople(typedText string, done func(found []protocol.DirectoryPerson, code string))
	SetPerson(p roster.Person, done func(code string))
	RemovePerson(id meeting.PersonID, done func(code string))
	SetPIN(id meeting.PersonID, old, pin string, done func(code string))
	SetRoomName(name string, done func(code string))
	SetPINs(people []meeting.PersonID, newPIN func() string, told func(admin.PINBatch))
	PrintPINs(p admin.PINBatch, told func(admin.PINBatch))
	SetList(list roster.ListName, entries []string, done func(code string))
	ResetList(list roster.ListName, done func(code string))
	Rules() admin.RulesView
	SetRule(r roster.Rule, done func(code string))
	RemoveRule(id roster.RuleID, done func(code string))
	SignIns(q admin.SignInQuery, done func(found protocol.SignInLog, code string))
	SignInsCSV(q admin.SignInQuery, done func(data []byte, code string))
	Devices(person meeting.PersonID, done func(found []protocol.SignedInDevice, code string))
	Admit(person meeting.PersonID, done func(admission protocol.Admission, code string))
	ReportDeviceLost(person meeting.PersonID, device string, done func(code string))
	SetDaysOff(year int, n workday.Schedule, done func(code string))
	RemoveDaysOff(year int, done func(code string))
}

// Files lets the user choose files on the device. chosen is called on the main goroutine, with no files if the user
// cancels.
type Files interface {
	// Pick selects one file, or several if the device's dialog supports that.
	Pick(chosen func([]admin.File))
	// PickFolder selects all supported files of a folder.
	PickFolder(chosen func([]admin.File))
	// CanPickFolder reports whether PickFolder is available.
	CanPickFolder() bool
	// Browser returns the source for the built-in file chooser, or nil if Pick should be used instead.
	Browser() FileBrowser
}

// Callbacks connects the screen to the rest of the app. OnLeave is called when the user leaves, and OnRead to open a
// document in the reader.
type Callbacks struct {
	OnLeave func()
	OnRead  func(meeting string, item meeting.ItemID, doc meeting.DocumentID)
	// Save lets the user save a file on the device. done receives the refusal code on any goroutine, unless the user
	// cancels. It is nil if saving is not supported.
	Save func(name string, data []byte, done func(code string))
	// Votes shows the votes of an item. It may be nil.
	Votes VotesPanel
}

// VotesPanel is the component of the desk that shows the votes of one item.
type VotesPanel interface {
	// Attach sets the stack on which the panel opens its pages.
	Attach(stack *pane.Stack)
	Object() fyne.CanvasObject
	// Refresh shows the votes of an item and reports whether anything was rebuilt.
	Refresh(meeting string, item agenda.ItemRow) bool
	Close()
}

// Screen is the secretary's screen. All methods must be called on the main goroutine.
type Screen struct {
	actions   Actions
	files     Files
	callbacks Callbacks
	lifecycle *pane.Lifecycle
	stack     *pane.Stack
	home      *homePage
	status    *statusPage
	// desk is the open meeting. It is either rootDesk, the meeting passed to New, or a meeting opened on top of
	// rootDesk or the list.
	desk, rootDesk *desk
	// autosaveForm is the open autosaving form, or nil.
	autosaveForm *form
	// roomHistory is the undo history of changes to the room.
	roomHistory roomHistory
	// contacts holds the contact details of the roster. It is nil until they are loaded.
	contacts map[meeting.PersonID]roster.Contact
	// singleRoom is set if there are no other rooms from which to suggest people.
	singleRoom bool
	// lastFolder is the folder last opened in the file chooser.
	lastFolder string
	// canDrop is set if files can be dropped on the window.
	canDrop bool
	// now returns the device's current time.
	now func() time.Time
}

// New creates the screen for one meeting or, if meeting is "", for the list of meetings that the user prepares. The
// caller must call Close.
func New(actions Actions, meeting string, files Files, callbacks Callbacks) *Screen {
	s := newScreen(actions, files, callbacks)
	if meeting == "" {
		s.home = newHomePage(s)
		s.stack = pane.NewStack(s.home.object())
	} else {
		s.rootDesk = newDesk(s, meeting, s.leave)
		s.desk = s.rootDesk
		s.stack = pane.NewStack(s.desk.object())
	}
	if callbacks.Votes != nil {
		callbacks.Votes.Attach(s.stack)
	}
	s.Refresh()
	return s
}

func newScreen(actions Actions, files Files, callbacks Callbacks) *Screen {
	s := &Screen{actions: actions, files: files, callbacks: callbacks, lifecycle: pane.NewLifecycle(), now: time.Now}
	s.roomHistory.screen = s
	d := fyne.CurrentDevice()
	s.canDrop = !d.IsMobile() && !d.IsBrowser()
	return s
}

// Object returns the root object to put in the window.
func (s *Screen) Object() fyne.CanvasObject { return s.stack.Object() }

// Close saves the valid input of an open autosaving form and discards later responses. Uploads continue.
func (s *Screen) Close() {
	if s.autosaveForm != nil {
		s.autosaveForm.flush()
	}
	s.lifecycle.End()
	if s.callbacks.Votes != nil {
		s.callbacks.Votes.Close()
	}
}

// Back closes the top page and reports whether there was one. It handles the Escape key and the device's back button.
// A form with unsaved input asks first.
func (s *Screen) Back() bool { return s.stack.Escape() }

// Refresh shows the controller's current state. Call it after every change of models, language or theme. It rebuilds
// only what changed, and never a form that is being filled in.
func (s *Screen) Refresh() {
	if s.home != nil {
		s.home.refresh()
	}
	if s.rootDesk != nil {
		s.rootDesk.refresh()
	}
	if s.status != nil {
		s.status.refresh()
	}
	s.stack.Refresh()
}

// DropFiles handles files dropped on the window. A single file becomes a document of the visible item; several files
// open the page that assigns them to items.
func (s *Screen) DropFiles(uris []fyne.URI) {
	if s.desk != nil {
		s.desk.handleDrop(uris)
	}
}

// Undo reverts the last change to the meeting or, on a room page, to the room. It is meant for the keyboard shortcut.
func (s *Screen) Undo() {
	if undo := s.stack.Top().Undo; undo != nil {
		undo()
		return
	}
	if s.desk != nil && s.stack.Depth() <= s.deskDepth() {
		s.desk.undoLast()
	}
}

// Redo repeats the change that Undo reverted.
func (s *Screen) Redo() {
	if redo := s.stack.Top().Redo; redo != nil {
		redo()
		return
	}
	if s.desk != nil && s.stack.Depth() <= s.deskDepth() {
		s.desk.redoLast()
	}
}

// deskDepth returns the stack depth up to which the pages belong to the desk: one page if the desk was opened on top
// of another view, and one for the item on a narrow screen.
func (s *Screen) deskDepth() int {
	n := 0
	if s.desk != s.rootDesk {
		n++
	}
	if !s.desk.isWide() {
		n++
	}
	return n
}

func (s *Screen) leave() {
	if s.callbacks.OnLeave != nil {
		s.callbacks.OnLeave()
	}
}

func (s *Screen) back() { s.stack.Back() }

// openDesk opens the desk of a meeting on top of the current page.
func (s *Screen) openDesk(id string) {
	s.actions.OpenMeeting(id)
	before := s.desk
	leave := func() {
		s.desk = before
		s.back()
		s.actions.LeaveMeeting(id)
	}
	d := newDesk(s, id, leave)
	s.desk = d
	d.refresh()
	s.stack.Push(pane.Page{Object: d.object(), OnBack: leave, Refresh: func() bool { d.refresh(); return true }})
}

// confirm shows a confirmation dialog and calls yes if the user agrees.
func (s *Screen) confirm(q widget.Confirmation, yes func()) {
	if c := pane.Canvas(s.stack.Object()); c != nil {
		widget.NewConfirmDialog(q, yes).ShowOn(c)
	}
}

// push opens a page; see pane.Stack.PushModel.
func (s *Screen) push(model func() (any, bool), build func() fyne.CanvasObject) {
	s.stack.PushModel(model, build)
}
