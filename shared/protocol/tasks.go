package protocol

import "phonghop/shared/domain/task"

type (
	// TaskStats holds statistics on the tasks that the caller may review.
	TaskStats struct {
		Stats []task.Stats `json:"figures"`
	}
	// TaskCalendar holds the server-relative URL of the calendar feed of the caller's due dates. Path is empty if
	// there is no feed.
	TaskCalendar struct {
		Path string `json:"path"`
	}
)
