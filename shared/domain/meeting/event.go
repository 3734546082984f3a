package meeting

import (
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/poll"
)

// Event is one entry in a meeting's event log. Its kind and version never change.
type Event struct {
	// Item is the item whose stream holds the event, or empty for the meeting stream.
	Item ItemID
	// Document is set, together with Item, if the event belongs to the stream of that document's shared annotation
	// layer.
	Document DocumentID
	// Sealed is true if the event belongs to the item's sealed stream, which only the server reads.
	Sealed bool
	// Secretariat is true if the event belongs to a stream for secretaries. Each agenda item has such a stream, and so
	// does the meeting. If Item is empty, the event belongs to the meeting's stream for secretaries.
	Secretariat bool
	// Absence is true if the event belongs to the stream that holds the reasons for absence.
	Absence bool
	// Script is true if the event belongs to the stream that holds the chair's script for Item.
	Script bool
	// To is the person whose private inbox stream contains the event. It is empty for events of other streams.
	To PersonID
	// By is the actor. For is the person on whose behalf they acted, if any.
	By, For PersonID
	At      time.Time
	Body    Body
}

// Body is the payload of an event. Kind has the form "noun.verb", in the past tense.
type Body interface{ Kind() string }

// Events in the meeting stream.
type (
	// Created is the first event of every meeting.
	Created struct {
		Description
	}
	// Described records a new description of the meeting.
	Described struct {
		Description
		// Reason explains a change of time or venue to the participants. Only Reschedule sets it.
		Reason string `json:"reason,omitempty"`
	}
	// ParticipantSet adds or replaces a participant. Someone who loses the Secretary role also stops acting for the
	// chair.
	ParticipantSet struct {
		Participant Participant `json:"participant"`
	}
	// ParticipantRemoved removes a participant from the meeting.
	ParticipantRemoved struct {
		Person PersonID `json:"person"`
	}
	// ItemAdded inserts a new or restored item into the agenda, before another item or at the end.
	ItemAdded struct {
		ID         ItemID      `json:"id"`
		Parent     ItemID      `json:"parent,omitempty"`
		Before     ItemID      `json:"before,omitempty"`
		Number     string      `json:"number,omitempty"`
		Type       ItemKind    `json:"type"`
		Details    ItemDetails `json:"brief,omitzero"`
		Minutes    int         `json:"minutes,omitempty"`
		Restricted bool        `json:"restricted,omitempty"`
		Audience   []PersonID  `json:"audience,omitempty"`
		Wider      bool        `json:"wider,omitempty"`
	}
	// ItemChanged replaces the fields of an agenda item that all participants can see.
	ItemChanged struct {
		ID      ItemID      `json:"id"`
		Type    ItemKind    `json:"type"`
		Details ItemDetails `json:"brief,omitzero"`
		Minutes int         `json:"minutes,omitempty"`
	}
	// ItemMoved moves an item and its sub-items. Item numbers that were fixed at publication do not change.
	ItemMoved struct {
		ID     ItemID `json:"id"`
		Parent ItemID `json:"parent,omitempty"`
		Before ItemID `json:"before,omitempty"`
	}
	// ItemRemoved removes an agenda item from a draft meeting. The item's events stay stored but are hidden, and the
	// item's ID is never reused.
	ItemRemoved struct {
		ID ItemID `json:"id"`
	}
	// AudienceSet sets who may see an agenda item. Details is a copy of the item's details that all participants can
	// read, so it is empty for a restricted item.
	AudienceSet struct {
		ID         ItemID      `json:"id"`
		Restricted bool        `json:"restricted,omitempty"`
		Audience   []PersonID  `json:"audience,omitempty"`
		Wider      bool        `json:"wider,omitempty"`
		Details    ItemDetails `json:"brief,omitzero"`
	}
	// MeetingPublished fixes the item numbers and makes the meeting visible to its participants.
	MeetingPublished struct {
		Numbers map[ItemID]string `json:"numbers"`
	}
	// SittingStarted opens a sitting. It records the quorum and the rule from which the quorum was computed.
	SittingStarted struct {
		Presiding PersonID          `json:"presiding"`
		Quorum    attendance.Quorum `json:"quorum,omitzero"`
		Rule      poll.Rule         `json:"rule,omitzero"`
	}
	// SittingPaused starts a break. Until is its planned end, if any.
	SittingPaused struct {
		Until time.Time `json:"until,omitzero"`
	}
	// SittingResumed ends the break.
	SittingResumed struct{}
	// SittingEnded ends a sitting and adjourns the meeting. Undone means that the sitting was opened by mistake and
	// does not count.
	SittingEnded struct {
		Undone bool `json:"undone,omitempty"`
	}
	// MeetingClosed records that the meeting was closed.
	MeetingClosed struct{}
	// ChairPassed changes who presides.
	ChairPassed struct {
		To PersonID `json:"to"`
	}
	// ChairDisconnected records that nobody who may give the chair's commands is connected.
	ChairDisconnected struct{}
	// ChairReconnected records that someone who may give the chair's commands is connected again.
	ChairReconnected struct{}
	// ActingAllowed records that a secretary may issue the chair's commands.
	ActingAllowed struct {
		Person PersonID `json:"person"`
	}
	// ActingTaken records that a secretary has started to act for the chair without the chair's consent, because the
	// chair is unreachable.
	ActingTaken struct {
		Person PersonID `json:"person"`
	}
	// ActingEnded ends a secretary's right to act for the chair.
	ActingEnded struct {
		Person PersonID `json:"person"`
	}
	// ItemStateSet changes an item's state. At most one item is running at a time.
	ItemStateSet struct {
		ID    ItemID    `json:"id"`
		State ItemState `json:"state"`
	}
)

