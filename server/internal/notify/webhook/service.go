package webhook

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Name prefixes in the key-value store. A delivery's name continues with the webhook's ID, "/" and the event's ID.
const (
	endpointPrefix kvstore.Prefix[endpoint] = kvstore.SecretKeyPrefix + "webhook/"
	deliveryPrefix kvstore.Prefix[delivery] = "api/delivery/"
)

const secretBytes = 32

// Event is something that webhooks are told about.
type Event struct {
	ID   string // the same whenever the event is reported, also after a restart
	Type protocol.WebhookEventType
	At   time.Time
	Body []byte // JSON
}

// Source derives events from the room's durable data, so a crash cannot lose one.
type Source interface {
	// EventsSince returns at least the events from the given time on. It may return some events together with an error.
	EventsSince(ctx context.Context, since time.Time) ([]Event, error)
	// Changed receives a value when there may be new events.
	Changed() <-chan struct{}
	// TestEvent returns a new event of the type protocol.EventWebhookTest.
	TestEvent() Event
}

// Config configures a Service. All fields are required.
type Config struct {
	KV     kvstore.Store
	Source Source
	Client *http.Client
	Now    func() time.Time // the clock of the events
	Log    *slog.Logger
}

// endpoint is a stored webhook.
type endpoint struct {
	URL    string `json:"url"`
	Secret []byte `json:"secret"`
	// SubscribedAt has the start of each subscription. Earlier events are not sent.
	SubscribedAt map[protocol.WebhookEventType]time.Time `json:"subscribed_at"`
	LastAttempt  protocol.WebhookAttempt                 `json:"last_attempt,omitzero"`
}

// Service holds a room's webhooks and delivers each event to them at least once. Changes are durable when a method
// returns. Invalid changes fail with a *roster.Refusal. It is safe for concurrent use.
type Service struct {
	config       Config
	wakeUpSignal chan struct{}

	mu                sync.Mutex
	endpointByID      map[string]endpoint
	deliveryByName    map[string]delivery
	backoffByEndpoint map[string]backoff // not stored, so a restart retries at once
}

// Open loads the webhooks and their queue. Call Run to start sending.
func Open(ctx context.Context, c Config) (*Service, error) {
	s := &Service{config: c, wakeUpSignal: make(chan struct{}, 1), backoffByEndpoint: map[string]backoff{}}
	var err error
	if s.endpointByID, err = endpointPrefix.All(ctx, c.KV); err != nil {
		return nil, fmt.Errorf("load webhooks: %w", err)
	}
	if s.deliveryByName, err = deliveryPrefix.All(ctx, c.KV); err != nil {
		return nil, fmt.Errorf("load webhook queue: %w", err)
	}

	return s, nil
}

// Webhooks returns all webhooks, sorted by URL.
func (s *Service) Webhooks() []protocol.Webhook {
	s.mu.Lock()
	defer s.mu.Unlock()

	out := []protocol.Webhook{}
	for id, e := range s.endpointByID {
		events := slices.DeleteFunc(protocol.WebhookEventTypes(), func(t protocol.WebhookEventType) bool {
			return e.SubscribedAt[t].IsZero()
		})
		out = append(out, protocol.Webhook{
			ID:              id,
			WebhookSettings: protocol.WebhookSettings{URL: e.URL, Events: events},
			LastAttempt:     e.LastAttempt,
			Pending:         len(s.deliveries(id, statePending)),
			Expired:         len(s.deliveries(id, stateExpired)),
		})
	}

	slices.SortFunc(out, func(a, b protocol.Webhook) int { return cmp.Or(cmp.Compare(a.URL, b.URL), cmp.Compare(a.ID, b.ID)) })
	return out
}

