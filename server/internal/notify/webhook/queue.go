package webhook

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

const (
	// deliveryPeriod is how long a message is retried, and how old an event may be when it is queued.
	deliveryPeriod = 7 * 24 * time.Hour
	// retentionPeriod is how long a delivery is remembered. It exceeds deliveryPeriod, so no event is queued twice.
	retentionPeriod = 30 * 24 * time.Hour

	// The retry delay starts at minRetryDelay and doubles up to maxRetryDelay.
	minRetryDelay = 5 * time.Second
	maxRetryDelay = time.Hour
	// storeRetryDelay is the pause after the room's own store has failed.
	storeRetryDelay = time.Minute
)

type deliveryState string

const (
	statePending deliveryState = "pending"
	stateSent    deliveryState = "sent"
	stateExpired deliveryState = "expired"
)

// delivery is the stored message of one event for one webhook.
type delivery struct {
	EndpointID string          `json:"endpoint_id"`
	EventID    string          `json:"event_id"`
	EventAt    time.Time       `json:"event_at"`
	QueuedAt   time.Time       `json:"queued_at"`
	State      deliveryState   `json:"state"`
	Body       json.RawMessage `json:"body,omitempty"` // only while pending
}

func (d delivery) name() string { return d.EndpointID + "/" + d.EventID }

// backoff counts the rounds in a row in which a webhook failed.
type backoff struct {
	failures    int
	nextAttempt time.Time
}

// Job returns the job that queues and sends events. It needs the time, by which messages are selected and expire. A receiver's
// failure is not the job's error; it is stored with the webhook.
func (s *Service) Job() jobs.Job {
	return jobs.Job{
		Name:  "webhooks",
		Retry: storeRetryDelay,
		Wake:  []<-chan struct{}{s.config.Source.Changed(), s.wakeUpSignal},
		Needs: jobs.TrustedTime,
		RunDue: func(ctx context.Context) (time.Duration, error) {
			queueErr := s.updateQueue(ctx)
			next, sendErr := s.sendDue(ctx)
			return next, errors.Join(queueErr, sendErr)
		},
	}
}

// updateQueue adds a delivery for each new event and subscribed webhook, and expires and deletes old deliveries.
func (s *Service) updateQueue(ctx context.Context) error {
	if len(s.endpointIDs()) == 0 {
		return nil
	}

	now := s.timestamp()
	since := now.Add(-deliveryPeriod)
	events, sourceErr := s.config.Source.EventsSince(ctx, since)
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, event := range events {
		for id, e := range s.endpointByID {
			d := delivery{
				EndpointID: id,
				EventID:    event.ID,
				EventAt:    event.At,
				QueuedAt:   now,
				State:      statePending,
				Body:       event.Body,
			}

			start, subscribed := e.SubscribedAt[event.Type]
			if start.After(now) { // the clock was ahead
				start = since
			}
			if _, queued := s.deliveryByName[d.name()]; queued || !subscribed || event.At.Before(start) || event.At.Before(since) {
				continue
			}
			if err := s.storeDelivery(ctx, d); err != nil {
				return err
			}

			s.backoffByEndpoint[id] = backoff{failures: s.backoffByEndpoint[id].failures} // a new message is tried at once
		}
	}

	return errors.Join(sourceErr, s.pruneDeliveries(ctx))
}

// pruneDeliveries gives up overdue messages, and deletes old deliveries and those of deleted webhooks. The caller must
// hold s.mu.
func (s *Service) pruneDeliveries(ctx context.Context) error {
	for name, d := range s.deliveryByName {
		_, hasEndpoint := s.endpointByID[d.EndpointID]
		switch age := s.config.Now().Sub(d.QueuedAt); {
		case !hasEndpoint || age > retentionPeriod:
			if err := deliveryPrefix.Key(name).Delete(ctx, s.config.KV); err != nil {
				return err
			}
			delete(s.deliveryByName, name)
		case d.State == statePending && age > deliveryPeriod:
			s.config.Log.Warn("gave up a webhook message", "webhook", d.EndpointID, "id", d.EventID)
			d.State = stateExpired
			d.Body = nil
			if err := s.storeDelivery(ctx, d); err != nil {
				return err
			}
		}
	}

	return nil
}

