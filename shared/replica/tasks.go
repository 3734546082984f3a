package replica

import (
	"slices"
	"strings"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// tasksSub is the subscription to the user's tasks, which belong to no meeting.
type tasksSub struct {
	subscription
	open      bool
	confirmed task.List
	predicted task.List
	touched   bool // the prediction differs from the confirmed state
}

func (r *Replica) tasksStream() string { return protocol.TasksStream(string(r.opt.Person)) }

// OpenTasks subscribes to the user's tasks.
func (r *Replica) OpenTasks() Effects {
	var e Effects
	r.tasks.open = true
	if r.phase != offline && !r.tasks.live && !r.tasks.waiting() {
		e.subscribe(requestStream(&r.tasks.subscription, r.tasksStream()))
	}
	return e
}

// Tasks returns the user's tasks with pending commands applied. known is false if no confirmed state is cached.
func (r *Replica) Tasks() (b task.List, known bool) { return r.tasks.predicted, r.tasks.cached }

// SubmitTask is like Submit, for a task command.
func (r *Replica) SubmitTask(local time.Time, id string, c task.Command) (Effects, error) {
	var e Effects
	if err := r.checkCommandID(id); err != nil {
		return e, err
	}
	body, err := task.EncodeCommand(c)
	p := &pendingCommand{id: id, stream: r.tasksStream(), command: c, body: body, at: r.ServerTime(local)}
	if err := r.enqueue(p, err); err != nil {
		return e, err
	}
	r.predictTask(p)
	if r.tasks.touched {
		e.markChanged(r.tasksStream())
	}
	if r.phase == ready {
		e.Send = append(e.Send, r.message(p))
	}
	return e, nil
}

// TryTask checks a task command against the predicted state and returns nil or a *meeting.Refusal. Only the server
// checks who may assign tasks.
func (r *Replica) TryTask(local time.Time, c task.Command) error {
	_, err := r.decideTask(c, r.ServerTime(local))
	return err
}

func (r *Replica) decideTask(c task.Command, at time.Time) ([]task.Event, error) {
	a := task.Actor{Person: r.opt.Person, Admin: r.roster.People[r.opt.Person].Admin, MayAssign: true}
	switch w := c.(type) {
	case task.Assign:
		if w.Assigner.IsZero() {
			w.Assigner.Person = r.opt.Person
		}
		a.MayAssignFor = []task.PersonID{w.Assigner.Person}
		w.Assigner, w.Assignee, w.Helpers = r.party(w.Assigner), r.party(w.Assignee), r.parties(w.Helpers)
		c = w
	case task.Reassign:
		w.To = r.party(w.To)
		c = w
	case task.Amend:
		w.Helpers = r.parties(w.Helpers)
		c = w
	case task.TakeOver:
		w.By = r.party(task.Party{Person: r.opt.Person})
		c = w
	}
	return task.Decide(r.tasks.predicted, a, c, at)
}

// party fills in the fields that the server takes from the roster.
func (r *Replica) party(p task.Party) task.Party {
	if from, ok := r.roster.People[p.Person]; ok {
		return task.Party{Person: from.ID, Name: from.Name, Position: from.Position, Unit: from.Unit}
	}
	return p
}

func (r *Replica) parties(all []task.Party) []task.Party {
	all = slices.Clone(all)
	for i := range all {
		all[i] = r.party(all[i])
	}
	return all
}

// predictTask applies the user's part of a pending command to the predicted tasks.
func (r *Replica) predictTask(p *pendingCommand) {
	c, ok := p.command.(task.Command)
	if !ok {
		return
	}
	events, err := r.decideTask(c, p.at)
	if err != nil {
		return
	}
	for _, e := range events {
		before, _ := r.tasks.predicted.Task(e.Body.TaskID())
		all := task.Apply(r.tasks.predicted, e)
		after, _ := all.Task(e.Body.TaskID())
		for _, copied := range task.FanOut(before, after, e) {
			if copied.To == r.opt.Person {
				r.tasks.predicted = task.Apply(r.tasks.predicted, copied.Event)
				r.tasks.touched = true
			}
		}
	}
}

// rebaseTasks recomputes the predicted tasks, as rebase does for a meeting.
func (r *Replica) rebaseTasks(e *Effects) {
	was := r.tasks.touched
	r.tasks.predicted, r.tasks.touched = r.tasks.confirmed, false
	for _, p := range r.pending {
		if p.meeting == "" && !p.applied {
			r.predictTask(p)
		}
	}
	if was || r.tasks.touched {
		e.markChanged(r.tasksStream())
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
	r.tasks.confirmed = task.Apply(r.tasks.confirmed, all...)
	for _, ev := range events {
		r.markApplied(ev)
	}
	return nil
}

// applyTasksRollback applies a snapshot that lacks some cached events, and lists the affected tasks in Missing so that
// the user can redo the work.
func (r *Replica) applyTasksRollback(m protocol.Message, e *Effects) error {
	was := r.tasks.confirmed
	name, _ := protocol.ParseStream(m.Stream)
	if err := r.restore(name, nil, m.Snapshot); err != nil {
		return err
	}
	for _, x := range was.All() {
		if now, there := r.tasks.confirmed.Task(x.ID); !there || now.UpdatedAt.Before(x.UpdatedAt) {
			title, _, _ := strings.Cut(x.Description, "\n")
			e.Missing = append(e.Missing, title)
		}
	}
	return nil
}
