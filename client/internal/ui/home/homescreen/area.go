// Package homescreen implements the home screen with its inbox, the list and calendar of meetings, and the search. It also
// lets the user submit requested documents and take over a colleague's meeting.
package homescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/home/drafts"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services

	// These callbacks lead to the screens of other packages. Package app sets them.
	OpenAgenda          func(meetingID string) // also opens a poll or a shelf
	OpenInvitationReply func(meetingID string)
	OpenSearchHit       func(meetingID string, hit protocol.MeetingHit, phrase string)
	OpenAllSearchHits   func(meetingID, phrase string)
	OpenDocument        func(meetingID string, item meeting.ItemID, doc meeting.DocumentID) // without doc, it opens the item
	OpenOfficial        func(meetingID string, ref meeting.OfficialRef, page int, isExternal bool)
	OpenFile            display.FileOpener
	OpenConsultation    func(id string)
	OpenTask            func(id task.ID)
	OpenNewMeeting      func(isCopy bool)    // nil if the program neither has the form nor can load it
	OpenExportRequests  func()               // nil in a program without the statistics
	OpenAdministration  func(section string) // nil if that place is not available
	NewCover            func(meetingID string, d agenda.DocumentRow, size fyne.Size, onTap func()) fyne.CanvasObject
	TaskCard            func(r tasks.TaskRow) fyne.CanvasObject

	openingMeetingID string // ID of the meeting being opened in another room
}

// NewPage returns the home screen.
func (a *Area) NewPage() *Page {
	return &Page{Area: a, scroll: pane.NewScroll()}
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Device   DeviceService
	Agenda   AgendaService
	Search   SearchService
	Admin    AdminService
	Tasks    interface{ Board() tasks.Board }
	Polls    interface{ Register() consultations.Register }
	Official interface {
		Inbox() []officialdocs.InboxEntry
		Issued() []officialdocs.InboxEntry
		Unread() []officialdocs.InboxEntry
	}
	Drafts interface {
		RefusedTexts() []drafts.RefusedText
		DiscardRefusedText(id string)
	}
}

// DeviceService is the part of device.Device that this package uses.
type DeviceService interface {
	SwitchRoom(room protocol.OtherRoom, meetingID string, done func(error))
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meetings() agenda.MeetingsView
	Meeting(meetingID string) agenda.MeetingView
	ClockAlert() (alert agenda.ClockAlert, mayAnswer bool)
	HeldMail() protocol.HeldMail
	DismissRestoreReport()
	Updates() []agenda.ReadingListEntry
	ReadingList() agenda.ReadingListView
}

// SearchService is the part of reader.Service that searches text.
type SearchService interface {
	OrganizationUnits() []string
	FindMeetings(filter reader.MeetingFilter, query string) error
	FindMoreMeetings()
	MeetingSearchResults() reader.MeetingSearchView
}

// AdminService is the part of desk.MeetingService that this package uses.
type AdminService interface {
	SubmissionsDue() []desk.SubmissionDueRow
	SubmitDocument(meetingID string, item meeting.ItemID, f desk.File)
	TakeoverCandidates() []desk.MeetingToTakeOver
	CancelUpload(uploadID string)
	RetryUpload(uploadID string)
}
