package servertest

import (
	"context"
	"log/slog"

	"phonghop/server/internal/outbox"
	"phonghop/server/internal/reminding"
	"phonghop/shared/roster"
)

// Remind does now what the server does every few minutes: it reminds people of their
// tasks where a morning has come since the last time. It gives the letters by the
// people's ids, each with its subject on the first line. Everybody has an address.
func (r *Room) Remind() map[string]string {
	r.t.Helper()
	sent := letters{r, map[string]string{}}
	s := reminding.Service{
		Tasks: r.stack.Hall.Tasks(), Settings: r.marks, Notifier: reminding.EmailNotifier{Queue: sent, Room: r.stack.Hall.Lobby().State}, Now: r.Now, Log: slog.New(slog.DiscardHandler),
	}
	if err := s.SendDue(context.Background()); err != nil {
		r.t.Fatal(err)
	}
	return sent.by
}

// marks are settings that stay over restarts.
type marks map[string]string

// Setting implements reminding.Settings.
func (m marks) Setting(_ context.Context, name string) (string, bool, error) {
	value, ok := m[name]
	return value, ok, nil
}

// SetSetting implements reminding.Settings.
func (m marks) SetSetting(_ context.Context, name, value string) error {
	m[name] = value
	return nil
}

type letters struct {
	room *Room
	by   map[string]string
}

// Contacts implements reminding.MailQueue.
func (l letters) Contacts(context.Context) (map[roster.PersonID]roster.Contact, error) {
	out := map[roster.PersonID]roster.Contact{}
	for id := range l.room.stack.Hall.Lobby().State().People {
		out[id] = roster.Contact{Mail: string(id) + "@hailam.gov.vn"}
	}
	return out, nil
}

// Send implements reminding.MailQueue.
func (l letters) Send(_ context.Context, m outbox.Mailing) error {
	for _, x := range m.Emails {
		l.by[string(x.Person)] = x.Subject + "\n" + x.Text
	}
	return nil
}
