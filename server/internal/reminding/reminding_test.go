package reminding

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

	"phonghop/server/internal/outbox"
	"phonghop/shared/roster"
	"phonghop/shared/task"
	"phonghop/shared/workday"
)

// desk is a room with tasks, a disk that may fail, and a way to tell people.
type desk struct {
	open  []task.Task
	kept  map[string]string
	fail  error // of the next write
	down  error // of the way
	told  []string
	known map[string]bool
	ahead time.Duration // the clock was set
}

func (d *desk) Open(context.Context) ([]task.Task, error) { return d.open, nil }
func (d *desk) DaysOff() workday.Calendar                 { return nil }

func (d *desk) Setting(_ context.Context, name string) (string, bool, error) {
	v, ok := d.kept[name]
	return v, ok, nil
}

func (d *desk) SetSetting(_ context.Context, name, value string) error {
	if err := d.fail; err != nil {
		d.fail = nil
		return err
	}
	d.kept[name] = value
	return nil
}

func (d *desk) Remind(_ context.Context, m Morning) error {
	if d.down != nil || d.known[m.ID] {
		return d.down
	}
	d.known[m.ID] = true
	for _, g := range d.Digests(m) {
		d.told = append(d.told, m.At.In(workday.Zone).Format("02/01 15:04 ")+g)
	}
	return nil
}

func (*desk) Digests(m Morning) (out []string) {
	for _, g := range m.Digests {
		out = append(out, fmt.Sprint(g.To, " ", len(g.Reminders)))
	}
	return out
}

func (d *desk) service() *Service {
	return &Service{Tasks: d, Marks: d, Way: d, Now: func() time.Time { return time.Now().Add(d.ahead) }, Log: slog.New(slog.DiscardHandler)}
}

// inRoom runs a test from Monday, 4 January 2027, noon, on, with a task that is due
// a week later.
func inRoom(t *testing.T, f func(t *testing.T, d *desk)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		start := time.Date(2027, 1, 4, 12, 0, 0, 0, workday.Zone)
		time.Sleep(time.Until(start))
		d := &desk{kept: map[string]string{}, known: map[string]bool{}}
		d.open = []task.Task{{ID: "t1", Due: "2027-01-13", AssignedAt: start, State: task.Accepted, Since: start, Assignee: task.Party{Person: "binh"}, Assigner: task.Party{Person: "an"}}}
		f(t, d)
	})
}

func (d *desk) run(days int) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { d.service().Run(ctx); close(done) }()
	time.Sleep(time.Duration(days)*24*time.Hour + time.Second)
	cancel()
	<-done
}

func (d *desk) want(t *testing.T, want string) {
	t.Helper()
	if got := strings.Join(d.told, "; "); got != want {
		t.Errorf("told %q, want %q", got, want)
	}
	d.told = nil
}

func TestEachMorningOnce(t *testing.T) {
	inRoom(t, func(t *testing.T, d *desk) {
		d.run(16)
		d.want(t, "06/01 07:30 binh 1; 11/01 07:30 binh 1; 13/01 07:30 binh 1; 14/01 07:30 binh 1; 18/01 07:30 an 1")
		d.run(1) // started anew, on the sixth day after
		d.want(t, "21/01 07:30 binh 1")
	})
}

func TestAServerThatSleptOverADeadline(t *testing.T) {
	inRoom(t, func(t *testing.T, d *desk) {
		d.run(1)
		time.Sleep(12 * 24 * time.Hour) // to the Sunday after it
		d.run(2)
		d.want(t, "17/01 12:00 binh 1; 18/01 07:30 an 1")
	})
}

// Killed at any write, and with a way that fails for some days, people are told
// once all the same.
func TestNothingIsSaidTwiceAfterAKill(t *testing.T) {
	for name, broken := range map[string]func(d *desk){
		"before it was begun": func(d *desk) { d.fail = errors.New("killed") },
		"before it was noted": func(d *desk) { d.kept[setting] = "2027-01-05T05:00:00Z 2027-01-06T00:30:00Z" },
		"after it was told": func(d *desk) {
			d.kept[setting] = "2027-01-05T05:00:00Z 2027-01-06T00:30:00Z"
			d.known["tasks/2027-01-06T00:30:00Z"] = true
			d.told = []string{"06/01 07:30 binh 1"}
		},
		"the mail server is ill": func(d *desk) { d.down = errors.New("no route"); d.run(1); d.down = nil },
	} {
		t.Run(name, func(t *testing.T) {
			inRoom(t, func(t *testing.T, d *desk) {
				d.run(1)
				time.Sleep(19*time.Hour + 30*time.Minute) // to the morning of the 6th
				broken(d)
				d.run(2)
				want := map[string]string{
					"before it was begun":    "06/01 07:35 binh 1", // the next look
					"the mail server is ill": "07/01 07:30 binh 1", // as things stand by then
				}[name]
				d.want(t, cmp.Or(want, "06/01 07:30 binh 1"))
			})
		})
	}
}

