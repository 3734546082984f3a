package tasks

import (
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/task"
)

// readStateRecordName is the name of the cache record that stores which task changes the user has seen.
const readStateRecordName = "tasks-read-state"

// seenTaskTracker tracks when the user last saw each task on this device.
type seenTaskTracker struct {
	runAsync func(func()) // runs saves in the background
	mu       sync.Mutex
	login    *device.Login // the login that the state belongs to
	saved    savedReadState
	// changeCounter counts the calls of markSeen that changed the state.
	changeCounter int
}

func (m *seenTaskTracker) changeCount() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.changeCounter
}

// savedReadState is the stored form of seenTasks. Since is the time when the user first used this device. A task
// without an entry is treated as last seen at that time.
type savedReadState struct {
	Since               time.Time             `json:"since"`
	LastAlertedChangeAt time.Time             `json:"last_alerted_change_at,omitzero"` // time of the last change that triggered an alert
	Tasks               map[task.ID]time.Time `json:"tasks,omitempty"`
	// Unfinished has the descriptions of the unfinished tasks that the user led or helped with at the last check for alerts.
	Unfinished map[task.ID]string `json:"unfinished,omitempty"`
	// Removed has the descriptions of those that have left the list since, until the user dismisses them.
	Removed map[task.ID]string `json:"removed,omitempty"`
}

// enteredResultNoticePeriod is how long a result that was entered for the user is new even on a new device.
const enteredResultNoticePeriod = 30 * 24 * time.Hour

// newSeenPredicate returns a function that reports whether the user has seen a task's current state. On a new device,
// existing changes count as seen.
func (m *seenTaskTracker) newSeenPredicate(login *device.Login, v session.View, now time.Time) func(task.Task) bool {
	if login == nil || !v.TasksLoaded {
		return func(task.Task) bool { return true }
	}

	m.mu.Lock()
	defer m.mu.Unlock()

	if m.login != login {
		m.login = login
		m.saved = savedReadState{}
		if !login.UserCache.LoadJSON(readStateRecordName, &m.saved) || m.saved.Since.IsZero() {
			m.saved = savedReadState{Since: now}
			m.runAsync(m.save)
		}
	}

	saved := m.saved
	return func(x task.Task) bool {
		if len(x.Steps) == 0 || x.Steps[len(x.Steps)-1].By == v.Me.ID {
			return true
		}
		mark, ok := saved.Tasks[x.ID]
		isEnteredForUser := x.HasEnteredResult() && x.Assignee.Person == v.Me.ID && now.Sub(x.Result.At) < enteredResultNoticePeriod
		return (!x.UpdatedAt.After(saved.Since) && !isEnteredForUser) || (ok && !x.UpdatedAt.After(mark))
	}
}

// markSeen marks a task as seen and removes the entries of deleted tasks.
func (m *seenTaskTracker) markSeen(t task.Task, tasks task.List) {
	m.mu.Lock()
	defer m.mu.Unlock()

	if m.login == nil || !t.UpdatedAt.After(m.saved.Tasks[t.ID]) {
		return
	}

	now := map[task.ID]time.Time{t.ID: t.UpdatedAt}
	for id, mark := range m.saved.Tasks {
		if _, exists := tasks.Task(id); exists && id != t.ID {
			now[id] = mark
		}
	}

	m.saved.Tasks = now
	m.changeCounter++
	m.runAsync(m.save)
}

// save writes the state to the cache. If that fails, some tasks show as new again.
func (m *seenTaskTracker) save() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.login.UserCache.SaveJSON(readStateRecordName, m.saved)
}

// MarkTaskSeen records that the user has seen the task's current state.
func (svc *Service) MarkTaskSeen(id task.ID) {
	s := svc.newTaskRowContext()
	if x, exists := s.view.Tasks.Task(id); exists && !s.isSeen(x) {
		svc.seenTasks.markSeen(x, s.view.Tasks)
		svc.device.MarkChanged()
	}
}

// Alerts are the task notifications to show to the user.
type Alerts struct {
	// ChangedTasks lists the tasks changed since the last alert, newest first.
	ChangedTasks []TaskRow
	// RemovedTasks lists the unfinished tasks that have left the user's list, usually by reassignment. Each has only its
	// ID and description.
	RemovedTasks []task.Task
}

