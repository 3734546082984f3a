package reminder

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/notify/mailqueue"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// fixture is a fake Tasks, Settings and Notifier.
type fixture struct {
	openTasks    []task.Task
	settings     map[string]string
	nextWriteErr error // returned by the next write
	remindErr    error // returned by Remind
	sent         []string
	seenBatches  map[string]bool
	clockOffset  time.Duration // clock offset
}

func (fx *fixture) ListOpen(context.Context) ([]task.Task, error) { return fx.openTasks, nil }
func (fx *fixture) DaysOff() workday.Calendar                     { return nil }

func (fx *fixture) Setting(_ context.Context, name string) (string, bool, error) {
	v, ok := fx.settings[name]
	return v, ok, nil
}

func (fx *fixture) SetSetting(_ context.Context, name, value string) error {
	if err := fx.nextWriteErr; err != nil {
		fx.nextWriteErr = nil
		return err
	}
	fx.settings[name] = value
	return nil
}

func (fx *fixture) Remind(_ context.Context, m MorningBatch) error {
	if fx.remindErr != nil || fx.seenBatches[m.ID] {
		return fx.remindErr
	}
	fx.seenBatches[m.ID] = true
	for _, digest := range fx.Digests(m) {
		fx.sent = append(fx.sent, m.At.In(workday.VietnamTimeZone).Format("02/01 15:04 ")+digest)
	}
	return nil
}

func (*fixture) Digests(m MorningBatch) (out []string) {
	for _, digest := range m.Digests {
		out = append(out, fmt.Sprint(digest.To, " ", len(digest.Reminders)))
	}
	return out
}

func (fx *fixture) service() *Service {
	return &Service{
		Tasks:    fx,
		Settings: fx,
		Notifier: fx,
		Now:      func() time.Time { return time.Now().Add(fx.clockOffset) },
	}
}

// withFixture runs a test with a fake clock that starts at noon on Monday, 4 January 2027. The fixture has one task,
// which is due the following week.
func withFixture(t *testing.T, f func(t *testing.T, fx *fixture)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		start := time.Date(2027, 1, 4, 12, 0, 0, 0, workday.VietnamTimeZone)
		time.Sleep(time.Until(start))
		fx := &fixture{settings: map[string]string{}, seenBatches: map[string]bool{}}

		fx.openTasks = []task.Task{
			{
				ID:         "t1",
				Due:        "2027-01-13",
				AssignedAt: start,
				State:      task.Accepted,
				Since:      start,
				Assignee:   task.Party{Person: "binh"},
				Assigner:   task.Party{Person: "an"},
			},
		}

		f(t, fx)
	})
}

func (fx *fixture) runForDays(days int) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		new(jobs.Runner).Run(ctx, fx.service().Job())
		close(done)
	}()
	time.Sleep(time.Duration(days)*24*time.Hour + time.Second)
	cancel()
	<-done
}

func (fx *fixture) wantSent(t *testing.T, want string) {
	t.Helper()
	if got := strings.Join(fx.sent, "; "); got != want {
		t.Errorf("sent = %q, want %q", got, want)
	}
	fx.sent = nil
}

func TestRemindersAreSentOncePerMorning(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.runForDays(16)
		fx.wantSent(t, "06/01 07:30 binh 1; 11/01 07:30 binh 1; 13/01 07:30 binh 1; 14/01 07:30 binh 1; 18/01 07:30 an 1")
		fx.runForDays(1) // after a restart, on the sixth workday overdue
		fx.wantSent(t, "21/01 07:30 binh 1")
	})
}

func TestServerDownAcrossDeadline(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.runForDays(1)
		time.Sleep(12 * 24 * time.Hour) // to the following Sunday
		fx.runForDays(2)
		fx.wantSent(t, "17/01 12:00 binh 1; 18/01 07:30 an 1")
	})
}

