package app

import (
	"context"
	"log/slog"
	"time"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/notify/reminder"
	"phonghop/shared/domain/roster"
)

// reminders creates the task reminder services: email if a mail server is configured, and the webhook if there is one.
func (f *DataDir) reminders(mailQueue *mailqueue.Service, hook *reminder.Webhook, log *slog.Logger) (out []*reminder.Service) {
	by := func(name string, notifier reminder.Notifier) {
		out = append(out, &reminder.Service{Tasks: f.Registry.Tasks(), Settings: f.db, Notifier: roomScopedChannel{notifier, f.RoomID}, Name: name, Now: time.Now, Log: log})
	}
	if mailQueue.Enabled() {
		by("", reminder.EmailNotifier{Queue: mailer{mailQueue}, Room: f.Registry.Roster().State})
	}
	if hook != nil {
		own := *hook // copied, because other rooms share hook
		own.Room, own.Contacts = f.Registry.Roster().State, mailer{mailQueue}.Contacts
		by("/hook", &own)
	}
	return out
}

// roomScopedChannel adds the room ID to reminder IDs. Otherwise a member of two rooms would get two messages with one
// ID, and the mailbox would drop one.
type roomScopedChannel struct {
	reminder.Notifier
	room string
}

// Remind implements reminder.Notifier.
func (w roomScopedChannel) Remind(ctx context.Context, m reminder.Batch) error {
	m.ID += "/" + w.room
	return w.Notifier.Remind(ctx, m)
}

// mailer adds contact lookup to the mail queue.
type mailer struct{ *mailqueue.Service }

// Contacts implements reminder.MailQueue.
func (p mailer) Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error) {
	return p.Store.Contacts(ctx)
}
