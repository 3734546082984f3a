// Package requestscreen implements service calls (requests for help during a meeting) and announcements.
package requestscreen

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// Area opens the screens of this package and holds what they depend on. Each screen embeds it.
type Area struct {
	Shell *shell.Shell
	Services
}

// Open shows the service calls of a meeting.
func (a *Area) Open(id string) { a.Shell.Push(&callPage{Area: a, id: id, scroll: pane.NewScroll()}) }

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Agenda   AgendaService
	Requests RequestService
}

// AgendaService is the part of agenda.Service that this package uses.
type AgendaService interface {
	Meeting(id string) agenda.MeetingView
}

// RequestService is the part of requests.Service that this package uses.
type RequestService interface {
	AssistanceRequests(id string) requests.View
	AnnouncementRecipients(id string) []device.PersonRow
	RequestAssistance(id string, kind secretariat.ServiceKind, text string) error
	SetRequestState(id string, call secretariat.ServiceRequestID, to secretariat.ServiceState) error
	SendAnnouncement(id string, item meeting.ItemID, to meeting.PersonID, text string) error
	Announcements(id string) []requests.Announcement
	DismissAnnouncement(id string, n secretariat.AnnouncementID)
}
