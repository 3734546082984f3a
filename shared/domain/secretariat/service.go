package secretariat

import (
	"slices"
	"time"
)

// Limits on service requests and announcements.
const (
	MaxServiceRequests     = 500              // pending requests per meeting
	MaxServiceTextLen      = 500              // runes of a question to the secretary
	MaxAnnouncements       = 50               // most recent announcements retained per stream
	MaxAnnouncementTextLen = 500              // runes per announcement
	MaxRecent              = 10               // requests per person, or announcements per sender and audience, within RateLimitWindow
	RateLimitWindow        = 10 * time.Minute // see MaxRecent
	maxFinishedRequests    = 50               // finished requests retained besides the pending ones
)

// ServiceRequestID identifies a service request within its meeting.
type ServiceRequestID string

// AnnouncementID identifies an announcement within its stream.
type AnnouncementID string

// ServiceKind is what a participant requests.
type ServiceKind string

// Kinds of service request. Only a question to the secretary has a text.
const (
	ServiceKindWater      ServiceKind = "water"
	ServiceKindPaper      ServiceKind = "paper"
	ServiceKindPen        ServiceKind = "pen"
	ServiceKindMicrophone ServiceKind = "microphone"
	ServiceKindTechnician ServiceKind = "technician"
	ServiceKindQuestion   ServiceKind = "question"
)

// ServiceKinds lists the kinds in display order.
var ServiceKinds = []ServiceKind{
	ServiceKindWater,
	ServiceKindPaper,
	ServiceKindPen,
	ServiceKindMicrophone,
	ServiceKindTechnician,
	ServiceKindQuestion,
}

// ServiceState is the state of a service request.
type ServiceState string

// Values of ServiceState.
const (
	ServiceRequestNew       ServiceState = ""
	ServiceRequestSeen      ServiceState = "seen"
	ServiceRequestDone      ServiceState = "done"
	ServiceRequestWithdrawn ServiceState = "withdrawn"
)

// ServiceRequest is a participant's request to the secretaries, for example for water.
type ServiceRequest struct {
	ID          ServiceRequestID `json:"id"`
	Person      PersonID         `json:"person"`
	Kind        ServiceKind      `json:"kind"`
	Text        string           `json:"text,omitempty"`
	RequestedAt time.Time        `json:"requested_at"`
	State       ServiceState     `json:"state,omitempty"`
	// StateChangedBy is who last changed State, or empty.
	StateChangedBy PersonID `json:"state_changed_by,omitempty"`
}

// IsPending reports whether the request is neither served nor withdrawn.
func (c ServiceRequest) IsPending() bool {
	return c.State == ServiceRequestNew || c.State == ServiceRequestSeen
}

// ServiceRequests is a list of requests, oldest first.
type ServiceRequests []ServiceRequest

// Find returns the entry with the given ID.
func (requests ServiceRequests) Find(id ServiceRequestID) (ServiceRequest, bool) {
	if at := requests.index(id); at >= 0 {
		return requests[at], true
	}
	return ServiceRequest{}, false
}

func (requests ServiceRequests) index(id ServiceRequestID) int {
	return slices.IndexFunc(requests, func(c ServiceRequest) bool { return c.ID == id })
}

// CountPending returns the number of pending requests.
func (requests ServiceRequests) CountPending() (n int) {
	for _, c := range requests {
		if c.IsPending() {
			n++
		}
	}
	return n
}

// CountRecent returns the number of requests made within RateLimitWindow.
func (requests ServiceRequests) CountRecent(now time.Time) (n int) {
	for _, c := range requests {
		if now.Sub(c.RequestedAt) < RateLimitWindow {
			n++
		}
	}
	return n
}

// Add returns the list with request c added. If the list already has a request with the ID of c, nothing changes. If
// the list exceeds its size limit, Add drops the oldest finished requests.
func (requests ServiceRequests) Add(c ServiceRequest) ServiceRequests {
	if requests.index(c.ID) >= 0 {
		return requests
	}

	requests = append(slices.Clip(requests), c)
	excess := len(requests) - requests.CountPending()
	return slices.DeleteFunc(requests, func(c ServiceRequest) bool {
		if c.IsPending() || excess <= maxFinishedRequests {
			return false
		}
		excess--
		return true
	})
}

// SetState returns the list with a pending request's state changed. A finished request cannot change.
func (requests ServiceRequests) SetState(id ServiceRequestID, state ServiceState, by PersonID) ServiceRequests {
	at := requests.index(id)
	if at < 0 || !requests[at].IsPending() {
		return requests
	}
	requests = slices.Clone(requests)
	requests[at].State = state
	requests[at].StateChangedBy = by
	return requests
}

// Announcement is a message from the chair or a secretary to participants.
type Announcement struct {
	ID   AnnouncementID `json:"id"`
	By   PersonID       `json:"by"`
	At   time.Time      `json:"at"`
	Text string         `json:"text"`
}

// Announcements is a list of announcements, oldest first.
type Announcements []Announcement

// Find returns the entry with the given ID.
func (announcements Announcements) Find(id AnnouncementID) (Announcement, bool) {
	at := slices.IndexFunc(announcements, func(n Announcement) bool { return n.ID == id })
	if at < 0 {
		return Announcement{}, false
	}
	return announcements[at], true
}

// CountRecent returns the number of the person's announcements within RateLimitWindow.
func (announcements Announcements) CountRecent(by PersonID, now time.Time) (n int) {
	for _, x := range announcements {
		if x.By == by && now.Sub(x.At) < RateLimitWindow {
			n++
		}
	}
	return n
}

// Add returns the list with announcement n added. If the list already has an announcement with the ID of n, nothing
// changes. The list keeps at most MaxAnnouncements entries and drops the oldest.
func (announcements Announcements) Add(n Announcement) Announcements {
	if _, there := announcements.Find(n.ID); there {
		return announcements
	}
	announcements = append(slices.Clip(announcements), n)
	return slices.Clone(announcements[max(0, len(announcements)-MaxAnnouncements):])
}

// Inbox holds one participant's service requests and the announcements addressed to them.
type Inbox struct {
	ServiceRequests ServiceRequests `json:"service_requests,omitempty"`
	Announcements   Announcements   `json:"announcements,omitempty"`
	// AbsenceReason is the reason why the participant who owns this inbox is absent.
	AbsenceReason string `json:"absence_reason,omitempty"`
	// Answers holds the owner's answers to a request for written opinions.
	Answers Answers `json:"answers,omitempty"`
}