// Each person gets a reminder exactly once, even if the server crashes during any write or the notifier fails for
// several days.
func TestNoDuplicateAfterCrash(t *testing.T) {
	for name, injectFault := range map[string]func(fx *fixture){
		"crash before the batch started": func(fx *fixture) { fx.nextWriteErr = errors.New("killed") },
		"crash before sending": func(fx *fixture) {
			fx.settings[progressSettingPrefix] = "2027-01-05T05:00:00Z 2027-01-06T00:30:00Z"
		},
		"crash after sending": func(fx *fixture) {
			fx.settings[progressSettingPrefix] = "2027-01-05T05:00:00Z 2027-01-06T00:30:00Z"
			fx.seenBatches["tasks/2027-01-06T00:30:00Z"] = true
			fx.sent = []string{"06/01 07:30 binh 1"}
		},
		"notifier down": func(fx *fixture) {
			fx.remindErr = errors.New("no route")
			fx.runForDays(1)
			fx.remindErr = nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				fx.runForDays(1)
				time.Sleep(19*time.Hour + 30*time.Minute) // to the morning of the 6th
				injectFault(fx)
				fx.runForDays(2)
				want := map[string]string{
					"crash before the batch started": "06/01 07:35 binh 1", // the next poll
					"notifier down":                  "07/01 07:30 binh 1", // from the state at that time
				}[name]
				fx.wantSent(t, cmp.Or(want, "06/01 07:30 binh 1"))
			})
		})
	}
}

func TestClockSetBackByAYear(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.runForDays(1)
		fx.clockOffset = 365 * 24 * time.Hour
		fx.runForDays(0)
		fx.clockOffset = 0
		fx.sent = nil
		fx.runForDays(2)
		fx.wantSent(t, "06/01 07:30 binh 1")
	})
}

// The clock moves back by hours, as when a wrong time zone is corrected. The reminders already sent this morning are
// not repeated. If a batch was started for a day that is now in the future, a new batch replaces it.
func TestClockSetBackByHours(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.runForDays(1)
		time.Sleep(20 * time.Hour) // to the morning of the 6th, 08:00
		fx.clockOffset = 7 * time.Hour
		fx.runForDays(0)
		fx.wantSent(t, "06/01 15:00 binh 1")
		fx.clockOffset = 0
		fx.runForDays(1)
		fx.wantSent(t, "")
		fx.settings[progressSettingPrefix] = "2027-01-08T05:00:00Z 2030-01-08T05:00:00Z"
		time.Sleep(4 * 24 * time.Hour) // to the morning of the 11th
		fx.runForDays(1)
		fx.wantSent(t, "11/01 08:00 binh 1")
	})
}

// fakeMailQueue records the mailings.
type fakeMailQueue struct{ sent []mailqueue.Mailing }

func (*fakeMailQueue) Contacts(context.Context) (map[roster.PersonID]roster.Contact, error) {
	return map[roster.PersonID]roster.Contact{"binh": {Mail: "binh@example.gov.vn"}, "gone": {Mail: "gone@example.gov.vn"}}, nil
}

func (queue *fakeMailQueue) Send(_ context.Context, m mailqueue.Mailing) error {
	queue.sent = append(queue.sent, m)
	return nil
}

func TestEmailOmitsTaskContent(t *testing.T) {
	queue := &fakeMailQueue{}
	room := roster.State{
		Name:   "Phòng họp số 1",
		People: map[roster.PersonID]roster.Person{"binh": {ID: "binh", Name: "Lê Văn Bình", Position: "Giám đốc"}, "an": {ID: "an"}},
	}

	m := MorningBatch{ID: "tasks/1", At: time.Date(2027, 1, 18, 0, 30, 0, 0, time.UTC), Tasks: map[task.ID]task.Task{
		"t1": {Description: "BÍ MẬT", Due: "2027-01-13", Source: task.Source{Title: "Thông báo kết luận số 45/TB-VP"}},
		"t2": {Description: "BÍ MẬT"},
	}}
	for _, person := range []task.PersonID{"an", "binh", "gone"} {
		m.Digests = append(m.Digests, task.ReminderDigest{
			To: person,
			Reminders: []task.Reminder{
				{To: person, Task: "t1", Reason: task.PastDue, Days: 3},
				{To: person, Task: "t2", Reason: task.NotAccepted, Days: 2},
			},
		})
	}

	err := (EmailNotifier{queue, func() roster.State { return room }}).Remind(t.Context(), m)
	if err != nil || len(queue.sent) != 1 || len(queue.sent[0].Emails) != 1 {
		t.Fatalf("err = %v, queue.sent = %+v", err, queue.sent)
	}

	const want = `Kính gửi: Lê Văn Bình, Giám đốc

- Việc có hạn ngày 13/01/2027 theo Thông báo kết luận số 45/TB-VP: đã quá hạn 3 ngày làm việc.
- Việc không có hạn: chưa được tiếp nhận.

Nội dung từng việc có trong ứng dụng Phòng họp không giấy.

Phòng họp số 1`
	if email := queue.sent[0].Emails[0]; email.Text != want || email.Subject != "Nhắc việc ngày 18/01/2027: 2 việc, 1 việc quá hạn" {
		t.Errorf("%s\n%s", email.Subject, email.Text)
	}
}
