package taskscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/task"
)

// fakeWithTaskOfRemovedAssigner returns a fake with a task that the user created on behalf of a chair. That chair has
// since been removed from the room's list of people.
func fakeWithTaskOfRemovedAssigner() *screentest.Fake {
	f := fakeWithTasks()
	gone := sampleChair
	gone.RemovedAt = screentest.SampleMeetingTime

	f.TaskBoard.AssignedByUser = append(
		[]tasks.TaskRow{{CanTakeOver: true, NeedsAction: true, IsApprover: true, DaysFromDeadline: 9, Task: task.Task{
			ID:          "left",
			Description: "Rà soát quy hoạch sử dụng đất của các xã sau sắp xếp",
			Due:         "2026-12-04",
			Assigner:    gone,
			Clerk:       screentest.SampleUser.ID,
			Assignee:    sampleDirector,
			State:       task.Accepted,
			AssignedAt:  screentest.SampleMeetingTime.AddDate(0, 0, -9),
			UpdatedAt:   screentest.SampleMeetingTime,
		}}},
		f.TaskBoard.AssignedByUser...,
	)

	f.History = f.History[3:]
	return f
}

func screensForTaskOfRemovedAssigner() map[string]taskScreenCase {
	return map[string]taskScreenCase{
		"task-left": {
			fyne.NewSize(800, 1280),
			screentest.VietnameseOptions(1),
			fakeWithTaskOfRemovedAssigner,
			setupThatOpensTask("left"),
		},
		"task-left-phone": {
			screentest.PhoneSize,
			screentest.VietnameseOptions(1),
			fakeWithTaskOfRemovedAssigner,
			setupThatOpensTask("left"),
		},
	}
}

func TestOrphanedTaskScreenshots(t *testing.T) {
	assertScreenshots(t, screensForTaskOfRemovedAssigner())
}

func TestOrphanedTaskScreensAreNotClipped(t *testing.T) {
	assertNotClipped(t, screensForTaskOfRemovedAssigner())
}

// If the assigner of a task has been removed from the room's list of people, the task appears among a secretary's
// pending tasks. The secretary can take the task over with one tap.
func TestSecretaryTakesOverTask(t *testing.T) {
	f := fakeWithTaskOfRemovedAssigner()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	openTaskList(s)
	f.RecordedCommands = nil
	if !s.ShowsText(i18n.T("task.no_giver")) {
		t.Error("the list does not show that the assigner has left")
	}

	s.Tap(taskTitle(f.TaskBoard.AssignedByUser[0].Task))
	s.Tap(i18n.T("task.do.take_over"))
	s.ExpectCommands(task.TakeOver{Ref: task.Ref{Task: "left"}})
	f.TaskBoard.AssignedByUser[0].CanTakeOver = false
	s.Update()
	if s.ShowsText(i18n.T("task.do.take_over")) {
		t.Error("the takeover is still offered")
	}
}