// Save creates or changes a webhook. It returns the signing secret of a new webhook, and otherwise "". Pending messages
// go to the new URL.
func (s *Service) Save(ctx context.Context, id string, settings protocol.WebhookSettings) (secret string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	e, exists := s.endpointByID[id]
	subscribedAt := map[protocol.WebhookEventType]time.Time{}
	for _, t := range protocol.WebhookEventTypes() {
		if slices.Contains(settings.Events, t) {
			subscribedAt[t] = cmp.Or(e.SubscribedAt[t], s.timestamp())
		}
	}

	switch {
	case !text.ValidID(id):
		return "", &roster.Refusal{Code: protocol.CodeInvalid, What: "webhook"}
	case len(settings.URL) > protocol.MaxWebhookURL || !IsAllowedURL(settings.URL):
		return "", &roster.Refusal{Code: protocol.CodeInvalid, What: "url"}
	case len(subscribedAt) == 0 || len(subscribedAt) != len(settings.Events):
		return "", &roster.Refusal{Code: protocol.CodeInvalid, What: "events"}
	case !exists && len(s.endpointByID) >= protocol.MaxWebhooks:
		return "", &roster.Refusal{Code: protocol.CodeTooMany, What: "webhooks"}
	case !exists:
		e.Secret, secret = newSecret()
	}

	if e.URL != settings.URL {
		e.LastAttempt = protocol.WebhookAttempt{}
	}

	e.URL = settings.URL
	e.SubscribedAt = subscribedAt
	s.retryNow(id)
	return secret, s.storeEndpoint(ctx, id, e)
}

var errNoWebhook = &roster.Refusal{Code: protocol.CodeNotFound, What: "webhook"}

// ReplaceSecret gives a webhook a new signing secret, which also applies to its pending messages, and returns it.
func (s *Service) ReplaceSecret(ctx context.Context, id string) (secret string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	e, exists := s.endpointByID[id]
	if !exists {
		return "", errNoWebhook
	}
	e.Secret, secret = newSecret()
	return secret, s.storeEndpoint(ctx, id, e)
}

func newSecret() (key []byte, encoded string) {
	key = make([]byte, secretBytes)
	_, _ = rand.Read(key) // never fails
	return key, SecretPrefix + base64.StdEncoding.EncodeToString(key)
}

// Delete removes a webhook and its messages. A missing webhook is not an error.
func (s *Service) Delete(ctx context.Context, id string) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	if _, exists := s.endpointByID[id]; !exists {
		return nil
	}

	ctx = context.WithoutCancel(ctx)
	if err := endpointPrefix.Key(id).Delete(ctx, s.config.KV); err != nil {
		return err
	}

	delete(s.endpointByID, id)
	delete(s.backoffByEndpoint, id)
	return s.pruneDeliveries(ctx)
}

// SendTest posts a test event, and records the result as the webhook's last attempt. If the receiver accepts it, the
// pending messages are retried at once.
func (s *Service) SendTest(ctx context.Context, id string) error {
	event := s.config.Source.TestEvent()
	_, attempt, exists := s.post(ctx, id, event.ID, event.Body)
	if !exists {
		return errNoWebhook
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	if attempt.Error == "" {
		s.retryNow(id)
	}

	return s.storeAttempt(ctx, id, attempt)
}

// retryNow ends a webhook's backoff. The caller must hold s.mu.
func (s *Service) retryNow(id string) {
	delete(s.backoffByEndpoint, id)
	select {
	case s.wakeUpSignal <- struct{}{}:
	default:
	}
}

// storeAttempt records a webhook's last attempt, unless the webhook was deleted. The caller must hold s.mu.
func (s *Service) storeAttempt(ctx context.Context, id string, attempt protocol.WebhookAttempt) error {
	e, exists := s.endpointByID[id]
	if !exists {
		return nil
	}
	e.LastAttempt = attempt
	return s.storeEndpoint(ctx, id, e)
}

// storeEndpoint saves a webhook. It ignores cancellation, so that the store and the memory cannot differ because a client
// disconnected. The caller must hold s.mu.
func (s *Service) storeEndpoint(ctx context.Context, id string, e endpoint) error {
	err := endpointPrefix.Key(id).Put(context.WithoutCancel(ctx), s.config.KV, e, kvstore.Metadata{At: s.config.Now()})
	if err == nil {
		s.endpointByID[id] = e
	}
	return err
}

// timestamp returns the time with the precision of events.
func (s *Service) timestamp() time.Time { return s.config.Now().UTC().Truncate(time.Millisecond) }
