package inbox

import (
	"strconv"
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

func TestLateRowsComeFirstThenByDueDate(t *testing.T) {
	var s Sources
	for i, due := range []string{"", "2026-12-30", "2026-12-20", "", "2026-12-25"} {
		row := tasks.TaskRow{NeedsAction: true, Overdue: i == 4, Task: task.Task{Description: strconv.Itoa(i), Due: due}}
		s.Tasks.AssignedToUser = append(s.Tasks.AssignedToUser, row)
	}

	got := ""
	for _, r := range Build(s) {
		got += r.Title
	}

	if got != "42103" {
		t.Errorf("order = %s", got)
	}
}

func TestWhatIsNotForTheUserHasNoRow(t *testing.T) {
	version := func(d agenda.DocumentRow) Sources {
		return Sources{Updates: []agenda.ReadingListEntry{{Kind: agenda.UpdateKindVersion, Document: d}}}
	}
	for name, s := range map[string]Sources{
		"recalled":            version(agenda.DocumentRow{Title: "X", File: meeting.FileState{Withheld: meeting.Recalled}}),
		"erased":              version(agenda.DocumentRow{Title: "X", File: meeting.FileState{Withheld: meeting.DocumentErased}}),
		"restricted item":     {Updates: []agenda.ReadingListEntry{{Kind: agenda.UpdateKindItem, ItemNumber: "5"}}},
		"not an auditor":      {Meetings: agenda.MeetingsView{Maintenance: agenda.MaintenanceAlerts{PINGuessing: true}}},
		"another's late task": {Tasks: tasks.Board{AssignedByUser: []tasks.TaskRow{{Overdue: true, IsApprover: true}}}},
	} {
		if rows := Build(s); len(rows) > 0 {
			t.Errorf("%s: %+v", name, rows)
		}
	}
}

func TestReturnedTaskWaitsForItsAssignee(t *testing.T) {
	row := tasks.TaskRow{IsAssignee: true, Task: task.Task{State: task.Accepted, Steps: []task.HistoryStep{{Kind: task.Returned{}.Kind()}}}}
	if rows := Build(Sources{Tasks: tasks.Board{AssignedToUser: []tasks.TaskRow{row}}}); len(rows) != 1 || rows[0].Kind != ReworkTask {
		t.Errorf("rows: %+v", rows)
	}
}
