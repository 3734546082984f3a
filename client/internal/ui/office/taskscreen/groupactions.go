//go:build !no_desk

package taskscreen

import (
	"phonghop/assets/icons"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/task"
)

// menu returns the rare actions that apply to at least one task of the group.
func (v *groupPage) menu() (menu []widget.MenuItem) {
	add := func(key string, icon icons.Name, match func(tasks.TaskRow) bool, run func([]tasks.TaskRow)) {
		if rows := v.those(match); len(rows) > 0 {
			menu = append(menu, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: func() { run(rows) }})
		}
	}
	add("task.group.tell", icons.Pencil, func(r tasks.TaskRow) bool { return isOwed(r) && r.Assignee.Person != "" }, v.tell)
	add("task.group.set_due", icons.Clock, isOwed, v.setDue)
	add("task.group.withdraw", icons.X, isOwed, v.withdraw)
	add("task.repeat.stop", icons.RefreshCw, isRepeating, func(rows []tasks.TaskRow) { v.pageOf(rows).confirmStop(rows) })

	return menu
}

func isRepeating(r tasks.TaskRow) bool { return r.IsRepeating }

func (v *groupPage) tell(rows []tasks.TaskRow) {
	v.pageOf(rows).openForm(taskFormAction{labelTranslationKey: "task.group.tell", send: func(f *taskForm) error {
		return forEach(rows, func(r tasks.TaskRow) error {
			return v.Device.SubmitTask(task.Answer{Ref: task.Ref{Task: r.ID}, Message: tasks.NewMessage(f.comment())})
		})
	}})
}

func (v *groupPage) setDue(rows []tasks.TaskRow) {
	v.pageOf(rows).openForm(taskFormAction{
		labelTranslationKey: "task.group.set_due",
		needsDate:           true,
		commentOptional:     true,
		send: func(f *taskForm) error {
			return forEach(rows, func(r tasks.TaskRow) error { return v.Tasks.SetTaskDeadline(r.ID, f.model.dueDate, f.comment()) })
		},
	})
}

func (v *groupPage) withdraw(rows []tasks.TaskRow) {
	action := withdrawAction(v.Env, rows, v.those(isRepeating))
	action.labelTranslationKey = "task.group.withdraw"
	v.pageOf(rows).openForm(action)
}
