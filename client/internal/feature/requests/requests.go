// Package requests handles participants' requests for assistance from the secretaries, and announcements from the
// chair or secretaries to participants.
package requests

import (
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// Request is a participant's request for assistance.
type Request struct {
	secretariat.ServiceRequest
	Who  device.PersonRow
	Seat int // 0 if the person has no seat
	// Removed means that the person is no longer a participant and cannot be sent a reply.
	Removed bool
}

// View is the view model of the assistance requests in a meeting.
type View struct {
	// CanRequest means that the user can make a request now.
	CanRequest bool
	// Mine lists the user's open requests and their most recent one.
	Mine []secretariat.ServiceRequest
	// CanHandle means that the user handles other people's requests. Waiting lists the open ones, oldest first.
	CanHandle bool
	Waiting   []Request
	// CanAnnounce means that the user may send announcements. Item is the running item, if the user may see it.
	CanAnnounce bool
	Item        meeting.ItemID
}

// Announcement is a message from the chair or a secretary.
type Announcement struct {
	ID   secretariat.AnnouncementID
	From string
	Text string
	At   time.Time
}

// announcementLifetime is how long an announcement is shown unless it is dismissed.
const announcementLifetime = 3 * time.Hour

// RequestService provides the views and commands for assistance requests and announcements.
type RequestService struct{ device device.Host }

// New creates the service.
func New(d device.Host) *RequestService { return &RequestService{d} }

// AssistanceRequests returns the view of a meeting's requests.
func (c *RequestService) AssistanceRequests(id string) View {
	return viewOf(agenda.NewMeetingContext(c.device.SessionView(), id, c.device.Now()))
}

func viewOf(c agenda.MeetingContext) View {
	s := c.State
	out := View{CanRequest: s.MaySeeInbox(c.Me, c.Me) && s.MayCheckIn(c.Me, c.Now), CanHandle: s.MaySeeSecretariat(c.Me, "") && s.Phase != meeting.Closed}
	out.CanAnnounce = s.Phase != meeting.Draft && s.Phase != meeting.Closed && (s.People[c.Me].Has(meeting.Secretary) || s.MayChair(c.Me))
	if s.MaySee(c.Me, s.Current) {
		out.Item = s.Current
	}
	for n, call := range s.Inboxes[c.Me].ServiceRequests {
		if call.IsPending() || n == len(s.Inboxes[c.Me].ServiceRequests)-1 {
			out.Mine = append(out.Mine, call)
		}
	}
	if out.CanHandle {
		for _, call := range s.Secretariat[""].ServiceRequests {
			if call.IsPending() {
				p, _ := s.Person(call.Person)
				_, there := s.People[call.Person]
				out.Waiting = append(out.Waiting, Request{call, agenda.PersonRowOf(p), s.Seating.SeatOf(call.Person), !there})
			}
		}
	}
	return out
}

// AnnouncementRecipients lists the people who can be sent a private announcement, by precedence.
func (c *RequestService) AnnouncementRecipients(id string) (out []device.PersonRow) {
	v := c.device.SessionView()
	for _, p := range agenda.ByPrecedence(v.Meetings[id]) {
		if p.Person != v.Me.ID && !p.Has(meeting.Projector) {
			out = append(out, agenda.PersonRowOf(p))
		}
	}
	return out
}

// RequestAssistance sends a request to the secretaries. Only questions have text.
func (c *RequestService) RequestAssistance(id string, kind secretariat.ServiceKind, text string) (code string) {
	return c.device.Submit(id, "", meeting.RequestService{Call: secretariat.ServiceRequestID(uuid.NewString()), Type: kind, Text: text})
}

// SetRequestState changes a request's state. Secretaries may change any; others may only withdraw their own.
func (c *RequestService) SetRequestState(id string, call secretariat.ServiceRequestID, to secretariat.ServiceState) (code string) {
	return c.device.Submit(id, "", meeting.SetServiceState{Call: call, State: to})
}

// SendAnnouncement sends a message to everyone, to an item's audience, or to one person.
func (c *RequestService) SendAnnouncement(id string, item meeting.ItemID, to meeting.PersonID, text string) (code string) {
	return c.device.Submit(id, item, meeting.Announce{Notice: secretariat.AnnouncementID(uuid.NewString()), Item: item, To: to, Text: text})
}

// dismissedRecord returns the name of the cache record with a meeting's dismissed announcements.
func dismissedRecord(id string) string { return "notices-" + id }

// Announcements returns the user's undismissed announcements, oldest first.
func (c *RequestService) Announcements(id string) []Announcement {
	s := agenda.NewMeetingContext(c.device.SessionView(), id, c.device.Now())
	away := c.dismissedIDs(id)
	var out []Announcement
	add := func(all secretariat.Announcements) {
		for _, n := range all {
			if n.By != s.Me && s.Now.Sub(n.At) < announcementLifetime && !slices.Contains(away, string(n.ID)) {
				out = append(out, Announcement{n.ID, s.Name(n.By), n.Text, n.At})
			}
		}
	}
	add(s.State.Announcements)
	add(s.State.Inboxes[s.Me].Announcements)
	for _, item := range s.State.Agenda {
		add(s.State.Contents[item].Announcements)
	}
	slices.SortStableFunc(out, func(a, b Announcement) int { return a.At.Compare(b.At) })
	return out
}

func (c *RequestService) dismissedIDs(id string) []string {
	in := c.device.CurrentLogin()
	if in == nil {
		return nil
	}
	data, _ := in.Area.Load(dismissedRecord(id))
	return strings.Fields(string(data))
}

// maxDismissed limits the remembered dismissals. Older announcements have expired anyway.
const maxDismissed = 200

// DismissAnnouncement hides an announcement on this device.
func (c *RequestService) DismissAnnouncement(id string, n secretariat.AnnouncementID) {
	in := c.device.CurrentLogin()
	if in == nil {
		return
	}
	all := append(c.dismissedIDs(id), string(n))
	_ = in.Area.Save(dismissedRecord(id), []byte(strings.Join(all[max(0, len(all)-maxDismissed):], " "))) // on failure it is shown again
	c.device.MarkChanged()
}
