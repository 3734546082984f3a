package sendqueue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// worker sends the messages of one channel.
type worker struct {
	*Service
	channel      protocol.Channel
	open         func(context.Context) (connection, error)
	wakeUpSignal chan struct{}

	retryMu            sync.Mutex
	retries            map[messageKey]*retryState
	serverFailure      *SendFailure // nil if the channel's server works
	serverFailureCount int          // number of rounds in a row with a server failure
}

// connection sends messages to a channel's server, one at a time.
type connection interface {
	send(context.Context, dueMessage) error
	Close()
}

type messageKey struct {
	mailingID string
	person    roster.PersonID
}

// retryState tracks the failed attempts of one message.
type retryState struct {
	attempts    int
	nextAttempt time.Time
	lastFailure *SendFailure
}

type dueMessage struct {
	messageKey
	mailing  *Mailing
	message  Message
	attempts int
}

func (d dueMessage) attachments() []Attachment {
	if d.message.NoAttachments {
		return nil
	}
	return d.mailing.Attachments
}

// idlePollInterval is how often the store is checked when nothing is queued.
const idlePollInterval = 24 * time.Hour

// sendRound updates the queue, sends what is due, and returns the delay until the next round.
func (w *worker) sendRound(ctx context.Context) (time.Duration, error) {
	updated := w.update(ctx)
	select {
	case <-w.wakeUpSignal: // this round sees that mailing
	default:
	}

	next, err := w.sendDue(ctx)
	if !updated {
		next = min(next, minRetryDelay)
	}
	return next, err
}

// sendDue sends the messages that are due and returns the delay until the next round.
func (w *worker) sendDue(ctx context.Context) (time.Duration, error) {
	if w.IsIsolated != nil && w.IsIsolated() {
		return postponeDelay, nil // nothing signals the end of the isolation
	}
	if !w.HasChannel(w.channel) || w.isHeld() {
		return idlePollInterval, nil
	}

	all, err := w.Store.ListPending(ctx)
	if err != nil {
		return minRetryDelay, fmt.Errorf("read the send queue: %w", err)
	}

	due, next := w.selectDue(all)
	// Messages that failed before are sent last, so that one that breaks the connection does not block the others.
	slices.SortStableFunc(due, func(a, b dueMessage) int { return cmp.Compare(a.attempts, b.attempts) })
	return min(next, w.sendBatch(ctx, due)), nil
}

// selectDue returns the channel's messages that are due, and the delay until the next other one is.
func (w *worker) selectDue(all []Mailing) (due []dueMessage, next time.Duration) {
	now := w.Now()
	next = idlePollInterval

	w.retryMu.Lock()
	defer w.retryMu.Unlock()
	for i := range all {
		for _, message := range all[i].Messages {
			if message.Channel != w.channel {
				continue
			}

			d := dueMessage{messageKey: messageKey{all[i].ID, message.Person}, mailing: &all[i], message: message}
			if retry := w.retries[d.messageKey]; retry != nil {
				d.attempts = retry.attempts
				// A longer delay means that the clock was set back.
				if delay := retry.nextAttempt.Sub(now); delay > 0 && delay <= maxRetryDelay && !w.isExpired(&all[i]) {
					next = min(next, delay)
					continue
				}
			}
			due = append(due, d)
		}
	}

	return due, next
}

func (w *worker) isExpired(m *Mailing) bool {
	return !w.Now().Before(m.Expires) && (w.IsClockInDoubt == nil || !w.IsClockInDoubt())
}

// sendBatch sends messages over one connection and returns the delay until the next retry.
func (w *worker) sendBatch(ctx context.Context, due []dueMessage) time.Duration {
	var conn connection
	defer func() {
		if conn != nil {
			conn.Close()
		}
	}()

	next := idlePollInterval
	for _, d := range due {
		if ctx.Err() != nil {
			return next
		}
		if w.isExpired(d.mailing) {
			w.saveOutcome(ctx, d, cmp.Or(w.lastFailure(d.messageKey), &SendFailure{Code: protocol.MailNoServer}))
			continue
		}

		var err error
		if conn == nil {
			conn, err = w.open(ctx)
		}
		if err == nil {
			if isReady, delay := w.prepare(ctx, &d); !isReady {
				next = min(next, delay)
				continue
			}
			err = conn.send(ctx, d)
		}

		f := toFailure(err)
		if f == nil || !f.Temporary {
			w.saveOutcome(ctx, d, f)
		} else {
			next = min(next, w.scheduleRetry(d.messageKey, f))
		}

		if f != nil && f.AffectsAll {
			return w.recordServerFailure(ctx, f)
		}
		w.clearServerFailure()
	}

	return next
}

