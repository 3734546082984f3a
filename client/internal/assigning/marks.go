package assigning

import (
	"encoding/json"
	"slices"
	"sync"
	"time"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/task"
)

// recordSeen is where the device keeps what its person has seen of his tasks.
const recordSeen = "tasks-seen"

// marks are until when somebody has seen each of his tasks on this device.
type marks struct {
	run  func(func()) // away from who must not wait
	mu   sync.Mutex
	stay *device.Stay // whose they are
	kept keptMarks
	// changes counts how often a task was marked.
	changes int
}

func (m *marks) count() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.changes
}

// keptMarks are marks as the device keeps them. What has none is marked at Since,
// when this person came to the device.
type keptMarks struct {
	Since time.Time             `json:"since"`
	Told  time.Time             `json:"told,omitzero"` // up to which step he was told of news
	Tasks map[task.ID]time.Time `json:"tasks,omitempty"`
}

// of tells which tasks somebody has seen as they are. A device that is new to him
// begins with what comes next.
func (m *marks) of(in *device.Stay, v session.View, now time.Time) func(task.Task) bool {
	if in == nil || !v.TasksKnown {
		return func(task.Task) bool { return true }
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.stay != in {
		m.stay, m.kept = in, keptMarks{}
		if data, ok := in.Area.Kept(recordSeen); !ok || json.Unmarshal(data, &m.kept) != nil || m.kept.Since.IsZero() {
			m.kept = keptMarks{Since: now}
			m.run(m.keep)
		}
	}
	kept := m.kept
	return func(x task.Task) bool {
		if len(x.Steps) == 0 || x.Steps[len(x.Steps)-1].By == v.Me.ID {
			return true
		}
		mark, ok := kept.Tasks[x.ID]
		return !x.UpdatedAt.After(kept.Since) || ok && !x.UpdatedAt.After(mark)
	}
}

// see marks a task; marks of tasks that are gone leave.
func (m *marks) see(x task.Task, all task.List) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.stay == nil || !x.UpdatedAt.After(m.kept.Tasks[x.ID]) {
		return
	}
	now := map[task.ID]time.Time{x.ID: x.UpdatedAt}
	for id, mark := range m.kept.Tasks {
		if _, there := all.Task(id); there && id != x.ID {
			now[id] = mark
		}
	}
	m.kept.Tasks = now
	m.changes++
	m.run(m.keep)
}

// keep writes them down. Where that fails, something is new once more.
func (m *marks) keep() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if data, err := json.Marshal(m.kept); err == nil {
		_ = m.stay.Area.KeepSoon(recordSeen, data)
	}
}

// SawTask says that the person has a task before him as it is.
func (a *Assigning) SawTask(id task.ID) {
	s := a.sight()
	if x, there := s.view.Tasks.Task(id); there && !s.seen(x) {
		a.marks.see(x, s.view.Tasks)
		a.device.Touch()
	}
}

// Word is what somebody is told of his tasks without having asked.
type Word struct {
	// New are the tasks to which something has come since he was told last, the
	// latest first.
	New []Row
	// Due are those of which he is reminded this morning.
	Due []Reminder
}

// night is when nobody is told anything that he has not asked for: it waits.
var night = task.QuietHours{From: 22 * time.Hour, To: 6 * time.Hour}

// TaskWord is what there is to tell now. It is told once, on this device.
func (a *Assigning) TaskWord() (w Word) {
	if at := a.now(); night.Next(at).After(at) {
		return w
	}
	now := a.basis()
	a.mu.Lock()
	again := !a.told.same(now)
	a.told = now
	a.mu.Unlock()
	if now.stay == nil || !now.known || !again {
		return w
	}
	s := a.sight()
	for _, x := range a.marks.tell(s) {
		w.New = append(w.New, s.row(x))
	}
	if w.Due = a.Reminders(); len(w.Due) > 0 {
		a.Reminded()
	}
	return w
}

// tell are the tasks with news that were not told yet, the latest first.
func (m *marks) tell(s sight) (out []task.Task) {
	m.mu.Lock()
	defer m.mu.Unlock()
	last := m.kept.Told
	for _, x := range s.view.Tasks.All() {
		if x.UpdatedAt.After(m.kept.Told) && !s.seen(x) {
			out = append(out, x)
			if x.UpdatedAt.After(last) {
				last = x.UpdatedAt
			}
		}
	}
	if len(out) > 0 {
		m.kept.Told = last
		m.run(m.keep)
	}
	slices.SortFunc(out, func(a, b task.Task) int { return b.UpdatedAt.Compare(a.UpdatedAt) })
	return out
}
