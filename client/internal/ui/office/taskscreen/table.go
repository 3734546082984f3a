package taskscreen

import (
	"cmp"
	"slices"
	"strings"

	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/task"
	"phonghop/shared/text"
)

// listedTasks returns the tasks of the selected tab. The user's own include those that wait for their answer as the assigner.
func (v *tasksPage) listedTasks() []tasks.TaskRow {
	if v.assigned != nil {
		return tasks.JoinGroups(slices.Concat(v.board.AssignedByUser, v.others))
	}
	waiting := slices.DeleteFunc(tasks.JoinGroups(v.board.AssignedByUser), func(r tasks.TaskRow) bool {
		return !r.NeedsAction || slices.ContainsFunc(v.board.AssignedToUser, func(own tasks.TaskRow) bool { return own.ID == r.ID })
	})
	return append(waiting, v.board.AssignedToUser...)
}

func taskTable(all []tasks.TaskRow) ([]table.Column, []table.Row) {
	rows := make([]table.Row, len(all))
	for i, r := range all {
		title, _, _ := strings.Cut(r.Description, "\n")
		if r.IsGroup {
			r.Assignee = task.Party{Name: progressLabel(r), Unit: i18n.T("task.group.units")}
		}
		rows[i] = table.Row{
			ID: string(r.ID),
			Cells: []table.Cell{{Text: title}, {Text: r.Assignee.Name, SortKey: text.NameSortKey(r.Assignee.Name)},
				{Text: r.Assignee.Unit}, {Text: r.Assigner.Name, SortKey: text.NameSortKey(r.Assigner.Name)},
				{Text: datefmt.Day(r.Due), SortKey: cmp.Or(r.Due, "none")}, stateCell(r)},
		}
	}

	return []table.Column{
		{Title: i18n.T("task.column_task"), Width: 120, Stretch: 4},
		{Title: i18n.T("task.column_assignee"), Width: 190, Wraps: true},
		{Title: i18n.T("desk.person_unit"), Width: 110, Stretch: 1, IsFilter: true},
		{Title: i18n.T("task.column_assigner"), Width: 180, Wraps: true},
		{Title: i18n.T("task.column_due"), Width: 115},
		{Title: i18n.T("schedule.state"), Width: 210, IsFilter: true},
	}, rows
}

// stateCell names one of a few states, so that they can be filtered.
func stateCell(r tasks.TaskRow) table.Cell {
	key := "task.going"
	kind := widget.ChipNeutral
	if _, ok := r.LastReturn(); ok {
		key = "task.did.returned"
	}

	switch {
	case r.HasUnsentCommand:
		key = "state.unsent"
	case r.State == task.Confirmed:
		key = "task.confirmed"
		kind = widget.ChipPositive
	case r.State == task.Withdrawn:
		key = "task.withdrawn"
	case r.Overdue:
		key = "task.late"
		kind = widget.ChipNegative
	case r.NeedsAction:
		key = "task.waiting"
		kind = widget.ChipWaiting
	case r.State == task.Submitted:
		key = "task.handed_in"
	}

	return table.ChipCell(i18n.T(key), kind)
}
