package serve

import (
	"context"
	"log/slog"
	"time"

	"phonghop/server/internal/outbox"
	"phonghop/server/internal/reminding"
	"phonghop/shared/roster"
)

// reminders creates the task reminder services: email if a mail server is configured, and the webhook if there is one.
func (f *DataDir) reminders(letters *outbox.Service, hook *reminding.Webhook, log *slog.Logger) (out []*reminding.Service) {
	by := func(name string, way reminding.Notifier) {
		out = append(out, &reminding.Service{Tasks: f.Registry.Tasks(), Settings: f.db, Notifier: roomScopedChannel{way, f.RoomID}, Name: name, Now: time.Now, Log: log})
	}
	if letters.Enabled() {
		by("", reminding.EmailNotifier{Queue: mailer{letters}, Room: f.Registry.Roster().State})
	}
	if hook != nil {
		own := *hook // copied, because other rooms share hook
		own.Room, own.Contacts = f.Registry.Roster().State, mailer{letters}.Contacts
		by("/hook", &own)
	}
	return out
}

// roomScopedChannel adds the room ID to reminder IDs. Otherwise a member of two rooms would get two messages with one
// ID, and the mailbox would drop one.
type roomScopedChannel struct {
	reminding.Notifier
	room string
}

// Remind implements reminding.Notifier.
func (w roomScopedChannel) Remind(ctx context.Context, m reminding.Batch) error {
	m.ID += "/" + w.room
	return w.Notifier.Remind(ctx, m)
}

// mailer adds contact lookup to the mail queue.
type mailer struct{ *outbox.Service }

// Contacts implements reminding.MailQueue.
func (p mailer) Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error) {
	return p.Store.Contacts(ctx)
}
