package engine

import (
	"context"
	"encoding/json"
	"log/slog"

	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// streamChange holds the entries that a command appends to one task stream.
type streamChange struct {
	*taskStream
	entries []Entry
	next    task.List // state after the entries
}

// taskChanges holds all effects of one command.
type taskChanges struct {
	batch    Batch
	changes  []*streamChange
	byStream map[string]*streamChange
}

// add appends event e to the named stream. after is the task with e applied. open loads the stream on first use.
func (all *taskChanges) add(name, command string, e task.Event, after task.Task, open func(name string) (*taskStream, error)) error {
	g := all.byStream[name]
	if g == nil {
		f, err := open(name)
		if err != nil {
			return err
		}
		g = &streamChange{taskStream: f, next: f.book}
		all.byStream[name], all.changes = g, append(all.changes, g)
	}
	e = g.next.AdaptEvent(e, after)
	body, err := task.EncodeBody(e.Body)
	if err != nil {
		return err
	}
	g.next = task.Apply(g.next, e)
	g.entries = append(g.entries, Entry{
		Stream: name, Seq: g.feed.seq + 1 + uint64(len(g.entries)), Command: command, At: e.At, By: string(e.By), For: string(e.For), Body: body,
	})
	return nil
}

// planChanges computes the entries for the family's stream and for the streams of everyone involved.
func (t *Tasks) planChanges(ctx context.Context, family *taskStream, command string, events []task.Event) (taskChanges, error) {
	all, book := taskChanges{batch: Batch{Owner: tasksOwner}, byStream: map[string]*streamChange{}}, family.book
	its := func(string) (*taskStream, error) { return family, nil }
	open := func(name string) (*taskStream, error) { return t.loadStream(ctx, name) }
	lines := map[string]int{}
	for _, e := range events {
		before, _ := book.Task(e.Body.TaskID())
		book = task.Apply(book, e)
		after, _ := book.Task(e.Body.TaskID())
		if err := all.add(family.feed.name, command, e, after, its); err != nil {
			return all, err
		}
		for _, c := range task.FanOut(before, after, e) {
			if err := all.add(protocol.TasksStream(string(c.To)), command, c.Event, after, open); err != nil {
				return all, err
			}
		}
		line, err := taskRowOf(after)
		if err != nil {
			return all, err
		}
		if at, there := lines[line.Task]; there {
			all.batch.Tasks[at] = line
			continue
		}
		lines[line.Task] = len(all.batch.Tasks)
		all.batch.Tasks = append(all.batch.Tasks, line)
	}
	for _, g := range all.changes {
		all.batch.With = append(all.batch.With, Batch{Owner: g.feed.name, Entries: g.entries})
	}
	return all, nil
}

// taskRowOf returns the index row of a task, which omits its steps.
func taskRowOf(x task.Task) (TaskRow, error) {
	x.Steps, x.Result = nil, task.Step{ID: x.Result.ID, Kind: x.Result.Kind, By: x.Result.By, At: x.Result.At}
	line := TaskRow{
		Task: string(x.ID), Root: string(x.Root), Assigner: string(x.Assigner.Person), Meeting: x.Source.Meeting, Due: x.Due, Finished: x.IsFinished(), Changed: x.UpdatedAt,
	}
	if line.Root == "" {
		line.Root = line.Task
	}
	for _, who := range x.People() {
		line.People = append(line.People, string(who))
	}
	var err error
	line.Body, err = json.Marshal(x)
	return line, err
}

// commit persists the changes, then publishes them.
func (t *Tasks) commit(all taskChanges) error {
	if len(all.changes)+len(all.batch.Receipts) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()
	if err := t.registry.opt.Log.Append(ctx, all.batch); err != nil {
		return err
	}
	for _, r := range all.batch.Receipts {
		t.receipts.put(r)
	}
	for _, g := range all.changes {
		g.book = g.next
		if _, held := t.streams[g.feed.name]; !held {
			t.cacheStream(g.taskStream)
		}
		for _, e := range g.entries {
			t.last = latest(t.last, e.At)
			t.broadcast(g.feed, e)
		}
		t.registry.opt.Stats.Events.Add(int64(len(g.entries)))
		if g.unsaved += len(g.entries); g.unsaved >= taskSnapshotEvents {
			t.saveSnapshot(ctx, g.taskStream)
		}
	}
	return nil
}

func (t *Tasks) broadcast(f *feed, e Entry) {
	f.addRecent(protocol.Event{Seq: e.Seq, Command: e.Command, At: e.At, By: e.By, For: e.For, Body: e.Body})
	if f.subscribers.len() == 0 {
		return
	}
	fr, err := frameEncoder{t.registry.opt.Prepare}.frame(protocol.Message{
		Type: protocol.TypeEvent, Stream: e.Stream, Seq: e.Seq, Command: e.Command, At: e.At, By: e.By, For: e.For, Body: e.Body,
	})
	if err != nil {
		slog.Error("cannot encode event message", "stream", e.Stream, "err", err)
		return
	}
	f.deliver(fr)
}

// saveSnapshot saves a snapshot to speed up the next load.
func (t *Tasks) saveSnapshot(ctx context.Context, f *taskStream) {
	state, err := f.book.Snapshot()
	if err == nil {
		err = t.registry.opt.Log.SaveSnapshots(ctx, f.feed.name, task.ReducerVersion, []Snapshot{{Stream: f.feed.name, Seq: f.feed.seq, State: state}})
	}
	if err != nil {
		slog.Warn("cannot save task snapshot", "owner", f.feed.name, "err", err) // harmless: snapshots are a cache
		return
	}
	f.unsaved = 0
}

// subscribe subscribes r to its own task stream.
func (t *Tasks) subscribe(ctx context.Context, r Subscriber, at protocol.Position) error {
	refuse := func(code string) error {
		fr, err := frameEncoder{}.frame(refusedStream(at.Stream, code))
		if err == nil {
			r.Deliver(fr)
		}
		return err
	}
	if at.Stream != protocol.TasksStream(r.Person()) {
		return refuse(protocol.CodeNotFound)
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		return ErrClosed
	}
	f, err := t.loadStream(ctx, at.Stream)
	if err != nil {
		slog.Error("cannot load task stream", "stream", at.Stream, "err", err)
		return refuse(protocol.CodeUnavailable)
	}
	r.Deliver(f.feed.subscribeResponse(r, at, frameEncoder{t.registry.opt.Prepare}, f.book.Snapshot))
	f.feed.subscribers.add(r)
	return nil
}

// unsubscribe removes r from its task stream.
func (t *Tasks) unsubscribe(r Subscriber) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if f, ok := t.streams[protocol.TasksStream(r.Person())]; ok {
		f.feed.subscribers.remove(r)
	}
}

// MayRead reports whether person may read a task's file: they are involved in the task, and its result or a retained
// step has the file.
func (t *Tasks) MayRead(ctx context.Context, person string, id task.ID, hash string) (name string, ok bool, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	f, err := t.loadStream(ctx, protocol.TasksStream(person))
	if err != nil {
		return "", false, err
	}
	x, _ := f.book.Task(id)
	for _, s := range append([]task.Step{x.Result}, x.Steps...) {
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
	lines, err := t.registry.opt.Log.Tasks(ctx, TaskFilter{Person: person, Open: true})
	return err == nil && len(lines) > 0
}