// Events of an item's stream.
type (
	// ItemDetailsSet sets the item's title, unit and reporter.
	ItemDetailsSet struct {
		Details ItemDetails `json:"brief"`
	}
	// ItemReasonSet records why an item was postponed or withdrawn.
	ItemReasonSet struct {
		Reason string `json:"reason"`
	}
	// DocumentAttached adds a document with its first version.
	DocumentAttached struct {
		Document DocumentID `json:"document"`
		Title    string     `json:"title"`
		Type     string     `json:"type,omitempty"`
		Hash     string     `json:"hash"`
		Name     string     `json:"name"`
		Pages    int        `json:"pages"`
		Bytes    int64      `json:"bytes"`
		// Afterwards is true if the document was attached after the meeting closed.
		Afterwards bool `json:"afterwards,omitempty"`
	}
	// DocumentReplaced adds a version. The presented page does not change.
	DocumentReplaced struct {
		Document DocumentID `json:"document"`
		Hash     string     `json:"hash"`
		Name     string     `json:"name"`
		Pages    int        `json:"pages"`
		Bytes    int64      `json:"bytes"`
	}
	// DocumentRetitled changes a document's title and type.
	DocumentRetitled struct {
		Document DocumentID `json:"document"`
		Title    string     `json:"title"`
		Type     string     `json:"type,omitempty"`
	}
	// DocumentMoved changes the order of the item's documents.
	DocumentMoved struct {
		Document DocumentID `json:"document"`
		Before   DocumentID `json:"before,omitempty"`
	}
	// DocumentRemoved removes a document from the item.
	DocumentRemoved struct {
		Document DocumentID `json:"document"`
	}
	// PresenterSet sets the presenter. An empty Person means that there is none.
	PresenterSet struct {
		Person PersonID `json:"person,omitempty"`
	}
	// PresenterRequested adds a request to present.
	PresenterRequested struct {
		Person PersonID `json:"person"`
	}
	// PresenterRequestCancelled removes a request to present that was withdrawn or declined.
	PresenterRequestCancelled struct {
		Person PersonID `json:"person"`
	}
	// PageShown changes the presented page.
	PageShown struct {
		PageRef
	}
	// FollowersRecalled makes every device return to the page that the presenter shows.
	FollowersRecalled struct{}
)

// Kind implements Body. Event kinds are persisted and must never change.
func (Created) Kind() string                   { return "meeting.created" }
func (Described) Kind() string                 { return "meeting.described" }
func (ParticipantSet) Kind() string            { return "participant.set" }
func (ParticipantRemoved) Kind() string        { return "participant.removed" }
func (ItemAdded) Kind() string                 { return "item.added" }
func (ItemChanged) Kind() string               { return "item.changed" }
func (ItemMoved) Kind() string                 { return "item.moved" }
func (ItemRemoved) Kind() string               { return "item.removed" }
func (AudienceSet) Kind() string               { return "item.audience_set" }
func (MeetingPublished) Kind() string          { return "meeting.published" }
func (SittingStarted) Kind() string            { return "sitting.started" }
func (SittingPaused) Kind() string             { return "sitting.paused" }
func (SittingResumed) Kind() string            { return "sitting.resumed" }
func (SittingEnded) Kind() string              { return "sitting.ended" }
func (MeetingClosed) Kind() string             { return "meeting.closed" }
func (ChairPassed) Kind() string               { return "chair.passed" }
func (ChairDisconnected) Kind() string         { return "chair.cut_off" }
func (ChairReconnected) Kind() string          { return "chair.back" }
func (ActingAllowed) Kind() string             { return "acting.allowed" }
func (ActingTaken) Kind() string               { return "acting.taken" }
func (ActingEnded) Kind() string               { return "acting.ended" }
func (ItemStateSet) Kind() string              { return "item.state_set" }
func (ItemDetailsSet) Kind() string            { return "item.briefed" }
func (ItemReasonSet) Kind() string             { return "item.reasoned" }
func (DocumentAttached) Kind() string          { return "document.attached" }
func (DocumentReplaced) Kind() string          { return "document.replaced" }
func (DocumentRetitled) Kind() string          { return "document.retitled" }
func (DocumentMoved) Kind() string             { return "document.moved" }
func (DocumentRemoved) Kind() string           { return "document.removed" }
func (PresenterSet) Kind() string              { return "presenter.set" }
func (PresenterRequested) Kind() string        { return "presenter.asked" }
func (PresenterRequestCancelled) Kind() string { return "presenter.dropped" }
func (PageShown) Kind() string                 { return "page.shown" }
func (FollowersRecalled) Kind() string         { return "followers.recalled" }
