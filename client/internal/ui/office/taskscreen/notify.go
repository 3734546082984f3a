package taskscreen

import (
	"cmp"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/task"
)

// NotifyUpdates shows a toast and a system notification when the user's tasks change. While
// a ballot is on the screen, these notifications are postponed.
func NotifyUpdates(env shell.Env) {
	if !env.Shell.CanShowPrompts() {
		return
	}

	w := env.Tasks.TakeTaskAlerts()
	var caption string
	switch {
	case len(w.ChangedTasks) > 1:
		caption = i18n.N("task.news", len(w.ChangedTasks))
	case len(w.ChangedTasks) == 1 && w.ChangedTasks[0].State == task.Open && w.ChangedTasks[0].IsAssignee:
		caption = i18n.T("task.arrived", taskTitle(w.ChangedTasks[0].Task))
	case len(w.ChangedTasks) == 1:
		caption = i18n.Join(": ", lastStepText(w.ChangedTasks[0].Task), taskTitle(w.ChangedTasks[0].Task))
	}

	if n := len(w.RemovedTasks); n > 1 {
		caption = i18n.Join("\n", i18n.T("task.removed_many", n), caption)
	} else if n == 1 {
		caption = i18n.Join("\n", i18n.T("task.removed", taskTitle(w.RemovedTasks[0])), caption)
	}

	if caption == "" {
		return
	}

	env.Shell.ShowToast(caption)
	if env.Shell.Options.ShowSystemNotification != nil {
		env.Shell.Options.ShowSystemNotification(i18n.T("app.title"), caption)
	}
}

// lastStepText returns the label of the latest history step, with the name of the assignee if they are its author.
func lastStepText(t task.Task) string {
	var step task.HistoryStep
	if n := len(t.Steps); n > 0 {
		step = t.Steps[n-1]
	}

	text := i18n.T(cmp.Or(historyStyleByEventKind[step.Kind].word, "task.updated"))
	if step.By != "" && step.By == t.Assignee.Person {
		return i18n.JoinWithDots(t.Assignee.Name, text)
	}

	return text
}
