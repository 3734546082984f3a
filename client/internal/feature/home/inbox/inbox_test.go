package inbox

import (
	"strconv"
	"testing"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/task"
)

func TestLateRowsComeFirstThenByDueDate(t *testing.T) {
	var s Sources
	s.Meetings.Me.ID = "me"
	s.Now = time.Date(2026, 12, 17, 0, 0, 0, 0, time.UTC)
	for i, due := range []string{"", "2026-12-30", "2026-12-20", "", "2026-12-15"} {
		row := tasks.TaskRow{Task: task.Task{Description: strconv.Itoa(i), Due: due, Assignee: task.Party{Person: "me"}}}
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
	returned := task.Task{State: task.Accepted, Assignee: task.Party{Person: "me"}}
	returned.Instruction.Kind = task.Returned{}.Kind()
	s := Sources{Tasks: tasks.Board{AssignedToUser: []tasks.TaskRow{{Task: returned}}}}
	s.Meetings.Me.ID = "me"
	if rows := Build(s); len(rows) != 1 || rows[0].Kind != ReworkTask {
		t.Errorf("rows: %+v", rows)
	}
}

func TestOneChangeMakesOneRow(t *testing.T) { // [Z20]
	moved := obligation.Obligation{Kind: obligation.Reply, Subject: obligation.Subject{Meeting: "m"}}
	moved.Occasion.Cause = obligation.Moved
	schedule := agenda.ReadingListEntry{Kind: agenda.UpdateKindSchedule, MeetingID: "m", MeetingTitle: "Họp"}
	item := agenda.ReadingListEntry{Kind: agenda.UpdateKindItem, MeetingID: "m", Item: "i", ItemTitle: "Dự toán"}
	document := agenda.ReadingListEntry{MeetingID: "m", Item: "i", Document: agenda.DocumentRow{Title: "Tờ trình"}}
	result := func(id task.ID) tasks.TaskRow {
		return tasks.TaskRow{Task: task.Task{ID: id, Group: "g", State: task.Submitted, Assigner: task.Party{Person: "me"}}}
	}

	for want, s := range map[Kind]Sources{
		AnswerAgain: {Owed: []obligation.Obligation{moved}, Updates: []agenda.ReadingListEntry{schedule}},
		ReadItem:    {Updates: []agenda.ReadingListEntry{item, document}},
		ConfirmTask: {Tasks: tasks.Board{AssignedByUser: []tasks.TaskRow{result("a"), result("b")}}},
	} {
		s.Meetings.Me.ID = "me"
		if rows := Build(s); len(rows) != 1 || rows[0].Kind != want {
			t.Errorf("want one row of %v, got %+v", want, rows)
		}
	}
}
