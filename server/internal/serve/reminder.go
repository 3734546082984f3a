package serve

import (
	"context"
	"log/slog"
	"time"

	"phonghop/server/internal/outbox"
	"phonghop/server/internal/reminding"
	"phonghop/shared/roster"
)

// reminders remind people of their tasks: by mail where it can leave the room, and
// by the institution's own messages where there is a service for them.
func (f *Folder) reminders(letters *outbox.Service, hook *reminding.Webhook, log *slog.Logger) (out []*reminding.Service) {
	by := func(name string, way reminding.Notifier) {
		out = append(out, &reminding.Service{Tasks: f.Hall.Tasks(), Settings: f.db, Notifier: fromRoom{way, f.RoomID}, Name: name, Now: time.Now, Log: log})
	}
	if letters.Enabled() {
		by("", reminding.EmailNotifier{Queue: post{letters}, Room: f.Hall.Lobby().State})
	}
	if hook != nil {
		own := *hook // other rooms of this program have theirs
		own.Room, own.Contacts = f.Hall.Lobby().State, post{letters}.Contacts
		by("/hook", &own)
	}
	return out
}

// fromRoom keeps the mornings of several rooms apart: who is of two of them would get
// two messages of one name, and a mailbox keeps one of these.
type fromRoom struct {
	reminding.Notifier
	room string
}

// Remind implements reminding.Notifier.
func (w fromRoom) Remind(ctx context.Context, m reminding.Batch) error {
	m.ID += "/" + w.room
	return w.Notifier.Remind(ctx, m)
}

// post is the outbox with how people are reached.
type post struct{ *outbox.Service }

// Contacts implements reminding.MailQueue.
func (p post) Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error) {
	return p.Store.Contacts(ctx)
}
