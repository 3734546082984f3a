package route

import (
	"strings"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/feature/official/signing"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Route is one of the types of this package.
type Route interface{ isRoute() }

// Settings is the user's settings.
type Settings struct{}

// Help is the help for the screen that is open.
type Help struct{}

// Meeting is the page of a meeting, a poll or a shelf. Item, if set, selects an agenda item or a folder.
//
// Tab, if set, is the name of a tab of a meeting's page. With Item or Tab, a page that is already open comes back to the top.
type Meeting struct {
	ID   string
	Item meeting.ItemID
	Tab  string
}

// InvitationReply is the user's reply to the invitation to a meeting.
type InvitationReply struct{ Meeting string }

// Entries is what the secretaries have entered for the user in a meeting or a poll.
type Entries struct{ Meeting string }

// Exports is the downloads of a meeting, or of the user's own data if Meeting is "".
type Exports struct{ Meeting string }

// OfficeExport is the download of the whole office's content.
type OfficeExport struct{}

// Reader is the reader at the user's current position in a meeting.
type Reader struct{ Meeting string }

// Document is the reader at a document of the agenda.
type Document struct {
	Meeting string
	Row     agenda.DocumentRow
}

// DocumentInAgenda is like Document, with the meeting's page below the reader. If the user has no such document, it is the
// item, or else the meeting.
type DocumentInAgenda struct {
	Meeting  string
	Item     meeting.ItemID
	Document meeting.DocumentID
}

// ItemDocument is the reader at the first page of a document. Without a Document, it is the presented page if that is in the item's
// only document, or else the item.
type ItemDocument struct {
	Meeting  string
	Item     meeting.ItemID
	Document meeting.DocumentID
}

// PresentedPage is the reader, following the presenter.
type PresentedPage struct{ Meeting string }

// File is the reader with a single file that is not on an agenda.
type File struct {
	Title string
	Ref   session.DocumentRef
}

// DocumentSearch is the search in the documents of a meeting.
type DocumentSearch struct{ Meeting string }

// SearchHit is the page or item of a hit, with Phrase highlighted. It waits until the meeting has loaded.
type SearchHit struct {
	Meeting string
	Hit     protocol.MeetingHit
	Phrase  string
}

// SearchResults is the list of all hits for Phrase in the documents of a meeting.
type SearchResults struct{ Meeting, Phrase string }

// MarkedArea is a box on a page, in the reader that is on top or else in a new one.
type MarkedArea struct {
	Meeting string
	At      agenda.Position
	Box     ink.Box
	// Frames has the boxes that are pointed out there: left, top, right and bottom, in points. It may be empty.
	Frames [][4]float64
}

// VersionComparison is the changes of the document at a position since OldVersion, which counts from 1.
type VersionComparison struct {
	Meeting    string
	At         agenda.Position
	OldVersion int
}

// AmendedText is the amendments that have passed to a draft, beside what has changed in it.
type AmendedText struct {
	Meeting  string
	Item     meeting.ItemID
	Document meeting.DocumentID
}

// SideBySide is the document at a position beside another one, which the user chooses.
type SideBySide struct {
	Meeting string
	At      agenda.Position
}

// Notes is the user's notes in a meeting.
type Notes struct{ Meeting string }

// Points is the list of the user's speaking points on an agenda item.
type Points struct {
	Meeting string
	Item    meeting.ItemID
}

// ChairConsole is the chair's console. If it is open, the screens over it are closed.
type ChairConsole struct{ Meeting string }

// Attendance is the roll call.
type Attendance struct{ Meeting string }

// Recusals is the items on which members do not vote.
type Recusals struct{ Meeting string }

// Questions is the user's written questions.
type Questions struct{ Meeting string }

// ServiceRequests is the requests for assistance.
type ServiceRequests struct{ Meeting string }

// Conclusion is the conclusion of an agenda item.
type Conclusion struct {
	Meeting string
	Item    meeting.ItemID
}

// OfficialDocuments is the secretary's list of a meeting's official documents.
type OfficialDocuments struct{ Meeting string }

// OfficialDocument is one official document, with the user's next step.
type OfficialDocument struct {
	Meeting string
	Ref     meeting.OfficialRef
	// Page counts from 1. Zero means the start.
	Page int
}

// ListedOfficialDocument is like OfficialDocument for a row of the inbox or the register. IsExternal is true if the user does
// not see the meeting.
type ListedOfficialDocument struct {
	Meeting    string
	Ref        meeting.OfficialRef
	Page       int
	IsExternal bool
}

// Signature is the dialog that signs a document. OnPaper, unless it is nil, is called if the user will sign on paper instead.
type Signature struct {
	Document signing.Document
	Title    string
	OnPaper  func()
}

// SigningKeys is the list of the certificates with which the user signs.
type SigningKeys struct{}

// PassOn is the form that sends a mark to another person. Strokes are those of the mark, as the version of At shows them.
type PassOn struct {
	Meeting string
	At      agenda.Position
	Strokes []ink.Stroke
}

// Task is the page of a task.
type Task struct {
	ID task.ID
	// EntersResult also opens the form for entering the result on the assignee's behalf, if the user may do that.
	EntersResult bool
}

// ResultSuffix follows the address of a task, for Task.EntersResult.
const ResultSuffix = "/result"

// TaskGroup is the page of one task that was given to several assignees. Task is the ID of any assignee's task.
type TaskGroup struct{ Task task.ID }

// TaskOrigin is the conclusion that a task came from, or its meeting if the user sees no such conclusion.
type TaskOrigin struct {
	Meeting string
	Item    meeting.ItemID
}

// Poll is the page of a poll for written opinions, or its editor if it is the user's draft.
type Poll struct {
	ID string
	// IsSubmitted skips the editor, for a poll that the meeting list may still have as a draft.
	IsSubmitted bool
}

// LibraryCopy is the choice of the library folder that receives a copy of Source.
type LibraryCopy struct{ Source library.Source }

// DeskRoute is a route that only the program with the desk can open. A member's browser loads that program at the route's address.
type DeskRoute interface {
	Route
	Address() string
}

// NewMeeting is the form for a new meeting. With IsCopy, the user first chooses an earlier meeting.
type NewMeeting struct{ IsCopy bool }

// Address implements DeskRoute.
func (r NewMeeting) Address() string {
	if r.IsCopy {
		return "/meetings/copy"
	}
	return "/meetings/new"
}

// RecordedAttendance is the secretary's list of who attended a sitting. Sitting counts from 1, and 0 means the latest. Person, if set,
// opens that person's form.
type RecordedAttendance struct {
	Meeting string
	Sitting int
	Person  meeting.PersonID
}

// Address implements DeskRoute.
func (r RecordedAttendance) Address() string { return "/meeting/" + r.Meeting }

// Review is the secretary's list of what is missing or contradictory in the facts of a document.
type Review struct {
	Meeting string
	Ref     meeting.OfficialRef
	// Warnings returns those of the open document, which also knows its text. If it is nil, they follow from the meeting alone.
	Warnings func() []officialdocs.Warning
	// OnSubmit, unless it is nil, adds the button that submits the document.
	OnSubmit func()
}

// Address implements DeskRoute.
func (r Review) Address() string { return "/meeting/" + r.Meeting }

// Objections is the secretary's list of the objections in a meeting that have no answer.
type Objections struct{ Meeting string }

// Address implements DeskRoute.
func (r Objections) Address() string { return "/meeting/" + r.Meeting }

// PastMeeting is the form that writes up a meeting which was held without the program.
type PastMeeting struct{}

// Address implements DeskRoute.
func (PastMeeting) Address() string { return "/meetings/past" }

// PollEditor is the editor of a poll, or of a new one if ID is "".
type PollEditor struct{ ID string }

// Address implements DeskRoute.
func (r PollEditor) Address() string {
	return "/console/poll/meeting/" + consultations.ConsolePrefix + r.ID
}

// Administration is a section of the administration, or the user's first one if Section is "".
type Administration struct{ Section string }

// Address implements DeskRoute.
func (r Administration) Address() string { return strings.TrimSuffix("/admin/"+r.Section, "/") }

// Statistics is the statistics. The Section "export" is the requests for a copy of the office's content.
type Statistics struct{ Section string }

// Address implements DeskRoute.
func (r Statistics) Address() string { return strings.TrimSuffix("/statistics/"+r.Section, "/") }

func (Settings) isRoute()               {}
func (Help) isRoute()                   {}
func (Meeting) isRoute()                {}
func (InvitationReply) isRoute()        {}
func (Entries) isRoute()                {}
func (Exports) isRoute()                {}
func (OfficeExport) isRoute()           {}
func (Reader) isRoute()                 {}
func (Document) isRoute()               {}
func (DocumentInAgenda) isRoute()       {}
func (ItemDocument) isRoute()           {}
func (PresentedPage) isRoute()          {}
func (File) isRoute()                   {}
func (DocumentSearch) isRoute()         {}
func (SearchHit) isRoute()              {}
func (SearchResults) isRoute()          {}
func (MarkedArea) isRoute()             {}
func (VersionComparison) isRoute()      {}
func (AmendedText) isRoute()            {}
func (SideBySide) isRoute()             {}
func (Notes) isRoute()                  {}
func (Points) isRoute()                 {}
func (PassOn) isRoute()                 {}
func (ChairConsole) isRoute()           {}
func (Attendance) isRoute()             {}
func (RecordedAttendance) isRoute()     {}
func (Recusals) isRoute()               {}
func (Questions) isRoute()              {}
func (ServiceRequests) isRoute()        {}
func (Conclusion) isRoute()             {}
func (OfficialDocuments) isRoute()      {}
func (OfficialDocument) isRoute()       {}
func (ListedOfficialDocument) isRoute() {}
func (Signature) isRoute()              {}
func (SigningKeys) isRoute()            {}
func (Task) isRoute()                   {}
func (TaskGroup) isRoute()              {}
func (TaskOrigin) isRoute()             {}
func (Poll) isRoute()                   {}
func (LibraryCopy) isRoute()            {}
func (NewMeeting) isRoute()             {}
func (Objections) isRoute()             {}
func (Review) isRoute()                 {}
func (PastMeeting) isRoute()            {}
func (PollEditor) isRoute()             {}
func (Administration) isRoute()         {}
func (Statistics) isRoute()             {}
