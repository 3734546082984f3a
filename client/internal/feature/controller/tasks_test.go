//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/server/servertest"
	"phonghop/shared/domain/task"
)

// Task steps made offline, with a restart in between, each arrive exactly once.
func TestTaskCommandsWorkOffline(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	dir := t.TempDir()
	d := startDevice(t, dir)
	secretary.signIn(r, servertest.Secretary, false)
	d.signIn(r, servertest.Delegate, false)
	id, err := secretary.Tasks.AssignTask(tasks.TaskDraft{Description: "Trình phương án", Assignee: servertest.Delegate})
	secretary.mustSucceed(err)
	d.waitFor("it is there", func() bool {
		v := d.Tasks.Board()
		return len(v.AssignedToUser) == 1 && v.AssignedToUser[0].IsAssignee && v.AssignedToUser[0].Assigner.Name != ""
	})
	r.Stop()
	d.waitFor("offline", func() bool { return d.Agenda.Meetings().Status.ConnState == session.ConnOffline })
	d.mustSucceed(d.Device.SubmitTask(task.Accept{Ref: task.Ref{Task: id}}))
	d.mustSucceed(d.Device.SubmitTask(task.Ask{Ref: task.Ref{Task: id}, Message: tasks.NewMessage("Có gồm trụ sở cấp xã không?")}))
	if row, _ := d.Tasks.Task(id); row.State != task.Accepted || !row.HasUnsentCommand || row.Question.IsZero() {
		t.Errorf("the immediate view is %+v", row)
	}

	d.Device.Close()
	d = startDevice(t, dir)
	d.waitFor("still so", func() bool {
		row, ok := d.Tasks.Task(id)
		return ok && row.State == task.Accepted && row.HasUnsentCommand
	})
	d.mustSucceed(d.Tasks.SubmitTaskResult(id, "Đã trình"))
	r.Start()
	secretary.waitFor("it was handed in", func() bool {
		v := secretary.Tasks.Board()
		return len(v.AssignedByUser) == 1 && v.AssignedByUser[0].State == task.Submitted
	})

	row, _ := secretary.Tasks.Task(id)
	if len(row.Steps) != 4 || !row.NeedsAction {
		t.Errorf("the steps are %+v", row.Steps)
	}

	secretary.mustSucceed(secretary.Tasks.ConfirmTaskComplete(row))
	d.waitFor("confirmed", func() bool {
		row, _ := d.Tasks.Task(id)
		return row.State == task.Confirmed && !row.HasUnsentCommand
	})
	if len(d.noticeCodes)+len(secretary.noticeCodes) != 0 {
		t.Errorf("told: %v, %v", d.noticeCodes, secretary.noticeCodes)
	}
}
