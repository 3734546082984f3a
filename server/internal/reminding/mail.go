package reminding

import (
	"context"
	"fmt"
	"net/mail"
	"strings"
	"time"

	"phonghop/server/internal/outbox"
	"phonghop/shared/roster"
	"phonghop/shared/task"
	"phonghop/shared/workday"
)

// late is how long after a morning a letter about it still makes sense.
const late = 12 * time.Hour

// Letters send what the room has to say to people outside of it.
type Letters interface {
	// Contacts tells how people are reached.
	Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error)
	// Send has a mailing sent, once by its ID.
	Send(ctx context.Context, m outbox.Mailing) error
}

// Mail reminds by letters. They leave the room, so that they name no task by what
// is written in it: they say how many wait, since when, and by which paper.
type Mail struct {
	Letters Letters
	// Room is the room's state, for names.
	Room func() roster.State
}

// Remind implements Way.
func (w Mail) Remind(ctx context.Context, m Morning) error {
	contacts, err := w.Letters.Contacts(ctx)
	if err != nil {
		return fmt.Errorf("how people are reached: %w", err)
	}
	room := w.Room()
	out := outbox.Mailing{ID: m.ID, Meeting: m.ID, At: m.At, Until: m.At.Add(late)}
	for _, d := range m.Digests {
		person, there := room.People[d.To]
		if address := contacts[d.To].Mail; there && address != "" {
			out.Letters = append(out.Letters, outbox.Letter{
				Person: d.To, To: mail.Address{Name: person.Name, Address: address}, Subject: subject(m, d), Text: text(room.Name, person, m, d),
			})
		}
	}
	if len(out.Letters) == 0 {
		return nil
	}
	return w.Letters.Send(ctx, out)
}

func subject(m Morning, d task.Digest) string {
	overdue := 0
	for _, r := range d.Reminders {
		if r.Reason == task.PastDue || r.Reason == task.Escalated {
			overdue++
		}
	}
	out := fmt.Sprintf("Nhắc việc ngày %s: %d việc", m.At.In(workday.Zone).Format("02/01/2006"), len(d.Reminders))
	if overdue > 0 {
		out += fmt.Sprintf(", %d việc quá hạn", overdue)
	}
	return out
}

func text(room string, to roster.Person, m Morning, d task.Digest) string {
	name := to.Name
	if to.Position != "" {
		name += ", " + to.Position
	}
	out := []string{"Kính gửi: " + name, ""}
	for _, r := range d.Reminders {
		out = append(out, "- "+line(m.Tasks[r.Task], r))
	}
	return strings.Join(append(out, "", "Nội dung từng việc có trong ứng dụng Phòng họp không giấy.", "", room), "\n")
}

// line says what there is to do about a task.
func line(x task.Task, r task.Reminder) string {
	due := "Việc không có hạn"
	if day, err := time.Parse(time.DateOnly, x.Due); err == nil {
		due = "Việc có hạn ngày " + day.Format("02/01/2006")
	}
	if x.Source.Paper != "" {
		due += " theo " + x.Source.Paper
	}
	return due + ": " + map[task.ReminderReason]string{
		task.PastDue:         fmt.Sprintf("đã quá hạn %d ngày làm việc", r.Days),
		task.Escalated:       fmt.Sprintf("%s chưa hoàn thành, đã quá hạn %d ngày làm việc", x.Assignee.Name, r.Days),
		task.AssigneeRemoved: "người chủ trì không còn ở phòng họp, đề nghị giao người khác",
		task.DueToday:        "hôm nay là hạn cuối",
		task.AwaitingReview:  fmt.Sprintf("%s đã báo cáo hoàn thành, đang chờ xác nhận", x.Assignee.Name),
		task.AwaitingReply:   fmt.Sprintf("có ý kiến đang chờ trả lời %d ngày làm việc", r.Days),
		task.DueSoon:         fmt.Sprintf("còn %d ngày làm việc", r.Days),
		task.NotAccepted:     "chưa được tiếp nhận",
	}[r.Reason] + "."
}
