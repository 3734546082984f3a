package engine

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

const (
	tasksLogOwner        = "tasks" // owner of task command receipts
	rootTaskStreamPrefix = "task/" // followed by the root task's ID; clients cannot name it
)

// Tasks executes all task commands, one at a time. A top-level task and its subtasks (a family) share one event stream,
// which only the server reads. Each event is also copied to the task stream of every person involved, in the
// transaction that stores the event.
type Tasks struct {
	log      Log
	clock    *roomclock.Clock
	room     func() roster.State
	epoch    *LogEpochTracker
	catalog  *Catalog
	search   *SearchIndex
	resolver *taskResolver
	changed  chan<- struct{} // is signalled after each commit with events

	store      *streamStore[task.List, task.Event]
	background sync.WaitGroup // background work
}

type taskStream = storedStream[task.List]

var taskModel = streamModel[task.List, task.Event]{
	reducerVersion: task.ReducerVersion,
	restore: func(stream string, snapshot []byte) (list task.List, err error) {
		if snapshot != nil {
			list, err = task.Restore(snapshot)
		}
		if strings.HasPrefix(stream, rootTaskStreamPrefix) {
			list = list.WithoutSizeLimit()
		}
		return list, err
	},
	decode: func(e LogEntry) (task.Event, error) {
		body, err := task.DecodeBody(e.Body)
		return task.Event{By: roster.PersonID(e.By), For: roster.PersonID(e.For), At: e.At, Body: body}, err
	},
	apply: task.Apply,
}

func newTasks(options Options, epoch *LogEpochTracker, actors *actorPool, catalog *Catalog, search *SearchIndex) *Tasks {
	return &Tasks{
		log:      options.Log,
		clock:    options.Clock,
		room:     options.room,
		epoch:    epoch,
		catalog:  catalog,
		search:   search,
		resolver: &taskResolver{log: options.Log, files: options.Files, room: options.room, actors: actors, catalog: catalog},
		store:    newStreamStore(taskModel, options, epoch),
	}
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
	who := t.room().People[roster.PersonID(c.Key.PersonID)]
	if who.ID == "" {
		return CommandResult{Code: protocol.CodeNotAllowed, RefusalSubject: "person"}, nil
	}

	resolved := resolvedTaskCommand{commandID: c.Key.CommandID, commandAsReceived: c.Payload}
	var err error
	if resolved.actor, err = t.resolver.taskActor(ctx, who, c.Payload); err == nil {
		resolved.commandWithServerData, err = t.resolver.fillTrustedTaskFields(ctx, who, c.Payload)
	}
	if err != nil && !errors.As(err, &resolved.refusal) {
		return CommandResult{}, err
	}

	var r Receipt
	err = t.store.exclusively(ctx, func() (err error) {
		r, err = t.executeOnce(ctx, c, resolved)
		return err
	})
	switch {
	case errors.Is(err, ErrClosed):
		return CommandResult{}, ErrClosed
	case err == nil:
		return r.result(t.epoch.Name()), nil
	case errors.Is(err, ErrStorageFull):
		return CommandResult{Code: protocol.CodeStorageFull}, nil
	case ctx.Err() != nil:
		return CommandResult{}, ctx.Err()
	}

	slog.Error("cannot save task command", "command", c.Payload.Kind(), "err", err)
	return CommandResult{Code: protocol.CodeUnavailable}, nil
}

// executeOnce returns the command's earlier receipt, or executes the command if its predecessor has a receipt.
func (t *Tasks) executeOnce(ctx context.Context, c TaskCommand, resolved resolvedTaskCommand) (Receipt, error) {
	if r, answered, err := t.store.receipt(ctx, tasksLogOwner, c.Key); err != nil || answered {
		return r, err
	}

	if c.AfterCommandID != "" {
		before := c.Key
		before.CommandID = c.AfterCommandID
		if _, found, err := t.store.receipt(ctx, tasksLogOwner, before); err != nil {
			return Receipt{}, err
		} else if !found {
			return Receipt{Code: protocol.CodeUnavailable, RefusalSubject: "previous_command_id"}, nil
		}
	}

	return t.execute(ctx, c.Key, resolved)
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

	cmd.actor.IsClockInDoubt = t.clock.IsInDoubt()
	erased := t.room().ErasedFiles
	if slices.ContainsFunc(filesOf(cmd.commandAsReceived), func(f task.File) bool { return erased[f.Hash] }) {
		cmd.refusal = &meeting.Refusal{Code: meeting.NotFound, What: "hash"}
	}

	events, err := cmd.decide(family.state, t.now())
	var refusal *meeting.Refusal
	if errors.As(err, &refusal) {
		r.Code = string(refusal.Code)
		r.RefusalSubject = refusal.What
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

	if len(events) > 0 {
		defer signal(t.changed)
	}
	return r, t.store.commit(plan.batch, plan.changes, nil)
}

// now returns the room's time, never earlier than the newest event.
func (t *Tasks) now() time.Time {
	return roomclock.NotBefore(t.clock.Now().UTC().Truncate(time.Millisecond), t.store.lastEventAt)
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
		rows, err := t.log.Tasks(ctx, TaskFilter{Task: string(id)})
		if err != nil {
			return nil, err
		}
		if len(rows) > 0 {
			return t.store.load(ctx, rootTaskStreamPrefix+rows[0].RootTaskID)
		}
	}

	return t.store.emptyStream(rootTaskStreamPrefix + string(c.TaskID()))
}

// subscribe subscribes sub to the task stream that position names. The caller checks that it is the subscriber's own.
func (t *Tasks) subscribe(ctx context.Context, sub Subscriber, position protocol.Position) error {
	return t.store.subscribe(ctx, sub, position)
}

// unsubscribe removes sub from its own task stream.
func (t *Tasks) unsubscribe(ctx context.Context, sub Subscriber) error {
	return t.store.unsubscribe(ctx, sub, protocol.TasksStream(sub.Person()))
}

// waitForCommits returns when the command that is being executed, if any, is committed or has failed.
func (t *Tasks) waitForCommits(ctx context.Context) error {
	return t.store.exclusively(ctx, func() error { return nil })
}

func (t *Tasks) close() {
	t.store.close()
	t.background.Wait()
}
