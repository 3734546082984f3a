package tasks

import (
	"context"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/task"
)

// TaskReport fetches a report that lists the user's tasks and the tasks from meetings that the user prepares or may
// chair. format is "xlsx", "pdf" or "docx". done is called once, on any goroutine.
func (svc *Service) TaskReport(format string, filter session.TaskFilter, done func(data []byte, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) ([]byte, error) { return s.TaskList(ctx, format, filter) })
}

// TaskStatistics counts the same tasks as TaskReport, including finished ones, by unit and month. done is called once,
// on any goroutine.
func (svc *Service) TaskStatistics(filter session.TaskFilter, done func(all []task.Stats, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) ([]task.Stats, error) {
		return s.TaskStatistics(ctx, filter)
	})
}

// TaskCalendarURL fetches the URL of the user's calendar feed of deadlines, or "" if there is none. With renew set, it
// creates a new URL and revokes the old one. done is called once, on any goroutine.
func (svc *Service) TaskCalendarURL(renew bool, done func(address string, err error)) {
	device.FetchInBackground(svc.device, done, func(ctx context.Context, s *session.Server) (string, error) { return s.TaskCalendarURL(ctx, renew) })
}

// RevokeTaskCalendar revokes the calendar feed's URL. done is called once, on any goroutine.
func (svc *Service) RevokeTaskCalendar(done func(error)) {
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) { done(s.RevokeTaskCalendar(ctx)) }, done)
}
