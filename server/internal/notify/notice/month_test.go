package notice_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"phonghop/server/internal/notify/sendqueue/smtptest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// office runs the notices and the queue step by step on a simulated clock. It starts on Monday, 5 March 2040.
type office struct {
	*servertest.Room
	t *testing.T
	// arrivals has the simulated time at which each e-mail arrived.
	arrivals []time.Time
}

func newOffice(t *testing.T) *office {
	t.Helper()
	o := &office{t: t, Room: servertest.OpenSQLite(t, t.TempDir(), time.Date(2040, 3, 5, 0, 0, 0, 0, workday.VietnamTimeZone))}
	o.StopBackgroundJobs()
	o.SetAddresses()
	return o
}

func (o *office) must(err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
}

func (o *office) queue() { o.must(o.Messaging().Notices.Update(o.t.Context())) }

func (o *office) send() {
	for _, job := range o.Messaging().Queue.Jobs() {
		_, err := job.RunDue(o.t.Context())
		o.must(err)
	}
	for len(o.arrivals) < len(o.SMTPServer.Messages()) {
		o.arrivals = append(o.arrivals, o.Now())
	}
}

func (o *office) restart() {
	o.Stop()
	o.Start()
	o.StopBackgroundJobs()
}

// killBeforeLedger is like a kill after the messages were queued: what Update then writes is lost.
func (o *office) killBeforeLedger() {
	ctx := o.t.Context()
	kv := o.Services().KV
	var undo []func() error
	for _, prefix := range []string{"notices/", "last-reminder-day"} {
		files, err := kv.List(ctx, prefix)
		o.must(err)
		for _, listed := range files {
			file, _, err := kv.Open(ctx, listed.Name)
			o.must(err)
			undo = append(undo, func() error { return kv.Put(ctx, file) })
		}
	}

	o.queue()
	written, err := kv.List(ctx, "notices/")
	o.must(err)
	for _, file := range written {
		o.must(kv.Delete(ctx, file.Name))
	}
	for _, f := range undo {
		o.must(f())
	}
	o.restart()
}

func (o *office) assign(n int, to roster.PersonID, due time.Time, every task.Interval) {
	o.must(o.ExecuteTask(servertest.Secretary, task.Assign{
		Ref:         task.Ref{Task: task.ID(fmt.Sprint("t", n))},
		Description: fmt.Sprint("Việc số ", n),
		Due:         due.In(workday.VietnamTimeZone).Format(time.DateOnly),
		Assignee:    task.Party{Person: to},
		Every:       every,
	}))
}

// runMonth assigns a task each day, some at night, and finishes none. trouble runs every two hours, before the notices are queued.
func (o *office) runMonth(trouble func(day, hour int)) {
	for day := range 31 {
		for hour := 0; hour < 24; hour += 2 {
			if hour == []int{10, 22, 8}[day%3] && day < 20 {
				every := map[int]task.Interval{0: task.Weekly}[day]
				o.assign(day, []roster.PersonID{servertest.Delegate, servertest.Guest}[day%2], o.Now().AddDate(0, 0, 4+day%5), every)
			}

			trouble(day, hour)
			o.queue()
			o.send()
			o.AdvanceClock(2 * time.Hour)
		}
	}
}

var headingPattern = regexp.MustCompile(`(Giao nhiệm vụ|Nhắc nhiệm vụ|Chưa hoàn thành): Việc số \d+\.`)

// notices counts each notice and each line of a reminder by its recipient, its day and its words. A second copy of an e-mail is not
// counted, and is returned separately.
func (o *office) notices() (count map[string]int, copies int) {
	count = map[string]int{}
	seen := map[string]bool{}
	for _, m := range o.SMTPServer.Messages() {
		if seen[m.ID] {
			copies++
			continue
		}

		seen[m.ID] = true
		queuedAt, _ := m.Header.Date()
		for _, heading := range headingPattern.FindAllString(servertest.EmailText(m), -1) {
			count[fmt.Sprint(m.To, " ", queuedAt.In(workday.VietnamTimeZone).Format(time.DateOnly), " ", heading)]++
		}
	}

	return count, copies
}

