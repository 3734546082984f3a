package engine

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

// TaskQuery selects tasks for the task board.
type TaskQuery struct {
	MeetingID       string    // source meeting; "" matches every task
	IncludeFinished bool      // also list finished tasks
	OnlyOwn         bool      // only tasks that involve the person
	ChangedSince    time.Time // only tasks that have changed since, unless it is zero
	// ForPublicReview selects the tasks whose progress is reviewed in front of everyone at a meeting of kind
	// MeetingKind. These are the open or recently finished top-level tasks from unrestricted agenda items of meetings
	// of that kind. All meetings of one kind have the same participants.
	ForPublicReview bool
	MeetingKind     string
	// Chairs adds to a public review the tasks that these people assigned outside any meeting. Only the parties know such a task, so
	// it is added only for a person who may act as its assigner.
	Chairs []roster.PersonID
}

// finishedTaskReviewPeriod is how long a finished task stays in the list of tasks whose progress is reviewed at
// meetings.
const finishedTaskReviewPeriod = 40 * 24 * time.Hour

// maxTaskQueries is the number of meetings above which one scan of all tasks is faster than one query per meeting.
const maxTaskQueries = 100

// ListForBoard lists the tasks that person may browse, in order of assignment and without their progress history. It
// includes the tasks that involve person, and the tasks from visible items of meetings in which person is a secretary
// or chair.
func (t *Tasks) ListForBoard(ctx context.Context, person roster.PersonID, query TaskQuery) ([]task.Task, error) {
	query.IncludeFinished = query.IncludeFinished || query.ForPublicReview
	found := map[string]TaskRow{}

	add := func(f TaskFilter, accept func(task.Source) bool) error {
		f.ChangedSince = query.ChangedSince
		rows, err := t.log.Tasks(ctx, f)
		for _, row := range rows {
			var body struct {
				Source task.Source `json:"source"`
			}
			if _, seen := found[row.TaskID]; seen {
				continue
			}
			if accept != nil && (json.Unmarshal(row.Body, &body) != nil || !accept(body.Source)) {
				continue
			}
			found[row.TaskID] = row
		}

		return err
	}
	if err := add(TaskFilter{Person: string(person), Meeting: query.MeetingID, OnlyOpen: !query.IncludeFinished}, nil); err != nil {
		return nil, err
	}

	visible := map[string]func(task.Source) bool{}
	for _, id := range t.catalog.meetingsManagedBy(person) {
		if !query.OnlyOwn && (query.MeetingID == "" || id == query.MeetingID) {
			visible[id] = t.visibleTaskSourceFilter(ctx, person, id)
		}
	}

	meetingIDs := slices.Collect(maps.Keys(visible))
	if len(meetingIDs) > maxTaskQueries {
		meetingIDs = []string{""} // matches all tasks
	}

	isVisible := func(source task.Source) bool {
		return visible[source.Meeting] != nil && visible[source.Meeting](source)
	}
	for _, id := range meetingIDs {
		if err := add(TaskFilter{Meeting: id, OnlyOpen: !query.IncludeFinished}, isVisible); err != nil {
			return nil, err
		}
	}

	tasks, err := DecodeTasks(slices.Collect(maps.Values(found)))
	tasks = slices.DeleteFunc(tasks, isForInformation)
	for i := range tasks {
		tasks[i] = tasks[i].AsOf(t.room(), org.DateOf(t.clock.Earliest()))
	}

	if query.ForPublicReview {
		tasks = t.keepForPublicReview(ctx, person, tasks, query)
	}

	return tasks, err
}

// keepForPublicReview keeps the top-level tasks that may be shown to all, and that are open, finished recently, or in an open group.
func (t *Tasks) keepForPublicReview(ctx context.Context, person roster.PersonID, tasks []task.Task, query TaskQuery) []task.Task {
	isOpenGroup := map[string]bool{}
	for _, x := range tasks {
		if x.Group != "" && !x.IsFinished() {
			isOpenGroup[x.GroupKey()] = true
		}
	}

	since := t.clock.Now().Add(-finishedTaskReviewPeriod)
	return slices.DeleteFunc(tasks, func(x task.Task) bool {
		isOld := x.IsFinished() && x.Since.Before(since) && !isOpenGroup[x.GroupKey()]
		switch {
		case isOld || x.State == task.Withdrawn || x.Parent != "":
			return true
		case x.Excerpt != nil: // only its parties and the meeting's secretaries know it
			return true
		case x.Source.Meeting == "":
			return !x.MayActAsAssigner(person) || !slices.Contains(query.Chairs, x.Assigner.Person)
		}
		return !t.isUnrestrictedTaskSource(ctx, x.Source, query.MeetingKind)
	})
}

// OfMeeting lists the tasks that come from a meeting, without their progress history and without the later periods of those that
// repeat. It checks no permissions.
func (t *Tasks) OfMeeting(ctx context.Context, id string) ([]task.Task, error) {
	rows, err := t.log.Tasks(ctx, TaskFilter{Meeting: id})
	if err != nil {
		return nil, err
	}

	all, err := DecodeTasks(rows)
	return slices.DeleteFunc(all, func(found task.Task) bool { return found.Repeat.Period > 0 }), err
}

