package app

import (
	"context"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/notify/distribution"
	"phonghop/server/internal/notify/notice"
	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/sms"
	"phonghop/server/internal/notify/webhook"
	"phonghop/shared/protocol"
)

// Messaging holds the services that write to people.
type Messaging struct {
	Queue   *sendqueue.Service
	SMS     *sms.Gateway
	Notices *notice.Service
	issued  distribution.Service
}

// OpenMessaging opens the send queue and the notices. queue needs only the fields that come from the server's configuration, and Log.
// hook may be nil.
func (s *Services) OpenMessaging(ctx context.Context, roomID string, queue sendqueue.Config, hook *webhook.Reminders) (*Messaging, error) {
	gateway, err := sms.Open(ctx, s.KV, queue.Log)
	if err != nil {
		return nil, err
	}

	queue.Store = s.Mail
	queue.KV = s.KV
	queue.IsIsolated = s.Gate.LAN.IsActive
	queue.RoomName = func() string { return s.Registry.Roster().State().Name }
	queue.Now = s.Clock.Now
	queue.IsClockInDoubt = s.Clock.IsInDoubt
	queue.Hold = s.Restore
	queue.Gateways = map[protocol.Channel]sendqueue.Gateway{protocol.BySMS: gateway}
	if hook != nil {
		own := *hook // other rooms share hook
		own.Contacts = s.Mail.Contacts
		queue.Gateways[protocol.ByWebhook] = &own
	}

	m := &Messaging{Queue: sendqueue.New(queue), SMS: gateway}
	if err := m.Queue.LoadSettings(ctx); err != nil {
		return nil, err
	}
	m.issued = distribution.Service{Registry: s.Registry, Gate: s.Gate, Mail: m.Queue}

	m.Notices, err = notice.Open(ctx, notice.Config{
		RoomID:   roomID,
		Registry: s.Registry,
		Gate:     s.Gate,
		Queue:    m.Queue,
		Links:    s.ReplyLinks,
		KV:       s.KV,
	})
	return m, err
}

// QueueingJobs returns the jobs that find what is to be sent. Queue.Jobs send it.
func (m *Messaging) QueueingJobs() []jobs.Job { return []jobs.Job{m.Notices.Job(), m.issued.Job()} }
