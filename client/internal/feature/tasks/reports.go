package tasks

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/task"
)

// TaskReport fetches a list of the user's tasks and of those from meetings that they prepare or may chair. form is
// "xlsx", "pdf" or "docx". done is called once, on any goroutine.
func (a *TaskService) TaskReport(form string, look session.TaskFilter, done func(data []byte, code string)) {
	fetchAsync(a, done, func(ctx context.Context, s *session.Server) ([]byte, error) { return s.TaskList(ctx, form, look) })
}

// TaskStatistics counts the same tasks as TaskReport, including finished ones, by unit and month. done is called once,
// on any goroutine.
func (a *TaskService) TaskStatistics(look session.TaskFilter, done func(all []task.Stats, code string)) {
	fetchAsync(a, done, func(ctx context.Context, s *session.Server) ([]task.Stats, error) { return s.TaskStatistics(ctx, look) })
}

// TaskCalendar fetches the URL of the user's calendar feed of deadlines, or "" if there is none. With renew set, it
// creates a new URL and revokes the old one. done is called once, on any goroutine.
func (a *TaskService) TaskCalendar(renew bool, done func(address, code string)) {
	fetchAsync(a, done, func(ctx context.Context, s *session.Server) (string, error) { return s.TaskCalendar(ctx, renew) })
}

// RevokeTaskCalendar revokes the calendar feed's URL. done is called once, on any goroutine.
func (a *TaskService) RevokeTaskCalendar(done func(code string)) {
	a.device.RunRequest(func(ctx context.Context, s *session.Server) { done(device.ErrorCode(s.RevokeTaskCalendar(ctx))) }, done)
}

func fetchAsync[T any](a *TaskService, done func(T, string), fetch func(context.Context, *session.Server) (T, error)) {
	a.device.RunRequest(func(ctx context.Context, s *session.Server) {
		found, err := fetch(ctx, s)
		done(found, device.ErrorCode(err))
	}, func(code string) {
		var none T
		done(none, code)
	})
}