func TestTheClockWasAYearAhead(t *testing.T) {
	inRoom(t, func(t *testing.T, d *desk) {
		d.run(1)
		d.ahead = 365 * 24 * time.Hour
		d.run(0)
		d.ahead, d.told = 0, nil
		d.run(2)
		d.want(t, "06/01 07:30 binh 1")
	})
}

// A machine that took its own hour for that of London, and is put right, has told
// this morning's news already; what it had begun to tell of a day that is still to
// come it begins anew.
func TestTheClockWasHoursAhead(t *testing.T) {
	inRoom(t, func(t *testing.T, d *desk) {
		d.run(1)
		time.Sleep(20 * time.Hour) // to the morning of the 6th, 08:00
		d.ahead = 7 * time.Hour
		d.run(0)
		d.want(t, "06/01 15:00 binh 1")
		d.ahead = 0
		d.run(1)
		d.want(t, "")
		d.kept[setting] = "2027-01-08T05:00:00Z 2030-01-08T05:00:00Z"
		time.Sleep(4 * 24 * time.Hour) // to the morning of the 11th
		d.run(1)
		d.want(t, "11/01 08:00 binh 1")
	})
}

// post notes what is sent.
type post struct{ sent []outbox.Mailing }

func (*post) Contacts(context.Context) (map[roster.PersonID]roster.Contact, error) {
	return map[roster.PersonID]roster.Contact{"binh": {Mail: "binh@example.gov.vn"}, "gone": {Mail: "gone@example.gov.vn"}}, nil
}

func (p *post) Send(_ context.Context, m outbox.Mailing) error {
	p.sent = append(p.sent, m)
	return nil
}

// What stands in a task does not leave the room.
func TestTheLetter(t *testing.T) {
	p := &post{}
	room := roster.State{Name: "Phòng họp số 1", People: map[roster.PersonID]roster.Person{"binh": {ID: "binh", Name: "Lê Văn Bình", Position: "Giám đốc"}, "an": {ID: "an"}}}
	m := Morning{ID: "tasks/1", At: time.Date(2027, 1, 18, 0, 30, 0, 0, time.UTC), Tasks: map[task.ID]task.Task{
		"t1": {Description: "BÍ MẬT", Due: "2027-01-13", Source: task.Source{Paper: "Thông báo kết luận số 45/TB-VP"}}, "t2": {Description: "BÍ MẬT"},
	}}
	for _, who := range []task.PersonID{"an", "binh", "gone"} {
		m.Digests = append(m.Digests, task.Digest{To: who, Reminders: []task.Reminder{{To: who, Task: "t1", Reason: task.PastDue, Days: 3}, {To: who, Task: "t2", Reason: task.NotAccepted, Days: 2}}})
	}
	if err := (Mail{p, func() roster.State { return room }}).Remind(t.Context(), m); err != nil || len(p.sent) != 1 || len(p.sent[0].Letters) != 1 {
		t.Fatalf("%v, %+v", err, p.sent)
	}
	const want = `Kính gửi: Lê Văn Bình, Giám đốc

- Việc có hạn ngày 13/01/2027 theo Thông báo kết luận số 45/TB-VP: đã quá hạn 3 ngày làm việc.
- Việc không có hạn: chưa được tiếp nhận.

Nội dung từng việc có trong ứng dụng Phòng họp không giấy.

Phòng họp số 1`
	if l := p.sent[0].Letters[0]; l.Text != want || l.Subject != "Nhắc việc ngày 18/01/2027: 2 việc, 1 việc quá hạn" {
		t.Errorf("%s\n%s", l.Subject, l.Text)
	}
}
