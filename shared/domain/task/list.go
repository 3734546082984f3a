package task

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
)

// ReducerVersion is the version of the logic in Apply. A stored snapshot is ignored if it was written with a different
// ReducerVersion.
const ReducerVersion = 4

// Limits on a task list.
const (
	MaxListSize      = 6 << 20 // bytes of the snapshot
	maxFinishedTasks = 200     // finished tasks retained, most recently changed first
)

// List is a set of tasks: those that involve one person, or one task with its subtasks. It is immutable: Apply never
// modifies its argument. The zero List is empty.
type List struct {
	tasks            map[ID]Task
	bytesByTask      map[ID]int // encoded size of each task
	totalBytes       int
	finishedCount    int
	evictionDisabled bool
}

// WithoutSizeLimit returns a copy of the list that has no size limit, so Apply never drops tasks from it. The server
// uses such a list to validate commands.
func (list List) WithoutSizeLimit() List {
	list.evictionDisabled = true
	return list
}

// NewList creates a list of the given tasks.
func NewList(tasks ...Task) List {
	b := List{}.clone()
	for _, t := range tasks {
		b.put(t)
	}
	return b
}

// Task returns the task with the given ID.
func (list List) Task(id ID) (Task, bool) {
	t, ok := list.tasks[id]
	return t, ok
}

// Len returns the number of tasks.
func (list List) Len() int { return len(list.tasks) }

// All returns the tasks in order of assignment.
func (list List) All() []Task {
	return slices.SortedStableFunc(maps.Values(list.tasks), func(x, y Task) int {
		return cmp.Or(x.AssignedAt.Compare(y.AssignedAt), cmp.Compare(x.ID, y.ID))
	})
}

// Subtasks returns the task's direct subtasks in the list, in the order of All.
func (list List) Subtasks(parent ID) []Task {
	if parent == "" {
		return nil
	}
	return slices.DeleteFunc(list.All(), func(t Task) bool { return t.Parent != parent })
}

// countTasksInTree counts a root task and all its descendants.
func (list List) countTasksInTree(root ID) (n int) {
	for _, t := range list.tasks {
		if t.rootID() == root {
			n++
		}
	}
	return n
}

// Apply returns the list after the events. It never fails: an inapplicable event changes nothing.
func Apply(list List, events ...Event) List {
	list = list.clone()
	for _, e := range events {
		switch body := e.Body.(type) {
		case Assigned:
			if _, there := list.tasks[body.Task]; !there {
				list.put(newTask(e, body))
			}
		case Shown:
			if body.State.ID == body.Task {
				list.put(body.State)
			}
		case Hidden:
			list.remove(body.Task)
		case UnknownBody:
		default:
			if t, there := list.tasks[body.TaskID()]; there {
				list.put(t.apply(e))
			}
		}

		list.evictFinishedTasks()
	}

	return list
}

func (list List) clone() List {
	list.tasks = maps.Clone(list.tasks)
	list.bytesByTask = maps.Clone(list.bytesByTask)
	if list.tasks == nil {
		list.tasks = map[ID]Task{}
		list.bytesByTask = map[ID]int{}
	}
	return list
}

func (list *List) put(t Task) {
	if t.ID == "" {
		return
	}

	data, err := json.Marshal(t)
	if err != nil {
		return // only for a year above 9999, which no server writes
	}

	list.remove(t.ID)
	list.tasks[t.ID] = t
	list.bytesByTask[t.ID] = len(data) + 1
	list.totalBytes += len(data) + 1
	if t.IsFinished() {
		list.finishedCount++
	}
}

func (list *List) remove(id ID) {
	if list.tasks[id].IsFinished() {
		list.finishedCount--
	}
	list.totalBytes -= list.bytesByTask[id]
	delete(list.tasks, id)
	delete(list.bytesByTask, id)
}

