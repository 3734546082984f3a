package replica

import (
	"slices"
	"strings"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// tasksSubscription is the subscription to the user's tasks, which belong to no meeting.
type tasksSubscription struct {
	subscription
	isOpen              bool
	confirmedTasks      task.List
	predictedTasks      task.List
	hasPredictedChanges bool // the prediction differs from the confirmed state
}

func (r *Replica) tasksStream() string { return protocol.TasksStream(string(r.options.Person)) }

// OpenTasks subscribes to the user's tasks.
func (r *Replica) OpenTasks() Effects {
	var e Effects
	r.tasks.isOpen = true
	if r.phase != offline && !r.tasks.isLive && !r.tasks.isAwaitingResponse() {
		e.subscribe(markSubscriptionRequested(&r.tasks.subscription, r.tasksStream()))
	}
	return e
}

// Tasks returns the user's tasks with pending commands applied. known is false if no confirmed state is cached.
func (r *Replica) Tasks() (list task.List, known bool) {
	return r.tasks.predictedTasks, r.tasks.hasCachedState
}

// SubmitTask is like Submit, for a task command.
func (r *Replica) SubmitTask(localNow time.Time, commandID string, c task.Command) (Effects, error) {
	var e Effects
	if err := r.checkCommandID(commandID); err != nil {
		return e, err
	}

	body, err := task.EncodeCommand(c)
	p := &pendingCommand{
		id:          commandID,
		stream:      r.tasksStream(),
		command:     c,
		body:        body,
		submittedAt: r.ServerTime(localNow),
	}
	if err := r.enqueue(p, err); err != nil {
		return e, err
	}

	r.predictTaskCommand(p)
	if r.tasks.hasPredictedChanges {
		e.markChanged(r.tasksStream())
	}
	if r.phase == ready {
		e.MessagesToSend = append(e.MessagesToSend, r.commandMessage(p))
	}

	return e, nil
}

// CheckTaskCommand checks a task command against the predicted state and returns nil or a *meeting.Refusal. Only the
// server checks who may assign tasks.
func (r *Replica) CheckTaskCommand(localNow time.Time, c task.Command) error {
	_, err := r.decideTask(c, r.ServerTime(localNow))
	return err
}

func (r *Replica) decideTask(c task.Command, at time.Time) ([]task.Event, error) {
	a := task.Actor{Person: r.options.Person, IsRoomSecretary: r.roster.People[r.options.Person].IsSecretary(), MayAssign: true}
	switch w := c.(type) {
	case task.Assign:
		if w.Assigner.IsZero() {
			w.Assigner.Person = r.options.Person
		}
		a.MayAssignFor = []task.PersonID{w.Assigner.Person}
		w.Assigner = r.partyFromRoster(w.Assigner)
		w.Assignee = r.partyFromRoster(w.Assignee)
		w.Helpers = r.partiesFromRoster(w.Helpers)
		c = w
	case task.Reassign:
		w.To = r.partyFromRoster(w.To)
		c = w
	case task.Amend:
		w.Helpers = r.partiesFromRoster(w.Helpers)
		c = w
	case task.EnterResult:
		if t, _ := r.tasks.predictedTasks.Task(w.Task); !t.MayActAsAssigner(a.Person) && t.Assignee.Person != a.Person {
			return nil, nil // only the server knows whether the user is a secretary of the task's meeting
		}
	case task.TakeOver:
		w.By = r.partyFromRoster(task.Party{Person: r.options.Person})
		c = w
	}

	return task.Decide(r.tasks.predictedTasks, a, c, at)
}

// partyFromRoster returns p with the person's details filled in from the cached roster, as the server does when it
// receives a command.
func (r *Replica) partyFromRoster(p task.Party) task.Party {
	if complete, ok := task.CompleteAssignee(r.roster, p); ok {
		return complete
	}
	return p
}

func (r *Replica) partiesFromRoster(all []task.Party) []task.Party {
	all = slices.Clone(all)
	for i := range all {
		all[i] = r.partyFromRoster(all[i])
	}
	return all
}

// predictTaskCommand optimistically applies a pending task command to the user's own task list.
func (r *Replica) predictTaskCommand(p *pendingCommand) {
	c, ok := p.command.(task.Command)
	if !ok {
		return
	}

	events, err := r.decideTask(c, p.submittedAt)
	if err != nil {
		return
	}

	for _, e := range events {
		before, _ := r.tasks.predictedTasks.Task(e.Body.TaskID())
		all := task.Apply(r.tasks.predictedTasks, e)
		after, _ := all.Task(e.Body.TaskID())
		for _, copied := range task.DeliveriesForEvent(before, after, e) {
			if copied.To == r.options.Person {
				r.tasks.predictedTasks = task.Apply(r.tasks.predictedTasks, copied.Event)
				r.tasks.hasPredictedChanges = true
			}
		}
	}
}

// recomputePredictedTasks rebuilds the predicted task list by applying the pending commands to the server-confirmed
// list. recomputePrediction does this for a meeting.
func (r *Replica) recomputePredictedTasks(effects *Effects) {
	was := r.tasks.hasPredictedChanges
	r.tasks.predictedTasks = r.tasks.confirmedTasks
	r.tasks.hasPredictedChanges = false

	for _, p := range r.pendingCommands {
		if p.meetingID == "" && !p.hasConfirmedEvent {
			r.predictTaskCommand(p)
		}
	}

	if was || r.tasks.hasPredictedChanges {
		effects.markChanged(r.tasksStream())
	}
}

func restoreTasks(old task.List, snapshot []byte) (task.List, error) {
	b, err := task.Restore(snapshot)
	if err != nil {
		return old, err
	}
	return b, nil
}

// applyTaskEvents applies events to the tasks atomically.
func (r *Replica) applyTaskEvents(name protocol.StreamName, events []protocol.Event) error {
	all := make([]task.Event, 0, len(events))
	for _, ev := range events {
		body, err := task.DecodeBody(ev.Body)
		if err != nil {
			return protocolError("%s %d: %v", name, ev.Seq, err)
		}
		all = append(all, task.Event{By: meeting.PersonID(ev.By), For: meeting.PersonID(ev.For), At: ev.At, Body: body})
	}

	r.tasks.confirmedTasks = task.Apply(r.tasks.confirmedTasks, all...)
	for _, ev := range events {
		r.markCommandApplied(meeting.Stream{}, ev)
	}

	return nil
}

// applyTasksRollback handles a server that has lost task events which this replica has cached. It applies the server's
// snapshot and lists the affected tasks in LostByServerRestore, so that the user can redo the work.
func (r *Replica) applyTasksRollback(m protocol.Message, effects *Effects) error {
	was := r.tasks.confirmedTasks
	name, _ := protocol.ParseStream(m.Stream)
	if err := r.restoreStreamSnapshot(name, nil, m.Snapshot); err != nil {
		return err
	}

	for _, x := range was.All() {
		if now, there := r.tasks.confirmedTasks.Task(x.ID); !there || now.UpdatedAt.Before(x.UpdatedAt) {
			title, _, _ := strings.Cut(x.Description, "\n")
			effects.LostByServerRestore = append(effects.LostByServerRestore, strings.TrimSuffix(title, "."))
		}
	}

	return nil
}
