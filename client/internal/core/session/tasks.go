package session

import (
	"github.com/google/uuid"

	"phonghop/shared/domain/task"
)

// SubscribeTasks subscribes to the user's tasks for the rest of the session.
func (s *Session) SubscribeTasks() {
	s.mu.Lock()
	follows := s.tasksSubscribed
	s.mu.Unlock()

	if follows {
		return
	}

	s.update(func(e *followUpActions) {
		s.tasksSubscribed = true
		e.add(s.replica.OpenTasks())
	})
}

// SubmitTask validates a task command locally, applies it optimistically and queues it. It returns an error if the
// command is rejected.
func (s *Session) SubmitTask(c task.Command) error {
	var failure error
	s.update(func(e *followUpActions) {
		now := s.opt.Now()
		failure = s.replica.CheckTaskCommand(now, c)
		if failure == nil {
			got, err := s.replica.SubmitTask(now, uuid.NewString(), c)
			failure = s.handleEnqueueResult(e, got, err)
		}
	})

	return failure
}
