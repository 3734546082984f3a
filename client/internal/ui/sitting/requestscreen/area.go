// Package requestscreen implements service calls (requests for help during a meeting) and announcements.
package requestscreen

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/secretariat"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services
}

// Open shows the assistance requests of a meeting.
func (a *Area) Open(meetingID string) {
	a.Shell.Push(&serviceRequestPage{Area: a, meetingID: meetingID, scroll: pane.NewScroll()})
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Commands device.Submitter
	Agenda   AgendaService
	Requests RequestService
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meeting(meetingID string) agenda.MeetingView
}

// RequestService is the part of requests.Service that this package uses.
type RequestService interface {
	AssistanceRequests(meetingID string) requests.View
	AnnouncementRecipients(meetingID string) []device.PersonRow
	Announcements(meetingID string) []requests.Announcement
	DismissAnnouncement(meetingID string, n secretariat.AnnouncementID)
}
