// Package requests handles participants' requests for assistance from the secretaries, and announcements from the
// chair or secretaries to participants.
package requests

import (
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// AssistanceRequest is a participant's request for assistance.
type AssistanceRequest struct {
	secretariat.ServiceRequest
	Requester  device.PersonRow
	SeatNumber int // 0 if the person has no seat
	// RequesterRemoved is true if the person who made the request is no longer a participant. A reply cannot be sent to
	// that person.
	RequesterRemoved bool
}

// View is the view model of the assistance requests in a meeting.
type View struct {
	CanRequestAssistance bool
	// OwnRequests lists the user's open requests and their most recent one.
	OwnRequests []secretariat.ServiceRequest
	// UnsentRequests are those of OwnRequests that are delayed on this device.
	UnsentRequests []secretariat.ServiceRequestID
	// CanHandleRequests means that the user handles other people's requests. OpenRequests lists the open ones, oldest
	// first.
	CanHandleRequests bool
	OpenRequests      []AssistanceRequest
	// CanSendAnnouncements is true if the user may send announcements. Item is the agenda item in progress; it is set
	// only if the user may see that item.
	CanSendAnnouncements bool
	Item                 meeting.ItemID
}

// Announcement is a message from the chair or a secretary.
type Announcement struct {
	ID         secretariat.AnnouncementID
	SenderName string
	Text       string
	At         time.Time
	// ItemNumber is set for a message to an item's audience. Private is true for a message to the user alone.
	ItemNumber string
	Private    bool
}

// announcementLifetime is how long an announcement is shown unless it is dismissed.
const announcementLifetime = 3 * time.Hour

// Service provides the views and commands for assistance requests and announcements.
type Service struct{ device device.Host }

// New creates the service.
func New(d device.Host) *Service { return &Service{d} }

// AssistanceRequests returns the view of a meeting's requests.
func (svc *Service) AssistanceRequests(meetingID string) View {
	return buildView(agenda.CurrentContext(svc.device, meetingID))
}

func buildView(c agenda.MeetingContext) View {
	s := c.State
	out := View{
		CanRequestAssistance: s.MayRead(c.Me, meeting.InboxStream(c.Me)) && s.MayCheckIn(c.Me, c.CalendarTime()),
		CanHandleRequests:    s.MayRead(c.Me, meeting.SecretariatStream("")) && s.Phase != meeting.Closed,
	}

	runsMeeting := s.People[c.Me].HasRole(meeting.Secretary) || s.MayChair(c.Me)
	out.CanSendAnnouncements = runsMeeting && s.Phase != meeting.Draft && s.Phase != meeting.Closed

	if s.MaySeeItem(c.Me, s.Current) {
		out.Item = s.Current
	}

	for n, request := range s.Inboxes[c.Me].ServiceRequests {
		if request.IsPending() || n == len(s.Inboxes[c.Me].ServiceRequests)-1 {
			out.OwnRequests = append(out.OwnRequests, request)
		}
		if request.IsPending() && agenda.HasDelayed(c, func(r meeting.RequestService) bool { return r.Call == request.ID }) {
			out.UnsentRequests = append(out.UnsentRequests, request.ID)
		}
	}

	if out.CanHandleRequests {
		for _, request := range s.Secretariat[""].ServiceRequests {
			if request.IsPending() {
				p, _ := s.Person(request.Person)
				_, there := s.People[request.Person]
				out.OpenRequests = append(out.OpenRequests, AssistanceRequest{
					ServiceRequest:   request,
					Requester:        agenda.PersonRowOf(p),
					SeatNumber:       s.Seating.SeatOf(request.Person),
					RequesterRemoved: !there,
				})
			}
		}
	}

	return out
}

// AnnouncementRecipients lists the people to whom the user can send a private announcement, most senior first.
func (svc *Service) AnnouncementRecipients(meetingID string) (out []device.PersonRow) {
	v := svc.device.SessionView()
	for _, p := range agenda.NewMeetingContext(v, meetingID, svc.device.Now()).Participants() {
		if p.Person != v.Me.ID && !p.HasRole(meeting.Projector) {
			out = append(out, agenda.PersonRowOf(p))
		}
	}
	return out
}

// dismissedAnnouncementsRecordName returns the name of the cache record with a meeting's dismissed announcements.
func dismissedAnnouncementsRecordName(meetingID string) string { return "notices-" + meetingID }

// Announcements returns the user's undismissed announcements, oldest first.
func (svc *Service) Announcements(meetingID string) []Announcement {
	s := agenda.CurrentContext(svc.device, meetingID)
	dismissed := sync.OnceValue(func() []string { return svc.dismissedAnnouncementIDs(meetingID) }) // reads the cache
	var out []Announcement

	add := func(all secretariat.Announcements, item meeting.ItemID, private bool) {
		for _, n := range all {
			if n.By != s.Me && s.Now.Sub(n.At) < announcementLifetime && !slices.Contains(dismissed(), string(n.ID)) {
				out = append(out, Announcement{
					ID:         n.ID,
					SenderName: s.PersonName(n.By),
					Text:       n.Text,
					At:         n.At,
					ItemNumber: s.State.ItemNumber(item),
					Private:    private,
				})
			}
		}
	}

	add(s.State.Announcements, "", false)
	add(s.State.Inboxes[s.Me].Announcements, "", true)
	for _, item := range s.State.Agenda {
		add(s.State.Contents[item].Announcements, item, false)
	}

	slices.SortStableFunc(out, func(a, b Announcement) int { return a.At.Compare(b.At) })
	return out
}

func (svc *Service) dismissedAnnouncementIDs(meetingID string) []string {
	login := svc.device.CurrentLogin()
	if login == nil {
		return nil
	}
	data, _ := login.UserCache.LoadRecord(dismissedAnnouncementsRecordName(meetingID))
	return strings.Fields(string(data))
}

// maxDismissedAnnouncements limits how many dismissed announcements the device remembers. Older announcements have
// expired anyway.
const maxDismissedAnnouncements = 200

// DismissAnnouncement hides an announcement on this device.
func (svc *Service) DismissAnnouncement(meetingID string, id secretariat.AnnouncementID) {
	login := svc.device.CurrentLogin()
	if login == nil {
		return
	}

	all := append(svc.dismissedAnnouncementIDs(meetingID), string(id))
	// on failure the announcement is shown again
	_ = login.UserCache.SaveRecord(
		dismissedAnnouncementsRecordName(meetingID),
		[]byte(strings.Join(all[max(0, len(all)-maxDismissedAnnouncements):], " ")),
	)
	svc.device.MarkChanged()
}
