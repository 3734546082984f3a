package session

import (
	"context"
	"net/http"
	"net/url"

	"github.com/google/uuid"

	"phonghop/shared/protocol"
	"phonghop/shared/task"
)

// FollowTasks has the session follow this person's tasks, from now on.
func (s *Session) FollowTasks() {
	s.mu.Lock()
	follows := s.tasks
	s.mu.Unlock()
	if follows {
		return
	}
	s.change(func(e *effects) {
		s.tasks = true
		e.add(s.replica.OpenTasks())
	})
}

// SubmitTask decides a wish on a task here, shows it, keeps it and has it sent. The
// error says why it makes no sense.
func (s *Session) SubmitTask(c task.Command) error {
	var failed error
	s.change(func(e *effects) {
		now := s.opt.Now()
		if failed = s.replica.TryTask(now, c); failed == nil {
			got, err := s.replica.SubmitTask(now, uuid.NewString(), c)
			failed = s.taken(e, got, err)
		}
	})
	return failed
}

// TaskLook says which tasks a list has.
type TaskLook struct {
	Meeting string // out of which they came, "" for all
	Over    bool   // those that are over, too
	Review  bool   // only what a meeting of this Kind may go through before everybody
	Kind    string
}

func (l TaskLook) query() string {
	q := url.Values{}
	for name, value := range map[string]string{"meeting": l.Meeting, "kind": l.Kind} {
		if value != "" {
			q.Set(name, value)
		}
	}
	for name, set := range map[string]bool{"over": l.Over, "review": l.Review} {
		if set {
			q.Set(name, "1")
		}
	}
	return q.Encode()
}

// TaskList fetches the tasks that this person may look through, as "xlsx", "pdf" or
// "docx".
func (s *Server) TaskList(ctx context.Context, form string, look TaskLook) ([]byte, error) {
	return s.fetch(ctx, "/v1/tasks?form="+url.QueryEscape(form)+"&"+look.query(), maxPaper)
}

// TaskFigures counts them by unit and month.
func (s *Server) TaskFigures(ctx context.Context, look TaskLook) ([]task.Stats, error) {
	var out protocol.TaskStats
	err := s.call(ctx, http.MethodGet, "/v1/task-figures?"+look.query(), nil, &out)
	return out.Stats, err
}

// TaskCalendar tells at which address calendar programs find the last days of one's
// tasks, "" for none. With renew it is a new one, and that before leads nowhere.
func (s *Server) TaskCalendar(ctx context.Context, renew bool) (address string, err error) {
	method := http.MethodGet
	if renew {
		method = http.MethodPost
	}
	var out protocol.TaskCalendar
	if err = s.call(ctx, method, taskCalendarPath, nil, &out); err == nil && out.Path != "" {
		address = s.Base() + out.Path
	}
	return address, err
}

// DropTaskCalendar ends that address.
func (s *Server) DropTaskCalendar(ctx context.Context) error {
	return s.call(ctx, http.MethodDelete, taskCalendarPath, nil, nil)
}

const taskCalendarPath = "/v1/task-calendar"
