package mailqueue

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"net/mail"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// SendFailure is the reason why an e-mail was not sent.
type SendFailure struct {
	Code        string // see package protocol
	ServerReply string
	// Temporary means that a retry may succeed.
	Temporary bool
	// AffectsAllEmails means that the failure is not specific to one e-mail, so no e-mail can be sent at the moment.
	AffectsAllEmails bool
	// Certificate is the hexadecimal SHA-256 of the mail server's certificate, if that was not trusted.
	Certificate string
}

func (f *SendFailure) Error() string { return strings.TrimSpace(f.Code + ": " + f.ServerReply) }

// The retry delay starts at minRetryDelay and doubles up to maxRetryDelay.
const (
	minRetryDelay = time.Minute
	maxRetryDelay = time.Hour
)

func retryDelayAfter(attempts int) time.Duration {
	return min(minRetryDelay<<min(attempts, 10), maxRetryDelay)
}

// Config configures a Service.
type Config struct {
	Store Store
	// KV holds the settings that an administrator entered. They are used if Fixed is nil.
	KV kvstore.Store
	// Fixed is the mail server from the server's configuration, or nil. From has an address only if Fixed is set.
	Fixed *SMTP
	From  mail.Address
	// RoomName returns the sender's name if From has none. It may be nil.
	RoomName func() string
	// RoomURL returns the address that ends each e-mail, or "". It may be nil.
	RoomURL func() string
	Now     func() time.Time
	// IsClockInDoubt keeps e-mails from expiring. It may be nil.
	IsClockInDoubt func() bool
	Hold           Hold // may be nil
	Log            *slog.Logger
}

// Service sends the e-mails in its store. After a crash or a broken connection, the service may not know whether the
// mail server accepted an e-mail. Only then does it send that e-mail a second time. Both copies have one Message-ID, so
// mailboxes can drop the duplicate. Service is safe for concurrent use.
type Service struct {
	Config
	wakeUpSignal chan struct{}
	// update and updateNeeded are the arguments of UpdateBeforeSending.
	update       func(context.Context) (ok bool)
	updateNeeded <-chan struct{}
	isCurrent    func(context.Context, Email, []Attachment) (bool, error)
	onQueued     func(context.Context, Mailing)

	saveMu sync.Mutex // orders calls of SaveSettings and Release

	mu                 sync.Mutex
	saved              protocol.MailSettings
	retryByEmail       map[emailKey]*retryState
	serverFailure      *SendFailure // nil if the mail server works
	serverFailureCount int          // number of rounds in a row with a server failure
}

type emailKey struct {
	mailingID string
	person    roster.PersonID
}

// retryState tracks the failed attempts of one e-mail.
type retryState struct {
	attempts    int
	nextAttempt time.Time
	lastFailure *SendFailure
}

// New creates a Service. Run its Job to start sending.
func New(c Config) *Service {
	return &Service{
		Config:       c,
		wakeUpSignal: make(chan struct{}, 1),
		retryByEmail: map[emailKey]*retryState{},
		update:       func(context.Context) bool { return true },
		onQueued:     func(context.Context, Mailing) {},
		isCurrent:    func(context.Context, Email, []Attachment) (bool, error) { return true, nil },
	}
}

// OnQueued makes Send call f with each mailing that it has stored. Call OnQueued before Send.
func (s *Service) OnQueued(f func(context.Context, Mailing)) { s.onQueued = f }

// UpdateBeforeSending makes the Job call update when it starts, before each e-mail, and whenever needed receives a value.
// update may queue and replace e-mails, so that an e-mail that has become untrue is not sent. If it returns false, the Job
// calls it again within a minute. Call UpdateBeforeSending before Job.
func (s *Service) UpdateBeforeSending(update func(context.Context) (ok bool), needed <-chan struct{}) {
	s.update = update
	s.updateNeeded = needed
}

// CheckBeforeSending makes the Job call isCurrent just before it sends an e-mail with its attachments. If it returns false, the
// e-mail is dropped with the state Replaced. After an error, the e-mail stays queued. Call CheckBeforeSending before Job.
func (s *Service) CheckBeforeSending(isCurrent func(context.Context, Email, []Attachment) (bool, error)) {
	s.isCurrent = isCurrent
}

// Send queues a mailing. It is stored durably when Send returns.
func (s *Service) Send(ctx context.Context, m Mailing) error {
	if err := s.Store.Add(ctx, m); err != nil {
		return err
	}
	s.onQueued(ctx, m)
	s.wakeUp()
	return nil
}

// RetryNow makes all pending e-mails due.
func (s *Service) RetryNow() {
	s.mu.Lock()
	for _, retry := range s.retryByEmail {
		retry.nextAttempt = time.Time{}
	}
	s.mu.Unlock()
	s.wakeUp()
}

