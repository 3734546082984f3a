package engine

import (
	"cmp"
	"context"
	"slices"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

// GroupOf returns the tasks of a task's group that the person may act on as the assigner, with their history. A task without a group is
// returned alone. The result is empty if the task is unknown, or the person has no such right.
func (t *Tasks) GroupOf(ctx context.Context, person roster.PersonID, id task.ID) ([]task.Task, error) {
	own, err := t.ListForBoard(ctx, person, TaskQuery{OnlyOwn: true, IncludeFinished: true})
	own = slices.DeleteFunc(own, func(x task.Task) bool { return !x.MayActAsAssigner(person) })
	at := slices.IndexFunc(own, func(x task.Task) bool { return x.ID == id })
	if err != nil || at < 0 {
		return nil, err
	}

	var out []task.Task
	for _, row := range own {
		if row.ID != id && (row.Group == "" || row.GroupKey() != own[at].GroupKey()) {
			continue
		}
		full, err := t.loadTask(ctx, rootTaskStreamPrefix+string(cmp.Or(row.Root, row.ID)), row.ID)
		if err != nil {
			return nil, err
		}
		out = append(out, full.AsOf(t.room(), org.DateOf(t.clock.Earliest())))
	}
	return out, nil
}
