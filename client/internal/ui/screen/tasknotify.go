package screen

import (
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/task"
)

// notifyTaskUpdates shows a toast and a system notification for task updates and, once each morning, for due tasks. It
// waits while a ballot is open.
func (s *Shell) notifyTaskUpdates() {
	if s.stage != device.StageSignedIn || s.options.Projector || s.isBallotOpen() {
		return
	}
	w := s.actions.TakeTaskAlerts()
	var said string
	switch {
	case len(w.Due) > 0:
		said = words.N("task.morning", len(w.Due))
	case len(w.New) > 1:
		said = words.N("task.news", len(w.New))
	case len(w.New) == 1 && w.New[0].State == task.Open && w.New[0].IsAssignee:
		said = words.T("task.arrived", taskTitle(w.New[0].Task))
	case len(w.New) == 1:
		said = words.T("task.moved", taskTitle(w.New[0].Task))
	default:
		return
	}
	s.toast.show(said)
	if s.options.SystemNotify != nil {
		s.options.SystemNotify(words.T("app.title"), said)
	}
}
