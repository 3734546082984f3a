package servertest

import (
	"context"
	"log/slog"

	"phonghop/server/internal/outbox"
	"phonghop/server/internal/reminding"
	"phonghop/shared/roster"
)

// Remind runs one round of task reminders. It returns the emails by person ID, each with its subject on the first
// line. Everyone has an email address.
func (r *Room) Remind() map[string]string {
	r.t.Helper()
	sent := mailRecorder{r, map[string]string{}}
	s := reminding.Service{
		Tasks: r.services.Registry.Tasks(), Settings: r.settings, Notifier: reminding.EmailNotifier{Queue: sent, Room: r.services.Registry.Roster().State}, Now: r.Now, Log: slog.New(slog.DiscardHandler),
	}
	if err := s.SendDue(context.Background()); err != nil {
		r.t.Fatal(err)
	}
	return sent.byPerson
}

// memorySettings holds settings that survive restarts.
type memorySettings map[string]string

// Setting implements reminding.Settings.
func (m memorySettings) Setting(_ context.Context, name string) (string, bool, error) {
	value, ok := m[name]
	return value, ok, nil
}

// SetSetting implements reminding.Settings.
func (m memorySettings) SetSetting(_ context.Context, name, value string) error {
	m[name] = value
	return nil
}

type mailRecorder struct {
	room     *Room
	byPerson map[string]string
}

// Contacts implements reminding.MailQueue.
func (l mailRecorder) Contacts(context.Context) (map[roster.PersonID]roster.Contact, error) {
	out := map[roster.PersonID]roster.Contact{}
	for id := range l.room.services.Registry.Roster().State().People {
		out[id] = roster.Contact{Mail: string(id) + "@hailam.gov.vn"}
	}
	return out, nil
}

// Send implements reminding.MailQueue.
func (l mailRecorder) Send(_ context.Context, m outbox.Mailing) error {
	for _, x := range m.Emails {
		l.byPerson[string(x.Person)] = x.Subject + "\n" + x.Text
	}
	return nil
}