// prepare completes a message, or drops it if it is outdated. If it is not to be sent now, delay says when to look again.
func (w *worker) prepare(ctx context.Context, d *dueMessage) (isReady bool, delay time.Duration) {
	w.update(ctx)
	isPending, err := w.Store.IsPending(ctx, d.mailingID, d.person, w.channel)
	if err == nil && !isPending {
		return false, idlePollInterval
	}

	for i := 0; i < len(w.preparers) && err == nil; i++ {
		err = w.preparers[i](ctx, &d.message, d.attachments())
	}
	switch {
	case err == nil:
		return true, 0
	case errors.Is(err, ErrNotNow):
		w.clearServerFailure()
		w.forget(d.messageKey)
		return false, postponeDelay
	case errors.Is(err, ErrOutdated):
		w.forget(d.messageKey)
		err = w.Store.SaveOutcome(ctx, Delivery{MailingID: d.mailingID, Person: d.person, Channel: w.channel, State: Replaced, At: w.Now()})
	}

	if err != nil {
		w.Log.Error("cannot check a queued message; will retry", "err", err)
		return false, minRetryDelay
	}
	return false, idlePollInterval
}

func toFailure(err error) *SendFailure {
	if err == nil {
		return nil
	}
	if f, ok := errors.AsType[*SendFailure](err); ok {
		return f
	}
	return &SendFailure{Code: protocol.MailNoServer, ServerReply: err.Error(), Temporary: true, AffectsAll: true}
}

// scheduleRetry records a failed attempt and returns the delay until the next one.
func (w *worker) scheduleRetry(k messageKey, f *SendFailure) time.Duration {
	w.retryMu.Lock()
	defer w.retryMu.Unlock()

	retry := w.retries[k]
	if retry == nil {
		retry = &retryState{}
		w.retries[k] = retry
	}

	delay := retryDelayAfter(retry.attempts)
	if f.AffectsAll {
		delay = 0 // the server backoff applies instead
	}

	retry.attempts++
	retry.nextAttempt = w.Now().Add(delay)
	retry.lastFailure = f
	return delay
}

// recordServerFailure records a failure that affects all messages and returns the backoff delay.
func (w *worker) recordServerFailure(ctx context.Context, f *SendFailure) time.Duration {
	w.retryMu.Lock()
	defer w.retryMu.Unlock()

	delay := retryDelayAfter(w.serverFailureCount)
	if ctx.Err() == nil {
		w.serverFailure = f
		w.serverFailureCount++
		channel := cmp.Or(w.channel, protocol.ByEmail)
		w.Log.Warn("mail server or gateway is not accepting messages; will retry", "channel", channel, "err", f, "again_in", delay)
	}
	return delay
}

func (w *worker) clearServerFailure() {
	w.retryMu.Lock()
	defer w.retryMu.Unlock()
	w.serverFailure = nil
	w.serverFailureCount = 0
}

// forgetFailures makes the worker start again as if nothing had failed.
func (w *worker) forgetFailures() {
	w.clearServerFailure()

	w.retryMu.Lock()
	defer w.retryMu.Unlock()
	clear(w.retries)
}

func (w *worker) forget(k messageKey) {
	w.retryMu.Lock()
	defer w.retryMu.Unlock()
	delete(w.retries, k)
}

func (w *worker) makeAllDue() {
	w.retryMu.Lock()
	defer w.retryMu.Unlock()
	for _, retry := range w.retries {
		retry.nextAttempt = time.Time{}
	}
}

// lastFailure returns the last failure that affects a message, or nil.
func (w *worker) lastFailure(k messageKey) *SendFailure {
	if w.isHeld() {
		return &SendFailure{Code: protocol.MailHeld}
	}

	w.retryMu.Lock()
	defer w.retryMu.Unlock()
	if retry := w.retries[k]; retry != nil && w.serverFailure == nil {
		return retry.lastFailure
	}
	return w.serverFailure
}

func (w *worker) failureCode() string {
	w.retryMu.Lock()
	defer w.retryMu.Unlock()
	if w.serverFailure == nil || len(w.retries) == 0 {
		return ""
	}
	return w.serverFailure.Code
}

// saveOutcome stores whether a message was sent or failed. It retries until the store succeeds, because a message
// without a stored outcome stays pending and would be sent again.
func (w *worker) saveOutcome(ctx context.Context, d dueMessage, f *SendFailure) {
	delivery := Delivery{MailingID: d.mailingID, Person: d.person, Channel: w.channel, State: Sent, At: w.Now()}
	if f != nil {
		delivery.State = Refused
		delivery.Code = f.Code
		delivery.ServerReply = f.ServerReply
	}

	for n := 0; ; n++ {
		err := w.Store.SaveOutcome(context.WithoutCancel(ctx), delivery)
		if err == nil {
			break
		}

		w.Log.Error("cannot save a delivery status", "err", err)
		select {
		case <-ctx.Done():
			return
		case <-time.After(min(time.Second<<min(n, 10), minRetryDelay)):
		}
	}

	w.forget(d.messageKey)
}
