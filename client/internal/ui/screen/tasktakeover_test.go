package screen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/task"
)

func (f *fakeActions) TakeOverTask(id task.ID) string { return f.recordCommand("take over %s", id) }

// fakeWithOrphanedTask returns a fake with a task that the user entered for a chair who has since left.
func fakeWithOrphanedTask() *fakeActions {
	f := fakeWithTasks()
	gone := khoi
	gone.RemovedAt = monday
	f.board.Assigned = append([]tasks.Row{{CanTakeOver: true, NeedsAction: true, IsApprover: true, Days: 9, Task: task.Task{ID: "left", Description: "Rà soát quy hoạch sử dụng đất của các xã sau sắp xếp", Due: "2026-12-04",
		Assigner: gone, Clerk: hoa.ID, Assignee: ha, State: task.Accepted, AssignedAt: monday.AddDate(0, 0, -9), UpdatedAt: monday}}}, f.board.Assigned...)
	f.past = f.past[3:]
	return f
}

func orphanedTaskScreens() map[string]taskScreen {
	return map[string]taskScreen{
		"task-left":       {fyne.NewSize(800, 1280), viOptions(1), fakeWithOrphanedTask, taskOpener("left")},
		"task-left-phone": {phone, viOptions(1), fakeWithOrphanedTask, taskOpener("left")},
	}
}

func TestOrphanedTaskScreenshots(t *testing.T) { assertScreenshots(t, orphanedTaskScreens()) }

func TestOrphanedTaskScreensAreNotClipped(t *testing.T) { assertNotClipped(t, orphanedTaskScreens()) }

// A task whose assigner has left appears among a secretary's pending tasks, and one tap takes it over.
func TestATaskIsTakenOver(t *testing.T) {
	f := fakeWithOrphanedTask()
	s := newHarness(t, f, viOptions(1), tablet)
	openTaskList(s)
	f.commands = nil
	if !s.shows(i18n.T("task.no_giver")) {
		t.Error("the list does not say what it waits for")
	}
	s.tap(taskTitle(f.board.Assigned[0].Task))
	s.tap(i18n.T("task.do.take_over"))
	s.expectCommands("take over left")
	f.board.Assigned[0].CanTakeOver = false
	s.Update()
	if s.shows(i18n.T("task.do.take_over")) {
		t.Error("it is asked for again")
	}
}
