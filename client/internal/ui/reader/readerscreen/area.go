// Package readerscreen implements the document reader (Page): following the presenter, annotations, reflowed
// text, and the search in the documents of a meeting.
package readerscreen

import (
	"io"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/reader/docsearch"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services
	// OpenItem opens the page of an agenda item.
	OpenItem func(meetingID string, item meeting.ItemID)

	// These callbacks open or embed screens that other packages implement. Package app sets the callbacks.
	OpenVersionComparison func(meetingID string, position agenda.Position, oldVersion int)
	OpenSideBySide        func(meetingID string, position agenda.Position)
	OpenServiceCalls      func(meetingID string)
	OpenOfficial          func(meetingID string, ref meeting.OfficialRef, page int)
	OpenNotes             func(meetingID string)
	EditSpeakingNote      func(meetingID string, item meeting.ItemID)
	OpenHelp              func()
	NewConsole            func(meetingID string) Console // nil if there is no console
	AnnouncementBanner    func(meetingID string) fyne.CanvasObject
	NewFloorControls      func(meetingID string) display.RequestToSpeakControls

	recent  recentDocuments
	usesPen bool // a pen has been used, so choosing a tool does not make fingers write
}

// Open shows the reader at the user's current position in a meeting.
func (a *Area) Open(meetingID string) { a.Shell.Push(newPage(a, meetingID)) }

// OpenSearch shows the search in all documents of a meeting and focuses its field.
func (a *Area) OpenSearch(meetingID string) {
	v := newSearchScreen(a, meetingID)
	a.Shell.Push(v)
	v.Panel.FocusQueryField()
}

// OpenSearchResults is like OpenSearch for a search that has already started. It does not focus the field.
func (a *Area) OpenSearchResults(meetingID string) { a.Shell.Push(newSearchScreen(a, meetingID)) }

// ForgetUser forgets the recently read documents, and whether a pen was used.
func (a *Area) ForgetUser() {
	a.recent = recentDocuments{}
	a.usesPen = false
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Commands     device.Submitter
	Agenda       AgendaService
	Search       docsearch.Service
	Changes      changeService
	Reader       ReaderService
	Chair        ChairService
	Ink          InkService
	Requests     RequestService
	LoadDocument display.DocumentLoader
	// LoadTaskDocument is like LoadDocument for a file attached to a task.
	LoadTaskDocument func(id task.ID, hash string) (display.Document, error)
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meeting(meetingID string) agenda.MeetingView
}

// ReaderService is the part of reader.Service that this package uses.
type ReaderService interface {
	View(meetingID string) reader.View
	FileView(f reader.File, page int) reader.View
	TurnPage(meetingID string, delta int) error
	ShowPage(meetingID string, page int) error
	OpenDocument(meetingID string, item meeting.ItemID, doc meeting.DocumentID, version, page int) error
	BackToPresenter(meetingID string)
	HoldPosition(meetingID string, shown agenda.Position)
	ReleasePosition(meetingID string)
	PresentCurrentPage(meetingID string) error
	PresentLatestVersion(meetingID string) error
	ShareViewport(meetingID string, top, height float64)
	DocumentRotation(hash string) int
	RotateDocument(hash string)
	LeaveReader(meetingID string)
	LastReadPage(meetingID string, item meeting.ItemID, doc meeting.DocumentID) int
	OpenLatestVersion(meetingID string) error
	GoBack(meetingID string) error
	GoForward(meetingID string) error
	ToggleBookmark(meetingID string, at agenda.Position) error
	Bookmarks(meetingID string) []reader.Bookmark
}

// ChairService is the part of chair.Service that this package uses.
type ChairService interface {
	WithdrawPresenterRequest(meetingID string) error
	TakePresenterRole(meetingID string) error
}

// InkService is the part of annotations.Service that this package uses.
type InkService interface {
	InkAt(meetingID string, at agenda.Position) annotations.InkView
	SetPenSettings(settings annotations.PenSettings)
	SelectSharedLayer(meetingID string, enabled bool) error
	SendLiveStroke(meetingID string, target annotations.StrokeDestination, s ink.Stroke, startIndex int, points []ink.Point)
	MoveLaser(meetingID string, x, y float64, hidden bool)
	SetInkOpenToAll(meetingID string, enabled bool) error
	LockInk(meetingID string, enabled bool) error
	HideInk(meetingID string, enabled bool) error
	ClearInk(meetingID string) error
	SpeakingNote(meetingID string, item meeting.ItemID) annotations.SpeakingNote
	AddStroke(meetingID string, target annotations.StrokeDestination, s ink.Stroke) error
	EraseStrokes(meetingID string, target annotations.StrokeDestination, results []annotations.EraseResult) error
	UndoInk(meetingID string, at agenda.Position) (annotations.InkChange, error)
	RedoInk(meetingID string, at agenda.Position) (annotations.InkChange, error)
	CopyInk(meetingID string, toShared bool, page ink.Paper) error
	Download(meetingID string, variant session.DownloadVariant, out io.WriteCloser, done func(error))
	Import(meetingID string, file session.UploadFile, done func(annotations.ImportResult, error))
	DownloadURL(meetingID string, variant session.DownloadVariant) string
}

// RequestService is the part of requests.Service that this package uses.
type RequestService interface {
	AssistanceRequests(meetingID string) requests.View
	Announcements(meetingID string) []requests.Announcement
}