// sendDue sends to all webhooks in parallel, and returns the delay until the next retry.
func (s *Service) sendDue(ctx context.Context) (time.Duration, error) {
	var senders jobs.Group
	for _, id := range s.endpointIDs() {
		senders.Go(func() { s.sendPending(ctx, id) })
	}

	if err := senders.Wait(); err != nil {
		return storeRetryDelay, err
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	delay := maxRetryDelay
	for id := range s.endpointByID {
		if len(s.deliveries(id, statePending)) > 0 {
			delay = min(delay, s.backoffByEndpoint[id].nextAttempt.Sub(s.config.Now()))
		}
	}

	return delay, nil
}

// sendPending sends a webhook's pending messages, oldest first, unless the webhook is backing off. A message that the
// receiver rejects does not hold up the later ones.
func (s *Service) sendPending(ctx context.Context, id string) {
	s.mu.Lock()
	pending := s.deliveries(id, statePending)
	before := s.backoffByEndpoint[id]
	s.mu.Unlock()

	wait := before.nextAttempt.Sub(s.config.Now())
	if len(pending) == 0 || (wait > 0 && wait <= maxRetryDelay) { // a longer wait means that the clock was set back
		return
	}

	var result protocol.WebhookAttempt // the first failure, or else the last success
	for _, d := range pending {
		status, attempt, exists := s.post(ctx, id, d.EventID, d.Body)
		if exists && attempt.Error == "" {
			attempt.Error = s.markSent(ctx, d)
		}
		if !exists || ctx.Err() != nil {
			return
		}
		if result.Error == "" {
			result = attempt
		}
		if status == 0 {
			break // unreachable: each further message would wait for the timeout too
		}
	}

	s.finishRound(ctx, id, before, result)
}

// finishRound records the result of sending a webhook's messages, and schedules the retry after a failure.
func (s *Service) finishRound(ctx context.Context, id string, before backoff, result protocol.WebhookAttempt) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if err := s.storeAttempt(ctx, id, result); err != nil {
		s.config.Log.Error("cannot save webhook status", "err", err)
	}

	if result.Error == "" {
		delete(s.backoffByEndpoint, id)
		return
	}

	delay := min(minRetryDelay<<min(before.failures, 20), maxRetryDelay)
	s.config.Log.Warn("webhook delivery failed; will retry", "webhook", id, "err", result.Error, "again_in", delay)
	if s.backoffByEndpoint[id] == before { // otherwise an administrator has asked for a retry meanwhile
		s.backoffByEndpoint[id] = backoff{before.failures + 1, s.config.Now().Add(delay)}
	}
}

// post sends one message with the webhook's current URL and secret. exists is false if the webhook was deleted.
func (s *Service) post(ctx context.Context, id, eventID string, body []byte) (status int, attempt protocol.WebhookAttempt, exists bool) {
	s.mu.Lock()
	e, exists := s.endpointByID[id]
	s.mu.Unlock()

	if !exists {
		return 0, attempt, false
	}

	attempt.At = s.timestamp()
	status, err := Post(ctx, s.config.Client, Message{
		URL:    e.URL,
		Secret: e.Secret,
		ID:     eventID,
		SentAt: attempt.At,
		Body:   body,
	})
	if err != nil {
		attempt.Error = err.Error()
	}

	return status, attempt, true
}

// markSent records that the receiver accepted a message. It returns the text of a failure, or "". After a failure the
// message stays pending.
func (s *Service) markSent(ctx context.Context, d delivery) (failure string) {
	s.mu.Lock()
	defer s.mu.Unlock()

	d.State = stateSent
	d.Body = nil
	if err := s.storeDelivery(ctx, d); err != nil {
		s.config.Log.Error("cannot save webhook delivery status", "err", err)
		return "cannot save the delivery status"
	}

	return ""
}

// storeDelivery saves a delivery. Like storeEndpoint, it ignores cancellation. The caller must hold s.mu.
func (s *Service) storeDelivery(ctx context.Context, d delivery) error {
	err := deliveryPrefix.Key(d.name()).Put(context.WithoutCancel(ctx), s.config.KV, d, kvstore.Metadata{At: s.config.Now()})
	if err == nil {
		s.deliveryByName[d.name()] = d
	}
	return err
}

// deliveries returns a webhook's deliveries in a state, oldest event first. The caller must hold s.mu.
func (s *Service) deliveries(endpointID string, state deliveryState) (out []delivery) {
	for _, d := range s.deliveryByName {
		if d.EndpointID == endpointID && d.State == state {
			out = append(out, d)
		}
	}

	slices.SortFunc(out, func(a, b delivery) int {
		return cmp.Or(a.EventAt.Compare(b.EventAt), cmp.Compare(a.EventID, b.EventID))
	})
	return out
}

func (s *Service) endpointIDs() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Keys(s.endpointByID))
}
