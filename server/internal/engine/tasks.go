package engine

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

const (
	tasksLogOwner              = "tasks" // owner of task command receipts
	maxCachedTaskStreams       = 500     // above this, streams without subscribers are evicted
	eventsBetweenTaskSnapshots = 300     // events between snapshots
	rootTaskStreamPrefix       = "task/" // followed by the root task's ID; clients cannot name it
)

// Tasks executes all task commands, one at a time. A top-level task and its subtasks (a family) share one event stream,
// which only the server reads. Each event is also copied to the task stream of every person involved, in the
// transaction that stores the event.
type Tasks struct {
	registry   *Registry
	background sync.WaitGroup // background work

	mu          sync.Mutex
	closed      bool
	streams     map[string]*taskStream
	receipts    *receiptCache
	lastEventAt time.Time // of the newest event
}

// taskStream is a task stream and its current state.
type taskStream struct {
	feed                *streamFeed
	list                task.List
	eventsSinceSnapshot int
}

func newTaskService(reg *Registry) *Tasks {
	return &Tasks{registry: reg, streams: map[string]*taskStream{}, receipts: newReceiptCache()}
}

// TaskCommand is a task command with its idempotency key.
type TaskCommand struct {
	Key     CommandKey
	Payload task.Command
	// AfterCommandID is the ID of an earlier command from this client that must finish first. See
	// Command.AfterCommandID.
	AfterCommandID string
}

// Do executes a task command. If the result contains stream positions, the change is durable and visible to readers. An
// error means that the room is closed or ctx is done; the command may then be retried.
func (t *Tasks) Do(ctx context.Context, c TaskCommand) (CommandResult, error) {
	who := t.registry.rosterActor.State().People[roster.PersonID(c.Key.PersonID)]
	if who.ID == "" {
		return CommandResult{Code: protocol.CodeNotAllowed, RefusalSubject: "person"}, nil
	}
	resolved := resolvedTaskCommand{commandID: c.Key.CommandID, commandAsReceived: c.Payload}
	var err error
	if resolved.actor, err = t.registry.taskActor(ctx, who, c.Payload); err == nil {
		resolved.commandWithServerData, err = t.registry.fillTrustedTaskFields(ctx, who, c.Payload)
	}
	if err != nil && !errors.As(err, &resolved.refusal) {
		return CommandResult{}, err
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		return CommandResult{}, ErrClosed
	}
	r, answered, err := t.receipt(ctx, c.Key)
	if err == nil && !answered && c.AfterCommandID != "" {
		before := c.Key
		before.CommandID = c.AfterCommandID
		if _, found, err := t.receipt(ctx, before); err != nil || !found {
			return CommandResult{Code: protocol.CodeUnavailable, RefusalSubject: "after"}, nil
		}
	}
	if err == nil && !answered {
		r, err = t.execute(ctx, c.Key, resolved)
	}
	switch {
	case err == nil:
		return r.result(t.registry.epoch.Name()), nil
	case errors.Is(err, ErrStorageFull):
		return CommandResult{Code: protocol.CodeStorageFull}, nil
	case ctx.Err() != nil:
		return CommandResult{}, ctx.Err()
	}
	slog.Error("cannot save task command", "command", c.Payload.Kind(), "err", err)
	return CommandResult{Code: protocol.CodeUnavailable}, nil
}

func (t *Tasks) receipt(ctx context.Context, k CommandKey) (Receipt, bool, error) {
	if r, ok := t.receipts.byKey[k]; ok {
		return r, true, nil
	}
	return t.registry.options.Log.Receipt(ctx, tasksLogOwner, k)
}

// resolvedTaskCommand is a task command in which the server has filled in names and file details.
type resolvedTaskCommand struct {
	commandID             string
	actor                 task.Actor
	commandAsReceived     task.Command // as received
	commandWithServerData task.Command // with names and file sizes filled in
	refusal               *meeting.Refusal
}

// decide returns the events that the command produces, or a refusal. It checks permissions before it checks the command
// against the server's data, so that a refusal tells an unauthorized user nothing about that data.
func (o resolvedTaskCommand) decide(list task.List, at time.Time) ([]task.Event, error) {
	if o.refusal == nil {
		return task.Decide(list, o.actor, o.commandWithServerData, at)
	}
	var earlier *meeting.Refusal
	if _, err := task.Decide(list, o.actor, o.commandAsReceived, at); errors.As(err, &earlier) && earlier.Code != meeting.Invalid {
		return nil, earlier
	}
	return nil, o.refusal
}

