package screen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/task"
)

func (f *fakeActions) Subtasks(id task.ID) []tasks.Row {
	return slices.DeleteFunc(slices.Concat(f.board.Mine, f.board.Assigned), func(r tasks.Row) bool { return r.Parent != id })
}

// SubtaskAssignOptions excludes the assigner and the user.
func (f *fakeActions) SubtaskAssignOptions(task.ID) tasks.AssignOptions {
	no := func(p device.PersonRow) bool { return p.ID == "khoi" || p.ID == hoa.ID || p.Screen }
	return tasks.AssignOptions{CanAssign: true, InOwnName: true, People: slices.DeleteFunc(samplePeople(), no), Recent: samplePeople()[2:3]}
}

func (f *fakeActions) NewSubtask(whole task.ID) tasks.Draft {
	r, _ := f.Task(whole)
	return tasks.Draft{Parent: whole, Due: r.Due}
}

// fakeWithSubtasks returns a fake in which the user has split one of their tasks into subtasks.
func fakeWithSubtasks() *fakeActions {
	f := fakeWithTasks()
	going := &f.board.Mine[3]
	going.CanDivide = true
	part := func(id, what, due string, lead task.Party, state task.State) tasks.Row {
		return tasks.Row{IsApprover: true, Days: 12, Task: task.Task{ID: task.ID(id), Description: what, Due: due, Assigner: me, Assignee: lead, State: state, Parent: going.ID, AssignedAt: monday, UpdatedAt: monday}}
	}
	nam := task.Party{Person: "nam", Name: "Nguyễn Hoài Nam", Position: "Chánh Văn phòng"}
	late := part("p2", "Lập dự toán kinh phí chuyển đổi số", "2026-11-19", ha, task.Accepted)
	late.Late, late.Days = true, 2
	f.board.Assigned = append(f.board.Assigned, late,
		part("p1", "Tổng hợp hiện trạng hạ tầng số của các xã, phường", "2026-12-10", nam, task.Accepted),
		part("p3", "Lấy ý kiến các sở về dự thảo kế hoạch", "2026-12-18", nam, task.Open),
		part("p4", "Mời chuyên gia góp ý", "", ha, task.Confirmed))
	f.past = f.past[2:]
	return f
}

func subtaskScreens() map[string]taskScreen {
	upright := fyne.NewSize(800, 1280)
	give := func(s *harness) {
		s.openTask("going")
		s.top().(*taskPage).assignSubtask()
		s.window.Canvas().Unfocus()
	}
	return map[string]taskScreen{
		"task-parts": {upright, viOptions(1), fakeWithSubtasks, taskOpener("going")},
		"task-parts-phone": {phone, viOptions(1), fakeWithSubtasks, func(s *harness) {
			s.openTask("going")
			scroll := s.top().(*taskPage).scroll
			scroll.Offset = fyne.NewPos(0, 580)
			scroll.Refresh()
		}},
		"task-give-part":       {upright, viOptions(1), fakeWithSubtasks, give},
		"task-give-part-phone": {phone, viOptions(1), fakeWithSubtasks, give},
	}
}

func TestSubtaskScreenshots(t *testing.T) { assertScreenshots(t, subtaskScreens()) }

func TestSubtaskScreensAreNotClipped(t *testing.T) { assertNotClipped(t, subtaskScreens()) }

// An assignee can create a subtask even without the general right to assign tasks.
func TestAssignSubtask(t *testing.T) {
	f := fakeWithSubtasks()
	s := newHarness(t, f, viOptions(1), tablet)
	s.openTask("going")
	if !s.shows(i18n.T("task.parts_done", "1", "4")) {
		t.Error("it is not said how far the parts are")
	}
	s.tap(i18n.T("common.more"))
	s.tap(i18n.T("task.do.part"))
	s.typeText("Sở Tài chính lập dự toán")
	s.tap(i18n.T("task.give_now"))
	if want := (tasks.Draft{Description: "Sở Tài chính lập dự toán", Assignee: "ha", Due: "2026-12-31", Parent: "going"}); len(f.given) != 1 || !slices.EqualFunc(f.given, []tasks.Draft{want}, sameTaskDraft) {
		t.Fatalf("%+v", f.given)
	}
	if _, back := s.top().(*taskPage); !back {
		t.Error("after it was given one is elsewhere")
	}
	s.tap("Lập dự toán kinh phí chuyển đổi số")
	s.tap(i18n.T("task.whole"))
	if at := s.top().(*taskPage); at.id != "going" {
		t.Errorf("a part leads to %s", at.id)
	}
}

// A subtask is never assigned to the parent's assigner, whatever the text says. A date in its text overrides the
// parent's.
func TestSubtaskCannotGoToAssigner(t *testing.T) {
	f := fakeWithSubtasks()
	s := newHarness(t, f, viOptions(1), tablet)
	s.openTask("going")
	s.top().(*taskPage).assignSubtask()
	v := s.top().(*assignForm)
	if v.canAssignTo("khoi") || v.canAssignTo(hoa.ID) || !v.canAssignTo("nam") {
		t.Errorf("to choose from are %+v", v.candidates.People)
	}
	s.typeText("Góp ý trước ngày 15/12")
	if v.taskDraft.Due != "2026-12-15" {
		t.Errorf("until %s", v.taskDraft.Due)
	}
}

func sameTaskDraft(a, b tasks.Draft) bool {
	return a.Description == b.Description && a.Assignee == b.Assignee && a.Due == b.Due && a.Assigner == b.Assigner && a.Parent == b.Parent
}
