// Package officialscreen implements the screens of official documents, such as the minutes: the secretary's tab with the
// editor, the page on which others read, approve and sign, and the register of numbers.
package officialscreen

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services

	// These callbacks lead to the screens of other packages. Package app sets them.
	OpenConclusion func(meetingID string, item meeting.ItemID)
	OpenReader     func(display.ReaderOptions)
	EmbedReader    func(display.ReaderOptions) display.Reader
	AddToLibrary   func(t officialdocs.Target)
	// UnsavedConclusions returns the items whose conclusion was typed on this device and not saved.
	UnsavedConclusions func(meetingID string) []agenda.ItemRow
	// HasOutdatedTasks reports whether an item's conclusion has changed since a task was copied from it.
	HasOutdatedTasks func(meetingID string, item meeting.ItemID) bool
	// LacksTasks reports whether the tasks in an item's conclusion still have to be assigned.
	LacksTasks func(meetingID string, item meeting.ItemID) bool
	// OpenTab shows the tab for documents of a meeting's page. HasTab reports whether that is the user's result of NewTab.
	OpenTab      func(meetingID string)
	HasTab       func(meetingID string) bool
	PreparesPoll func(id string) bool // whether the user is a secretary of that poll
	// LoadDesk restarts at a meeting's documents in the program that has the secretary's forms. It is nil in that program.
	LoadDesk func(meetingID string)
	// OpenSignDialog signs a file in a role with a key on this device. It is nil if the device cannot sign. The
	// document's screen updates itself when the signature is recorded. onPaper is nil if signing on paper is not an option.
	OpenSignDialog func(t officialdocs.Target, role official.SignerRole, title string, onPaper func())

	// requested is the document that a tab selects as soon as it lists it. A zero ref stands for the most urgent one.
	requested  documentKey
	autosavers map[documentKey]*autosaver
	// afterFunc replaces the autosavers' timer in tests. It returns a function that cancels the call.
	afterFunc func(delay time.Duration, f func()) (cancel func())
}

// Open shows the documents of a meeting.
func (a *Area) Open(meetingID string) { a.openInTab(documentKey{meetingID: meetingID}) }

func (a *Area) openInTab(key documentKey) {
	a.requested = key
	a.OpenTab(key.meetingID)
}

// OpenOfficial shows an official document with the user's next step: in the tab of a secretary, or else on its own page. A
// positive page, as of a search hit, always shows the PDF at that page. The caller keeps the meeting subscribed.
func (a *Area) OpenOfficial(meetingID string, ref meeting.OfficialRef, page int) {
	a.openDocument(documentKey{meetingID, ref}, page, false)
}

// OpenFromList is like OpenOfficial for a screen outside the meeting. It keeps the meeting subscribed while the document is
// open, unless the user takes no part in it (isExternal).
func (a *Area) OpenFromList(meetingID string, ref meeting.OfficialRef, page int, isExternal bool) {
	a.openDocument(documentKey{meetingID, ref}, page, !isExternal)
}

func (a *Area) openDocument(key documentKey, page int, subscribes bool) {
	if page == 0 && a.HasTab(key.meetingID) {
		a.openInTab(key)
		return
	}

	if subscribes {
		a.Device.OpenMeeting(key.meetingID)
	}

	if page == 0 && a.LoadDesk == nil && a.Shell.ShowsTables() && a.PreparesPoll(key.meetingID) {
		a.openEditor(key, subscribes)
		return
	}

	v := &officialPage{hasSubscribed: subscribes}
	v.document = a.newDocument(key, func() bool { return a.Shell.TopView() == shell.View(v) })
	v.firstPage = page
	v.onRemoved = a.Shell.Pop
	a.Shell.Push(v)
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Commands    device.Submitter
	Device      DeviceService
	Agenda      AgendaService
	Official    OfficialService
	Corrections CorrectionService
}

// DeviceService is the part of device.Device that this package uses.
type DeviceService interface {
	OpenMeeting(id string)
	LeaveMeeting(id string)
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meetings() agenda.MeetingsView
	Meeting(meetingID string) agenda.MeetingView
}

// OfficialService is the part of officialdocs.Service that this package uses.
type OfficialService interface {
	Issued() []officialdocs.InboxEntry
	Inbox() []officialdocs.InboxEntry
	Rows(meetingID string) []officialdocs.Row
	Document(meetingID string, ref meeting.OfficialRef) officialdocs.View
	Reload()
	Office() roster.State
	Configure(t officialdocs.Target, settings official.Settings, source *session.UploadFile, done func(error))
	Submit(t officialdocs.Target, commentsUntil time.Time, done func(error))
	RequestComments(t officialdocs.Target, until time.Time) error
	Comment(t officialdocs.Target, text string) error
	Approve(t officialdocs.Target, done func(error))
	Return(t officialdocs.Target, reason string, marks ...ink.Stroke) error
	AttachSignedFile(t officialdocs.Target, role official.SignerRole, file session.UploadFile, done func(error))
	AttachScan(t officialdocs.Target, file session.UploadFile, done func(error))
	SetNumber(t officialdocs.Target, n official.Number, last protocol.LastSerial, done func(error))
	Issue(t officialdocs.Target, mail, acceptOutdated bool, done func(error))
	StartCorrection(t officialdocs.Target, reason string) error
	Vacancies(meetingID string) []officialdocs.Vacancy
}

// CorrectionService is the part of minutes.Service that corrects attendance and speakers.
type CorrectionService interface {
	Corrections(meetingID string, sitting int) minutes.CorrectionsView
	PossibleSpeakers(meetingID string, item meeting.ItemID) []device.PersonRow
}
