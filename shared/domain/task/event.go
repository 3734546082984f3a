package task

import (
	"time"

	"phonghop/shared/envelope"
)

// Event is one entry in a task's event log. Its kind and version never change.
type Event struct {
	// By is the person who sent the command. If By acted on behalf of another person, For is that other person.
	By, For PersonID
	At      time.Time
	Body    Body
}

// Body is the payload of an event. Kind has the form "task.verb", in the past tense.
type Body interface {
	Kind() string
	// TaskID returns the ID of the target task.
	TaskID() ID
}

// change is an event that changes an existing task. All but Assigned, Shown and Hidden are.
type change interface {
	// apply returns the next state of the task, and completes the step for its history, in which Kind, By, For and At are set.
	apply(t Task, step *HistoryStep) Task
}

// eventTypes has the events of version 1. Kinds are stored, and must never change.
var eventTypes = envelope.Types[Body]{}

// The following events add a task to one person's task list or remove the task from that list. They are not part of the
// task's history.
type (
	// Shown adds an existing task to a person's task list when that person becomes involved in the task.
	Shown struct {
		Ref
		State Task `json:"state"`
	}
	// Hidden removes a task from the list of someone who is no longer involved.
	Hidden struct{ Ref }
)

// Kind implements Body.
func (Shown) Kind() string  { return "task.shown" }
func (Hidden) Kind() string { return "task.hidden" }

var _ = eventTypes.Declare(Shown{}, Hidden{})
