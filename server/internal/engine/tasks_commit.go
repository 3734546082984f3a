package engine

import (
	"context"
	"encoding/json"
	"log/slog"

	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// taskStreamChange holds the entries that a command appends to one task stream.
type taskStreamChange struct {
	*taskStream
	entries   []LogEntry
	listAfter task.List // state after the entries
}

// taskChanges holds all effects of one command.
type taskChanges struct {
	batch    LogWriteBatch
	changes  []*taskStreamChange
	byStream map[string]*taskStreamChange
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
		change = &taskStreamChange{taskStream: stream, listAfter: stream.list}
		c.byStream[name], c.changes = change, append(c.changes, change)
	}
	e = change.listAfter.EventOrFullTaskToSend(e, after)
	body, err := task.EncodeBody(e.Body)
	if err != nil {
		return err
	}
	change.listAfter = task.Apply(change.listAfter, e)
	change.entries = append(change.entries, LogEntry{
		Stream: name, Seq: change.feed.seq + 1 + uint64(len(change.entries)), CommandID: command, At: e.At, By: string(e.By), For: string(e.For), Body: body,
	})
	return nil
}

// planChanges computes the log entries for the top-level task's stream and for the stream of each person involved.
func (t *Tasks) planChanges(ctx context.Context, family *taskStream, command string, events []task.Event) (taskChanges, error) {
	plan, list := taskChanges{batch: LogWriteBatch{Owner: tasksLogOwner}, byStream: map[string]*taskStreamChange{}}, family.list
	loadFamily := func(string) (*taskStream, error) { return family, nil }
	loadStream := func(name string) (*taskStream, error) { return t.loadStream(ctx, name) }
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
	for _, change := range plan.changes {
		plan.batch.OtherOwners = append(plan.batch.OtherOwners, LogWriteBatch{Owner: change.feed.name, Entries: change.entries})
	}
	return plan, nil
}

// taskRowOf returns the row that represents a task in the task index. The row omits the task's progress history.
func taskRowOf(t task.Task) (TaskRow, error) {
	t.Steps, t.Result = nil, task.HistoryStep{ID: t.Result.ID, Kind: t.Result.Kind, By: t.Result.By, At: t.Result.At}
	row := TaskRow{
		TaskID: string(t.ID), RootTaskID: string(t.Root), AssignerID: string(t.Assigner.Person), MeetingID: t.Source.Meeting, DueDate: t.Due, Finished: t.IsFinished(), ChangedAt: t.UpdatedAt,
	}
	if row.RootTaskID == "" {
		row.RootTaskID = row.TaskID
	}
	for _, who := range t.InvolvedPeople() {
		row.People = append(row.People, string(who))
	}
	var err error
	row.Body, err = json.Marshal(t)
	return row, err
}

// commit persists the changes, then publishes them.
func (t *Tasks) commit(plan taskChanges) error {
	if len(plan.changes)+len(plan.batch.Receipts) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()
	if err := t.registry.options.Log.Append(ctx, plan.batch); err != nil {
		return err
	}
	for _, r := range plan.batch.Receipts {
		t.receipts.put(r)
	}
	for _, change := range plan.changes {
		change.list = change.listAfter
		if _, cached := t.streams[change.feed.name]; !cached {
			t.cacheStream(change.taskStream)
		}
		for _, e := range change.entries {
			t.lastEventAt = laterTime(t.lastEventAt, e.At)
			t.broadcast(change.feed, e)
		}
		t.registry.options.Stats.CommittedEvents.Add(int64(len(change.entries)))
		if change.eventsSinceSnapshot += len(change.entries); change.eventsSinceSnapshot >= eventsBetweenTaskSnapshots {
			t.saveSnapshot(ctx, change.taskStream)
		}
	}
	return nil
}

func (t *Tasks) broadcast(feed *streamFeed, e LogEntry) {
	feed.addRecentEvent(protocol.Event{Seq: e.Seq, Command: e.CommandID, At: e.At, By: e.By, For: e.For, Body: e.Body})
	if feed.subscribers.len() == 0 {
		return
	}
	frame, err := frameEncoder{t.registry.options.PrepareFrame}.encodeFrame(protocol.Message{
		Type: protocol.TypeEvent, Stream: e.Stream, Seq: e.Seq, Command: e.CommandID, At: e.At, By: e.By, For: e.For, Body: e.Body,
	})
	if err != nil {
		slog.Error("cannot encode event message", "stream", e.Stream, "err", err)
		return
	}
	feed.deliver(frame)
}

// saveSnapshot saves a snapshot to speed up the next load.
func (t *Tasks) saveSnapshot(ctx context.Context, f *taskStream) {
	state, err := f.list.Snapshot()
	if err == nil {
		err = t.registry.options.Log.SaveSnapshots(ctx, f.feed.name, task.ReducerVersion, []Snapshot{{Stream: f.feed.name, Seq: f.feed.seq, State: state}})
	}
	if err != nil {
		slog.Warn("cannot save task snapshot", "owner", f.feed.name, "err", err) // harmless: snapshots are a cache
		return
	}
	f.eventsSinceSnapshot = 0
}

// subscribe subscribes sub to the task stream of the person who is connected through sub.
func (t *Tasks) subscribe(ctx context.Context, sub Subscriber, position protocol.Position) error {
	refuse := func(code string) error {
		frame, err := frameEncoder{}.encodeFrame(subscriptionRefusedMessage(position.Stream, code))
		if err == nil {
			sub.Deliver(frame)
		}
		return err
	}
	if position.Stream != protocol.TasksStream(sub.Person()) {
		return refuse(protocol.CodeNotFound)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		return ErrClosed
	}
	f, err := t.loadStream(ctx, position.Stream)
	if err != nil {
		slog.Error("cannot load task stream", "stream", position.Stream, "err", err)
		return refuse(protocol.CodeUnavailable)
	}
	sub.Deliver(f.feed.subscribeResponse(sub, position, frameEncoder{t.registry.options.PrepareFrame}, f.list.Snapshot))
	f.feed.subscribers.add(sub)
	return nil
}

// unsubscribe removes sub from its task stream.
func (t *Tasks) unsubscribe(sub Subscriber) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if f, ok := t.streams[protocol.TasksStream(sub.Person())]; ok {
		f.feed.subscribers.remove(sub)
	}
}

// MayReadFile reports whether person may read a task's file. The person must be involved in the task, and the file
// must be attached to the task's result or to a stored progress step.
func (t *Tasks) MayReadFile(ctx context.Context, person string, id task.ID, hash string) (name string, ok bool, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	f, err := t.loadStream(ctx, protocol.TasksStream(person))
	if err != nil {
		return "", false, err
	}
	x, _ := f.list.Task(id)
	for _, s := range append([]task.HistoryStep{x.Result}, x.Steps...) {
		for _, file := range s.Files {
			if file.Hash == hash {
				return file.Name, true, nil
			}
		}
	}
	return "", false, nil
}

// hasOpenTask reports whether person is involved in an unfinished task.
func (t *Tasks) hasOpenTask(person string) bool {
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()
	rows, err := t.registry.options.Log.Tasks(ctx, TaskFilter{Person: person, OnlyOpen: true})
	return err == nil && len(rows) > 0
}
