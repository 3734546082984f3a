package session

import (
	"context"
	"net/http"
	"net/url"

	"github.com/google/uuid"

	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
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
		if failure = s.replica.CheckTaskCommand(now, c); failure == nil {
			got, err := s.replica.SubmitTask(now, uuid.NewString(), c)
			failure = s.handleEnqueueResult(e, got, err)
		}
	})
	return failure
}

// TaskFilter selects the tasks of a list.
type TaskFilter struct {
	Meeting         string // source meeting, or "" for all
	IncludeFinished bool
	ForReview       bool // only tasks that a meeting of MeetingKind may review openly
	MeetingKind     string
}

func (l TaskFilter) query() string {
	q := url.Values{}
	for name, value := range map[string]string{"meeting": l.Meeting, "kind": l.MeetingKind} {
		if value != "" {
			q.Set(name, value)
		}
	}
	for name, set := range map[string]bool{"over": l.IncludeFinished, "review": l.ForReview} {
		if set {
			q.Set(name, "1")
		}
	}
	return q.Encode()
}

// TaskList fetches the tasks visible to the user as "xlsx", "pdf" or "docx".
func (s *Server) TaskList(ctx context.Context, format string, filter TaskFilter) ([]byte, error) {
	return s.fetch(ctx, "/v1/tasks?form="+url.QueryEscape(format)+"&"+filter.query(), maxReportBytes)
}

// TaskStatistics returns task counts by unit and month.
func (s *Server) TaskStatistics(ctx context.Context, filter TaskFilter) ([]task.Stats, error) {
	var out protocol.TaskStats
	err := s.callJSON(ctx, http.MethodGet, "/v1/task-figures?"+filter.query(), nil, &out)
	return out.Stats, err
}

// TaskCalendarURL returns the URL of the user's calendar feed of task deadlines, or "" if there is none. With renew
// set, it creates a new URL and revokes the old one.
func (s *Server) TaskCalendarURL(ctx context.Context, renew bool) (address string, err error) {
	method := http.MethodGet
	if renew {
		method = http.MethodPost
	}
	var out protocol.TaskCalendar
	if err = s.callJSON(ctx, method, taskCalendarPath, nil, &out); err == nil && out.Path != "" {
		address = s.BaseURL() + out.Path
	}
	return address, err
}

// RevokeTaskCalendar revokes the URL of the task calendar feed.
func (s *Server) RevokeTaskCalendar(ctx context.Context) error {
	return s.callJSON(ctx, http.MethodDelete, taskCalendarPath, nil, nil)
}

const taskCalendarPath = "/v1/task-calendar"
