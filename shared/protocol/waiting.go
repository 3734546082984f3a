package protocol

import (
	"time"

	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

// Endpoints for what people owe the caller, and for the notices about it. See [Z24] to [Z26].
const (
	ListWaiting   Endpoint[None, Waiting]           = "GET /v1/waiting"
	SendReminders Endpoint[ContactRequest, Waiting] = "POST /v1/waiting/reminders"
	RecordCalls   Endpoint[ContactRequest, Waiting] = "POST /v1/waiting/calls"
	MarkSeen      Endpoint[SeenObligations, None]   = "POST /v1/owed/seen"
)

// MaxWaitingRows limits Waiting.Rows, ContactRequest.Debtors and SeenObligations.Obligations.
const MaxWaitingRows = 2000

// Channel is a way in which a notice leaves the server.
type Channel string

// The channels. A notice is always in the app too.
const (
	ByEmail   Channel = "email"
	BySMS     Channel = "sms"
	ByWebhook Channel = "webhook" // only for reminders
)

// Debtor identifies one person's part in an obligation. Person is empty for a unit or a person without an account.
type Debtor struct {
	Obligation obligation.ID   `json:"obligation"`
	Person     roster.PersonID `json:"person,omitempty"`
}

type (
	// Waiting lists what others owe the caller, or a person whose secretary the caller is. Late rows come first, then those with the
	// nearest deadline. The reply to a ContactRequest has only the rows that it names.
	Waiting struct {
		Rows []WaitingRow `json:"rows"`
	}

	// WaitingRow is one thing that one person owes.
	WaitingRow struct {
		Person roster.PersonID `json:"person,omitempty"`
		// Obligation has no people.
		Obligation obligation.Obligation `json:"obligation"`
		IsLate     bool                  `json:"is_late,omitempty"`
		// Group is equal in the rows of the tasks that were given to several assignees at once, and Progress counts those tasks.
		Group    string        `json:"group,omitempty"`
		Progress task.Progress `json:"progress,omitzero"`

		Name  string `json:"name"`
		Unit  string `json:"unit,omitempty"` // or else the position
		Phone string `json:"phone,omitempty"`
		// GetsNoSMS is true if the room sends SMS, but Phone is not a mobile number.
		GetsNoSMS bool    `json:"gets_no_sms,omitempty"`
		Contact   Contact `json:"contact,omitzero"`
		// Text is a reminder to paste into a chat, without the person's name. Only the reply to SendReminders has it, and not on an
		// independent LAN.
		Text string `json:"text,omitempty"`
		// WasJustReminded is true in the reply to SendReminders if nothing was sent, because a reminder left within the last hour.
		WasJustReminded bool `json:"was_just_reminded,omitempty"`
	}

	// Contact is what is known of the attempts to reach a person since an obligation's last occasion.
	Contact struct {
		// NoticeAt is when the latest notice was made, or zero. Deliveries has an entry for each channel that it took.
		NoticeAt   time.Time        `json:"notice_at,omitzero"`
		Deliveries []NoticeDelivery `json:"deliveries,omitempty"`
		// SeenAt is when the person last opened the matter in the app, and CalledAt when a call was last recorded.
		SeenAt   time.Time `json:"seen_at,omitzero"`
		CalledAt time.Time `json:"called_at,omitzero"`
	}

	// NoticeDelivery is the state of a notice in one channel.
	NoticeDelivery struct {
		Channel Channel `json:"channel"`
		// State is EmailWaiting, EmailRefused, or EmailSent once the mail server or the gateway has accepted it.
		State string    `json:"state"`
		At    time.Time `json:"at"`
		Code  string    `json:"code,omitempty"` // why it waits or was refused, such as MailNoServer
	}

	// ContactRequest names rows of Waiting. The client chooses the ID, which makes the request idempotent.
	ContactRequest struct {
		ID      string   `json:"id"`
		Debtors []Debtor `json:"debtors"`
	}

	// SeenObligations names what the caller owes and has just opened.
	SeenObligations struct {
		Obligations []obligation.ID `json:"obligations"`
	}
)

// Debtor returns the row's identity.
func (r WaitingRow) Debtor() Debtor { return Debtor{Obligation: r.Obligation.ID(), Person: r.Person} }

// IsOfSamePerson reports whether both rows are of one person, or of one name without an account.
func (r WaitingRow) IsOfSamePerson(other WaitingRow) bool {
	return r.Person == other.Person && r.Name == other.Name
}

// ContactState sums up a Contact.
type ContactState int

// The states of a Contact, from the weakest to the strongest.
const (
	NotNotified  ContactState = iota // there was no notice yet
	NotReachable                     // the notice is only in the app, and was not opened
	NoticeFailed
	NoticeQueued
	NoticeHandedOver // to the mail server or a gateway
	NoticeSeen
	Called
)

// IsReached reports whether the notice has left the server, or the person knows of it.
func (s ContactState) IsReached() bool { return s >= NoticeHandedOver }

var contactStateByDelivery = map[string]ContactState{EmailRefused: NoticeFailed, EmailWaiting: NoticeQueued, EmailSent: NoticeHandedOver}

// State returns the strongest thing that is known since the latest notice, with its time. channel is set if that is a delivery.
func (c Contact) State() (state ContactState, at time.Time, channel Channel) {
	switch {
	case c.CalledAt.After(c.SeenAt) && !c.CalledAt.Before(c.NoticeAt):
		return Called, c.CalledAt, ""
	case !c.SeenAt.IsZero() && !c.SeenAt.Before(c.NoticeAt):
		return NoticeSeen, c.SeenAt, ""
	case c.NoticeAt.IsZero():
		return NotNotified, at, ""
	}

	state = NotReachable
	at = c.NoticeAt
	for _, d := range c.Deliveries {
		if next := contactStateByDelivery[d.State]; next > state {
			state = next
			at = d.At
			channel = d.Channel
		}
	}

	return state, at, channel
}
