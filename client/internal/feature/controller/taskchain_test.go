//go:build !js

package controller

import (
	"context"
	"strings"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// taskScenario follows a task from a conclusion to the next meeting's agenda.
type taskScenario struct {
	*testing.T
	room                *servertest.Room
	secretary, assignee *testDevice
	id                  task.ID
}

// advanceClockToMorning moves the clock to 08:00 on the given day of February 2040. It returns a function that gives a
// person's reminder e-mail, or "" if the person got none.
func (c *taskScenario) advanceClockToMorning(day int) func(who string) string {
	c.Helper()
	c.room.AdvanceClock(time.Date(2040, 2, day, 8, 0, 0, 0, workday.VietnamTimeZone).Sub(c.room.Now()))
	letters := c.room.DeliverNotices()
	return func(who string) string { return letters[who] }
}

func (c *taskScenario) assertEmail(email, want string) {
	c.Helper()
	if !strings.Contains(email, want) || (want == "" && email != "") {
		c.Errorf("the text is %q, want it to contain %q", email, want)
	}
}

// A task from a conclusion is finished late and reviewed at the next meeting, over two weeks that include the Lunar
// New Year holidays.
func TestTaskLifecycle(t *testing.T) {
	r := servertest.New(t)
	r.AdvanceClock(time.Date(2040, 1, 30, 9, 0, 0, 0, workday.VietnamTimeZone).Sub(r.Now())) // a Monday
	holidays := workday.HolidaySchedule{
		OfficialNotice: "Thông báo số 12/TB-BNV",
		DatesOff:       []string{"2040-02-10", "2040-02-13", "2040-02-14", "2040-02-15", "2040-02-16"},
	}

	err := r.Services().Registry.Roster().Do(
		context.Background(),
		roster.Actor{IsOwner: true},
		roster.SetDaysOff{Year: 2040, Notice: holidays},
	)
	if err != nil {
		t.Fatal(err)
	}

	c := &taskScenario{T: t, room: r, secretary: startDevice(t, t.TempDir()), assignee: startDevice(t, t.TempDir())}
	c.secretary.signIn(r, servertest.Secretary, false)
	c.assignee.signIn(r, servertest.Delegate, false)
	r.SetAddresses()
	c.assignTasksFromConclusion()
	c.assertEmail(r.DeliverNotices()[servertest.Delegate], "Giao nhiệm vụ: Giao Lưu Thị Hoài Ngân hoàn thiện phương án")
	c.acceptAndReport()

	c.assertEmail(c.advanceClockToMorning(3)(servertest.Delegate), "Nhắc nhiệm vụ: Giao Lưu Thị Hoài Ngân hoàn thiện")
	c.assertEmail(c.advanceClockToMorning(7)(servertest.Delegate), "")

	// the second-to-last working day before the holidays
	c.assertEmail(c.advanceClockToMorning(8)(servertest.Delegate), "Nhắc nhiệm vụ: Giao Lưu Thị Hoài Ngân hoàn thiện")
	c.assertEmail(c.advanceClockToMorning(15)(servertest.Delegate), "") // the deadline, which is a day off
	c.assertEmail(c.advanceClockToMorning(17)(servertest.Delegate), "Hạn: ngày 15 tháng 02 năm 2040.")
	late := c.advanceClockToMorning(20)
	c.assertEmail(late(servertest.Delegate), "đã quá hạn")
	c.assertEmail(late(servertest.Chair), "")
	c.assertEmail(c.advanceClockToMorning(22)(servertest.Chair), "Chưa hoàn thành: Giao Lưu Thị Hoài Ngân")

	c.submitAndConfirm()
	c.reviewAtNextMeeting()
}

// assignTasksFromConclusion creates tasks from the sentences of a conclusion.
func (c *taskScenario) assignTasksFromConclusion() {
	c.Helper()
	m := openTestMeeting(c.secretary, 1)
	c.secretary.mustSucceed(c.secretary.Device.Submit(m.id, meeting.RecordConclusion{
		Item: m.item,
		Text: "Thống nhất.\nGiao Lưu Thị Hoài Ngân hoàn thiện phương án trước ngày 08/02/2040.\nGiao Châu Bảo Toàn tham mưu văn bản.",
	}))

	all := c.secretary.Tasks.SuggestConclusionTasks(m.id, m.item)
	if len(all) != 2 || all[0].Assignee != servertest.Delegate || all[0].DueDate != "2040-02-08" || all[0].Assigner != servertest.Chair {
		c.Fatalf("the conclusion gives %+v", all)
	}

	for i := range all {
		id, err := c.secretary.Tasks.AssignTask(all[i])
		c.secretary.mustSucceed(err)
		if i == 0 {
			c.id = id
		}
	}

	c.assignee.waitFor("it is there", func() bool { return len(c.assignee.Tasks.Board().AssignedToUser) == 1 })
}

// acceptAndReport accepts the task offline, reports with a file and gets an extension.
func (c *taskScenario) acceptAndReport() {
	c.Helper()
	c.room.Stop()
	c.assignee.waitFor("offline", func() bool { return c.assignee.Agenda.Meetings().Status.ConnState == session.ConnOffline })
	c.assignee.mustSucceed(c.assignee.Device.SubmitTask(task.Accept{Ref: task.Ref{Task: c.id}}))
	c.room.Start()
	c.assignee.waitFor("accepted", func() bool {
		row, _ := c.assignee.Tasks.Task(c.id)
		return row.State == task.Accepted && !row.HasUnsentCommand
	})

	c.assignee.Tasks.AttachToStep("report", samplePDF("Tiến độ", 2))
	_, err := c.assignee.Tasks.SendStep("report", func(files []task.File) error {
		return c.assignee.Device.SubmitTask(task.Report{
			Ref:     task.Ref{Task: c.id},
			Message: tasks.NewMessage("Đã họp với các sở", files...),
		})
	})

	c.assignee.mustSucceed(err)
	c.secretary.waitFor("it is reported, with the file", func() bool {
		all := c.secretary.Tasks.TaskHistory(c.id)
		return len(all) > 0 && len(all[0].Files) == 1
	})
	c.assignee.mustSucceed(c.assignee.Tasks.SetTaskDeadline(c.id, "2040-02-15", "Chờ số liệu của các xã"))
	c.secretary.waitFor("it is wished", func() bool {
		row, _ := c.secretary.Tasks.Task(c.id)
		return row.Extension.Due == "2040-02-15"
	})
	c.secretary.mustSucceed(c.secretary.Tasks.SetTaskDeadline(c.id, "2040-02-15", ""))
	c.assignee.waitFor("it is granted", func() bool {
		row, _ := c.assignee.Tasks.Task(c.id)
		return row.Due == "2040-02-15" && row.Extension.IsZero()
	})
}

// submitAndConfirm submits the result late and confirms it.
func (c *taskScenario) submitAndConfirm() {
	c.Helper()
	c.room.DropConnections() // reconnect, so that the device learns the server time
	c.assignee.waitFor("late", func() bool {
		row, _ := c.assignee.Tasks.Task(c.id)
		return row.Overdue && row.DaysFromDeadline == 3
	})
	c.assignee.mustSucceed(c.assignee.Tasks.SubmitTaskResult(c.id, "Đã trình phương án"))
	c.secretary.waitFor("it was handed in", func() bool {
		row, _ := c.secretary.Tasks.Task(c.id)
		return row.State == task.Submitted
	})
	row, _ := c.secretary.Tasks.Task(c.id)
	c.secretary.mustSucceed(c.secretary.Tasks.ConfirmTaskComplete(row))
	c.assignee.waitFor("confirmed", func() bool {
		row, _ := c.assignee.Tasks.Task(c.id)
		return row.State == task.Confirmed
	})
}

// reviewAtNextMeeting reviews the finished task at the next meeting, together with the tasks that are still open.
func (c *taskScenario) reviewAtNextMeeting() {
	c.Helper()
	next, err := c.secretary.MeetingAdmin.CreateMeeting(desk.MeetingForm{Title: "Phiên họp tháng 2"})
	c.secretary.mustSucceed(err)
	_, err = c.secretary.MeetingAdmin.AddItem(next, desk.ItemForm{Title: "Báo cáo", Kind: meeting.ItemReport}, "")
	c.secretary.mustSucceed(err)

	said := make(chan error, 1)
	for range 2 { // the second call adds a new version of the list
		c.secretary.MeetingAdmin.AddTaskReviewItem(next, func(_ meeting.ItemID, err error) { said <- err })
		c.secretary.mustSucceed(<-said)
		c.secretary.waitFor("the list is there", func() bool {
			v := c.secretary.MeetingAdmin.MeetingEditorView(next)
			return len(v.Items) == 2 &&
				v.Items[0].Title == task.TaskReviewItemTitle &&
				len(v.Items[0].Documents) == 1 &&
				len(v.Uploads) == 0 &&
				v.Status.PendingCommands == 0
		})
	}

	text := servertest.DOCXText(c, mustFetch(c.secretary, protocol.ExportTasks.At().Query("format", "docx").Flag("review", true)).Data)
	for _, want := range []string{
		"có 1 việc chưa kết thúc",
		"tham mưu văn bản",
		"Đang thực hiện",
		"hoàn thiện phương án",
		"15/02/2040",
		"Đã hoàn thành",
	} {
		if !strings.Contains(text, want) {
			c.Errorf("the list lacks %q:\n%s", want, text)
		}
	}
}
