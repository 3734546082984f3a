package assigning

import (
	"context"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/task"
)

// TaskPaper fetches the tasks that this person may look through: those that concern
// him, and those that came out of meetings that he prepares or may preside over.
// form is "xlsx", "pdf" or "docx". done is called once, on any goroutine.
func (a *Assigning) TaskPaper(form string, look session.TaskLook, done func(data []byte, code string)) {
	ask(a, done, func(ctx context.Context, s *session.Server) ([]byte, error) { return s.TaskList(ctx, form, look) })
}

// TaskFigures counts the same tasks by unit and month, for charts, also those that
// are over. done is called once, on any goroutine.
func (a *Assigning) TaskFigures(look session.TaskLook, done func(all []task.Stats, code string)) {
	ask(a, done, func(ctx context.Context, s *session.Server) ([]task.Stats, error) { return s.TaskFigures(ctx, look) })
}

// TaskCalendar tells at which address a calendar program finds the last days of this
// person's tasks, "" for none. With renew it is a new one, and that before leads
// nowhere. done is called once, on any goroutine.
func (a *Assigning) TaskCalendar(renew bool, done func(address, code string)) {
	ask(a, done, func(ctx context.Context, s *session.Server) (string, error) { return s.TaskCalendar(ctx, renew) })
}

// DropTaskCalendar ends that address. done is called once, on any goroutine.
func (a *Assigning) DropTaskCalendar(done func(code string)) {
	a.device.Background(func(ctx context.Context, s *session.Server) { done(device.Code(s.DropTaskCalendar(ctx))) }, done)
}

func ask[T any](a *Assigning, done func(T, string), fetch func(context.Context, *session.Server) (T, error)) {
	a.device.Background(func(ctx context.Context, s *session.Server) {
		found, err := fetch(ctx, s)
		done(found, device.Code(err))
	}, func(code string) {
		var none T
		done(none, code)
	})
}
