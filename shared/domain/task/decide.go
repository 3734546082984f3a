package task

import (
	"time"

	"phonghop/shared/domain/meeting"
)

// Decide returns the events that result when actor a gives command c at the given time, or a *meeting.Refusal. A
// command that is already satisfied yields no events and no error. Decide has no side effects.
//
// On the server, the list holds the whole tree of the target task. On a device, it holds the tasks that involve its
// user.
func Decide(list List, a Actor, c Command, at time.Time) ([]Event, error) {
	d := &decision{list: list, actor: a, now: at}
	d.task, _ = list.Task(c.TaskID())
	if err := d.checkSender(c, sendersByKind[c.Kind()]); err != nil {
		return nil, err
	}

	if !a.IsServer && !d.task.admits(c) {
		return nil, newRefusal(meeting.BadState, "is_for_information")
	}
	if err := c.decide(d); err != nil {
		return nil, err
	}
	if len(d.events) > 0 && a.HasLeft {
		return nil, newRefusal(meeting.OutOfOffice, "person")
	}
	if len(d.events) > 0 && !a.IsServer && d.task.countRecentSteps(a.Person, at) >= MaxRecentSteps {
		return nil, newRefusal(meeting.TooMany, "steps")
	}
	return d.events, nil
}

// decision collects the events that one command produces.
type decision struct {
	list       List
	actor      Actor
	now        time.Time
	task       Task     // the target task; zero if it does not exist
	onBehalfOf PersonID // on whose behalf the actor acts
	events     []Event
}

func (d *decision) emit(b Body) {
	d.events = append(d.events, Event{By: d.actor.Person, For: d.onBehalfOf, At: d.now, Body: b})
}

// checkSender refuses a command whose sender is not among by. A task that the sender is not involved in is not found.
func (d *decision) checkSender(c Command, by senders) error {
	if by == byAnybody || (by == byServer && d.actor.IsServer) {
		return nil
	}

	sender := d.actor.Person
	if d.task.ID == "" || !d.task.Involves(sender) {
		return newRefusal(meeting.NotFound, "task")
	}

	var isPermitted bool
	switch by {
	case byInvolved:
		isPermitted = true
	case byAssignee:
		isPermitted = d.task.Assignee.Person == sender
	case byAssigneeOrHelper:
		isPermitted = d.task.Assignee.Person == sender || d.task.IsHelper(sender)
	case byAssigner:
		isPermitted = d.task.MayActAsAssigner(sender)
		d.actForAssigner()
	default:
		return newRefusal(meeting.UnknownKind, c.Kind())
	}

	if !isPermitted {
		return newRefusal(meeting.NotAllowed, c.Kind())
	}

	return nil
}

// actForAssigner records that the command's sender acts on behalf of the task's assigner. It does nothing if the sender
// is the assigner.
func (d *decision) actForAssigner() {
	if d.actor.Person != d.task.Assigner.Person {
		d.onBehalfOf = d.task.Assigner.Person
	}
}
