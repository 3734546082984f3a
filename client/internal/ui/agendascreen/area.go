// Package agendascreen implements a participant's start screen in a meeting: the agenda, its items, the check-in, the
// reply to the invitation, and the prompt for a meeting that nobody is running.
package agendascreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/feature/rollcall"
	"phonghop/client/internal/feature/speakers"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// Area opens the screens of this package and holds what they depend on. Each screen embeds it.
type Area struct {
	Shell *shell.Shell
	Services

	// Links to other areas, set by package app.
	OpenDocument         func(id string, d agenda.DocumentRow)
	OpenPresentedPage    func(id string)
	OpenSearch           func(id string)
	OpenAttendance       func(id string)
	OpenQuestions        func(id string)
	OpenMinutes          func(id string)
	OpenReports          func(id string)
	OpenChairConsole     func(id string) // nil if that console is not available
	OpenSecretaryConsole func(id string) // nil if that console is not available
	UserButton           func() fyne.CanvasObject
	ConclusionCard       func(id string, i agenda.ItemRow) fyne.CanvasObject
	CallCard             func(id string) fyne.CanvasObject
	AnnouncementBanner   func(id string) fyne.CanvasObject
	NewFloorControls     func(id string) display.FloorControls
}

// Open shows the agenda of a meeting.
func (a *Area) Open(id string) { a.Shell.Push(newPage(a, id)) }

// OpenItem shows one agenda item with its documents.
func (a *Area) OpenItem(id string, item meeting.ItemID) {
	a.Shell.Push(&itemPage{Area: a, meeting: id, id: item, scroll: pane.NewScroll()})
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
	OpenMeeting(id string)
	LeaveMeeting(id string)
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meetings() agenda.MeetingsView
	Meeting(id string) agenda.MeetingView
	AnswerInvitation(id string, a meeting.GiveRSVP) error
	MarkMeetingSeen(id string)
}

// ChairService is the part of chair.Service that this package uses.
type ChairService interface {
	ChairAbsence() chair.Absence
	ContinueWithoutChair(a chair.Absence) error
}

// SpeakerService is the part of speakers.Service that this package uses.
type SpeakerService interface {
	Questions(id string) speakers.QuestionsView
}

// RollCallService is the part of rollcall.Service that this package uses.
type RollCallService interface {
	Attendance(id string) rollcall.AttendanceView
	CheckIn(id string) error
}

// RequestService is the part of requests.Service that this package uses.
type RequestService interface {
	AssistanceRequests(id string) requests.View
	Announcements(id string) []requests.Announcement
}
