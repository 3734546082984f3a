package reminder

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/notify/mailqueue"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// fixture is a fake Tasks, Settings and Notifier.
type fixture struct {
	open     []task.Task
	settings map[string]string
	fail     error // returned by the next write
	down     error // returned by Remind
	sent     []string
	known    map[string]bool
	ahead    time.Duration // clock offset
}

func (d *fixture) ListOpen(context.Context) ([]task.Task, error) { return d.open, nil }
func (d *fixture) DaysOff() workday.Calendar                     { return nil }

func (d *fixture) Setting(_ context.Context, name string) (string, bool, error) {
	v, ok := d.settings[name]
	return v, ok, nil
}

func (d *fixture) SetSetting(_ context.Context, name, value string) error {
	if err := d.fail; err != nil {
		d.fail = nil
		return err
	}
	d.settings[name] = value
	return nil
}

func (d *fixture) Remind(_ context.Context, m Batch) error {
	if d.down != nil || d.known[m.ID] {
		return d.down
	}
	d.known[m.ID] = true
	for _, g := range d.Digests(m) {
		d.sent = append(d.sent, m.At.In(workday.Zone).Format("02/01 15:04 ")+g)
	}
	return nil
}

func (*fixture) Digests(m Batch) (out []string) {
	for _, g := range m.Digests {
		out = append(out, fmt.Sprint(g.To, " ", len(g.Reminders)))
	}
	return out
}

func (d *fixture) service() *Service {
	return &Service{Tasks: d, Settings: d, Notifier: d, Now: func() time.Time { return time.Now().Add(d.ahead) }, Log: slog.New(slog.DiscardHandler)}
}

// withFixture runs a test from noon on Monday, 4 January 2027, with a task due the next week.
func withFixture(t *testing.T, f func(t *testing.T, d *fixture)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		start := time.Date(2027, 1, 4, 12, 0, 0, 0, workday.Zone)
		time.Sleep(time.Until(start))
		d := &fixture{settings: map[string]string{}, known: map[string]bool{}}
		d.open = []task.Task{{ID: "t1", Due: "2027-01-13", AssignedAt: start, State: task.Accepted, Since: start, Assignee: task.Party{Person: "binh"}, Assigner: task.Party{Person: "an"}}}
		f(t, d)
	})
}

func (d *fixture) run(days int) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { d.service().Run(ctx); close(done) }()
	time.Sleep(time.Duration(days)*24*time.Hour + time.Second)
	cancel()
	<-done
}

func (d *fixture) want(t *testing.T, want string) {
	t.Helper()
	if got := strings.Join(d.sent, "; "); got != want {
		t.Errorf("told %q, want %q", got, want)
	}
	d.sent = nil
}

func TestEachMorningOnce(t *testing.T) {
	withFixture(t, func(t *testing.T, d *fixture) {
		d.run(16)
		d.want(t, "06/01 07:30 binh 1; 11/01 07:30 binh 1; 13/01 07:30 binh 1; 14/01 07:30 binh 1; 18/01 07:30 an 1")
		d.run(1) // after a restart, on the sixth workday overdue
		d.want(t, "21/01 07:30 binh 1")
	})
}

func TestServerDownAcrossDeadline(t *testing.T) {
	withFixture(t, func(t *testing.T, d *fixture) {
		d.run(1)
		time.Sleep(12 * 24 * time.Hour) // to the following Sunday
		d.run(2)
		d.want(t, "17/01 12:00 binh 1; 18/01 07:30 an 1")
	})
}

// People are reminded once despite a crash at any write, or a notifier that fails for days.
func TestNoDuplicateAfterCrash(t *testing.T) {
	for name, broken := range map[string]func(d *fixture){
		"before it was begun": func(d *fixture) { d.fail = errors.New("killed") },
		"before it was noted": func(d *fixture) { d.settings[settingPrefix] = "2027-01-05T05:00:00Z 2027-01-06T00:30:00Z" },
		"after it was told": func(d *fixture) {
			d.settings[settingPrefix] = "2027-01-05T05:00:00Z 2027-01-06T00:30:00Z"
			d.known["tasks/2027-01-06T00:30:00Z"] = true
			d.sent = []string{"06/01 07:30 binh 1"}
		},
		"the mail server is ill": func(d *fixture) { d.down = errors.New("no route"); d.run(1); d.down = nil },
	} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, d *fixture) {
				d.run(1)
				time.Sleep(19*time.Hour + 30*time.Minute) // to the morning of the 6th
				broken(d)
				d.run(2)
				want := map[string]string{
					"before it was begun":    "06/01 07:35 binh 1", // the next poll
					"the mail server is ill": "07/01 07:30 binh 1", // from the state at that time
				}[name]
				d.want(t, cmp.Or(want, "06/01 07:30 binh 1"))
			})
		})
	}
}

