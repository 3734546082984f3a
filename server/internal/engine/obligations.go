package engine

import (
	"context"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// Obligations returns what is owed now in meetings and polls, in no particular order. It considers only those for which selects is true,
// which must neither block nor call the engine. It checks no permissions.
func (reg *Registry) Obligations(selects func(obligation.Obligation) bool) (out []obligation.Obligation) {
	var found []meetingSummaryBody
	for _, s := range reg.catalog.all() {
		if slices.ContainsFunc(s.body.Obligations, selects) {
			found = append(found, s.body)
		}
	}

	room := reg.catalog.room()
	now := reg.catalog.clock.Earliest()
	for _, b := range found {
		for _, o := range b.Obligations {
			if !selects(o) || !reg.isOfficialStepPossible(b, o, room, now) {
				continue
			}
			if current, ok := o.Current(room, b.Body, now); ok {
				out = append(out, current)
			}
		}
	}

	return out
}

// isOfficialStepPossible is false for an obligation about a document whose file is gone, or that needs another signer first.
func (reg *Registry) isOfficialStepPossible(b meetingSummaryBody, o obligation.Obligation, room roster.State, now time.Time) bool {
	at := slices.IndexFunc(b.OfficialNotices, func(n officialNotices) bool { return n.OfficialRef == o.Official })
	if at < 0 || o.Kind == obligation.Correction {
		return true
	}

	document := b.OfficialNotices[at]
	_, hasDepartedSigner := meeting.DepartedSigner(document.Unsigned, b.Body, room, org.DateOf(now))
	isGone := reg.records.State(protocol.FileRef{Hash: document.NewSigner.Notice.Hash}).Refusal(meeting.FormReference) != ""
	return !isGone && (!hasDepartedSigner || o.Kind == obligation.Comment)
}

// Obligations returns what is owed now in all tasks. It checks no permissions.
func (t *Tasks) Obligations(ctx context.Context) ([]obligation.Obligation, error) {
	rows, err := t.log.Tasks(ctx, TaskFilter{OnlyOpen: true})
	if err != nil {
		return nil, err
	}
	recent, err := t.log.Tasks(ctx, TaskFilter{ChangedSince: t.clock.Earliest().Add(-obligation.NewsPeriod)})
	if err != nil {
		return nil, err
	}

	// A task that was finished between the two queries is in both.
	isRecent := map[string]bool{}
	for _, row := range recent {
		isRecent[row.TaskID] = true
	}
	rows = slices.DeleteFunc(rows, func(row TaskRow) bool { return isRecent[row.TaskID] })

	tasks, err := DecodeTasks(append(rows, recent...))
	return t.obligationsOf(tasks), err
}

// OwedBy returns what a person owes now in unfinished tasks.
func (t *Tasks) OwedBy(ctx context.Context, person roster.PersonID) ([]obligation.Obligation, error) {
	open, err := t.ListForBoard(ctx, person, TaskQuery{OnlyOwn: true})
	return slices.DeleteFunc(t.obligationsOf(open), func(o obligation.Obligation) bool { return !o.IsOwedBy(person) }), err
}

// ObligationsOf returns a task without its history, and what is owed in it now. Both are zero if it does not exist.
func (t *Tasks) ObligationsOf(ctx context.Context, id task.ID) (task.Task, []obligation.Obligation, error) {
	rows, err := t.log.Tasks(ctx, TaskFilter{Task: string(id)})
	if err != nil || id == "" || len(rows) == 0 {
		return task.Task{}, nil, err
	}

	tasks, err := DecodeTasks(rows)
	return tasks[0], t.obligationsOf(tasks), err
}

func (t *Tasks) obligationsOf(tasks []task.Task) (out []obligation.Obligation) {
	room := t.room()
	now := t.clock.Earliest()
	for _, x := range tasks {
		for _, o := range obligation.OfTask(x.AsOf(room, org.DateOf(now))) {
			if current, ok := o.Current(room, "", now); ok {
				out = append(out, current)
			}
		}
	}

	return out
}

// AwaitedBy returns the obligations of tasks that a person waits for or follows, and the progress of their groups by task.Task.GroupKey.
// The secretaries of a meeting follow its top-level tasks from the items that they see.
func (t *Tasks) AwaitedBy(ctx context.Context, person roster.PersonID) ([]obligation.Obligation, map[string]task.Progress, error) {
	open, err := t.ListForBoard(ctx, person, TaskQuery{})
	if err != nil {
		return nil, nil, err
	}

	var out []obligation.Obligation
	var firstGroupAt time.Time
	for _, x := range open {
		follows := x.Parent == "" && t.catalog.isSecretaryOf(string(person), x.Source.Meeting)
		for _, o := range t.obligationsOf([]task.Task{x}) {
			if follows && o.Kind != obligation.TaskHelp && !o.Kind.IsNews() {
				o.Secretaries = []roster.PersonID{person}
			}
			if !o.IsAwaitedBy(person) {
				continue
			}

			out = append(out, o)
			if x.Group != "" && firstGroupAt.IsZero() {
				firstGroupAt = x.AssignedAt
			}
		}
	}
	if firstGroupAt.IsZero() {
		return out, nil, nil
	}

	// A device may take days to send all tasks of a group.
	related, err := t.ListForBoard(ctx, person, TaskQuery{IncludeFinished: true, ChangedSince: firstGroupAt.Add(-finishedTaskReviewPeriod)})
	return out, task.ProgressByGroup(related), err
}
