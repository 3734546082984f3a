package screen

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/task"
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
		said = i18n.N("task.morning", len(w.Due))
	case len(w.New) > 1:
		said = i18n.N("task.news", len(w.New))
	case len(w.New) == 1 && w.New[0].State == task.Open && w.New[0].IsAssignee:
		said = i18n.T("task.arrived", taskTitle(w.New[0].Task))
	case len(w.New) == 1:
		said = i18n.T("task.moved", taskTitle(w.New[0].Task))
	default:
		return
	}
	s.toast.show(said)
	if s.options.SystemNotify != nil {
		s.options.SystemNotify(i18n.T("app.title"), said)
	}
}
