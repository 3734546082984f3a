package sendqueue

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"maps"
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

// SendFailure is the reason why a message was not sent.
type SendFailure struct {
	Code        string // see package protocol
	ServerReply string
	// Temporary means that a retry may succeed.
	Temporary bool
	// AffectsAll means that the failure is not specific to one message, so its channel can send none at the moment.
	AffectsAll bool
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
	// Gateways has the channels other than e-mail. It may be nil.
	Gateways map[protocol.Channel]Gateway
	// IsIsolated turns all channels off while it returns true, as on an independent LAN. It may be nil.
	IsIsolated func() bool
	// RoomName returns the sender's name if From has none. It may be nil.
	RoomName func() string
	// RoomURL returns the address at which browsers reach the room, or "". It may be nil.
	RoomURL func() string
	Now     func() time.Time
	// IsClockInDoubt keeps messages from expiring. It may be nil.
	IsClockInDoubt func() bool
	Hold           Hold // may be nil
	Log            *slog.Logger
}

// Gateway sends the messages of one channel. It must be safe for concurrent use.
type Gateway interface {
	// Enabled reports whether the gateway is set up.
	Enabled() bool
	// AddressOf returns a person's address in the channel, or "" if they have none.
	AddressOf(roster.PersonID, roster.Contact) string
	// Send returns nil once the gateway has accepted the message. Any error but a *SendFailure counts as an outage. It must return within
	// a few seconds after ctx ends.
	Send(ctx context.Context, m Outgoing) error
}

// Outgoing is a message as a Gateway gets it. Its texts already end with its link.
type Outgoing struct {
	Message
	ID       string // the same for each attempt
	QueuedAt time.Time
}

// Errors for the functions of BeforeSending.
var (
	// ErrOutdated drops the message, with the state Replaced.
	ErrOutdated = errors.New("the message is outdated")
	// ErrNotNow keeps the message queued for postponeDelay.
	ErrNotNow = errors.New("the message must not be sent now")
)

const postponeDelay = 10 * time.Minute

// Service sends the messages in its store. After a crash or a broken connection, the service may not know whether a server accepted a
// message. Only then does it send that message a second time. Both copies of an e-mail have one Message-ID, so mailboxes can drop the
// duplicate. Service is safe for concurrent use.
type Service struct {
	Config
	// workers has one entry for each channel. That of e-mail has the key "".
	workers map[protocol.Channel]*worker
	// update and updateNeeded are the arguments of UpdateBeforeSending.
	update       func(context.Context) (ok bool)
	updateNeeded <-chan struct{}
	preparers    []func(context.Context, *Message, []Attachment) error
	onQueued     func(context.Context, Mailing)

	saveMu sync.Mutex // orders calls of SaveSettings and Release

	mu    sync.Mutex
	saved protocol.MailSettings
}

// New creates a Service. Run its Jobs to start sending.
func New(c Config) *Service {
	s := &Service{
		Config:   c,
		workers:  map[protocol.Channel]*worker{},
		update:   func(context.Context) bool { return true },
		onQueued: func(context.Context, Mailing) {},
	}

	s.addWorker("", s.openMail)
	for channel, gateway := range c.Gateways {
		s.addWorker(channel, func(context.Context) (connection, error) { return gatewayConnection{s, gateway}, nil })
	}
	return s
}

func (s *Service) addWorker(channel protocol.Channel, open func(context.Context) (connection, error)) {
	s.workers[channel] = &worker{
		Service:      s,
		channel:      channel,
		open:         open,
		wakeUpSignal: make(chan struct{}, 1),
		retries:      map[messageKey]*retryState{},
	}
}

// OnQueued makes Send call f with each mailing that it has stored. Call OnQueued before Send.
func (s *Service) OnQueued(f func(context.Context, Mailing)) { s.onQueued = f }

