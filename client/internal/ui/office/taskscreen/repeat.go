package taskscreen

import (
	"slices"

	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

// repeatLabel says how often a task repeats. It is "" if the task does not, or no longer.
func repeatLabel(r tasks.TaskRow) string {
	at := slices.Index(intervals, r.Repeat.Every)
	if !r.IsRepeating || at < 0 {
		return ""
	}
	return intervalLabels()[at]
}

// confirmStop asks whether to end the series of the tasks.
func (v *taskPage) confirmStop(rows []tasks.TaskRow) {
	label := i18n.T("task.repeat.stop")
	question := widget.Confirmation{Title: label, HelpText: i18n.T("task.repeat.stop_help"), YesLabel: label}
	v.Shell.Confirm(question, func() { v.showCommandResult(stopRepeating(v.Env, rows)) })
}

func stopRepeating(env shell.Env, rows []tasks.TaskRow) error {
	return forEach(rows, func(r tasks.TaskRow) error { return env.Tasks.StopRepeating(r.Task) })
}
