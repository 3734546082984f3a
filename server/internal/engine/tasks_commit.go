package engine

import (
	"context"

	"phonghop/shared/domain/secretariat/entry"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// taskChanges holds all effects of one command.
type taskChanges struct {
	batch    LogWriteBatch
	changes  []*streamChange[task.List]
	byStream map[string]*streamChange[task.List]
}

// add appends event e to the task stream with the given name. The after argument is the task's state once e is applied.
// The load callback loads the stream if this is its first change.
func (c *taskChanges) add(name, command string, e task.Event, after task.Task, load func(name string) (*taskStream, error)) error {
	change := c.byStream[name]
	if change == nil {
		stream, err := load(name)
		if err != nil {
			return err
		}
		change = &streamChange[task.List]{storedStream: stream, after: stream.state}
		c.byStream[name] = change
		c.changes = append(c.changes, change)
	}

	e = change.after.EventOrFullTaskToSend(e, after)
	body, err := task.EncodeBody(e.Body)
	if err != nil {
		return err
	}

	change.after = task.Apply(change.after, e)
	change.append(LogEntry{CommandID: command, At: e.At, By: string(e.By), For: string(e.For), Body: body})
	return nil
}

// planChanges computes the log entries for the top-level task's stream and for the stream of each person involved.
func (t *Tasks) planChanges(ctx context.Context, family *taskStream, command string, events []task.Event) (taskChanges, error) {
	plan := taskChanges{batch: LogWriteBatch{Owner: tasksLogOwner}, byStream: map[string]*streamChange[task.List]{}}
	list := family.state

	loadFamily := func(string) (*taskStream, error) { return family, nil }
	loadStream := func(name string) (*taskStream, error) { return t.store.load(ctx, name) }
	rowIndex := map[string]int{}
	for _, e := range events {
		before, _ := list.Task(e.Body.TaskID())
		list = task.Apply(list, e)

		after, _ := list.Task(e.Body.TaskID())
		if err := plan.add(family.feed.name, command, e, after, loadFamily); err != nil {
			return plan, err
		}

		for _, c := range task.DeliveriesForEvent(before, after, e) {
			if err := plan.add(protocol.TasksStream(string(c.To)), command, c.Event, after, loadStream); err != nil {
				return plan, err
			}
		}

		row, err := taskRowOf(after)
		if err != nil {
			return plan, err
		}

		if i, ok := rowIndex[row.TaskID]; ok {
			plan.batch.Tasks[i] = row
			continue
		}

		rowIndex[row.TaskID] = len(plan.batch.Tasks)
		plan.batch.Tasks = append(plan.batch.Tasks, row)
	}

	return plan, nil
}

// taskRowOf returns the row that represents a task in the task index. The row omits the task's progress history and handwriting.
func taskRowOf(t task.Task) (TaskRow, error) {
	doneAt := entry.Source{At: t.Result.Entry.At}
	t.Result = task.HistoryStep{ID: t.Result.ID, Kind: t.Result.Kind, By: t.Result.By, At: t.ReportedDoneAt(), Entry: doneAt}
	t.Steps = nil
	if t.Excerpt != nil {
		t.Excerpt = &task.Excerpt{Box: t.Excerpt.Box}
	}

	row := TaskRow{
		TaskID:     string(t.ID),
		RootTaskID: string(t.Root),
		AssignerID: string(t.Assigner.Person),
		MeetingID:  t.Source.Meeting,
		DueDate:    t.Due,
		Finished:   t.IsFinished(),
		ChangedAt:  t.UpdatedAt,
	}
	if row.RootTaskID == "" {
		row.RootTaskID = row.TaskID
	}

	for _, who := range t.InvolvedPeople() {
		row.People = append(row.People, string(who))
	}

	var err error
	row.Body, err = encodeRow(t)
	return row, err
}

// findTask returns a task with its history, or the zero Task. Unless person is empty, that person must be involved in it.
// It reads the root task's stream, because a person's list drops old tasks.
func (t *Tasks) findTask(ctx context.Context, person string, id task.ID) (task.Task, error) {
	if id == "" {
		return task.Task{}, nil // the filter would select all tasks
	}
	rows, err := t.log.Tasks(ctx, TaskFilter{Task: string(id), Person: person})
	if err != nil || len(rows) == 0 {
		return task.Task{}, err
	}
	return t.loadTask(ctx, rootTaskStreamPrefix+rows[0].RootTaskID, id)
}

// MayReadFile reports whether person may read a task's file. The person must be involved in the task, and the file
// must be attached to the task's result or to a stored progress step.
func (t *Tasks) MayReadFile(ctx context.Context, person string, id task.ID, hash string) (name string, ok bool, err error) {
	x, err := t.findTask(ctx, person, id)
	for _, s := range append([]task.HistoryStep{x.Result}, x.Steps...) {
		for _, file := range s.Files {
			if file.Hash == hash {
				return file.Name, true, nil
			}
		}
	}

	return "", false, err
}

// hasOpenTask reports whether person is involved in an unfinished task.
func (t *Tasks) hasOpenTask(person string) bool {
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()
	rows, err := t.log.Tasks(ctx, TaskFilter{Person: person, OnlyOpen: true})
	return err == nil && len(rows) > 0
}
