package taskscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/task"
)

// fakeWithSubtasks returns a fake in which the user has split one of their tasks into subtasks.
func fakeWithSubtasks() *screentest.Fake {
	f := fakeWithTasks()
	going := &f.TaskBoard.AssignedToUser[3]
	going.CanAssignSubtasks = true

	part := func(id, what, due string, lead task.Party, state task.State) tasks.TaskRow {
		return tasks.TaskRow{
			IsApprover:       true,
			DaysFromDeadline: 12,
			Task: task.Task{
				ID:          task.ID(id),
				Description: what,
				Due:         due,
				Assigner:    currentUser,
				Assignee:    lead,
				State:       state,
				Parent:      going.ID,
				AssignedAt:  screentest.SampleMeetingTime,
				UpdatedAt:   screentest.SampleMeetingTime,
			},
		}
	}

	nam := task.Party{Person: "nam", Name: "Nguyễn Hoài Nam", Position: "Chánh Văn phòng"}
	late := part("p2", "Lập dự toán kinh phí chuyển đổi số", "2026-11-19", sampleDirector, task.Accepted)
	late.Overdue = true
	late.DaysFromDeadline = 2
	f.TaskBoard.AssignedByUser = append(f.TaskBoard.AssignedByUser, late,
		part("p1", "Tổng hợp hiện trạng hạ tầng số của các xã, phường", "2026-12-10", nam, task.Accepted),
		part("p3", "Lấy ý kiến các sở về dự thảo kế hoạch", "2026-12-18", nam, task.Open),
		part("p4", "Mời chuyên gia góp ý", "", sampleDirector, task.Confirmed))
	f.History = f.History[2:]

	return f
}

func subtaskScreens() map[string]taskScreenCase {
	upright := fyne.NewSize(800, 1280)
	give := func(s *screentest.Harness) {
		areaUnderTest(s).OpenTask("going")
		s.TopView().(*taskPage).assignSubtask()
		s.Window.Canvas().Unfocus()
	}

	return map[string]taskScreenCase{
		"task-parts": {upright, screentest.VietnameseOptions(1), fakeWithSubtasks, setupThatOpensTask("going")},
		"task-parts-phone": {screentest.PhoneSize, screentest.VietnameseOptions(1), fakeWithSubtasks, func(s *screentest.Harness) {
			areaUnderTest(s).OpenTask("going")
			scroll := s.TopView().(*taskPage).scroll
			scroll.Offset = fyne.NewPos(0, 580)
			scroll.Refresh()
		}},
		"task-give-part":       {upright, screentest.VietnameseOptions(1), fakeWithSubtasks, give},
		"task-give-part-phone": {screentest.PhoneSize, screentest.VietnameseOptions(1), fakeWithSubtasks, give},
	}
}

func TestSubtaskScreenshots(t *testing.T) { assertScreenshots(t, subtaskScreens()) }

func TestSubtaskScreensAreNotClipped(t *testing.T) { assertNotClipped(t, subtaskScreens()) }

// An assignee can create a subtask even without the general right to assign tasks.
func TestAssignSubtask(t *testing.T) {
	f := fakeWithSubtasks()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	areaUnderTest(s).OpenTask("going")
	if !s.ShowsText(i18n.T("task.parts_done", "1", "4")) {
		t.Error("the progress of the subtasks is not shown")
	}

	s.Tap(i18n.T("common.more_actions"))
	s.Tap(i18n.T("task.do.part"))
	s.TypeText("Sở Tài chính lập dự toán")
	s.Tap(i18n.T("task.give_now"))

	want := tasks.TaskDraft{Description: "Sở Tài chính lập dự toán", Assignee: "ha", DueDate: "2026-12-31", Parent: "going"}
	if len(f.AssignedDrafts) != 1 || !slices.EqualFunc(f.AssignedDrafts, []tasks.TaskDraft{want}, sameTaskDraft) {
		t.Fatalf("%+v", f.AssignedDrafts)
	}
	if _, back := s.TopView().(*taskPage); !back {
		t.Error("assigning does not return to the task")
	}

	s.Tap("Lập dự toán kinh phí chuyển đổi số")
	s.Tap(i18n.T("task.whole"))
	if at := s.TopView().(*taskPage); at.id != "going" {
		t.Errorf("the parent card opens %s", at.id)
	}
}

// A subtask is never assigned to the person who assigned the parent task, even if the text names that person. A date in
// the text replaces the parent's due date.
func TestSubtaskCannotBeAssignedToParentTaskAssigner(t *testing.T) {
	f := fakeWithSubtasks()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	areaUnderTest(s).OpenTask("going")
	s.TopView().(*taskPage).assignSubtask()
	v := s.TopView().(*assignTaskForm)

	p := v.candidates.People
	if indexOfPerson(p, "khoi") >= 0 || indexOfPerson(p, screentest.SampleUser.ID) >= 0 || indexOfPerson(p, "nam") < 0 {
		t.Errorf("candidates = %+v", v.candidates.People)
	}

	s.TypeText("Góp ý trước ngày 15/12")
	if v.taskDraft.DueDate != "2026-12-15" {
		t.Errorf("due date = %s", v.taskDraft.DueDate)
	}
}

func sameTaskDraft(a, b tasks.TaskDraft) bool {
	return a.Description == b.Description &&
		a.Assignee == b.Assignee &&
		a.DueDate == b.DueDate &&
		a.Assigner == b.Assigner &&
		a.Parent == b.Parent
}