// AssignedAtMeeting lists the top-level tasks that a meeting has given and that are not withdrawn. It checks no permissions.
func (t *Tasks) AssignedAtMeeting(ctx context.Context, id string) ([]task.Task, error) {
	all, err := t.OfMeeting(ctx, id)
	return slices.DeleteFunc(all, func(found task.Task) bool {
		return found.Parent != "" || found.State == task.Withdrawn || !found.IsOfMeeting()
	}), err
}

func isForInformation(t task.Task) bool { return t.IsForInformation }

// IsRestricted reports whether a task comes from a restricted item, or from an item that cannot be loaded.
func (t *Tasks) IsRestricted(ctx context.Context, source task.Source) bool {
	if source.Item == "" {
		return false
	}
	item, exists := t.stateForTaskList(ctx, source.Meeting).Items[source.Item]
	return !exists || item.Restricted
}

// stateForTaskList is like UnfilteredOutline, but a meeting that cannot be loaded has an empty state.
func (t *Tasks) stateForTaskList(ctx context.Context, id string) meeting.State {
	s, _ := t.search.UnfilteredOutline(ctx, id) // its tasks are then left out
	return s
}

// isUnrestrictedTaskSource reports whether a task comes from an unrestricted part of a meeting of this kind.
func (t *Tasks) isUnrestrictedTaskSource(ctx context.Context, source task.Source, kind string) bool {
	s := t.stateForTaskList(ctx, source.Meeting)
	if !s.Exists() || s.Kind != kind {
		return false
	}

	item, exists := s.Items[source.Item]
	return source.Item == "" || (exists && !item.Restricted)
}

// taskRowsPerGoroutine is how many task rows one goroutine decodes.
const taskRowsPerGoroutine = 1000

// DecodeTasks decodes task rows and sorts the tasks by time of assignment.
func DecodeTasks(rows []TaskRow) ([]task.Task, error) {
	out := make([]task.Task, len(rows))
	errs := make([]error, len(rows)/taskRowsPerGoroutine+1)
	var wg sync.WaitGroup
	for chunk := range errs {
		wg.Go(func() {
			for i := chunk * taskRowsPerGoroutine; i < min((chunk+1)*taskRowsPerGoroutine, len(rows)) && errs[chunk] == nil; i++ {
				if err := json.Unmarshal(rows[i].Body, &out[i]); err != nil {
					errs[chunk] = fmt.Errorf("task %s: %w", rows[i].TaskID, err)
				}
			}
		})
	}

	wg.Wait()
	slices.SortFunc(out, func(a, b task.Task) int { return cmp.Or(a.AssignedAt.Compare(b.AssignedAt), cmp.Compare(a.ID, b.ID)) })
	return out, errors.Join(errs...)
}

// meetingsManagedBy lists the meetings in which person is a secretary or chair.
func (c *Catalog) meetingsManagedBy(person roster.PersonID) (out []string) {
	for id, s := range c.all() {
		ownRoles := s.body.RolesByPerson[string(person)]
		if slices.Contains(ownRoles, string(meeting.Chair)) || slices.Contains(ownRoles, string(meeting.Secretary)) {
			out = append(out, id)
		}
	}

	return out
}

// visibleTaskSourceFilter returns a function that reports whether the person may see the part of a meeting that a task
// comes from. The meeting is loaded only on the first call, because most meetings have no tasks.
func (t *Tasks) visibleTaskSourceFilter(ctx context.Context, person roster.PersonID, id string) func(task.Source) bool {
	state := sync.OnceValue(func() meeting.State { return t.stateForTaskList(ctx, id) })
	return func(source task.Source) bool {
		return state().MaySeeMeeting(person) && (source.Item == "" || state().MaySeeItem(person, source.Item))
	}
}

// LatestReports returns the latest progress or completion report with a text or a file, for each of the tasks that has one. It
// checks no permissions.
func (t *Tasks) LatestReports(ctx context.Context, tasks []task.Task) (map[task.ID]task.HistoryStep, error) {
	out := map[task.ID]task.HistoryStep{}
	for _, row := range tasks {
		full, err := t.loadTask(ctx, rootTaskStreamPrefix+string(cmp.Or(row.Root, row.ID)), row.ID)
		if err != nil {
			return nil, err
		}
		for _, step := range append([]task.HistoryStep{full.Result}, full.Steps...) {
			isReport := step.Kind == (task.Reported{}).Kind() || (step.Kind == full.Result.Kind && step.ID == full.Result.ID)
			hasContent := step.Text != "" || len(step.Files) > 0
			if isReport && hasContent && !step.At.Before(out[row.ID].At) {
				out[row.ID] = step
			}
		}
	}

	return out, nil
}

// loadTask returns a task of a stream, with its history, or the zero Task.
func (t *Tasks) loadTask(ctx context.Context, name string, id task.ID) (found task.Task, err error) {
	err = t.store.exclusively(ctx, func() error {
		stream, err := t.store.load(ctx, name)
		if err == nil {
			found, _ = stream.state.Task(id)
		}
		return err
	})
	return found, err
}