// execute computes a command's events, and commits them together with the command's result (receipt).
func (t *Tasks) execute(ctx context.Context, k CommandKey, cmd resolvedTaskCommand) (Receipt, error) {
	r := Receipt{CommandKey: k}
	family, err := t.rootTaskStreamOf(ctx, cmd.commandAsReceived)
	if err != nil {
		return r, err
	}
	events, err := cmd.decide(family.list, t.now())
	var refusal *meeting.Refusal
	if errors.As(err, &refusal) {
		r.Code, r.RefusalSubject = string(refusal.Code), refusal.What
	} else if err != nil {
		return r, err
	}
	plan, err := t.planChanges(ctx, family, cmd.commandID, events)
	if err != nil {
		return r, err
	}
	for _, change := range plan.changes {
		if change.feed.name == protocol.TasksStream(k.PersonID) {
			r.Positions = setPosition(r.Positions, change.feed.name, change.entries[len(change.entries)-1].Seq)
		}
	}
	if k != (CommandKey{}) {
		plan.batch.Receipts = []Receipt{r}
	}
	return r, t.commit(plan)
}

// now returns the room's time, never earlier than the newest event.
func (t *Tasks) now() time.Time {
	return laterTime(t.registry.options.clock.now().UTC().Truncate(time.Millisecond), t.lastEventAt)
}

// rootTaskStreamOf returns the event stream that stores the task of command c. One stream stores a top-level task and
// all its subtasks.
func (t *Tasks) rootTaskStreamOf(ctx context.Context, c task.Command) (*taskStream, error) {
	ids := []task.ID{c.TaskID()}
	if assign, ok := c.(task.Assign); ok && assign.Parent != "" {
		ids = append(ids, assign.Parent)
	}
	for _, id := range ids {
		if id == "" {
			continue
		}
		rows, err := t.registry.options.Log.Tasks(ctx, TaskFilter{Task: string(id)})
		if err != nil {
			return nil, err
		}
		if len(rows) > 0 {
			return t.loadStream(ctx, rootTaskStreamPrefix+rows[0].RootTaskID)
		}
	}
	return &taskStream{feed: newFeed(rootTaskStreamPrefix+string(c.TaskID()), t.registry.epoch, 0), list: task.List{}.WithoutSizeLimit()}, nil // a new family is cached after its first commit
}

// loadStream returns a task stream from the cache or the log.
func (t *Tasks) loadStream(ctx context.Context, name string) (*taskStream, error) {
	if f, ok := t.streams[name]; ok {
		return f, nil
	}
	saved, err := t.registry.options.Log.Load(ctx, name, task.ReducerVersion)
	if err != nil {
		return nil, err
	}
	f := &taskStream{feed: newFeed(name, t.registry.epoch, 0), eventsSinceSnapshot: len(saved.Entries)}
	for _, s := range saved.Snapshots {
		if f.list, err = task.Restore(s.State); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		f.feed.seq = s.Seq
	}
	if strings.HasPrefix(name, rootTaskStreamPrefix) {
		f.list = f.list.WithoutSizeLimit()
	}
	events := make([]task.Event, 0, len(saved.Entries))
	for _, e := range saved.Entries {
		event, err := decodeTaskEntry(e)
		if err != nil {
			return nil, err
		}
		events = append(events, event)
		f.feed.addRecentEvent(protocol.Event{Seq: e.Seq, Command: e.CommandID, At: e.At, By: e.By, For: e.For, Body: e.Body})
	}
	f.list = task.Apply(f.list, events...)
	t.lastEventAt = laterTime(t.lastEventAt, saved.LastEntryAt)
	t.cacheStream(f)
	return f, nil
}

// cacheStream caches f, evicting streams without subscribers if the cache is full.
func (t *Tasks) cacheStream(f *taskStream) {
	for name, old := range t.streams {
		if len(t.streams) < maxCachedTaskStreams {
			break
		}
		if old.feed.subscribers.len() == 0 {
			delete(t.streams, name)
		}
	}
	t.streams[f.feed.name] = f
}

func (t *Tasks) close() {
	t.mu.Lock()
	t.closed = true
	t.mu.Unlock()
	t.background.Wait()
}