func TestMonthWithKillsAndAnOutageLosesNoNotice(t *testing.T) { // [Z22] [Z23]
	calm := newOffice(t)
	calm.runMonth(func(int, int) {})
	want, _ := calm.notices()
	for n := range 20 {
		isFirstNotice := func(key string) bool {
			return strings.HasSuffix(key, fmt.Sprintf("Giao nhiệm vụ: Việc số %d.", n))
		}
		if !slices.ContainsFunc(slices.Collect(maps.Keys(want)), isFirstNotice) {
			t.Errorf("task %d has no notice", n)
		}
	}

	o := newOffice(t)
	var killsInFlight int
	o.runMonth(func(day, hour int) {
		switch {
		case day == 8 && hour == 6, day == 9 && hour == 22: // down for two mornings, and back at night
			o.SetMailServerDown(day == 8)
		case day%4 == 0 && hour == 10, day%4 == 2 && hour == 8:
			o.killBeforeLedger()
		case day%5 == 1 && hour == 8:
			o.restart()
		case day == 3 && hour == 10, day == 14 && hour == 8: // the mail server has the message, and its answer is lost
			o.SMTPServer.Set(func(s *smtptest.Server) { s.OnMessage = func(string) bool { return false } })
			o.queue()
			o.send()
			o.SMTPServer.Set(func(s *smtptest.Server) { s.OnMessage = nil })
			o.restart()
			killsInFlight++
		}
	})

	// The reminders of 13 and 14 March leave on the 15th, without the lines that a later one repeats.
	for _, day := range [][2]string{{"03-13", "03-14"}, {"03-13", "03-15"}, {"03-14", "03-15"}} {
		maps.DeleteFunc(want, func(key string, _ int) bool {
			return strings.Contains(key, day[0]) && !strings.Contains(key, "Giao") && want[strings.Replace(key, day[0], day[1], 1)] > 0
		})
	}

	got, copies := o.notices()
	if diff := cmp.Diff(want, got); diff != "" || copies != killsInFlight || len(want) < 150 {
		t.Errorf("%d notices; %d copies after %d kills in flight; against a calm month:\n%s", len(got), copies, killsInFlight, diff)
	}

	automatic := map[string]int{}
	for i, m := range o.SMTPServer.Messages() {
		queuedAt, _ := m.Header.Date()
		if text := servertest.EmailText(m); !strings.HasPrefix(text, "Nhắc") && !strings.HasPrefix(text, "Chưa") {
			continue
		}

		automatic[m.To+queuedAt.In(workday.VietnamTimeZone).Format(time.DateOnly)+m.ID]++
		if !obligation.IsDaytime(o.arrivals[i]) || !workday.Calendar(nil).IsWorkingDay(queuedAt) {
			t.Errorf("a reminder of %v arrives at %v", queuedAt, o.arrivals[i])
		}
	}

	days := map[string]bool{}
	for key := range automatic {
		day, _, _ := strings.Cut(key, "<")
		if days[day] {
			t.Errorf("two reminders for %s", day)
		}
		days[day] = true
	}
}

func TestRestoreFindsWhatIsStillOwed(t *testing.T) { // [Z22] [E17]
	o := newOffice(t)
	o.assign(1, servertest.Delegate, o.Now().AddDate(0, 0, 20), "")
	backup := o.Backup()
	o.queue()
	o.send()

	o.RestoreBackup(backup)
	o.StopBackgroundJobs()
	o.must(o.Messaging().Queue.Release(t.Context(), true))
	for range 2 {
		o.queue()
		o.send()
		o.restart()
	}

	waiting, err := o.Messaging().Notices.Waiting(t.Context(), servertest.Secretary)
	if sent := len(o.SMTPServer.Messages()); err != nil || sent != 2 || len(waiting.Rows) != 1 {
		t.Errorf("%d e-mails, and the rows %+v, %v", sent, waiting.Rows, err)
	}
}

func TestUpgradeAnnouncesNoOldWork(t *testing.T) { // [Z22]
	o := newOffice(t)
	o.assign(1, servertest.Delegate, o.Now().AddDate(0, 0, 20), "")
	o.must(o.Services().KV.Delete(t.Context(), "last-reminder-day"))
	o.restart()
	o.assign(2, servertest.Delegate, o.Now().AddDate(0, 0, 20), "")

	o.queue()
	o.send()
	if got, _ := o.notices(); len(got) != 1 || got["delegate@hailam.gov.vn 2040-03-05 Giao nhiệm vụ: Việc số 2."] != 1 {
		t.Errorf("the notices are %v", got)
	}
}

func TestAssignedTaskLeavesAtOnce(t *testing.T) { // [Z21]
	o := newOffice(t)
	o.SendsNotices = true
	arrived := make(chan string, 1)
	o.SMTPServer.Set(func(s *smtptest.Server) {
		s.OnMessage = func(to string) bool {
			arrived <- to
			return true
		}
	})
	o.Stop()
	o.Start()

	for n := range 2 { // the job's first run may find the first one
		o.assign(n, servertest.Delegate, o.Now().AddDate(0, 0, 20), "")
		select {
		case <-arrived:
		case <-time.After(2 * time.Minute): // shorter than the job's interval
			t.Fatal("the notice waits for the next poll")
		}
	}
}

func TestRemindersOfAnOutageArriveOnce(t *testing.T) { // [Z23]
	o := newOffice(t)
	o.assign(1, servertest.Delegate, o.Now().AddDate(0, 0, 1), "")
	o.queue()
	o.send()

	o.AdvanceClock(9 * time.Hour)
	for range 2 { // the deadline, and the day after it
		o.AdvanceClock(24 * time.Hour)
		o.queue()
	}

	o.send()
	if got, _ := o.notices(); len(got) != 2 || got["delegate@hailam.gov.vn 2040-03-07 Nhắc nhiệm vụ: Việc số 1."] != 1 {
		t.Errorf("the notices are %v", got)
	}
}

func TestFormerAssigneeIsToldWhateverFollows(t *testing.T) { // [Z21]
	o := newOffice(t)
	ref := task.Ref{Task: "t1"}
	o.assign(1, servertest.Delegate, o.Now().AddDate(0, 0, 20), "")
	o.must(o.ExecuteTask(servertest.Secretary, task.Reassign{Ref: ref, To: task.Party{Person: servertest.Guest}}))
	o.must(o.ExecuteTask(servertest.Secretary, task.SetDue{Ref: ref, Due: "2040-04-02"}))
	o.queue()
	o.must(o.ExecuteTask(servertest.Secretary, task.Reassign{Ref: ref, To: task.Party{Person: servertest.Chair}}))

	o.send()
	all := o.SMTPServer.Messages()
	if len(all) != 1 || !strings.HasPrefix(all[0].To, servertest.Delegate) || !strings.HasPrefix(servertest.EmailText(all[0]), "Đã giao") {
		t.Errorf("%d e-mails: %+v", len(all), all)
	}
}