// UpdateBeforeSending makes the Jobs call update when they start, before each message, and whenever needed receives a value.
// update may queue and replace messages, so that a message that has become untrue is not sent. If it returns false, it is called again
// within a minute. Call UpdateBeforeSending before Jobs.
func (s *Service) UpdateBeforeSending(update func(context.Context) (ok bool), needed <-chan struct{}) {
	s.update = update
	s.updateNeeded = needed
}

// BeforeSending adds a function that is called just before a message is sent with its attachments. It may change the message, or return
// ErrOutdated or ErrNotNow. After any other error, the message stays queued. Call BeforeSending before Jobs.
func (s *Service) BeforeSending(prepare func(context.Context, *Message, []Attachment) error) {
	s.preparers = append(s.preparers, prepare)
}

// HasChannel reports whether the room can send in a channel.
func (s *Service) HasChannel(channel protocol.Channel) bool {
	switch gateway := s.Gateways[channel]; {
	case s.IsIsolated != nil && s.IsIsolated():
		return false
	case channel == "" || channel == protocol.ByEmail:
		return s.mailServer() != nil
	default:
		return gateway != nil && gateway.Enabled()
	}
}

// Enabled reports whether the room can send e-mail or SMS.
func (s *Service) Enabled() bool {
	return s.HasChannel(protocol.ByEmail) || s.HasChannel(protocol.BySMS)
}

// AddressIn returns a person's address in a channel, or "" if they have none or the room cannot send in it.
func (s *Service) AddressIn(channel protocol.Channel, person roster.PersonID, c roster.Contact) string {
	switch {
	case !s.HasChannel(channel):
		return ""
	case channel == "" || channel == protocol.ByEmail:
		return c.Mail
	}
	return s.Gateways[channel].AddressOf(person, c)
}

// AddressOf returns the value for Message.To: a person's e-mail address, or else their number for SMS, or else "".
func (s *Service) AddressOf(person roster.PersonID, c roster.Contact) string {
	return cmp.Or(s.AddressIn(protocol.ByEmail, person, c), s.AddressIn(protocol.BySMS, person, c))
}

// URL returns the address of a path on the room's server, or "" if the server knows no address of its own.
func (s *Service) URL(path string) string {
	if s.RoomURL == nil || s.RoomURL() == "" {
		return ""
	}
	return s.RoomURL() + path
}

// Send queues each message of a mailing as an e-mail if its To is an e-mail address, and in each other channel that suits it and that the
// person has. All are stored durably and together when Send returns.
func (s *Service) Send(ctx context.Context, m Mailing) error {
	contacts, err := s.Store.Contacts(ctx)
	if err != nil {
		return err
	}

	var copies []Message
	for _, message := range m.Messages {
		copies = append(copies, s.copiesOf(message, contacts[message.Person])...)
	}
	if len(copies) == 0 {
		return nil
	}

	m.Messages = copies
	if err := s.Store.Add(ctx, m); err != nil {
		return err
	}

	s.onQueued(ctx, m)
	s.wakeUp()
	return nil
}

// copiesOf returns a message once for each channel that it takes.
func (s *Service) copiesOf(m Message, contact roster.Contact) (out []Message) {
	if strings.Contains(m.To.Address, "@") {
		out = append(out, m)
	}

	m.Calendar = nil
	m.CalendarMethod = ""
	m.NoAttachments = true
	for _, channel := range slices.Sorted(maps.Keys(s.Gateways)) {
		m.Channel = channel
		m.To.Address = s.AddressIn(channel, m.Person, contact)
		suits := m.Short != "" || m.IsDeferred
		if channel == protocol.ByWebhook {
			suits = m.IsReminder
		}
		if suits && m.To.Address != "" {
			out = append(out, m)
		}
	}

	return out
}

// RetryNow makes all pending messages due. Call it when the settings of a Gateway have changed.
func (s *Service) RetryNow() {
	for _, w := range s.workers {
		w.makeAllDue()
	}
	s.wakeUp()
}

