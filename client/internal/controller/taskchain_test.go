//go:build !js

package controller

import (
	"context"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/preparing"
	"phonghop/client/internal/session"
	"phonghop/server/servertest"
	"phonghop/shared/meeting"
	"phonghop/shared/roster"
	"phonghop/shared/task"
	"phonghop/shared/workday"
)

// chain is a task on its way from the conclusion to the next agenda.
type chain struct {
	*testing.T
	room    *servertest.Room
	desk, d *tester
	id      task.ID
}

// morning goes on to eight o'clock of a day in February 2040, and gives what the
// letter to somebody says; "" where he got none.
func (c *chain) morning(day int) func(who string) string {
	c.Helper()
	c.room.Later(time.Date(2040, 2, day, 8, 0, 0, 0, workday.Zone).Sub(c.room.Now()))
	letters := c.room.Remind()
	return func(who string) string { return letters[who] }
}

func (c *chain) says(letter, want string) {
	c.Helper()
	if !strings.Contains(letter, want) || want == "" && letter != "" {
		c.Errorf("the letter is %q, want %q in it", letter, want)
	}
}

// What a meeting concluded is done, late, and seen by the next one: over two weeks
// with the new year's holidays in them.
func TestFromTheConclusionToTheNextAgenda(t *testing.T) {
	r := servertest.Durable(t)
	r.Later(time.Date(2040, 1, 30, 9, 0, 0, 0, workday.Zone).Sub(r.Now())) // a Monday
	holidays := workday.Schedule{Source: "Thông báo số 12/TB-BNV", Off: []string{"2040-02-10", "2040-02-13", "2040-02-14", "2040-02-15", "2040-02-16"}}
	if err := r.Stack().Hall.Lobby().Do(context.Background(), roster.Actor{Owner: true}, roster.SetDaysOff{Year: 2040, Notice: holidays}); err != nil {
		t.Fatal(err)
	}
	c := &chain{T: t, room: r, desk: start(t, t.TempDir()), d: start(t, t.TempDir())}
	c.desk.enter(r, servertest.Secretary, false)
	c.d.enter(r, servertest.Delegate, false)
	r.Remind()
	c.conclude()
	c.begin()

	c.says(c.morning(3)(servertest.Delegate), "còn 5 ngày làm việc")
	c.says(c.morning(7)(servertest.Delegate), "")
	c.says(c.morning(8)(servertest.Delegate), "còn 2 ngày làm việc") // the last but one before the holidays
	c.says(c.morning(15)(servertest.Delegate), "")                   // the last day itself, which is none
	c.says(c.morning(17)(servertest.Delegate), "hôm nay là hạn cuối")
	late := c.morning(20)
	c.says(late(servertest.Delegate), "đã quá hạn 1 ngày làm việc")
	c.says(late(servertest.Chair), "")
	c.says(c.morning(22)(servertest.Chair), "Lưu Thị Hoài Ngân chưa hoàn thành, đã quá hạn 3 ngày làm việc")

	c.end()
	c.review()
}

// conclude turns the sentences of a conclusion into tasks.
func (c *chain) conclude() {
	c.Helper()
	m := prepare(c.desk, 1)
	c.desk.ok(c.desk.RecordConclusion(m.id, m.item, "Thống nhất.\nGiao Lưu Thị Hoài Ngân hoàn thiện phương án trước ngày 08/02/2040.\nGiao Châu Bảo Toàn tham mưu văn bản."))
	all := c.desk.ConclusionTasks(m.id, m.item)
	if len(all) != 2 || all[0].Lead != servertest.Delegate || all[0].Due != "2040-02-08" || all[0].Giver != servertest.Chair {
		c.Fatalf("the conclusion gives %+v", all)
	}
	for i := range all {
		id, code := c.desk.GiveTask(all[i])
		c.desk.ok(code)
		if i == 0 {
			c.id = id
		}
	}
	c.d.until("it is there", func() bool { return len(c.d.Tasks().Mine) == 1 })
}

// begin accepts it without a connection, reports with a file, and gets more time.
func (c *chain) begin() {
	c.Helper()
	c.room.Stop()
	c.d.until("offline", func() bool { return c.d.Meetings().Status.Link == session.Offline })
	c.d.ok(c.d.AcceptTask(c.id))
	c.room.Start()
	c.d.until("accepted", func() bool { row, _ := c.d.Task(c.id); return row.State == task.Accepted && !row.Unsent })

	c.d.AttachToStep("report", pdf("Tiến độ", 2))
	_, code := c.d.SendStep("report", func(files []task.File) string { return c.d.ReportOnTask(c.id, "Đã họp với các sở", files...) })
	c.d.ok(code)
	c.desk.until("it is reported, with the file", func() bool { all := c.desk.TaskHistory(c.id); return len(all) > 0 && len(all[0].Files) == 1 })
	c.d.ok(c.d.SetTaskDue(c.id, "2040-02-15", "Chờ số liệu của các xã"))
	c.desk.until("it is wished", func() bool { row, _ := c.desk.Task(c.id); return row.Extension.Due == "2040-02-15" })
	c.desk.ok(c.desk.SetTaskDue(c.id, "2040-02-15", ""))
	c.d.until("it is granted", func() bool { row, _ := c.d.Task(c.id); return row.Due == "2040-02-15" && row.Extension.IsZero() })
}

// end hands it in, late, and confirms it.
func (c *chain) end() {
	c.Helper()
	c.room.Cut() // so that the device learns the time
	c.d.until("late", func() bool { row, _ := c.d.Task(c.id); return row.Late && row.Days == 3 })
	c.d.ok(c.d.HandInTask(c.id, "Đã trình phương án"))
	c.desk.until("it was handed in", func() bool { row, _ := c.desk.Task(c.id); return row.State == task.Submitted })
	row, _ := c.desk.Task(c.id)
	c.desk.ok(c.desk.ConfirmTask(row))
	c.d.until("confirmed", func() bool { row, _ := c.d.Task(c.id); return row.State == task.Confirmed })
}

// review looks at it in the next meeting, beside what is still open.
func (c *chain) review() {
	c.Helper()
	next, code := c.desk.CreateMeeting(preparing.MeetingForm{Title: "Phiên họp tháng 2"})
	c.desk.ok(code)
	_, code = c.desk.AddItem(next, preparing.ItemForm{Title: "Báo cáo", Kind: meeting.ItemReport}, "")
	c.desk.ok(code)
	said := make(chan string, 1)
	for range 2 { // the second time it is the next version of the same list
		c.desk.ReviewTasks(next, func(_ meeting.ItemID, code string) { said <- code })
		c.desk.ok(<-said)
		c.desk.until("the list is there", func() bool {
			v := c.desk.Desk(next)
			return len(v.Items) == 2 && v.Items[0].Title == task.ReviewTitle && len(v.Items[0].Documents) == 1 && len(v.Uploads) == 0 && v.Status.Pending == 0
		})
	}
	list := make(chan []byte, 1)
	c.desk.TaskPaper("docx", session.TaskLook{Review: true}, func(data []byte, code string) {
		if code != "" {
			c.Errorf("the list: %s", code)
		}
		list <- data
	})
	text := servertest.Wording(c, <-list)
	for _, want := range []string{"có 1 việc chưa kết thúc", "tham mưu văn bản", "Chưa tiếp nhận", "hoàn thiện phương án", "15/02/2040", "Đã hoàn thành"} {
		if !strings.Contains(text, want) {
			c.Errorf("the list lacks %q:\n%s", want, text)
		}
	}
}
