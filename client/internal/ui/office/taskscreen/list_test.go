package taskscreen

import (
	"testing"

	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/task"
)

// Without an update, finished tasks and tasks that the user assigned are behind a button.
func TestEveryTaskCountedAsUpdatedIsListed(t *testing.T) {
	f := screentest.SignedInFake()
	f.TaskBoard = tasks.Board{
		Loaded: true,
		AssignedToUser: []tasks.TaskRow{
			{IsAssignee: true, HasUnseenChange: true, Task: task.Task{ID: "done", Description: "Rà soát quỹ đất", State: task.Confirmed}},
		},
		AssignedByUser: []tasks.TaskRow{
			{IsApprover: true, HasUnseenChange: true, Task: task.Task{ID: "given", Description: "Lập dự toán", State: task.Accepted}},
		},
	}

	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Push(newTasksPage(areaUnderTest(s)))
	for _, want := range []string{i18n.T("task.updated"), "Rà soát quỹ đất", "Lập dự toán"} {
		if !s.ShowsText(want) {
			t.Errorf("%q is not shown", want)
		}
	}
}

func TestDeskShowsTheFirstAssignedTaskAndOpensItBesideTheTable(t *testing.T) {
	uitest.RequireDesktop(t)
	f := screentest.SignedInFake()
	f.TaskBoard = tasks.Board{Loaded: true}
	s := screentest.New(t, f, screentest.DeskOptions(), screentest.DeskSize)
	s.Push(newTasksPage(areaUnderTest(s)))
	f.TaskBoard.AssignedByUser = []tasks.TaskRow{
		{IsApprover: true, Task: task.Task{ID: "given", Description: "Lập dự toán", State: task.Open}},
	}
	s.Update()
	if !s.ShowsText("Lập dự toán") {
		t.Error("the task is on another tab")
	}

	areaUnderTest(s).OpenTask("given")
	if !s.Host.Stack.Top().IsPanel {
		t.Error("the task covers the table")
	}
}

func TestDeskListsWhatTheChairAssignedInTheUsersMeetings(t *testing.T) {
	uitest.RequireDesktop(t)
	f := screentest.SignedInFake()
	f.TaskBoard = tasks.Board{Loaded: true}
	f.MayAssign = true
	f.SuggestedDrafts = []tasks.TaskDraft{{Description: "Lập dự toán năm sau"}}

	s := screentest.New(t, f, screentest.DeskOptions(), screentest.DeskSize)
	if !areaUnderTest(s).LacksTasks("m", "i1") {
		t.Error("no task is assigned yet")
	}

	f.OthersTasks = []tasks.TaskRow{
		{
			IsReadOnly: true,
			Task:       task.Task{ID: "t", Description: "Lập dự toán", State: task.Open, Source: task.Source{Meeting: "m", Item: "i1"}},
		},
	}

	s.Push(newTasksPage(areaUnderTest(s)))
	if !s.ShowsText("Lập dự toán") {
		t.Error("the chair's task is not listed")
	}
}