func (s *Service) wakeUp() {
	for _, w := range s.workers {
		select {
		case w.wakeUpSignal <- struct{}{}:
		default:
		}
	}
}

// Deliveries returns the delivery status of all messages about a meeting, as Store.Deliveries does. For each pending
// message, it also reports why the last attempt failed.
func (s *Service) Deliveries(ctx context.Context, meeting string) ([]Delivery, error) {
	all, err := s.Store.Deliveries(ctx, meeting)
	for i, d := range all {
		w := s.workers[d.Channel]
		if d.State != Waiting || w == nil {
			continue
		}
		if f := w.lastFailure(messageKey{d.MailingID, d.Person}); f != nil {
			all[i].Code = f.Code
			all[i].ServerReply = f.ServerReply
		}
	}

	return all, err
}

// FailureCode returns why a channel's server took no message at the last attempt, such as protocol.MailNoServer, or "".
func (s *Service) FailureCode(channel protocol.Channel) string {
	if channel == protocol.ByEmail {
		channel = ""
	}
	if w := s.workers[channel]; w != nil {
		return w.failureCode()
	}
	return ""
}

// Jobs returns one job for each channel, so that a server that is down delays no other. A message that is being sent when they stop gets
// a few more seconds to finish. A failure of a server is not a job's error; Deliveries and FailureCode report it.
func (s *Service) Jobs() (out []jobs.Job) {
	for _, channel := range slices.Sorted(maps.Keys(s.workers)) {
		w := s.workers[channel]
		job := jobs.Job{Name: "send-" + string(channel), Retry: minRetryDelay, Wake: []<-chan struct{}{w.wakeUpSignal}, RunDue: w.sendRound}
		if channel == "" {
			job.Name = "mail"
			job.Wake = append(job.Wake, s.updateNeeded)
		}
		out = append(out, job)
	}

	return out
}

// gatewayConnection implements connection for a Gateway.
type gatewayConnection struct {
	service *Service
	gateway Gateway
}

func (c gatewayConnection) send(ctx context.Context, d dueMessage) error {
	m := Outgoing{Message: d.message, ID: d.mailingID + "/" + string(d.person), QueuedAt: d.mailing.QueuedAt}
	if link := c.service.URL("/#" + m.Link); link != "" && m.Link != "" {
		m.Text += "\n\n" + link
		m.Short += " " + link
	}
	return c.gateway.Send(ctx, m)
}

func (gatewayConnection) Close() {}

// mailConnection implements connection for the mail server.
type mailConnection struct {
	*Conn
	service *Service
}

func (s *Service) openMail(ctx context.Context) (connection, error) {
	conn, err := s.connect(ctx)
	if err != nil {
		return nil, err
	}
	return mailConnection{conn, s}, nil
}

func (c mailConnection) send(ctx context.Context, d dueMessage) error {
	from := c.service.Sender()
	m := Email{
		ID:             messageID(d.mailingID+"\n"+string(d.person), from),
		From:           from,
		To:             d.message.To,
		Date:           d.mailing.QueuedAt,
		Subject:        d.message.Subject,
		Text:           d.message.Text,
		Calendar:       d.message.Calendar,
		CalendarMethod: d.message.CalendarMethod,
		Attachments:    d.attachments(),
	}

	// The address is not stored with the message, because it may change meanwhile.
	link := c.service.URL("")
	if link != "" && d.message.Link != "" {
		link += "/#" + d.message.Link
	}
	if link != "" {
		m.Text += "\n\nĐịa chỉ ứng dụng (mở trong mạng của cơ quan): " + link
	}
	return c.Send(ctx, m)
}

// messageID derives a Message-ID from a key. The key is hashed, because RFC 5322, 3.6.4, allows only some characters.
func messageID(key string, from mail.Address) string {
	_, domain, _ := strings.Cut(from.Address, "@")
	sum := sha256.Sum256([]byte(key))
	return fmt.Sprintf("%x@%s", sum[:16], domain)
}
