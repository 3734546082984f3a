package meeting

import (
	"slices"

	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// These commands let participants request a service from the secretaries, and send announcements.
type (
	// RequestService asks the secretaries for a service, such as bringing water. The client chooses the request's ID.
	// The command does nothing if the sender already has a pending request with equal content. Only a request of the
	// question kind has a text.
	RequestService struct {
		Call secretariat.ServiceRequestID `json:"call"`
		Type secretariat.ServiceKind      `json:"type"`
		Text string                       `json:"text,omitempty"`
	}
	// SetServiceState changes the state of a service request. A secretary marks it as seen or served; the requester
	// may withdraw it.
	SetServiceState struct {
		Call  secretariat.ServiceRequestID `json:"call"`
		State secretariat.ServiceState     `json:"state"`
	}
	// Announce sends an announcement to all participants, to the audience of Item, or to the person To.
	Announce struct {
		Notice secretariat.AnnouncementID `json:"notice"`
		Item   ItemID                     `json:"item,omitempty"`
		To     PersonID                   `json:"to,omitempty"`
		Text   string                     `json:"text"`
	}
)

// Events about service requests go to two streams: the stream for the secretaries and the requester's inbox. An
// announcement goes to the stream that its recipients read.
type (
	// ServiceRequested adds a service request.
	ServiceRequested struct {
		Call   secretariat.ServiceRequestID `json:"call"`
		Person PersonID                     `json:"person"`
		Type   secretariat.ServiceKind      `json:"type"`
		Text   string                       `json:"text,omitempty"`
	}
	// ServiceStateSet changes the state of a service request.
	ServiceStateSet struct {
		Call  secretariat.ServiceRequestID `json:"call"`
		State secretariat.ServiceState     `json:"state"`
	}
	// AnnouncementMade adds an announcement.
	AnnouncementMade struct {
		Notice secretariat.AnnouncementID `json:"notice"`
		Text   string                     `json:"text"`
	}
)

// Kind implements Command.
func (RequestService) Kind() string  { return "service.request" }
func (SetServiceState) Kind() string { return "service.set_state" }
func (Announce) Kind() string        { return "meeting.announce" }

// Kind implements Body. Event kinds are persisted and must never change.
func (ServiceRequested) Kind() string { return "service.requested" }
func (ServiceStateSet) Kind() string  { return "service.state_set" }
func (AnnouncementMade) Kind() string { return "announcement.made" }

var (
	_ = declare(command[RequestService]{decide: (*decision).requestService})
	_ = declare(command[SetServiceState]{decide: (*decision).setServiceState})
	_ = declare(command[Announce]{decide: (*decision).announce})
)

// mayReadInbox reports whether a person may read an inbox. Only its owner may.
func (s State) mayReadInbox(who PersonID, st Stream) bool {
	return who == st.Person && s.Phase != Draft && s.MaySeeMeeting(who) && !s.IsProjector(who)
}

var _ = declareEvents(StreamInbox, State.applyInboxEvent,
	AnnouncementMade{},
	ServiceRequested{},
	ServiceStateSet{},
	AbsenceExplained{},
	AnswerRecorded{},
)

// applyInboxEvent applies an event of an inbox stream.
func (s State) applyInboxEvent(e Event) State {
	box := s.Inboxes[e.Person]
	switch b := e.Body.(type) {
	case AnnouncementMade:
		box.Announcements = box.Announcements.Add(e.toAnnouncement(b))
	case ServiceRequested, ServiceStateSet:
		box.ServiceRequests = e.applyToServiceRequests(box.ServiceRequests)
	case AbsenceExplained:
		box.AbsenceReason = b.Reason
	case AnswerRecorded:
		box.Answers = box.Answers.With(b.Answer)
	default:
		return s
	}

	s.Inboxes = withEntry(s.Inboxes, e.Person, box)
	return s
}

func (e Event) toAnnouncement(b AnnouncementMade) secretariat.Announcement {
	return secretariat.Announcement{ID: b.Notice, By: e.By, At: e.At, Text: b.Text}
}

// applyToServiceRequests applies a service request event to the list.
func (e Event) applyToServiceRequests(all secretariat.ServiceRequests) secretariat.ServiceRequests {
	switch b := e.Body.(type) {
	case ServiceRequested:
		return all.Add(secretariat.ServiceRequest{
			ID:          b.Call,
			Person:      b.Person,
			Kind:        b.Type,
			Text:        b.Text,
			RequestedAt: e.At,
		})
	case ServiceStateSet:
		return all.SetState(b.Call, b.State, e.By)
	}

	return all
}

// emitServiceEvent emits an event about a service request to two streams: the stream for the secretaries and the inbox
// of the requester (owner).
func (d *decision) emitServiceEvent(owner PersonID, b Body) {
	d.emitTo(SecretariatStream(""), b)
	d.emitTo(InboxStream(owner), b)
}

func (d *decision) requestService(c RequestService) error {
	who := d.actor.Person
	mine := d.state.Inboxes[who].ServiceRequests

	minLen, maxLen := 0, 0
	if c.Type == secretariat.ServiceKindQuestion {
		minLen = 1
		maxLen = secretariat.MaxServiceTextLen
	}

	body, ok := text.CleanParagraphs(c.Text, minLen, maxLen)
	if !d.state.MayRead(who, InboxStream(who)) {
		return newRefusal(NotAllowed, c.Kind())
	}
	if err := d.checkPresenceMayBeRecorded(); err != nil {
		return err
	}

	isDuplicate := func(o secretariat.ServiceRequest) bool {
		asksForSame := o.Kind == c.Type && o.Text == body
		return asksForSame && (o.IsPending() || o.ID == c.Call)
	}
	switch {
	case !slices.Contains(secretariat.ServiceKinds, c.Type):
		return newRefusal(Invalid, "type")
	case !ok:
		return newRefusal(Invalid, "text")
	case !text.ValidID(string(c.Call)):
		return newRefusal(Invalid, "call")
	case slices.ContainsFunc(mine, isDuplicate):
		return nil
	}

	if _, taken := d.state.Secretariat[""].ServiceRequests.Find(c.Call); taken {
		return newRefusal(IDAlreadyUsed, "call")
	}

	if mine.CountRecent(d.now) >= secretariat.MaxRecent ||
		d.state.Secretariat[""].ServiceRequests.CountPending() >= secretariat.MaxServiceRequests {
		return newRefusal(TooMany, "service_requests")
	}

	d.emitServiceEvent(who, ServiceRequested{Call: c.Call, Person: who, Type: c.Type, Text: body})
	return nil
}

func (d *decision) setServiceState(c SetServiceState) error {
	call, there := d.state.Inboxes[d.actor.Person].ServiceRequests.Find(c.Call)
	serves := d.state.MayRead(d.actor.Person, SecretariatStream(""))
	if !there && serves {
		call, there = d.state.Secretariat[""].ServiceRequests.Find(c.Call)
	}

	mine := there && call.Person == d.actor.Person
	switch {
	case c.State != secretariat.ServiceRequestSeen &&
		c.State != secretariat.ServiceRequestDone &&
		c.State != secretariat.ServiceRequestWithdrawn:
		return newRefusal(Invalid, "state")
	case !there && !serves:
		return newRefusal(NotAllowed, c.Kind())
	case !there:
		return newRefusal(NotFound, "call")
	case c.State == secretariat.ServiceRequestWithdrawn && !mine, c.State != secretariat.ServiceRequestWithdrawn && !serves:
		return newRefusal(NotAllowed, c.Kind())
	case !call.IsPending() || call.State == c.State:
		return nil // already handled
	}

	d.emitServiceEvent(call.Person, ServiceStateSet(c))
	return nil
}

func (d *decision) announce(c Announce) error {
	if !d.state.People[d.actor.Person].HasRole(Secretary) {
		if err := d.requireChair(c); err != nil {
			return err
		}
	}

	body, ok := text.CleanParagraphs(c.Text, 1, secretariat.MaxAnnouncementTextLen)
	switch {
	case d.state.Phase == Draft:
		return newRefusal(BadState, string(Draft))
	case !ok:
		return newRefusal(Invalid, "text")
	case !text.ValidID(string(c.Notice)):
		return newRefusal(Invalid, "notice")
	case c.Item != "" && c.To != "":
		return newRefusal(Invalid, "to")
	case c.Item != "" && !d.state.MaySeeItem(d.actor.Person, c.Item):
		return newRefusal(NotFound, "item")
	case c.To != "" && (d.state.People[c.To].Person == "" || d.state.IsProjector(c.To)):
		return newRefusal(NotFound, "to")
	}

	stream := MeetingStream()
	all := d.state.Announcements
	if c.Item != "" {
		stream = ItemStream(c.Item)
		all = d.state.Contents[c.Item].Announcements
	} else if c.To != "" {
		stream = InboxStream(c.To)
		all = d.state.Inboxes[c.To].Announcements
	}

	if old, there := all.Find(c.Notice); there {
		if old.By == d.actor.Person && old.Text == body {
			return nil
		}
		return newRefusal(IDAlreadyUsed, "notice")
	}

	if all.CountRecent(d.actor.Person, d.now) >= secretariat.MaxRecent {
		return newRefusal(TooMany, "announcements")
	}

	d.emitTo(stream, AnnouncementMade{c.Notice, body})
	return nil
}

var _ = declareEvent(StreamMeeting, State.applyAnnouncement)

func (s State) applyAnnouncement(b AnnouncementMade, e Event) State {
	s.Announcements = s.Announcements.Add(e.toAnnouncement(b))
	return s
}

var _ = declareEvents(StreamItem, inItem(Content.applyAnnouncement), AnnouncementMade{})

func (c Content) applyAnnouncement(e Event) (Content, bool) {
	c.Announcements = c.Announcements.Add(e.toAnnouncement(e.Body.(AnnouncementMade)))
	return c, true
}
