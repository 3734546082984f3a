package room

import (
	"context"
	"encoding/json"
	"log/slog"

	"phonghop/shared/protocol"
	"phonghop/shared/task"
)

// growth is what a folder gets with a command.
type growth struct {
	*folder
	entries []Entry
	next    task.List // with them
}

// growths are all that a command leads to.
type growths struct {
	batch   Batch
	growths []*growth
	by      map[string]*growth // by their streams
}

// add puts an event on a task, which is then as after has it, into a folder. open
// finds the folder where it has got nothing yet.
func (all *growths) add(name, command string, e task.Event, after task.Task, open func(name string) (*folder, error)) error {
	g := all.by[name]
	if g == nil {
		f, err := open(name)
		if err != nil {
			return err
		}
		g = &growth{folder: f, next: f.book}
		all.by[name], all.growths = g, append(all.growths, g)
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

// grow works out what events put into the family, and into the books of all whom
// they concern.
func (t *Tasks) grow(ctx context.Context, family *folder, command string, events []task.Event) (growths, error) {
	all, book := growths{batch: Batch{Owner: tasksOwner}, by: map[string]*growth{}}, family.book
	its := func(string) (*folder, error) { return family, nil }
	open := func(name string) (*folder, error) { return t.folder(ctx, name) }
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
		line, err := lineOf(after)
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
	for _, g := range all.growths {
		all.batch.With = append(all.batch.With, Batch{Owner: g.feed.name, Entries: g.entries})
	}
	return all, nil
}

// lineOf is what lists need to know of a task: all but its steps.
func lineOf(x task.Task) (TaskLine, error) {
	x.Steps, x.Result = nil, task.Step{ID: x.Result.ID, Kind: x.Result.Kind, By: x.Result.By, At: x.Result.At}
	line := TaskLine{
		Task: string(x.ID), Top: string(x.Root), Giver: string(x.Assigner.Person), Meeting: x.Source.Meeting, Due: x.Due, Over: x.IsFinished(), Changed: x.UpdatedAt,
	}
	if line.Top == "" {
		line.Top = line.Task
	}
	for _, who := range x.People() {
		line.People = append(line.People, string(who))
	}
	var err error
	line.Body, err = json.Marshal(x)
	return line, err
}

// commit makes a change durable, then visible.
func (t *Tasks) commit(all growths) error {
	if len(all.growths)+len(all.batch.Receipts) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), commitWithin)
	defer cancel()
	if err := t.hall.opt.Log.Append(ctx, all.batch); err != nil {
		return err
	}
	for _, r := range all.batch.Receipts {
		t.receipts.put(r)
	}
	for _, g := range all.growths {
		g.book = g.next
		if _, held := t.folders[g.feed.name]; !held {
			t.hold(g.folder)
		}
		for _, e := range g.entries {
			t.last = latest(t.last, e.At)
			t.speak(g.feed, e)
		}
		t.hall.opt.Stats.Events.Add(int64(len(g.entries)))
		if g.unsaved += len(g.entries); g.unsaved >= folderSaving {
			t.save(ctx, g.folder)
		}
	}
	return nil
}

func (t *Tasks) speak(f *feed, e Entry) {
	f.remember(protocol.Event{Seq: e.Seq, Command: e.Command, At: e.At, By: e.By, For: e.For, Body: e.Body})
	if f.readers.len() == 0 {
		return
	}
	fr, err := maker{t.hall.opt.Prepare}.frame(protocol.Message{
		Type: protocol.TypeEvent, Stream: e.Stream, Seq: e.Seq, Command: e.Command, At: e.At, By: e.By, For: e.For, Body: e.Body,
	})
	if err != nil {
		slog.Error("event not sent", "stream", e.Stream, "err", err)
		return
	}
	f.deliver(fr)
}

// save keeps a snapshot, so that the folder is soon read again.
func (t *Tasks) save(ctx context.Context, f *folder) {
	state, err := f.book.Snapshot()
	if err == nil {
		err = t.hall.opt.Log.SaveSnapshots(ctx, f.feed.name, task.ReducerVersion, []Snapshot{{Stream: f.feed.name, Seq: f.feed.seq, State: state}})
	}
	if err != nil {
		slog.Warn("snapshot not kept", "owner", f.feed.name, "err", err) // the log has all of it
		return
	}
	f.unsaved = 0
}

// subscribe tells a reader where his tasks stand, and from then on every event.
func (t *Tasks) subscribe(ctx context.Context, r Reader, at protocol.Position) error {
	refuse := func(code string) error {
		fr, err := maker{}.frame(refusedStream(at.Stream, code))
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
	f, err := t.folder(ctx, at.Stream)
	if err != nil {
		slog.Error("stream not sent", "stream", at.Stream, "err", err)
		return refuse(protocol.CodeUnavailable)
	}
	r.Deliver(f.feed.standing(r, at, maker{t.hall.opt.Prepare}, f.book.Snapshot))
	f.feed.readers.add(r)
	return nil
}

// unsubscribe takes a reader off his tasks.
func (t *Tasks) unsubscribe(r Reader) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if f, ok := t.folders[protocol.TasksStream(r.Person())]; ok {
		f.feed.readers.remove(r)
	}
}

// MayRead reports whether a person may read a file of a task: it concerns him, and
// one of the steps that it remembers has it.
func (t *Tasks) MayRead(ctx context.Context, person string, id task.ID, hash string) (name string, ok bool, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	f, err := t.folder(ctx, protocol.TasksStream(person))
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

// busy reports whether somebody has a task that is not over.
func (t *Tasks) busy(person string) bool {
	ctx, cancel := context.WithTimeout(context.Background(), commitWithin)
	defer cancel()
	lines, err := t.hall.opt.Log.Tasks(ctx, TaskFilter{Person: person, Open: true})
	return err == nil && len(lines) > 0
}
