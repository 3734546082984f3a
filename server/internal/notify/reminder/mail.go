package reminder

import (
	"context"
	"fmt"
	"net/mail"
	"strings"
	"time"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// reminderDeliveryTimeout is how long the mail queue tries to send a reminder.
const reminderDeliveryTimeout = 12 * time.Hour

// MailQueue queues outgoing e-mail.
type MailQueue interface {
	// Contacts returns contact details by person.
	Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error)
	// Send queues a mailing. It is idempotent per mailing ID.
	Send(ctx context.Context, batch mailqueue.Mailing) error
}

// EmailNotifier sends task reminders by e-mail. E-mails pass through external servers, so the reminders omit the
// content of tasks. They give only the number of tasks, the due dates and the documents that the tasks come from.
type EmailNotifier struct {
	Queue MailQueue
	// Roster returns the roster, for names.
	Roster func() roster.State
}

// Remind implements Notifier.
func (n EmailNotifier) Remind(ctx context.Context, batch MorningBatch) error {
	contacts, err := n.Queue.Contacts(ctx)
	if err != nil {
		return fmt.Errorf("read contacts: %w", err)
	}

	room := n.Roster()
	out := mailqueue.Mailing{
		ID:        batch.ID,
		MeetingID: batch.ID,
		QueuedAt:  batch.At,
		Expires:   batch.At.Add(reminderDeliveryTimeout),
	}

	for _, digest := range batch.Digests {
		person, inRoster := room.People[digest.To]
		if address := contacts[digest.To].Mail; inRoster && address != "" {
			out.Emails = append(out.Emails, mailqueue.Email{
				Person:  digest.To,
				To:      mail.Address{Name: person.Name, Address: address},
				Subject: formatSubject(batch, digest),
				Text:    formatBody(room.Name, person, batch, digest),
			})
		}
	}

	if len(out.Emails) == 0 {
		return nil
	}

	return n.Queue.Send(ctx, out)
}

func formatSubject(batch MorningBatch, digest task.ReminderDigest) string {
	overdue := 0
	for _, r := range digest.Reminders {
		if r.Reason == task.PastDue || r.Reason == task.Escalated {
			overdue++
		}
	}

	out := fmt.Sprintf("Nhắc việc ngày %s: %d việc", datefmt.Date(batch.At.In(workday.VietnamTimeZone)), len(digest.Reminders))
	if overdue > 0 {
		out += fmt.Sprintf(", %d việc quá hạn", overdue)
	}

	return out
}

func formatBody(room string, to roster.Person, batch MorningBatch, digest task.ReminderDigest) string {
	name := to.Name
	if to.Position != "" {
		name += ", " + org.TitleWithUnit(to.Position, to.Unit)
	}

	out := []string{"Kính gửi: " + name, ""}
	for _, r := range digest.Reminders {
		out = append(out, "- "+formatReminder(batch.Tasks[r.Task], r))
	}

	return strings.Join(append(out, "", "Nội dung từng việc có trong ứng dụng Phòng họp không giấy.", "", room), "\n")
}

// formatReminder returns the reminder text for one task. The text says what the recipient needs to do.
func formatReminder(t task.Task, r task.Reminder) string {
	due := "Việc không có hạn"
	if day, err := time.Parse(time.DateOnly, t.Due); err == nil {
		due = "Việc có hạn ngày " + datefmt.Date(day)
	}
	if t.Source.Title != "" {
		due += " theo " + t.Source.Title
	}

	return due + ": " + map[task.ReminderReason]string{
		task.PastDue:         fmt.Sprintf("đã quá hạn %d ngày làm việc", r.Days),
		task.Escalated:       fmt.Sprintf("%s chưa hoàn thành, đã quá hạn %d ngày làm việc", t.Assignee.Name, r.Days),
		task.AssigneeRemoved: "người chủ trì không còn ở phòng họp, đề nghị giao người khác",
		task.DueToday:        "hôm nay là hạn cuối",
		task.AwaitingReview:  fmt.Sprintf("%s đã báo cáo hoàn thành, đang chờ xác nhận", t.Assignee.Name),
		task.AwaitingReply:   fmt.Sprintf("có ý kiến đang chờ trả lời %d ngày làm việc", r.Days),
		task.DueSoon:         fmt.Sprintf("còn %d ngày làm việc", r.Days),
		task.NotAccepted:     "chưa được tiếp nhận",
	}[r.Reason] + "."
}
