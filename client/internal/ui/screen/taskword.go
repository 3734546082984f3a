package screen

import (
	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/task"
)

// tellTasks says in one line what has come to somebody's tasks, and once a morning what is due. A ballot comes first.
func (s *Shell) tellTasks() {
	if s.stage != device.StageSignedIn || s.options.Projector || s.asks() {
		return
	}
	w := s.act.TakeTaskAlerts()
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
	s.note.show(said)
	if s.options.Tell != nil {
		s.options.Tell(words.T("app.title"), said)
	}
}
