package screen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/assigning"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/task"
)

func (f *fake) TakeOverTask(id task.ID) string { return f.wish("take over %s", id) }

// leftBehind has a task that she wrote down for a chairman who has left.
func leftBehind() *fake {
	f := busy()
	gone := khoi
	gone.RemovedAt = monday
	f.board.Assigned = append([]assigning.Row{{CanTakeOver: true, NeedsAction: true, IsApprover: true, Days: 9, Task: task.Task{ID: "left", Description: "Rà soát quy hoạch sử dụng đất của các xã sau sắp xếp", Due: "2026-12-04",
		Assigner: gone, Clerk: hoa.ID, Assignee: ha, State: task.Accepted, AssignedAt: monday.AddDate(0, 0, -9), UpdatedAt: monday}}}, f.board.Assigned...)
	f.past = f.past[3:]
	return f
}

func leftScreens() map[string]taskScreen {
	return map[string]taskScreen{
		"task-left":       {fyne.NewSize(800, 1280), vi(1), leftBehind, open("left")},
		"task-left-phone": {phone, vi(1), leftBehind, open("left")},
	}
}

func TestPicturesOfWhatWasLeft(t *testing.T) { pictures(t, leftScreens()) }

func TestWhatWasLeftIsSeenWhole(t *testing.T) { seenWhole(t, leftScreens()) }

// A secretary of the office finds a task whose giver has left among what asks for her, and takes it over with a tap.
func TestATaskIsTakenOver(t *testing.T) {
	f := leftBehind()
	s := newStand(t, f, vi(1), tablet)
	openList(s)
	f.did = nil
	if !s.shows(words.T("task.no_giver")) {
		t.Error("the list does not say what it waits for")
	}
	s.press(taskTitle(f.board.Assigned[0].Task))
	s.press(words.T("task.do.take_over"))
	s.wants("take over left")
	f.board.Assigned[0].CanTakeOver = false
	s.Update()
	if s.shows(words.T("task.do.take_over")) {
		t.Error("it is asked for again")
	}
}
