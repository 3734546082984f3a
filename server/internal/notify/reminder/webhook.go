package reminder

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"phonghop/server/internal/notify/webhook"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

// Webhook sends reminders to the institution's messaging service. It sends one signed POST request per person,
// following the Standard Webhooks specification. A retry after a lost reply or a restart reuses the webhook-id header
// of the first attempt.
type Webhook struct {
	URL    string
	Secret []byte // signing key
	Client *http.Client
	Now    func() time.Time
	// Roster returns the roster, for names. Contacts returns phone numbers and e-mail addresses.
	Roster   func() roster.State
	Contacts func(ctx context.Context) (map[roster.PersonID]roster.Contact, error)

	batchID     string // the batch that delivered refers to
	deliveredTo map[task.PersonID]bool
}

// Webhook limits.
const (
	minSecretBytes = 24 // per Standard Webhooks
	maxSecretBytes = 64
)

// NewWebhook validates the service URL and the shared secret ("whsec_" followed by base64).
func NewWebhook(address, secret string) (*Webhook, error) {
	if !webhook.IsAllowedURL(address) {
		return nil, fmt.Errorf("%q is not a URL such as https://tin-nhan.example.vn/nhac-viec; plain HTTP is allowed only for localhost",
			address)
	}

	key, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(secret, webhook.SecretPrefix))
	if err != nil || len(key) < minSecretBytes || len(key) > maxSecretBytes {
		return nil, fmt.Errorf("the secret must be whsec_ and %d to %d random bytes as base64: echo whsec_$(openssl rand -base64 32)",
			minSecretBytes, maxSecretBytes)
	}

	return &Webhook{URL: address, Secret: key, Now: time.Now, Client: webhook.NewClient()}, nil
}

// webhookPayload is the JSON body for one person.
type webhookPayload struct {
	Type      string    `json:"type"`
	Timestamp time.Time `json:"timestamp"`
	Data      struct {
		Person  task.PersonID `json:"person"`
		Name    string        `json:"name"`
		Phone   string        `json:"phone,omitempty"`
		Mail    string        `json:"mail,omitempty"`
		Subject string        `json:"subject"`
		Text    string        `json:"text"`
	} `json:"data"`
}

// Remind implements Notifier. If the messaging service is down, the next call to Remind continues with the people who
// have not received their message. If only one message fails, Remind still sends the remaining messages. Later calls
// retry only the failed message, until it expires.
func (w *Webhook) Remind(ctx context.Context, m MorningBatch) error {
	contacts, err := w.Contacts(ctx)
	if err != nil {
		return fmt.Errorf("read contacts: %w", err)
	}

	if w.batchID != m.ID {
		w.batchID = m.ID
		w.deliveredTo = map[task.PersonID]bool{}
	}

	room := w.Roster()
	var refused, failed error
	for _, digest := range m.Digests {
		person, inRoster := room.People[digest.To]
		if !inRoster || w.deliveredTo[digest.To] {
			continue
		}

		out := webhookPayload{Type: "tasks.reminded", Timestamp: m.At}
		out.Data.Person = digest.To
		out.Data.Name = person.Name
		out.Data.Phone = contacts[digest.To].Phone
		out.Data.Mail = contacts[digest.To].Mail
		out.Data.Subject = formatSubject(m, digest)
		out.Data.Text = formatBody(room.Name, person, m, digest)

		result, err := w.post(ctx, m.ID+"/"+string(digest.To), out)
		if result == outcomeServiceDown {
			return err
		}

		if result == outcomeMessageFailed && (len(w.deliveredTo) == 0 || w.Now().Sub(m.At) < reminderDeliveryTimeout) {
			failed = err // only the last is reported
			continue
		}

		w.deliveredTo[digest.To] = true
		refused = errors.Join(refused, err)
	}

	return errors.Join(refused, failed)
}

// postOutcome is the result of posting a message.
type postOutcome int

const (
	outcomeNoRetryNeeded postOutcome = iota // accepted, or rejected permanently
	outcomeMessageFailed                    // server error, perhaps only for this message
	outcomeServiceDown                      // no message can be sent now
)

// post sends a message.
func (w *Webhook) post(ctx context.Context, id string, m webhookPayload) (postOutcome, error) {
	body, err := json.Marshal(m)
	if err != nil {
		return outcomeNoRetryNeeded, err
	}

	code, err := webhook.Post(ctx, w.Client, webhook.Message{
		URL:    w.URL,
		Secret: w.Secret,
		ID:     id,
		SentAt: w.Now(),
		Body:   body,
	})
	if err == nil {
		return outcomeNoRetryNeeded, nil
	}

	err = fmt.Errorf("messaging service: %w", err)
	switch code {
	case http.StatusBadRequest, http.StatusUnprocessableEntity:
		return outcomeNoRetryNeeded, err
	case http.StatusInternalServerError:
		return outcomeMessageFailed, err
	}

	return outcomeServiceDown, err
}