// quietHours is the period of the night during which no task alerts are shown.
var quietHours = task.QuietHours{From: 22 * time.Hour, To: 6 * time.Hour}

// IsQuietTime reports whether it is night, when no alerts are shown.
func (svc *Service) IsQuietTime() bool {
	at := svc.now()
	return quietHours.NextAllowedTime(at).After(at)
}

// TakeTaskAlerts returns the alerts to show now. Each alert is returned only once on this device.
func (svc *Service) TakeTaskAlerts() (alerts Alerts) {
	if svc.IsQuietTime() {
		return alerts
	}

	now := svc.currentBoardCacheKey()
	svc.mu.Lock()
	again := !svc.boardKeyAtLastAlertCheck.equal(now)
	svc.boardKeyAtLastAlertCheck = now
	svc.mu.Unlock()

	if now.login == nil || !now.loaded || !again {
		return alerts
	}

	s := svc.newTaskRowContext()
	for _, x := range svc.seenTasks.takeTasksNeedingAlert(s) {
		alerts.ChangedTasks = append(alerts.ChangedTasks, s.buildRow(x))
	}

	alerts.RemovedTasks = svc.seenTasks.takeRemovedTasks(s.view)
	if len(alerts.RemovedTasks) > 0 {
		svc.device.MarkChanged()
	}

	return alerts
}

// takeTasksNeedingAlert returns the changed tasks that have not caused an alert yet, newest first. It records them, so
// that each change causes only one alert.
func (m *seenTaskTracker) takeTasksNeedingAlert(s taskRowContext) (out []task.Task) {
	m.mu.Lock()
	defer m.mu.Unlock()

	last := m.saved.LastAlertedChangeAt
	for _, x := range s.view.Tasks.All() {
		if x.UpdatedAt.After(m.saved.LastAlertedChangeAt) && !s.isSeen(x) {
			out = append(out, x)
			if x.UpdatedAt.After(last) {
				last = x.UpdatedAt
			}
		}
	}

	if len(out) > 0 {
		m.saved.LastAlertedChangeAt = last
		m.runAsync(m.save)
	}

	slices.SortStableFunc(out, func(a, b task.Task) int { return b.UpdatedAt.Compare(a.UpdatedAt) })
	return out
}

// takeRemovedTasks returns Alerts.RemovedTasks, and records them for RemovedTasks.
func (m *seenTaskTracker) takeRemovedTasks(v session.View) (out []task.Task) {
	m.mu.Lock()
	defer m.mu.Unlock()

	if !v.TasksLoaded {
		return nil
	}

	for _, id := range slices.Sorted(maps.Keys(m.saved.Unfinished)) {
		if _, exists := v.Tasks.Task(id); !exists {
			out = append(out, task.Task{ID: id, Description: m.saved.Unfinished[id]})
			if m.saved.Removed == nil {
				m.saved.Removed = map[task.ID]string{}
			}
			m.saved.Removed[id] = m.saved.Unfinished[id]
		}
	}

	unfinished := map[task.ID]string{}
	for _, x := range v.Tasks.All() {
		if !x.IsFinished() && (x.Assignee.Person == v.Me.ID || x.IsHelper(v.Me.ID)) {
			unfinished[x.ID] = x.Description
			delete(m.saved.Removed, x.ID)
		}
	}

	if !maps.Equal(unfinished, m.saved.Unfinished) {
		m.saved.Unfinished = unfinished
		m.runAsync(m.save)
	}

	return out
}

// RemovedTasks returns the tasks of earlier Alerts.RemovedTasks that the user has not dismissed on this device.
func (svc *Service) RemovedTasks() (out []task.Task) {
	m := &svc.seenTasks
	login := svc.device.CurrentLogin()
	m.mu.Lock()
	defer m.mu.Unlock()

	if m.login != login { // the state is the previous user's
		return nil
	}

	for _, id := range slices.Sorted(maps.Keys(m.saved.Removed)) {
		out = append(out, task.Task{ID: id, Description: m.saved.Removed[id]})
	}

	return out
}

// DismissRemovedTask removes a task from RemovedTasks.
func (svc *Service) DismissRemovedTask(id task.ID) {
	m := &svc.seenTasks
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, ok := m.saved.Removed[id]; ok {
		delete(m.saved.Removed, id)
		m.runAsync(m.save)
	}
}
