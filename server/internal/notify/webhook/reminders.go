package webhook

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Reminders is the sendqueue.Gateway for the office's messaging service. It sends one signed POST request for each reminder. A retry has
// the webhook-id header of the first attempt.
type Reminders struct {
	URL    string
	Secret []byte // signing key
	Client *http.Client
	Now    func() time.Time
	// Contacts returns phone numbers and e-mail addresses.
	Contacts func(ctx context.Context) (map[roster.PersonID]roster.Contact, error)
}

// Limits on the signing key, in bytes.
const (
	minSecretBytes = 24 // per Standard Webhooks
	maxSecretBytes = 64
)

// NewReminders validates the service URL and the shared secret ("whsec_" followed by base64). The caller sets Contacts.
func NewReminders(address, secret string) (*Reminders, error) {
	if !IsAllowedURL(address) {
		return nil, fmt.Errorf("%q is not a URL such as https://tin-nhan.example.vn/nhac-viec; plain HTTP is allowed only for localhost",
			address)
	}

	key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, SecretPrefix))
	if err != nil || len(key) < minSecretBytes || len(key) > maxSecretBytes {
		return nil, fmt.Errorf("the secret must be whsec_ and %d to %d random bytes as base64: echo whsec_$(openssl rand -base64 32)",
			minSecretBytes, maxSecretBytes)
	}
	return &Reminders{URL: address, Secret: key, Now: time.Now, Client: NewClient()}, nil
}

// Enabled implements sendqueue.Gateway.
func (*Reminders) Enabled() bool { return true }

// AddressOf implements sendqueue.Gateway. The service may know a person by their ID alone.
func (*Reminders) AddressOf(person roster.PersonID, _ roster.Contact) string { return string(person) }

// reminderPayload is the JSON body for one person.
type reminderPayload struct {
	Type      string    `json:"type"`
	Timestamp time.Time `json:"timestamp"`
	Data      struct {
		Person  roster.PersonID `json:"person"`
		Name    string          `json:"name"`
		Phone   string          `json:"phone,omitempty"`
		Mail    string          `json:"mail,omitempty"`
		Subject string          `json:"subject"`
		Text    string          `json:"text"`
	} `json:"data"`
}

// Send implements sendqueue.Gateway. The statuses 400 and 422 reject a message for good, 500 makes only that message wait, and any other
// failure makes all wait.
func (r *Reminders) Send(ctx context.Context, m sendqueue.Outgoing) error {
	contacts, err := r.Contacts(ctx)
	if err != nil {
		return fmt.Errorf("read contacts: %w", err)
	}

	out := reminderPayload{Type: "tasks.reminded", Timestamp: m.QueuedAt.UTC().Truncate(time.Second)}
	out.Data.Person = m.Person
	out.Data.Name = m.To.Name
	out.Data.Phone = contacts[m.Person].Phone
	out.Data.Mail = contacts[m.Person].Mail
	out.Data.Subject = m.Subject
	out.Data.Text = m.Text
	body, err := json.Marshal(out)
	if err != nil {
		return err
	}

	status, err := Post(ctx, r.Client, Message{URL: r.URL, Secret: r.Secret, ID: m.ID, SentAt: r.Now(), Body: body})
	switch status {
	case http.StatusBadRequest, http.StatusUnprocessableEntity:
		return &sendqueue.SendFailure{Code: protocol.MailRefused, ServerReply: err.Error()}
	case http.StatusInternalServerError:
		return &sendqueue.SendFailure{Code: protocol.MailTryAgainLater, ServerReply: err.Error(), Temporary: true}
	}
	return err
}
