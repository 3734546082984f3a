package protocol

import (
	"time"

	"phonghop/shared/domain/roster"
)

// Endpoints for a meeting's invitations. See [H34] and [H35].
const (
	ListInvitations    Endpoint[None, Invitations]                 = "GET /v1/meetings/{meeting}/invitations"
	MailInvitations    Endpoint[SendInvitations, Invitations]      = "POST /v1/meetings/{meeting}/invitations"
	AddInvitationCopy  Endpoint[RecordInvitationCopy, Invitations] = "POST /v1/meetings/{meeting}/invitations/copies"
	GetPhoneList       Endpoint[None, File]                        = "GET /v1/meetings/{meeting}/phones"
	GetMeetingCalendar Endpoint[None, File]                        = "GET /v1/meetings/{meeting}/calendar"
)

// Reasons why an e-mail was not delivered. The first reasons are problems with the recipient. The others are problems
// with the outgoing mail server; in those cases the e-mail stays queued.
const (
	MailNoMailbox            = "no_mailbox"   // unknown recipient address
	MailMailboxFull          = "mailbox_full" // the mailbox is full
	MailTooLarge             = "too_large"
	MailRefused              = "refused"       // another reason, given in the server's reply
	MailTryAgainLater        = "later"         // the server asked to retry later
	MailNoServer             = "no_server"     // the mail server is unreachable
	MailSignInFailed         = "sign_in"       // the mail server rejected the user name or password
	MailSenderRejected       = "sender"        // the mail server rejected the room's sender address
	MailCertificateUntrusted = "certificate"   // the mail server's certificate is not trusted
	MailGreetingRejected     = "greeting"      // the mail server rejected the name in EHLO
	MailNotPermitted         = "not_permitted" // the mail server does not let this machine or account send to the address
	MailNoEncryption         = "no_encryption" // the mail server offers no TLS, so the password was not sent
	MailHeld                 = "held"          // the room was restored, and waits for ReleaseMail
	MailDiscarded            = "discarded"     // by ReleaseMail
)

// Bodies of the routes for external invitations.
type (
	// Contacts is the response of GET /v1/contacts.
	Contacts struct {
		Contacts map[roster.PersonID]roster.Contact `json:"contacts"`
		// HomeRooms has the name of the home room of each guest from another room of a cluster. See [H40b].
		HomeRooms map[roster.PersonID]string `json:"home_rooms,omitempty"`
	}

	// SendInvitations is the body of POST /v1/meetings/{meeting}/invitations. The client chooses the ID, which makes
	// the request idempotent.
	SendInvitations struct {
		ID string `json:"id"`
		// People lists the people to e-mail, even if they were already invited. If the list is empty, the server
		// e-mails everyone who has no invitation or an outdated one.
		People []roster.PersonID `json:"people,omitempty"`
		// Withdraw sends a cancellation to everyone who was invited.
		Withdraw bool `json:"withdraw,omitempty"`
		// AttachUnsigned attaches the generated invitation although Invitations.IsSignedOutdated is true.
		AttachUnsigned bool `json:"attach_unsigned,omitempty"`
	}

	// Invitations is the response of the routes that send and list a meeting's invitations.
	Invitations struct {
		// IsSignedOutdated is true if an invitation was issued, and no longer says what the meeting's plan does.
		IsSignedOutdated bool `json:"is_signed_outdated,omitempty"`

		Mail      bool      `json:"mail,omitempty"`      // the room can send e-mail or SMS
		Withdrawn bool      `json:"withdrawn,omitempty"` // a cancellation was sent to everyone
		Due       int       `json:"due,omitempty"`       // number of people who would be e-mailed now
		Text      string    `json:"text"`                // text to paste into an SMS or a chat
		People    []Invitee `json:"people"`              // by precedence, followed by those no longer invited
		// Copies describes the latest copy of each form that a secretary took for all invitees.
		Copies []InvitationCopy `json:"copies,omitempty"`
	}

	// RecordInvitationCopy is the body of POST /v1/meetings/{meeting}/invitations/copies. It reports that a secretary
	// took the current invitation to pass it on outside the system.
	RecordInvitationCopy struct {
		Form   string          `json:"form"`             // InvitationAsText or InvitationAsDocument
		Person roster.PersonID `json:"person,omitempty"` // empty if the copy is for all invitees
	}

	// InvitationCopy is an invitation that left the system in another way than by e-mail.
	InvitationCopy struct {
		Form    string    `json:"form"` // such as InvitationAsText
		At      time.Time `json:"at"`
		Changes []string  `json:"changes,omitempty"` // what has changed since, such as ChangedTime
	}

	// Invitee is the invitation status of one person.
	Invitee struct {
		Person      roster.PersonID `json:"person"`
		Name        string          `json:"name"`
		Mail        string          `json:"mail,omitempty"` // address for the next e-mail, or else the number for the next SMS
		Phone       string          `json:"phone,omitempty"`
		State       string          `json:"state,omitempty"`        // state of the last e-mail, such as EmailWaiting
		At          time.Time       `json:"at,omitzero"`            // when State was reached
		Outdated    bool            `json:"outdated,omitempty"`     // the person holds an old version; see Changes
		Code        string          `json:"code,omitempty"`         // why it was refused or is still queued, such as MailNoMailbox
		ServerReply string          `json:"server_reply,omitempty"` // the mail server's reply text
		// Channel is BySMS if State is that of an SMS, because the person got no e-mail.
		Channel Channel `json:"channel,omitempty"`
		// Changes lists what has changed since the version that the person holds, such as ChangedTime.
		Changes []string `json:"changes,omitempty"`
		// Copy is the form in which the person holds the invitation, if no e-mail has reached them.
		Copy string `json:"copy,omitempty"`
		// Text replaces Invitations.Text for a guest of single items, and for a person who is no longer invited.
		Text string `json:"text,omitempty"`
	}
)

// Forms in which an invitation leaves the system, apart from e-mail.
const (
	InvitationAsText     = "text"     // the short text for SMS and chat
	InvitationAsDocument = "document" // the full text, or the PDF or DOCX file
	InvitationAsCalendar = "calendar" // the calendar file
	InvitationAsIssued   = "issued"   // the signed document, which invitees read in the app
)

// Differences between two versions of an invitation.
const (
	ChangedCancelled = "cancelled" // the meeting was cancelled or the invitation withdrawn, or it is valid again
	ChangedTime      = "time"
	ChangedPlace     = "place"
	ChangedTitle     = "title"
	ChangedChair     = "chair"
	ChangedAgenda    = "agenda"
	ChangedItems     = "items"   // the items to which a guest is invited
	ChangedWording   = "wording" // passages of the document that were edited by hand
)

// Delivery states of an e-mail.
const (
	EmailWaiting   = "waiting"
	EmailSent      = "sent"
	EmailRefused   = "refused"
	EmailWithdrawn = "withdrawn" // the last e-mail cancelled the invitation
)
