package app

import (
	"context"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/notify/reminder"
	"phonghop/shared/domain/roster"
)

// newReminderServices creates the services that send task reminders. One sends email, while the room has a mail server.
// Another calls the webhook, if a webhook is configured.
func (f *DataDir) newReminderServices(mailQueue *mailqueue.Service, hook *reminder.Webhook) (out []*reminder.Service) {
	by := func(name string, notifier reminder.Notifier) {
		out = append(out, &reminder.Service{
			Tasks:    f.Registry.Tasks(),
			Settings: f.db,
			Notifier: notifierThatAddsRoomID{notifier, f.RoomID},
			Name:     name,
			Now:      f.Clock.Now,
		})
	}

	by("", reminder.EmailNotifier{Queue: reminderMailQueue{mailQueue}, Roster: f.Registry.Roster().State})
	if hook != nil {
		own := *hook // copied, because other rooms share hook
		own.Roster = f.Registry.Roster().State
		own.Contacts = reminderMailQueue{mailQueue}.Contacts
		by("/hook", &own)
	}

	return out
}

// notifierThatAddsRoomID adds the room ID to each reminder ID. Without it, a member of two rooms could get two
// different messages with the same ID, and the mailbox would drop one as a duplicate.
type notifierThatAddsRoomID struct {
	reminder.Notifier
	roomID string
}

// Remind implements reminder.Notifier.
func (w notifierThatAddsRoomID) Remind(ctx context.Context, batch reminder.MorningBatch) error {
	batch.ID += "/" + w.roomID
	return w.Notifier.Remind(ctx, batch)
}

// reminderMailQueue wraps the mail queue and adds a method that looks up people's contact details.
type reminderMailQueue struct{ *mailqueue.Service }

// Send implements reminder.MailQueue. It drops the reminders while the room has no mail server.
func (p reminderMailQueue) Send(ctx context.Context, m mailqueue.Mailing) error {
	if !p.Enabled() {
		return nil
	}
	return p.Service.Send(ctx, m)
}

// Contacts implements reminder.MailQueue.
func (p reminderMailQueue) Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error) {
	return p.Store.Contacts(ctx)
}
