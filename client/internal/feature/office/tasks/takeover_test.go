//go:build !js

package tasks

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/shared/domain/task"
)

// When a task's assigner is removed from the roster, a secretary can take over the task only if the domain rules allow
// it.
func TestCanTakeOver(t *testing.T) {
	left := task.Party{Person: "tuong", Name: "Tưởng", RemovedAt: now}
	me := task.Party{Person: "ngan", Name: "Ngân"}
	van := task.Party{Person: "van", Name: "Vân"}

	all := task.NewList(
		task.Task{ID: "written", Description: "x", Assigner: left, Clerk: "ngan", Assignee: van, State: task.Accepted, AssignedAt: now},
		task.Task{
			ID:          "helps",
			Description: "x",
			Assigner:    left,
			Helpers:     []task.Party{me},
			Assignee:    van,
			State:       task.Accepted,
			AssignedAt:  now,
		},
		task.Task{ID: "leads", Description: "x", Assigner: left, Assignee: me, State: task.Accepted, AssignedAt: now},
		task.Task{
			ID:          "there",
			Description: "x",
			Assigner:    van,
			Helpers:     []task.Party{me},
			Assignee:    van,
			State:       task.Accepted,
			AssignedAt:  now,
		})

	for _, desk := range []bool{true, false} {
		v := sampleView()
		v.Tasks = all
		v.Me.Admin = desk

		a := New(devicetest.New(t, v, now), nil)
		for _, x := range all.All() {
			r, _ := a.Task(x.ID)
			_, err := task.Decide(
				all,
				task.Actor{Person: "ngan", IsRoomSecretary: desk},
				task.TakeOver{Ref: task.Ref{Task: x.ID}, By: me},
				now.Add(time.Hour),
			)
			if r.CanTakeOver != (err == nil) || (r.CanTakeOver && !r.NeedsAction) {
				t.Errorf("%s, admin %t: offered %t, needs action %t, %v", x.ID, desk, r.CanTakeOver, r.NeedsAction, err)
			}
		}
	}
}
