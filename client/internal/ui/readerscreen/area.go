// Package readerscreen implements the document reader (Page): following the presenter, tabs, annotations, reflowed
// text, and the search in the documents of a meeting.
package readerscreen

import (
	"io"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/docsearch"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// Area opens the screens of this package and holds what they depend on. Each screen embeds it.
type Area struct {
	Shell *shell.Shell
	Services

	// Links to other areas, set by package app.
	OpenCompare        func(id string, at agenda.Position)
	OpenCalls          func(id string)
	OpenHelp           func()
	ShowChairConsole   func(id string) // opens the chair's console or returns to it; nil if it is not available
	AnnouncementBanner func(id string) fyne.CanvasObject
	NewFloorControls   func(id string) display.FloorControls

	tabsByMeeting map[string]*openTabs
}

// Open shows the reader at the user's current position in a meeting.
func (a *Area) Open(id string) { a.Shell.Push(newPage(a, id)) }

// OpenSearch shows the search in all documents of a meeting and focuses its field.
func (a *Area) OpenSearch(id string) {
	v := newSearchScreen(a, id)
	a.Shell.Push(v)
	v.finder.Focus()
}

// OpenSearchResults is like OpenSearch for a search that has already started. It does not focus the field.
func (a *Area) OpenSearchResults(id string) { a.Shell.Push(newSearchScreen(a, id)) }

// CloseTabs forgets the open documents of all meetings.
func (a *Area) CloseTabs() { a.tabsByMeeting = nil }

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Agenda       AgendaService
	Search       docsearch.Service
	Reader       ReaderService
	Chair        ChairService
	Ink          InkService
	Requests     RequestService
	LoadDocument display.DocumentLoader
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meeting(id string) agenda.MeetingView
}

// ReaderService is the part of reader.Service that this package uses.
type ReaderService interface {
	View(id string) reader.View
	TurnPage(id string, delta int) error
	ShowPage(id string, page int) error
	OpenDocument(id string, item meeting.ItemID, doc meeting.DocumentID, version, page int) error
	BackToPresenter(id string)
	PresentThis(id string) error
	PresentNewest(id string) error
	ShareViewport(id string, top, height float64)
	Versions(id string, item meeting.ItemID, doc meeting.DocumentID) (title string, all []reader.VersionRow)
	DocumentRotation(hash string) int
	RotateDocument(hash string)
	LeaveReader(id string)
	LastPage(id string, item meeting.ItemID, doc meeting.DocumentID) int
	OpenNewest(id string) error
	GoBack(id string) error
	GoForward(id string) error
	ToggleBookmark(id string) error
	Bookmarks(id string) []reader.Bookmark
}

// ChairService is the part of chair.Service that this package uses.
type ChairService interface {
	RequestPresenter(id string) error
	WithdrawPresenterRequest(id string) error
	TakePresenter(id string) error
	Recall(id string) error
	HoldFollowers(id string, on bool) error
}

// InkService is the part of annotations.Service that this package uses.
type InkService interface {
	Ink(id string) annotations.InkView
	SetPenSettings(h annotations.PenSettings)
	ShareInk(id string, on bool) error
	SendLiveStroke(id string, to annotations.InkTarget, s ink.Stroke, from int, points []ink.Point)
	MoveLaser(id string, x, y float64, off bool)
	SetInkOpenToAll(id string, on bool) error
	LockInk(id string, on bool) error
	HideInk(id string, on bool) error
	ClearInk(id string) error
	MyNotes(id string) []annotations.NoteRow
	DownloadAll(id string, to annotations.Folder, told func(annotations.DownloadProgress))
	AddStroke(id string, to annotations.InkTarget, s ink.Stroke) error
	EraseStrokes(id string, to annotations.InkTarget, all []annotations.EraseResult) error
	UndoInk(id string) error
	RedoInk(id string) error
	CopyInk(id string, toShared bool) error
	Download(id string, which session.DownloadVariant, to io.WriteCloser, done func(error))
	DownloadURL(id string, which session.DownloadVariant) string
}

// RequestService is the part of requests.Service that this package uses.
type RequestService interface {
	AssistanceRequests(id string) requests.View
	Announcements(id string) []requests.Announcement
}
