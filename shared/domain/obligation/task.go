package obligation

import (
	"cmp"
	"strings"
	"time"

	"phonghop/shared/domain/task"
)

// NewsPeriod is how long an obligation lasts whose kind IsNews.
const NewsPeriod = 7 * 24 * time.Hour

// OfTask returns the obligations of a task as task.Task.AsOf gives it. It needs no history. They have no Secretaries, because those
// follow from the task's meeting.
func OfTask(t task.Task) []Obligation {
	if t.IsForInformation {
		return withDebtors([]Obligation{taskReading(t)})
	}

	all := []Obligation{taskDecision(t), taskNews(t), taskRemoval(t)}
	switch {
	case t.State == task.Submitted:
		all = append(all, taskReview(t))
	case !t.IsFinished():
		all = append(all, taskResult(t), taskHelp(t))
	}
	return withDebtors(all)
}

func aboutTask(kind Kind, t task.Task) Obligation {
	title, _, _ := strings.Cut(t.Description, "\n")
	return Obligation{Kind: kind, Subject: Subject{Task: t.ID}, Title: title, Group: t.GroupKey(), rules: t.Rules}
}

// assignerSide returns the people who may act as the assigner.
func assignerSide(t task.Task) []PersonID {
	return without([]PersonID{t.Assigner.Person, t.Clerk}, func(who PersonID) bool { return !t.MayActAsAssigner(who) })
}

func helpersOf(t task.Task) (out []PersonID) {
	for _, p := range t.Helpers {
		out = append(out, p.Person)
	}
	return out
}

var causeByInstruction = map[string]Cause{
	task.Answered{}.Kind():      Message,
	task.DueSet{}.Kind():        NewDeadline,
	task.Returned{}.Kind():      Returned,
	task.Declined{}.Kind():      Declined,
	task.TaskWithdrawn{}.Kind(): Withdrawn,
	task.Reassigned{}.Kind():    Requested,
}

// instruction returns the latest instruction, which may be the assignment itself.
func instruction(t task.Task) Occasion {
	if i := t.Instruction; i.Kind != "" {
		return Occasion{Cause: causeByInstruction[i.Kind], By: i.By, For: t.Assigner.Person, At: i.At}
	}
	return Occasion{
		By:              cmp.Or(t.Clerk, t.Assigner.Person),
		For:             t.Assigner.Person,
		At:              t.AssignedAt,
		WaitsForMorning: t.Repeat.Period > 0 || t.IsImported,
	}
}

func taskResult(t task.Task) Obligation {
	o := aboutTask(TaskResult, t)
	o.OwedTo = assignerSide(t)
	o.Due = endOfDay(t.Due)
	o.Occasion = instruction(t)
	switch {
	case t.Assignee.Person == "":
		o.OwedByName = t.Assignee.Name
	case t.Assignee.RemovedAt.IsZero():
		o.OwedBy = unique(t.Assignee.Person)
	}
	return o
}

func taskReading(t task.Task) Obligation {
	o := aboutTask(TaskReading, t)
	o.Occasion = instruction(t)
	if !t.IsFinished() && t.Assignee.RemovedAt.IsZero() {
		o.OwedBy = unique(t.Assignee.Person)
	}
	return o
}

// taskHelp has nobody who waits for it, because the assignee answers for the result.
func taskHelp(t task.Task) Obligation {
	o := aboutTask(TaskHelp, t)
	o.OwedBy = helpersOf(t)
	o.Due = endOfDay(t.Due)
	o.Occasion = instruction(t)
	return o
}

func owedByAssigner(kind Kind, t task.Task) Obligation {
	o := aboutTask(kind, t)
	o.OwedBy = assignerSide(t)
	o.IsShared = true
	return o
}

func taskReview(t task.Task) Obligation {
	o := owedByAssigner(TaskReview, t)
	o.OwedTo = unique(t.Assignee.Person)
	// The results of a group would otherwise send its assigner one message each.
	o.Occasion = Occasion{By: t.Result.By, For: t.Assignee.Person, At: t.Since, WaitsForMorning: t.Group != ""}
	return o
}

func taskDecision(t task.Task) Obligation {
	o := owedByAssigner(TaskDecision, t)
	for _, request := range []task.RequestToAssigner{t.Question, t.Extension, t.Reassignment} {
		if request.IsZero() {
			continue
		}

		o.OwedTo = without(append(o.OwedTo, request.By), func(who PersonID) bool { return !t.Involves(who) })
		if !request.At.Before(o.Occasion.At) {
			o.Occasion = Occasion{By: request.By, At: request.At}
		}
	}

	needsAssignee := !t.Assignee.RemovedAt.IsZero() && !t.IsFinished() && t.State != task.Submitted
	switch {
	case needsAssignee:
		o.Occasion = Occasion{Cause: Departed, At: t.Assignee.RemovedAt, WaitsForMorning: true}
	case o.Occasion.By == "":
		return Obligation{}
	}
	return o
}

// taskNews returns the latest instruction for those whom no other obligation tells of it.
func taskNews(t task.Task) Obligation {
	o := aboutTask(TaskNews, t)
	o.Occasion = instruction(t)
	o.Due = o.Occasion.At.Add(NewsPeriod)
	o.Lapses = true

	isWorkOver := t.IsFinished() || t.State == task.Submitted
	isLaterMessage := o.Occasion.Cause == Message && isWorkOver && o.Occasion.At.After(t.Since)
	if o.Occasion.Cause == Withdrawn || isLaterMessage {
		o.OwedBy = unique(append(helpersOf(t), t.Assignee.Person)...)
	}
	return o
}

func taskRemoval(t task.Task) Obligation {
	n := len(t.FormerAssignees)
	if n == 0 {
		return Obligation{}
	}

	o := aboutTask(TaskRemoval, t)
	o.OwedBy = unique(t.FormerAssignees[n-1])
	o.Occasion = Occasion{Cause: Reassigned, For: t.Assigner.Person, At: t.ReassignedAt}
	o.Due = t.ReassignedAt.Add(NewsPeriod)
	o.Lapses = true
	return o
}
