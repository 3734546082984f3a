package mailqueue

import (
	"context"
	"encoding/json"
	"net/mail"
	"time"

	"phonghop/shared/domain/roster"
)

// Mailing is one send request: an e-mail for each of several people, with shared attachments.
type Mailing struct {
	// ID is the idempotency key: repeating a request sends nothing twice.
	ID        string
	MeetingID string
	QueuedAt  time.Time
	// Expires is the time after which unsent e-mails are given up.
	Expires     time.Time
	Attachments []Attachment
	Emails      []Email
}

// Email is one recipient's message in a Mailing.
type Email struct {
	Person  roster.PersonID `json:"person"`
	To      mail.Address    `json:"to"`
	Subject string          `json:"subject"`
	Text    string          `json:"text"`
	// Calendar is an iCalendar object, and CalendarMethod is its iTIP method.
	Calendar       []byte `json:"calendar,omitempty"`
	CalendarMethod string `json:"calendar_method,omitempty"`
	// NoAttachments means that this e-mail is sent without the attachments of its Mailing.
	NoAttachments bool `json:"no_attachments,omitempty"`
	// Metadata is opaque caller data, returned in the Delivery.
	Metadata json.RawMessage `json:"-"`
}

// State is the delivery state of an e-mail.
type State string

// Delivery states.
const (
	Waiting  State = "waiting"
	Sent     State = "sent" // accepted by the mail server
	Refused  State = "refused"
	Replaced State = "replaced" // superseded by a newer e-mail, or outdated, before it was sent
)

// Delivery is the delivery status of one e-mail.
type Delivery struct {
	MailingID string
	Person    roster.PersonID
	Address   string
	State     State
	// At is when the e-mail entered its current delivery state. For a pending e-mail, it is when the e-mail was queued.
	At time.Time
	// Code is the reason why the e-mail was refused or is still pending; see package protocol. ServerReply is the mail
	// server's response text.
	Code, ServerReply string
	Metadata          json.RawMessage
}

// Store persists mailings and contact details. Writes are durable when they return.
type Store interface {
	// Add saves a mailing and marks all its e-mails as pending. It does nothing if a mailing with this ID exists. If a
	// recipient still has an older pending e-mail about the mailing's meeting, the older e-mail gets the state
	// Replaced.
	Add(ctx context.Context, m Mailing) error
	// ListPending returns the mailings that have pending e-mails, oldest first. Each returned mailing contains only its
	// pending e-mails.
	ListPending(ctx context.Context) ([]Mailing, error)
	// IsPending reports whether a person's e-mail in a mailing is still pending.
	IsPending(ctx context.Context, mailing string, person roster.PersonID) (bool, error)
	// SaveOutcome records the outcome of a pending e-mail and deletes the e-mail's text. It can also record that an
	// e-mail was sent before a newer one replaced it. When a mailing has no pending e-mails left, SaveOutcome also
	// deletes the mailing's attachments.
	SaveOutcome(ctx context.Context, r Delivery) error
	// Deliveries returns the status of all e-mails about a meeting, oldest mailing first and then by person.
	Deliveries(ctx context.Context, meeting string) ([]Delivery, error)

	// ForgetAddresses clears the address and the mail server's reply in a person's deliveries that are not pending.
	ForgetAddresses(ctx context.Context, person roster.PersonID) error

	// SetContact saves a person's contact details. An empty Contact deletes them.
	SetContact(ctx context.Context, person roster.PersonID, c roster.Contact) error
	// Contacts returns the contact details of everyone who has any.
	Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error)
}
