//go:build !js

package controller

import (
	"testing"

	"phonghop/client/internal/assigning"
	"phonghop/client/internal/session"
	"phonghop/server/servertest"
	"phonghop/shared/task"
)

// A task is given, accepted and handed in without a connection, by a program that
// was closed in between; every step arrives, once.
func TestATaskIsDoneWithoutAConnection(t *testing.T) {
	r := servertest.Durable(t)
	desk, dir := start(t, t.TempDir()), t.TempDir()
	d := start(t, dir)
	desk.enter(r, servertest.Secretary, false)
	d.enter(r, servertest.Delegate, false)
	id, code := desk.GiveTask(assigning.Wish{What: "Trình phương án", Lead: servertest.Delegate})
	desk.ok(code)
	d.until("it is there", func() bool {
		v := d.Tasks()
		return len(v.Mine) == 1 && v.Mine[0].Waits && v.Mine[0].Assigner.Name != ""
	})
	r.Stop()
	d.until("offline", func() bool { return d.Meetings().Status.Link == session.Offline })
	d.ok(d.AcceptTask(id))
	d.ok(d.AskOnTask(id, "Có gồm trụ sở cấp xã không?"))
	if row, _ := d.Task(id); row.State != task.Accepted || !row.Unsent || row.Question.IsZero() {
		t.Errorf("at once it looks %+v", row)
	}
	d.Close()
	d = start(t, dir)
	d.until("still so", func() bool { row, ok := d.Task(id); return ok && row.State == task.Accepted && row.Unsent })
	d.ok(d.HandInTask(id, "Đã trình"))
	r.Start()
	desk.until("it was handed in", func() bool { v := desk.Tasks(); return len(v.Given) == 1 && v.Given[0].State == task.Submitted })
	row, _ := desk.Task(id)
	if len(row.Steps) != 4 || !row.Waits {
		t.Errorf("the steps are %+v", row.Steps)
	}
	desk.ok(desk.ConfirmTask(row))
	d.until("confirmed", func() bool { row, _ := d.Task(id); return row.State == task.Confirmed && !row.Unsent })
	if len(d.codes)+len(desk.codes) != 0 {
		t.Errorf("told: %v, %v", d.codes, desk.codes)
	}
}