func (s *Service) wakeUp() {
	select {
	case s.wakeUpSignal <- struct{}{}:
	default:
	}
}

// Deliveries returns the delivery status of all e-mails about a meeting, as Store.Deliveries does. For each pending
// e-mail, it also reports why the last attempt failed.
func (s *Service) Deliveries(ctx context.Context, meeting string) ([]Delivery, error) {
	all, err := s.Store.Deliveries(ctx, meeting)
	s.mu.Lock()
	defer s.mu.Unlock()

	for i, delivery := range all {
		if delivery.State != Waiting {
			continue
		}
		if f := s.lastFailure(emailKey{delivery.MailingID, delivery.Person}); f != nil {
			all[i].Code = f.Code
			all[i].ServerReply = f.ServerReply
		}
	}

	return all, err
}

// lastFailure returns the last failure that affects an e-mail. The caller must hold s.mu.
func (s *Service) lastFailure(k emailKey) *SendFailure {
	if s.isHeld() {
		return &SendFailure{Code: protocol.MailHeld}
	}
	if s.serverFailure != nil {
		return s.serverFailure
	}
	if retry := s.retryByEmail[k]; retry != nil {
		return retry.lastFailure
	}

	return nil
}

// Job returns the job that sends the e-mails. An e-mail that is being sent when it stops gets a few more seconds to finish. A
// failure of the mail server is not the job's error; Deliveries and Check report it.
func (s *Service) Job() jobs.Job {
	return jobs.Job{Name: "mail", Retry: minRetryDelay, Wake: []<-chan struct{}{s.wakeUpSignal, s.updateNeeded}, RunDue: s.sendRound}
}

// sendRound updates the queue, sends what is due, and returns the delay until the next round.
func (s *Service) sendRound(ctx context.Context) (time.Duration, error) {
	updated := s.update(ctx)
	select {
	case <-s.wakeUpSignal: // this round sees that mailing
	default:
	}

	next, err := s.sendDueEmails(ctx)
	if !updated {
		next = min(next, minRetryDelay)
	}

	return next, err
}

// idlePollInterval is how often the store is checked when nothing is queued.
const idlePollInterval = 24 * time.Hour

type dueEmail struct {
	emailKey
	mailing  *Mailing
	email    Email
	attempts int
}

func (d dueEmail) attachments() []Attachment {
	if d.email.NoAttachments {
		return nil
	}
	return d.mailing.Attachments
}

// sendDueEmails sends the e-mails that are due and returns the delay until the next round.
func (s *Service) sendDueEmails(ctx context.Context) (time.Duration, error) {
	if !s.Enabled() || s.isHeld() {
		return idlePollInterval, nil
	}

	all, err := s.Store.ListPending(ctx)
	if err != nil {
		return minRetryDelay, fmt.Errorf("read the mail queue: %w", err)
	}

	now := s.Now()
	next := idlePollInterval
	var due []dueEmail
	s.mu.Lock()

	for i := range all {
		for _, email := range all[i].Emails {
			d := dueEmail{emailKey: emailKey{all[i].ID, email.Person}, mailing: &all[i], email: email}
			if retry := s.retryByEmail[d.emailKey]; retry != nil {
				d.attempts = retry.attempts
				if delay := retry.nextAttempt.Sub(now); delay > 0 && delay <= maxRetryDelay && !s.isExpired(&all[i]) {
					// longer: the clock was set back
					next = min(next, delay)
					continue
				}
			}
			due = append(due, d)
		}
	}
	s.mu.Unlock()

	// E-mails that failed before are sent last, so that an e-mail that breaks the connection does not block the others.
	slices.SortStableFunc(due, func(a, b dueEmail) int { return cmp.Compare(a.attempts, b.attempts) })
	return min(next, s.sendBatch(ctx, due)), nil
}

func (s *Service) isExpired(m *Mailing) bool {
	return !s.Now().Before(m.Expires) && (s.IsClockInDoubt == nil || !s.IsClockInDoubt())
}

// sendBatch sends e-mails over one connection and returns the delay until the next retry.
func (s *Service) sendBatch(ctx context.Context, due []dueEmail) time.Duration {
	var conn *Conn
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

		var err error
		if s.isExpired(d.mailing) {
			s.saveOutcome(ctx, d, s.failureForExpiredEmail(d.emailKey))
			continue
		}

		if conn == nil {
			conn, err = s.connect(ctx)
		}

		if err == nil {
			send, checkErr := s.shouldSend(ctx, d)
			if checkErr != nil {
				s.Log.Error("cannot check a queued e-mail; will retry", "err", checkErr)
				next = min(next, minRetryDelay)
			}
			if !send {
				continue
			}
			err = conn.Send(ctx, s.buildMessage(d))
		}

		f := toFailure(err)
		switch {
		case f == nil, !f.Temporary:
			s.saveOutcome(ctx, d, f)
		default:
			next = min(next, s.scheduleRetry(d.emailKey, f))
		}

		if f != nil && f.AffectsAllEmails {
			return s.recordServerFailure(ctx, f)
		}

		s.clearServerFailure()
	}

	return next
}