func TestTheClockWasAYearAhead(t *testing.T) {
	withFixture(t, func(t *testing.T, d *fixture) {
		d.run(1)
		d.ahead = 365 * 24 * time.Hour
		d.run(0)
		d.ahead, d.sent = 0, nil
		d.run(2)
		d.want(t, "06/01 07:30 binh 1")
	})
}

// After a wrong time zone is corrected, this morning's reminders are not repeated. A batch started for a future day is
// started again.
func TestTheClockWasHoursAhead(t *testing.T) {
	withFixture(t, func(t *testing.T, d *fixture) {
		d.run(1)
		time.Sleep(20 * time.Hour) // to the morning of the 6th, 08:00
		d.ahead = 7 * time.Hour
		d.run(0)
		d.want(t, "06/01 15:00 binh 1")
		d.ahead = 0
		d.run(1)
		d.want(t, "")
		d.settings[settingPrefix] = "2027-01-08T05:00:00Z 2030-01-08T05:00:00Z"
		time.Sleep(4 * 24 * time.Hour) // to the morning of the 11th
		d.run(1)
		d.want(t, "11/01 08:00 binh 1")
	})
}

// fakeMailQueue records the mailings.
type fakeMailQueue struct{ sent []mailqueue.Mailing }

func (*fakeMailQueue) Contacts(context.Context) (map[roster.PersonID]roster.Contact, error) {
	return map[roster.PersonID]roster.Contact{"binh": {Mail: "binh@example.gov.vn"}, "gone": {Mail: "gone@example.gov.vn"}}, nil
}

func (p *fakeMailQueue) Send(_ context.Context, m mailqueue.Mailing) error {
	p.sent = append(p.sent, m)
	return nil
}

func TestEmailOmitsTaskContent(t *testing.T) {
	p := &fakeMailQueue{}
	room := roster.State{Name: "Phòng họp số 1", People: map[roster.PersonID]roster.Person{"binh": {ID: "binh", Name: "Lê Văn Bình", Position: "Giám đốc"}, "an": {ID: "an"}}}
	m := Batch{ID: "tasks/1", At: time.Date(2027, 1, 18, 0, 30, 0, 0, time.UTC), Tasks: map[task.ID]task.Task{
		"t1": {Description: "BÍ MẬT", Due: "2027-01-13", Source: task.Source{Paper: "Thông báo kết luận số 45/TB-VP"}}, "t2": {Description: "BÍ MẬT"},
	}}
	for _, who := range []task.PersonID{"an", "binh", "gone"} {
		m.Digests = append(m.Digests, task.Digest{To: who, Reminders: []task.Reminder{{To: who, Task: "t1", Reason: task.PastDue, Days: 3}, {To: who, Task: "t2", Reason: task.NotAccepted, Days: 2}}})
	}
	if err := (EmailNotifier{p, func() roster.State { return room }}).Remind(t.Context(), m); err != nil || len(p.sent) != 1 || len(p.sent[0].Emails) != 1 {
		t.Fatalf("%v, %+v", err, p.sent)
	}
	const want = `Kính gửi: Lê Văn Bình, Giám đốc

- Việc có hạn ngày 13/01/2027 theo Thông báo kết luận số 45/TB-VP: đã quá hạn 3 ngày làm việc.
- Việc không có hạn: chưa được tiếp nhận.

Nội dung từng việc có trong ứng dụng Phòng họp không giấy.

Phòng họp số 1`
	if l := p.sent[0].Emails[0]; l.Text != want || l.Subject != "Nhắc việc ngày 18/01/2027: 2 việc, 1 việc quá hạn" {
		t.Errorf("%s\n%s", l.Subject, l.Text)
	}
}
