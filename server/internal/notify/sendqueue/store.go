package sendqueue

import (
	"context"
	"encoding/json"
	"net/mail"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Mailing is one send request: a message for each of several people, with shared attachments.
type Mailing struct {
	// ID is the idempotency key: repeating a request sends nothing twice.
	ID        string
	MeetingID string
	QueuedAt  time.Time
	// Expires is the time after which unsent messages are given up.
	Expires     time.Time
	Attachments []Attachment
	Messages    []Message
}

// Message is one recipient's message in a Mailing.
type Message struct {
	Person  roster.PersonID `json:"person"`
	To      mail.Address    `json:"to"`
	Subject string          `json:"subject"`
	Text    string          `json:"text"`
	// Short is the text for an SMS. Without it, the message takes only the other channels, unless IsDeferred.
	Short string `json:"short,omitempty"`
	// Link is the address in the app that the message leads to, such as "/tasks/ID". It may be empty.
	Link string `json:"link,omitempty"`
	// IsReminder also sends it to the webhook.
	IsReminder bool `json:"is_reminder,omitempty"`
	// IsDeferred means that a function of BeforeSending writes the texts.
	IsDeferred bool `json:"is_deferred,omitempty"`
	// Channel is set by Service.Send, which also puts the person's address in that channel into To. Empty means e-mail.
	Channel protocol.Channel `json:"channel,omitempty"`
	// Calendar is an iCalendar object, and CalendarMethod is its iTIP method.
	Calendar       []byte `json:"calendar,omitempty"`
	CalendarMethod string `json:"calendar_method,omitempty"`
	// NoAttachments means that this message is sent without the attachments of its Mailing.
	NoAttachments bool `json:"no_attachments,omitempty"`
	// Metadata is opaque caller data, returned in the Delivery.
	Metadata json.RawMessage `json:"-"`
}

// State is the delivery state of a message.
type State string

// Delivery states.
const (
	Waiting  State = "waiting"
	Sent     State = "sent" // accepted by the mail server or the gateway
	Refused  State = "refused"
	Replaced State = "replaced" // superseded by a newer message, or outdated, before it was sent
)

// Delivery is the delivery status of one message.
type Delivery struct {
	MailingID string
	Person    roster.PersonID
	Channel   protocol.Channel // empty for e-mail
	Address   string
	State     State
	// At is when the message entered its current delivery state. For a pending message, it is when the message was queued.
	At time.Time
	// Code is the reason why the message was refused or is still pending; see package protocol. ServerReply is the mail
	// server's response text.
	Code, ServerReply string
	Metadata          json.RawMessage
}

// Primary returns one delivery for each mailing and person: the e-mail, or else the first other one. It keeps their order.
func Primary(all []Delivery) (out []Delivery) {
	indexByKey := map[messageKey]int{}
	for _, d := range all {
		key := messageKey{d.MailingID, d.Person}
		at, seen := indexByKey[key]
		switch {
		case !seen:
			indexByKey[key] = len(out)
			out = append(out, d)
		case d.Channel == "":
			out[at] = d
		}
	}

	return out
}

// Store persists mailings and contact details. Writes are durable when they return.
type Store interface {
	// Add saves a mailing and marks all its messages as pending. It does nothing if a mailing with this ID exists. If a
	// recipient still has an older pending message in that channel about the mailing's meeting, that gets the state
	// Replaced.
	Add(ctx context.Context, m Mailing) error
	// ListPending returns the mailings that have pending messages, oldest first. Each returned mailing contains only its
	// pending messages.
	ListPending(ctx context.Context) ([]Mailing, error)
	// IsPending reports whether a person's message in a mailing is still pending.
	IsPending(ctx context.Context, mailing string, person roster.PersonID, channel protocol.Channel) (bool, error)
	// SaveOutcome records the outcome of a pending message and deletes the message's text. It can also record that an
	// message was sent before a newer one replaced it. When a mailing has no pending messages left, SaveOutcome also
	// deletes the mailing's attachments.
	SaveOutcome(ctx context.Context, r Delivery) error
	// Deliveries returns the status of all messages about a meeting, oldest mailing first and then by person.
	Deliveries(ctx context.Context, meeting string) ([]Delivery, error)

	// ForgetAddresses clears the address and the mail server's reply in a person's deliveries that are not pending.
	ForgetAddresses(ctx context.Context, person roster.PersonID) error

	// SetContact saves a person's contact details. An empty Contact deletes them.
	SetContact(ctx context.Context, person roster.PersonID, c roster.Contact) error
	// Contacts returns the contact details of everyone who has any.
	Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error)
}
