package task

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
)

// ReducerVersion is the version of Apply. A stored snapshot with another version is not used.
const ReducerVersion = 1

// Limits on a task list.
const (
	MaxListSize = 6 << 20 // bytes of the snapshot
	maxFinished = 200     // finished tasks retained, most recently changed first
)

// List is a set of tasks: those that involve one person, or one task with its subtasks. It is immutable: Apply never
// modifies its argument. The zero List is empty.
type List struct {
	tasks     map[ID]Task
	sizes     map[ID]int // encoded size of each task
	size      int
	unbounded bool
}

// Unbounded returns the list with eviction disabled. The server decides with such a list.
func (b List) Unbounded() List {
	b.unbounded = true
	return b
}

// NewList creates a list of the given tasks.
func NewList(all ...Task) List {
	b := List{}.clone()
	for _, t := range all {
		b.put(t)
	}
	return b
}

// Task returns the task with the given ID.
func (b List) Task(id ID) (Task, bool) {
	t, ok := b.tasks[id]
	return t, ok
}

// Len returns the number of tasks.
func (b List) Len() int { return len(b.tasks) }

// All returns the tasks in order of assignment.
func (b List) All() []Task {
	return slices.SortedFunc(maps.Values(b.tasks), func(x, y Task) int {
		return cmp.Or(x.AssignedAt.Compare(y.AssignedAt), cmp.Compare(x.ID, y.ID))
	})
}

// Subtasks returns the task's direct subtasks in the list, in the order of All.
func (b List) Subtasks(parent ID) []Task {
	if parent == "" {
		return nil
	}
	return slices.DeleteFunc(b.All(), func(t Task) bool { return t.Parent != parent })
}

// treeSize counts a root task and all its descendants.
func (b List) treeSize(top ID) (n int) {
	for _, t := range b.tasks {
		if t.rootID() == top {
			n++
		}
	}
	return n
}

// Apply returns the list after the events. It is total: an inapplicable event changes nothing.
func Apply(b List, all ...Event) List {
	b = b.clone()
	for _, e := range all {
		switch body := e.Body.(type) {
		case Assigned:
			if _, there := b.tasks[body.Task]; !there {
				b.put(newTask(e, body))
			}
		case Shown:
			if body.State.ID == body.Task {
				b.put(body.State)
			}
		case Hidden:
			b.remove(body.Task)
		case UnknownBody:
		default:
			if t, there := b.tasks[body.TaskID()]; there {
				b.put(t.apply(e))
			}
		}
		b.evict()
	}
	return b
}

func (b List) clone() List {
	b.tasks, b.sizes = maps.Clone(b.tasks), maps.Clone(b.sizes)
	if b.tasks == nil {
		b.tasks, b.sizes = map[ID]Task{}, map[ID]int{}
	}
	return b
}

func (b *List) put(t Task) {
	if t.ID == "" {
		return
	}
	data, err := json.Marshal(t)
	if err != nil {
		return // only for a year above 9999, which no server writes
	}
	b.remove(t.ID)
	b.tasks[t.ID], b.sizes[t.ID] = t, len(data)+1
	b.size += len(data) + 1
}

func (b *List) remove(id ID) {
	b.size -= b.sizes[id]
	delete(b.tasks, id)
	delete(b.sizes, id)
}

// evict trims a device's list. It drops the oldest finished tasks; then, while the list is too large, the history of
// the least recently changed tasks, and finally those tasks. The server keeps everything.
func (b *List) evict() {
	if b.unbounded {
		return
	}
	var over []Task
	if len(b.tasks) > maxFinished {
		over = slices.DeleteFunc(b.byLastChange(), func(t Task) bool { return !t.IsFinished() })
	}
	for _, t := range over[:max(0, len(over)-maxFinished)] {
		b.remove(t.ID)
	}
	if b.size <= MaxListSize {
		return
	}
	all := b.byLastChange()
	for _, t := range all {
		if b.size <= MaxListSize {
			return
		}
		if len(t.Steps) > 1 {
			t.Steps = t.Steps[len(t.Steps)-1:]
			b.put(t)
		}
	}
	for _, t := range all {
		if b.size <= MaxListSize {
			return
		}
		b.remove(t.ID)
	}
}

// byLastChange returns the tasks, least recently changed first.
func (b *List) byLastChange() []Task {
	return slices.SortedFunc(maps.Values(b.tasks), func(x, y Task) int {
		return cmp.Or(x.UpdatedAt.Compare(y.UpdatedAt), cmp.Compare(x.ID, y.ID))
	})
}

// Snapshot encodes the list.
func (b List) Snapshot() ([]byte, error) {
	return json.Marshal(struct {
		Tasks []Task `json:"tasks"`
	}{append([]Task{}, b.All()...)})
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

// AdaptEvent returns the event to send to this list. If the list has evicted the task, the event is replaced by a
// Shown with the task's state after it.
func (b List) AdaptEvent(e Event, after Task) Event {
	switch e.Body.(type) {
	case Assigned, Shown, Hidden:
		return e
	}
	if _, there := b.tasks[after.ID]; !there {
		e.Body = Shown{Ref{after.ID}, after}
	}
	return e
}

// Delivery is an event as it is written to one person's stream.
type Delivery struct {
	To    PersonID
	Event Event
}

// FanOut returns what each person's stream receives for an event, given the task before and after it. People who
// become involved get Shown with the whole task; people no longer involved get only Hidden.
func FanOut(before, after Task, e Event) []Delivery {
	var out []Delivery
	for _, who := range after.People() {
		if before.ID != "" && !before.Involves(who) {
			shown := e
			shown.Body = Shown{Ref{after.ID}, after}
			out = append(out, Delivery{who, shown})
		} else {
			out = append(out, Delivery{who, e})
		}
	}
	if before.ID == "" {
		return out
	}
	for _, who := range before.People() {
		if !after.Involves(who) {
			hidden := e
			hidden.Body = Hidden{Ref{after.ID}}
			out = append(out, Delivery{who, hidden})
		}
	}
	return out
}