// evictFinishedTasks reduces a device's list to its size limits. It first removes the oldest finished tasks. While the
// list is still too large, it removes the history of the least recently changed tasks, and finally those tasks
// themselves. The server's lists are never reduced.
func (list *List) evictFinishedTasks() {
	if list.evictionDisabled {
		return
	}

	if list.finishedCount > maxFinishedTasks {
		finished := list.evictableTasks()
		for _, t := range finished[:max(len(finished)-maxFinishedTasks, 0)] {
			list.remove(t.ID)
		}
	}

	if list.totalBytes <= MaxListSize {
		return
	}

	all := list.sortedByLastChange()
	for _, t := range all {
		if list.totalBytes <= MaxListSize {
			return
		}
		if len(t.Steps) > 1 {
			t.Steps = t.Steps[len(t.Steps)-1:]
			list.put(t)
		}
	}

	for _, t := range all {
		if list.totalBytes <= MaxListSize {
			return
		}
		list.remove(t.ID)
	}
}

// evictableTasks returns the finished tasks, least recently changed first. It omits those of a group that still has an unfinished
// task, because the group's progress counts them.
func (list *List) evictableTasks() []Task {
	isOpen := map[string]bool{}
	for _, t := range list.tasks {
		if t.Group != "" && !t.IsFinished() {
			isOpen[t.GroupKey()] = true
		}
	}
	return slices.DeleteFunc(list.sortedByLastChange(), func(t Task) bool { return !t.IsFinished() || isOpen[t.GroupKey()] })
}

// sortedByLastChange returns the tasks, least recently changed first.
func (list *List) sortedByLastChange() []Task {
	return slices.SortedStableFunc(maps.Values(list.tasks), func(x, y Task) int {
		return cmp.Or(x.UpdatedAt.Compare(y.UpdatedAt), cmp.Compare(x.ID, y.ID))
	})
}

// Snapshot encodes the list.
func (list List) Snapshot() ([]byte, error) {
	return json.Marshal(struct {
		Tasks []Task `json:"tasks"`
	}{append([]Task{}, list.All()...)})
}

// Restore decodes a snapshot.
func Restore(snapshot []byte) (List, error) {
	var in struct {
		Tasks []Task `json:"tasks"`
	}
	if err := json.Unmarshal(snapshot, &in); err != nil {
		return List{}, fmt.Errorf("tasks: %w", err)
	}
	return NewList(in.Tasks...), nil
}

// EventOrFullTaskToSend returns the event to send to the person whose tasks are in this list. Normally that is e. If
// the list no longer contains the task, e could not be applied, so EventOrFullTaskToSend returns a Shown event with
// the task's full new state.
func (list List) EventOrFullTaskToSend(e Event, after Task) Event {
	switch e.Body.(type) {
	case Assigned, Shown, Hidden:
		return e
	}
	if _, there := list.tasks[after.ID]; !there {
		e.Body = Shown{Ref{after.ID}, after}
	}
	return e
}

// EventDelivery pairs an event with the person to whose task stream (personal event log) the event is written.
type EventDelivery struct {
	To    PersonID
	Event Event
}

// DeliveriesForEvent returns the event that each person's stream receives, given the task's state before and after e.
// A person who becomes involved gets a Shown event with the whole task. A person who is no longer involved gets only a
// Hidden event.
func DeliveriesForEvent(before, after Task, e Event) []EventDelivery {
	var out []EventDelivery
	for _, who := range after.InvolvedPeople() {
		if before.ID != "" && !before.Involves(who) {
			shown := e
			shown.Body = Shown{Ref{after.ID}, after}
			out = append(out, EventDelivery{who, shown})
		} else {
			out = append(out, EventDelivery{who, e})
		}
	}

	if before.ID == "" {
		return out
	}

	for _, who := range before.InvolvedPeople() {
		if !after.Involves(who) {
			hidden := e
			hidden.Body = Hidden{Ref{after.ID}}
			out = append(out, EventDelivery{who, hidden})
		}
	}

	return out
}
