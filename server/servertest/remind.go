package servertest

import (
	"context"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/server/internal/notify/reminder"
	"phonghop/shared/domain/roster"
)

// SendReminders runs one round of task reminders and returns a map from person ID to the email sent to that person. The
// first line of each email is its subject. Every person is treated as having an email address.
func (r *Room) SendReminders() map[string]string {
	r.t.Helper()
	sent := mailRecorder{r, map[string]string{}}

	s := reminder.Service{
		Tasks:    r.services.Registry.Tasks(),
		Settings: r.settings,
		Notifier: reminder.EmailNotifier{Queue: sent, Roster: r.services.Registry.Roster().State},
		Now:      r.services.Clock.Now,
	}
	if err := r.services.NewJobRunner(nil).RunOnce(context.Background(), s.Job()); err != nil {
		r.t.Fatal(err)
	}

	return sent.emailTextByPerson
}

type mailRecorder struct {
	room              *Room
	emailTextByPerson map[string]string
}

// Contacts implements reminder.MailQueue.
func (l mailRecorder) Contacts(context.Context) (map[roster.PersonID]roster.Contact, error) {
	out := map[roster.PersonID]roster.Contact{}
	for id := range l.room.services.Registry.Roster().State().People {
		out[id] = roster.Contact{Mail: string(id) + "@hailam.gov.vn"}
	}
	return out, nil
}

// Send implements reminder.MailQueue.
func (l mailRecorder) Send(_ context.Context, m mailqueue.Mailing) error {
	for _, x := range m.Emails {
		l.emailTextByPerson[string(x.Person)] = x.Subject + "\n" + x.Text
	}
	return nil
}