// shouldSend reports whether an e-mail is still pending and current. It drops one that is not current.
func (s *Service) shouldSend(ctx context.Context, d dueEmail) (bool, error) {
	s.update(ctx)
	if pending, err := s.Store.IsPending(ctx, d.mailingID, d.person); err != nil || !pending {
		return false, err
	}
	if current, err := s.isCurrent(ctx, d.email, d.attachments()); err != nil || current {
		return err == nil, err
	}

	s.mu.Lock()
	delete(s.retryByEmail, d.emailKey)
	s.mu.Unlock()

	return false, s.Store.SaveOutcome(ctx, Delivery{
		MailingID: d.mailingID,
		Person:    d.person,
		State:     Replaced,
		At:        s.Now(),
	})
}

func toFailure(err error) *SendFailure {
	if err == nil {
		return nil
	}
	var f *SendFailure
	if errors.As(err, &f) {
		return f
	}
	return &SendFailure{Code: protocol.MailNoServer, ServerReply: err.Error(), Temporary: true, AffectsAllEmails: true}
}

// scheduleRetry records a failed attempt and returns the delay until the next one.
func (s *Service) scheduleRetry(k emailKey, f *SendFailure) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()

	retry := s.retryByEmail[k]
	if retry == nil {
		retry = &retryState{}
		s.retryByEmail[k] = retry
	}

	delay := retryDelayAfter(retry.attempts)
	if f.AffectsAllEmails {
		delay = 0 // the server backoff applies instead
	}

	retry.attempts++
	retry.nextAttempt = s.Now().Add(delay)
	retry.lastFailure = f
	return delay
}

// recordServerFailure records a failure that affects all e-mails and returns the backoff delay.
func (s *Service) recordServerFailure(ctx context.Context, f *SendFailure) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()

	delay := retryDelayAfter(s.serverFailureCount)
	if ctx.Err() == nil {
		s.serverFailure = f
		s.serverFailureCount++
		s.Log.Warn("mail server is not accepting e-mail; will retry", "err", f, "again_in", delay)
	}

	return delay
}

func (s *Service) clearServerFailure() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.serverFailure = nil
	s.serverFailureCount = 0
}

// failureForExpiredEmail returns the reason why an e-mail was not sent before it expired.
func (s *Service) failureForExpiredEmail(k emailKey) *SendFailure {
	s.mu.Lock()
	defer s.mu.Unlock()
	if f := s.lastFailure(k); f != nil {
		return f
	}
	return &SendFailure{Code: protocol.MailNoServer}
}

// saveOutcome stores whether an e-mail was sent or failed. It retries until the store succeeds, because an e-mail
// without a stored outcome stays pending and would be sent again.
func (s *Service) saveOutcome(ctx context.Context, d dueEmail, f *SendFailure) {
	delivery := Delivery{MailingID: d.emailKey.mailingID, Person: d.person, State: Sent, At: s.Now()}
	if f != nil {
		delivery.State = Refused
		delivery.Code = f.Code
		delivery.ServerReply = f.ServerReply
	}

	for n := 0; ; n++ {
		err := s.Store.SaveOutcome(context.WithoutCancel(ctx), delivery)
		if err == nil {
			break
		}
		s.Log.Error("cannot save e-mail delivery status", "err", err)
		select {
		case <-ctx.Done():
			return
		case <-time.After(min(time.Second<<min(n, 10), minRetryDelay)):
		}
	}

	s.mu.Lock()
	defer s.mu.Unlock()

	delete(s.retryByEmail, d.emailKey)
}

func (s *Service) buildMessage(d dueEmail) Message {
	from := s.Sender()
	m := Message{
		ID:             messageID(d.emailKey.mailingID+"\n"+string(d.person), from),
		From:           from,
		To:             d.email.To,
		Date:           d.mailing.QueuedAt,
		Subject:        d.email.Subject,
		Text:           d.email.Text,
		Calendar:       d.email.Calendar,
		CalendarMethod: d.email.CalendarMethod,
	}
	if s.RoomURL != nil && s.RoomURL() != "" { // not stored with the e-mail, because the address may change meanwhile
		m.Text += "\n\nĐịa chỉ ứng dụng (mở trong mạng của cơ quan): " + s.RoomURL()
	}

	m.Attachments = d.attachments()

	return m
}

// messageID derives a Message-ID from a key. The key is hashed, because RFC 5322, 3.6.4, allows only some characters.
func messageID(key string, from mail.Address) string {
	_, domain, _ := strings.Cut(from.Address, "@")
	sum := sha256.Sum256([]byte(key))
	return fmt.Sprintf("%x@%s", sum[:16], domain)
}
