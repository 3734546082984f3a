package room

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"time"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/task"
)

const (
	tasksOwner    = "tasks" // of the answers to commands
	foldersHeld   = 500     // families and books in memory that nobody reads
	folderSaving  = 300     // events after which a snapshot is kept
	familyStreams = "task/" // with the first task of a family; no client has a name for it
)

// Tasks owns the order of all tasks. Those that came of one are decided together,
// in a stream of their own that nobody reads. What concerns a person is written
// into his stream with it, in one step.
type Tasks struct {
	hall   *Hall
	behind sync.WaitGroup // what nobody waits for

	mu       sync.Mutex
	closed   bool
	folders  map[string]*folder
	receipts *receiptCache
	last     time.Time // of the newest event
}

// folder is a stream of tasks, and what its events came to.
type folder struct {
	feed    *feed
	book    task.List
	unsaved int
}

func newTasks(h *Hall) *Tasks {
	return &Tasks{hall: h, folders: map[string]*folder{}, receipts: newReceiptCache()}
}

// TaskCommand is a wish on a task.
type TaskCommand struct {
	Key  Key
	Wish task.Command
	// After is the id of an earlier command of the same client, as in Command.
	After string
}

// Do carries out a command: when it returns positions, the change is durable and
// visible. The error says that the room is closed, or ctx is over: the same
// command may be given again.
func (t *Tasks) Do(ctx context.Context, c TaskCommand) (Result, error) {
	who := t.hall.lobby.State().People[roster.PersonID(c.Key.Person)]
	if who.ID == "" {
		return Result{Code: protocol.CodeNotAllowed, What: "person"}, nil
	}
	order := taskOrder{command: c.Key.Command, raw: c.Wish}
	var err error
	if order.actor, err = t.hall.taskActor(ctx, who, c.Wish); err == nil {
		order.wish, err = t.hall.taskFacts(ctx, who, c.Wish)
	}
	if err != nil && !errors.As(err, &order.refusal) {
		return Result{}, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		return Result{}, ErrClosed
	}
	r, answered, err := t.receipt(ctx, c.Key)
	if err == nil && !answered && c.After != "" {
		before := c.Key
		before.Command = c.After
		if _, there, err := t.receipt(ctx, before); err != nil || !there {
			return Result{Code: protocol.CodeUnavailable, What: "after"}, nil
		}
	}
	if err == nil && !answered {
		r, err = t.carryOut(ctx, c.Key, order)
	}
	switch {
	case err == nil:
		return r.result(t.hall.epoch.Name()), nil
	case errors.Is(err, ErrFull):
		return Result{Code: protocol.CodeStorageFull}, nil
	case ctx.Err() != nil:
		return Result{}, ctx.Err()
	}
	slog.Error("task not kept", "command", c.Wish.Kind(), "err", err)
	return Result{Code: protocol.CodeUnavailable}, nil
}

func (t *Tasks) receipt(ctx context.Context, k Key) (Receipt, bool, error) {
	if r, ok := t.receipts.byKey[k]; ok {
		return r, true, nil
	}
	return t.hall.opt.Log.Receipt(ctx, tasksOwner, k)
}

// taskOrder is a command with the facts that the server knows.
type taskOrder struct {
	command string
	actor   task.Actor
	raw     task.Command // as it was given
	wish    task.Command // with names and figures
	refusal *meeting.Refusal
}

// decide says what an order means. Whoever may not do it anyway is told that, and
// nothing of the facts that speak against it.
func (o taskOrder) decide(b task.List, at time.Time) ([]task.Event, error) {
	if o.refusal == nil {
		return task.Decide(b, o.actor, o.wish, at)
	}
	var sooner *meeting.Refusal
	if _, err := task.Decide(b, o.actor, o.raw, at); errors.As(err, &sooner) && sooner.Code != meeting.Invalid {
		return nil, sooner
	}
	return nil, o.refusal
}

// carryOut decides and keeps, with the answer.
func (t *Tasks) carryOut(ctx context.Context, k Key, o taskOrder) (Receipt, error) {
	r := Receipt{Key: k}
	family, err := t.familyOf(ctx, o.raw)
	if err != nil {
		return r, err
	}
	events, err := o.decide(family.book, t.now())
	var refusal *meeting.Refusal
	if errors.As(err, &refusal) {
		r.Code, r.What = string(refusal.Code), refusal.What
	} else if err != nil {
		return r, err
	}
	all, err := t.grow(ctx, family, o.command, events)
	if err != nil {
		return r, err
	}
	for _, g := range all.growths {
		if g.feed.name == protocol.TasksStream(k.Person) {
			r.Positions = setPosition(r.Positions, g.feed.name, g.entries[len(g.entries)-1].Seq)
		}
	}
	if k != (Key{}) {
		all.batch.Receipts = []Receipt{r}
	}
	return r, t.commit(all)
}

// now is the room's time, and never before that of the newest event.
func (t *Tasks) now() time.Time {
	return latest(t.hall.opt.clock.now().UTC().Truncate(time.Millisecond), t.last)
}

// familyOf gives the tasks by which a command is decided: all that came of one
// with the task that is meant.
func (t *Tasks) familyOf(ctx context.Context, c task.Command) (*folder, error) {
	ids := []task.ID{c.TaskID()}
	if give, ok := c.(task.Assign); ok && give.Parent != "" {
		ids = append(ids, give.Parent)
	}
	for _, id := range ids {
		if id == "" {
			continue
		}
		lines, err := t.hall.opt.Log.Tasks(ctx, TaskFilter{Task: string(id)})
		if err != nil {
			return nil, err
		}
		if len(lines) > 0 {
			return t.folder(ctx, familyStreams+lines[0].Top)
		}
	}
	return &folder{feed: newFeed(familyStreams+string(c.TaskID()), t.hall.epoch, 0), book: task.List{}.Unbounded()}, nil // a new one is held once it is durable
}

// folder gives a stream of tasks, from memory or the log.
func (t *Tasks) folder(ctx context.Context, name string) (*folder, error) {
	if f, ok := t.folders[name]; ok {
		return f, nil
	}
	saved, err := t.hall.opt.Log.Load(ctx, name, task.ReducerVersion)
	if err != nil {
		return nil, err
	}
	f := &folder{feed: newFeed(name, t.hall.epoch, 0), unsaved: len(saved.Entries)}
	for _, s := range saved.Snapshots {
		if f.book, err = task.Restore(s.State); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		f.feed.seq = s.Seq
	}
	if strings.HasPrefix(name, familyStreams) {
		f.book = f.book.Unbounded()
	}
	events := make([]task.Event, 0, len(saved.Entries))
	for _, e := range saved.Entries {
		event, err := decodeTaskEntry(e)
		if err != nil {
			return nil, err
		}
		events = append(events, event)
		f.feed.remember(protocol.Event{Seq: e.Seq, Command: e.Command, At: e.At, By: e.By, For: e.For, Body: e.Body})
	}
	f.book = task.Apply(f.book, events...)
	t.last = latest(t.last, saved.Last)
	t.hold(f)
	return f, nil
}

// hold keeps a folder in memory. Of those that nobody reads some leave it.
func (t *Tasks) hold(f *folder) {
	for name, old := range t.folders {
		if len(t.folders) < foldersHeld {
			break
		}
		if old.feed.readers.len() == 0 {
			delete(t.folders, name)
		}
	}
	t.folders[f.feed.name] = f
}

func (t *Tasks) close() {
	t.mu.Lock()
	t.closed = true
	t.mu.Unlock()
	t.behind.Wait()
}
