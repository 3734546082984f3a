// Package homescreen implements the home screen. It lists the user's meetings, the documents to read, and the documents
// that the user was asked to submit. It also lets the user search all meetings and take over a colleague's meeting.
package homescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services

	// These callbacks lead to the screens of other packages. Package app sets them.
	OpenAgenda                  func(meetingID string)
	OpenSearchHit               func(meetingID string, hit protocol.MeetingHit, phrase string)
	OpenAllSearchHits           func(meetingID, phrase string)
	OpenReadingListEntry        func(e agenda.ReadingListEntry)
	OpenConsultation            func(id string)
	OpenLibrary, OpenNotes      func()
	OpenSecretaryConsole        func(meetingID string) // nil if that console is not available
	OpenStatistics              func()                 // nil if that screen is not available
	OpenAuditLog                func()                 // nil if that screen is not available
	UserButton                  func() fyne.CanvasObject
	BuildInvitationReplyButtons func(meetingID string, attendKind widget.ButtonKind, onAnswered func()) fyne.CanvasObject
	TaskSection                 func() display.Section
	OfficialSection             func() display.Section
	ConsultationSection         func() display.Section
	ConsultationButtons         func() []fyne.CanvasObject

	openingMeetingID string // ID of the meeting being opened in another room
}

// NewPage returns the home screen.
func (a *Area) NewPage() *Page {
	return &Page{Area: a, scroll: pane.NewScroll(), meetingSearch: newMeetingSearch(a)}
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Device       DeviceService
	Agenda       AgendaService
	Search       SearchService
	Admin        AdminService
	LoadDocument display.DocumentLoader
}

// DeviceService is the part of device.Device that this package uses.
type DeviceService interface {
	SwitchRoom(room protocol.OtherRoom, meetingID string, done func(error))
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meetings() agenda.MeetingsView
	Meeting(meetingID string) agenda.MeetingView
	ReadingList() agenda.ReadingListView
}

// SearchService is the part of reader.Service that searches text.
type SearchService interface {
	OrganizationUnits() []string
	FindMeetings(filter reader.MeetingFilter, query string) error
	FindMoreMeetings()
	MeetingSearchResults() reader.MeetingSearchView
}

// AdminService is the part of admin.MeetingService that this package uses.
type AdminService interface {
	SubmissionsDue() []admin.SubmissionDueRow
	SubmitDocument(meetingID string, item meeting.ItemID, f admin.File)
	TakeoverCandidates() []admin.MeetingToTakeOver
	CancelUpload(uploadID string)
	RetryUpload(uploadID string)
}
