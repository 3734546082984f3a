package task

import (
	"slices"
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
	if err := d.decide(c); err != nil {
		return nil, err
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
	task       Task     // the target task
	onBehalfOf PersonID // on whose behalf the actor acts
	events     []Event
}

func (d *decision) emit(b Body) {
	d.events = append(d.events, Event{By: d.actor.Person, For: d.onBehalfOf, At: d.now, Body: b})
}

func (d *decision) decide(c Command) error {
	if c, ok := c.(Assign); ok {
		return d.assign(c)
	}

	t, there := d.list.Task(c.TaskID())
	d.task = t
	if c, ok := c.(RemovePerson); ok && d.actor.IsServer {
		return d.removePerson(c)
	}
	if c, ok := c.(TakeOver); ok && there && d.actor.IsRoomSecretary && !t.Assigner.RemovedAt.IsZero() {
		return d.takeOver(c)
	}
	if !there || !t.Involves(d.actor.Person) {
		return newRefusal(meeting.NotFound, "task")
	}

	switch c := c.(type) {
	case Accept, Report, Ask, Submit:
		return d.decideAssigneeCommand(c)
	case SetDue:
		return d.setDue(c)
	case Reassign:
		return d.reassign(c)
	case Answer, Decline, Confirm, Return, Withdraw, Amend, SetReminders:
		if !t.MayActAsAssigner(d.actor.Person) {
			return newRefusal(meeting.NotAllowed, c.Kind())
		}
		d.actForAssigner()
		return d.decideAssignerCommand(c)
	case TakeOver:
		if d.actor.IsRoomSecretary && t.Assigner.Person == d.actor.Person {
			return nil
		}
		return newRefusal(meeting.NotAllowed, c.Kind())
	}

	return newRefusal(meeting.UnknownKind, c.Kind())
}

// actForAssigner records that the command's sender acts on behalf of the task's assigner. It does nothing if the sender
// is the assigner.
func (d *decision) actForAssigner() {
	if d.actor.Person != d.task.Assigner.Person {
		d.onBehalfOf = d.task.Assigner.Person
	}
}

// decideAssigneeCommand decides the commands of the assignee and the helpers.
func (d *decision) decideAssigneeCommand(c Command) error {
	isAssignee := d.task.Assignee.Person == d.actor.Person
	switch c := c.(type) {
	case Accept:
		switch {
		case !isAssignee:
			return newRefusal(meeting.NotAllowed, c.Kind())
		case d.task.State == Withdrawn:
			return newRefusal(meeting.BadState, string(d.task.State))
		case d.task.State == Open:
			d.emit(TaskAccepted(c))
		}
		return nil
	case Submit:
		if !isAssignee {
			return newRefusal(meeting.NotAllowed, c.Kind())
		}
		return d.submit(c)
	case Report:
		if !isAssignee && !d.task.IsHelper(d.actor.Person) {
			return newRefusal(meeting.NotAllowed, c.Kind())
		}
		return d.emitMessage(Reported(c))
	case Ask:
		switch {
		case !isAssignee && !d.task.IsHelper(d.actor.Person):
			return newRefusal(meeting.NotAllowed, c.Kind())
		case d.task.IsFinished():
			return newRefusal(meeting.BadState, string(d.task.State))
		}
		return d.emitMessage(Asked(c))
	}

	return newRefusal(meeting.UnknownKind, c.Kind())
}

// emitMessage normalizes and emits an event with a message, unless it is a duplicate.
func (d *decision) emitMessage(b Body) error {
	w := messageOf(b)
	if err := w.normalize(); err != nil {
		return err
	}
	if w.Text == "" && len(w.Files) == 0 {
		return newRefusal(meeting.NeedsReason, "text")
	}
	if said, err := d.isDuplicate(*w, b.Kind()); said || err != nil {
		return err
	}

	switch b := b.(type) {
	case Reported:
		d.emit(Reported{b.Ref, *w})
	case Asked:
		d.emit(Asked{b.Ref, *w})
	case Answered:
		d.emit(Answered{b.Ref, *w})
	}

	return nil
}

// isDuplicate reports whether the task's history already contains msg. It returns a refusal if the history has an entry
// with the ID of msg but different content.
func (d *decision) isDuplicate(msg Message, kind string) (bool, error) {
	at := slices.IndexFunc(d.task.Steps, func(s HistoryStep) bool { return s.ID == msg.Step })
	if at < 0 {
		return false, nil
	}
	if s := d.task.Steps[at]; s.Kind != kind || s.By != d.actor.Person || !msg.matches(s) {
		return false, newRefusal(meeting.IDAlreadyUsed, "step")
	}
	return true, nil
}

// submit marks the task as submitted. If the submission was written before the assigner's latest response, submit
// stores it only as a progress report. Otherwise a delayed command could resubmit work that the assigner has already
// sent back.
func (d *decision) submit(c Submit) error {
	if err := c.normalize(); err != nil {
		return err
	}

	last := d.task.Result
	switch {
	case d.task.State == Submitted && c.matches(last):
		return nil
	case d.task.IsFinished(), d.task.State != Submitted && c.Last != last.ID:
		isEmpty := c.Text == "" && len(c.Files) == 0
		if isEmpty || (last.ID != "" && c.matches(last)) {
			return nil // nothing new
		}
		return d.emitMessage(Reported{c.Ref, c.Message})
	}

	if said, err := d.isDuplicate(c.Message, TaskSubmitted{}.Kind()); said || err != nil {
		return err
	}

	d.emit(TaskSubmitted{c.Ref, c.Message})
	return nil
}

func (d *decision) decideAssignerCommand(c Command) error {
	switch c := c.(type) {
	case Answer:
		return d.emitMessage(Answered(c))
	case Decline:
		return d.decline(c)
	case Confirm:
		return d.confirm(c)
	case Return:
		return d.returnTask(c)
	case Withdraw:
		return d.withdraw(c)
	case Amend:
		return d.amend(c)
	case SetReminders:
		if err := c.Rules.check(); err != nil || c.Rules.Equal(d.task.Rules) {
			return err
		}
		if d.task.IsFinished() {
			return newRefusal(meeting.BadState, string(d.task.State))
		}
		d.emit(RemindersSet(c))
		return nil
	}

	return newRefusal(meeting.UnknownKind, c.Kind())
}

func (d *decision) decline(c Decline) error {
	text, err := cleanText("text", c.Text, 0)
	if err != nil {
		return err
	}

	if c.Request == "" || (c.Request != d.task.Extension.ID && c.Request != d.task.Reassignment.ID) {
		if slices.ContainsFunc(d.task.Steps, func(s HistoryStep) bool { return s.Kind == (Declined{}).Kind() && s.ID == c.Request }) {
			return nil
		}
		return newRefusal(meeting.ChangedSinceRead, "request")
	}

	d.emit(Declined{Ref: c.Ref, Request: c.Request, Text: text})
	return nil
}

func (d *decision) confirm(c Confirm) error {
	text, err := cleanText("text", c.Text, 0)

	var pendingResult StepID
	if d.task.State == Submitted {
		pendingResult = d.task.Result.ID
	}

	switch {
	case err != nil:
		return err
	case d.task.State == Confirmed:
		return nil
	case d.task.State == Withdrawn:
		return newRefusal(meeting.BadState, string(d.task.State))
	case c.Result != pendingResult:
		return newRefusal(meeting.ChangedSinceRead, "result")
	}

	d.emit(TaskConfirmed{Ref: c.Ref, Text: text})
	d.finishSubtasks(d.task.ID, func(on Ref, with ID) Body { return TaskConfirmed{Ref: on, With: with} })
	return nil
}

// finishSubtasks finishes all unfinished subtasks of parent, at every depth. It calls newEvent to create the event that
// finishes each subtask.
func (d *decision) finishSubtasks(parent ID, newEvent func(on Ref, with ID) Body) {
	for _, part := range d.list.Subtasks(parent) {
		if !part.IsFinished() {
			d.emit(newEvent(Ref{part.ID}, parent))
			d.finishSubtasks(part.ID, newEvent)
		}
	}
}

func (d *decision) returnTask(c Return) error {
	text, err := cleanText("text", c.Text, 0)
	parent, _ := d.list.Task(d.task.Parent)
	last := d.task.Steps[len(d.task.Steps)-1]
	switch {
	case err != nil:
		return err
	case text == "":
		return newRefusal(meeting.NeedsReason, "text")
	case last.Kind == Returned{}.Kind() && last.Text == text:
		return nil
	case c.Result != d.task.Result.ID:
		return newRefusal(meeting.ChangedSinceRead, "result")
	case d.task.State == Withdrawn, d.task.Result.ID == "" && d.task.State != Confirmed:
		return newRefusal(meeting.BadState, string(d.task.State))
	case parent.IsFinished():
		return newRefusal(meeting.BadState, "parent")
	case d.task.State == Submitted, d.task.State == Confirmed:
		d.emit(Returned{c.Ref, text})
	}

	return nil
}

func (d *decision) withdraw(c Withdraw) error {
	text, err := cleanText("text", c.Text, 0)
	switch {
	case err != nil:
		return err
	case d.task.State == Withdrawn:
		return nil
	case d.task.State == Confirmed:
		return newRefusal(meeting.BadState, string(d.task.State))
	case text == "":
		return newRefusal(meeting.NeedsReason, "text")
	}

	d.emit(TaskWithdrawn{Ref: c.Ref, Text: text})
	d.finishSubtasks(d.task.ID, func(on Ref, with ID) Body { return TaskWithdrawn{Ref: on, With: with} })
	return nil
}

func (d *decision) amend(c Amend) error {
	what, err := cleanText("description", c.Description, 1)
	if err != nil {
		return err
	}

	helpers, err := normalizeHelpers(c.Helpers, d.task.Assignee.Person)
	isConclusionInRange := c.Conclusion >= 0 && c.Conclusion <= meeting.MaxConclusions
	switch {
	case err != nil:
		return err
	case d.task.State == Withdrawn, d.task.IsFinished() && c.Conclusion == 0: // the notice also prints completed tasks
		return newRefusal(meeting.BadState, string(d.task.State))
	case !isConclusionInRange || (c.Conclusion > 0 && d.task.Source.Conclusion == 0):
		return newRefusal(meeting.Invalid, "conclusion")
	case what == d.task.Description && c.Conclusion <= d.task.Source.Conclusion && slices.EqualFunc(helpers, d.task.Helpers, samePerson):
		return nil
	case d.task.IsFinished() && c.Conclusion <= d.task.Source.Conclusion:
		return newRefusal(meeting.BadState, string(d.task.State))
	}

	d.emit(Amended{Ref: c.Ref, Description: what, Helpers: helpers, Conclusion: c.Conclusion})
	return nil
}

func (d *decision) takeOver(c TakeOver) error {
	by, err := c.By.normalize("by")
	if err != nil {
		return err
	}
	if by.Person != d.actor.Person {
		return newRefusal(meeting.Invalid, "by")
	}
	if by.Person == d.task.Assignee.Person {
		return newRefusal(meeting.NotAllowed, c.Kind()) // nobody may take over reviewing their own work
	}

	d.emit(TakenOver{c.Ref, by})
	return nil
}

func (d *decision) removePerson(c RemovePerson) error {
	if d.task.ID == "" || c.Person == "" {
		return nil
	}

	gone := func(p Party) bool { return p.Person == c.Person && p.RemovedAt.IsZero() }
	if gone(d.task.Assigner) || gone(d.task.Assignee) || d.task.Clerk == c.Person || d.task.IsHelper(c.Person) {
		d.emit(PersonRemoved(c))
	}
	return nil
}
