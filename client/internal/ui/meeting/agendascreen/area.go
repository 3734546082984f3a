// Package agendascreen implements the page of a meeting. It covers the tabs, the agenda and its items,
// check-in, and the reply to the invitation. It also prompts the user to take over a meeting when the person who runs
// it is offline.
package agendascreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/feature/sitting/speakers"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/cover"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services
	Covers *cover.Cache

	// These callbacks lead to the screens of other packages. Package app sets them.
	OpenDocument      func(meetingID string, d agenda.DocumentRow)
	OpenPresentedPage func(meetingID string)
	OpenSearch        func(meetingID string)
	OpenAttendance    func(meetingID string)
	OpenRecusals      func(meetingID string)
	OpenQuestions     func(meetingID string)
	OpenMinutes       func(meetingID string) // loads the program with the desk; nil in that program
	OpenExports       func(meetingID string) // nil if the device cannot save files
	OpenChairConsole  func(meetingID string) // nil if that console is not available
	LoadDesk          func(meetingID string) // nil unless the program lacks the desk and can load it
	OpenServiceCalls  func(meetingID string)
	// NewDesk creates the secretary's first three tabs; see shell.ConsoleConstructors. It is nil if the program lacks them.
	NewDesk func(meetingID string, show func(pane.Tab)) shell.MeetingDesk
	// NewDeskTab creates the secretary's other tabs: TabProceedings, TabDocuments and TabDossier. It calls show to bring
	// the tab to the front. A tab may have the methods of stepProvider and Close. Without one, the page shows a member's.
	NewDeskTab map[Tab]func(meetingID string, show func()) pane.Tab

	OfficialSection     func(m agenda.MeetingView) display.Section
	ConclusionCard      func(meetingID string, i agenda.ItemRow, meetingClosed bool) fyne.CanvasObject
	DebateSection       func(meetingID string, item meeting.ItemID) display.Section
	PeopleSection       func(meetingID string) display.Section
	NewNotesSection     func(meetingID string, scroll *widget.Scroll) func() display.Section
	SpeakingNoteSection func(meetingID string, item meeting.ItemID) display.Section
	ServiceCallSection  func(meetingID string) display.Section
	AnnouncementBanner  func(meetingID string) fyne.CanvasObject
	NewFloorControls    func(meetingID string) display.RequestToSpeakControls
}

// Open shows the page of a meeting, unless it is already on top.
func (a *Area) Open(meetingID string) {
	if v, ok := a.Shell.TopView().(*Page); ok && v.MeetingID == meetingID {
		a.Shell.Refresh()
		return
	}
	a.Shell.Push(newAgendaPage(a, meetingID))
}

// OpenItem selects an agenda item on the meeting's page. If that page is open, the screens above it are closed.
func (a *Area) OpenItem(meetingID string, item meeting.ItemID) {
	var page *Page
	for _, view := range a.Shell.Views() {
		if v, ok := view.(*Page); ok && v.MeetingID == meetingID {
			page = v
		}
	}

	if page == nil {
		page = newAgendaPage(a, meetingID)
		a.Shell.Push(page)
	}

	for a.Shell.TopView() != shell.View(page) {
		a.Shell.Pop()
	}

	page.selectItem(item)
	page.list.reveal(item)
	a.Shell.Redraw()
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Device   DeviceService
	Agenda   AgendaService
	Chair    ChairService
	Speakers SpeakerService
	RollCall RollCallService
	Requests RequestService
}

// DeviceService is the part of device.Device that this package uses.
type DeviceService interface {
	OpenMeeting(meetingID string)
	LeaveMeeting(meetingID string)
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meetings() agenda.MeetingsView
	Meeting(meetingID string) agenda.MeetingView
	AnswerInvitation(meetingID string, reply meeting.GiveRSVP) error
	MarkMeetingSeen(meetingID string)
}

// ChairService is the part of chair.Service that this package uses.
type ChairService interface {
	ChairAbsence() chair.ChairAbsence
	ContinueWithoutChair(a chair.ChairAbsence) error
}

// SpeakerService is the part of speakers.Service that this package uses.
type SpeakerService interface {
	Questions(meetingID string) speakers.QuestionsView
}

// RollCallService is the part of rollcall.Service that this package uses.
type RollCallService interface {
	Attendance(meetingID string) rollcall.AttendanceView
	CanRecuse(meetingID string) bool
	CheckIn(meetingID string) error
}

// RequestService is the part of requests.Service that this package uses.
type RequestService interface {
	AssistanceRequests(meetingID string) requests.View
	Announcements(meetingID string) []requests.Announcement
}
