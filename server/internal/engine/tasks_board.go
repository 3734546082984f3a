package engine

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
)

// TaskQuery selects tasks for the task board.
type TaskQuery struct {
	Meeting         string // source meeting; "" matches every task
	IncludeFinished bool   // also list finished tasks
	OnlyOwn         bool   // only tasks that involve the person
	// Review selects the tasks to review in public at a meeting of Kind: top-level tasks from unrestricted items of
	// meetings of that kind (which have the same participants), including recently finished ones.
	Review bool
	Kind   string
}

// reviewWindow is how long a finished task stays in the review.
const reviewWindow = 40 * 24 * time.Hour

// Board lists the tasks that who may browse, without steps and in order of assignment: those involving them, and those
// from visible items of meetings where they are a secretary or chair.
func (t *Tasks) Board(ctx context.Context, who roster.PersonID, look TaskQuery) ([]task.Task, error) {
	look.IncludeFinished = look.IncludeFinished || look.Review
	found := map[string]TaskRow{}
	add := func(f TaskFilter, keep func(task.Source) bool) error {
		lines, err := t.registry.opt.Log.Tasks(ctx, f)
		for _, line := range lines {
			var of struct {
				Source task.Source `json:"source"`
			}
			if _, there := found[line.Task]; there {
				continue
			}
			if keep != nil && (json.Unmarshal(line.Body, &of) != nil || !keep(of.Source)) {
				continue
			}
			found[line.Task] = line
		}
		return err
	}
	if err := add(TaskFilter{Person: string(who), Meeting: look.Meeting, Open: !look.IncludeFinished}, nil); err != nil {
		return nil, err
	}
	for _, id := range t.registry.meetingsRunBy(who) {
		if look.OnlyOwn || look.Meeting != "" && id != look.Meeting {
			continue
		}
		if err := add(TaskFilter{Meeting: id, Open: !look.IncludeFinished}, t.registry.sourceFilter(ctx, who, id)); err != nil {
			return nil, err
		}
	}
	all, err := DecodeTasks(slices.Collect(maps.Values(found)))
	if look.Review {
		since := t.registry.Now().Add(-reviewWindow)
		all = slices.DeleteFunc(all, func(x task.Task) bool {
			old := x.IsFinished() && (x.State == task.Withdrawn || x.Since.Before(since))
			return old || x.Parent != "" || !t.registry.isPublicSource(ctx, x.Source, look.Kind)
		})
	}
	return all, err
}

// isPublicSource reports whether a task comes from an unrestricted part of a meeting of this kind.
func (h *Registry) isPublicSource(ctx context.Context, of task.Source, kind string) bool {
	if of.Meeting == "" {
		return false
	}
	s, err := h.state(ctx, of.Meeting)
	item, there := s.Items[of.Item]
	return err == nil && s.Exists() && s.Kind == kind && (of.Item == "" || there && !item.Restricted)
}

// rowsPerGoroutine is how many task rows one goroutine decodes. A whole city has many.
const rowsPerGoroutine = 1000

// DecodeTasks decodes task rows and sorts the tasks by time of assignment.
func DecodeTasks(lines []TaskRow) ([]task.Task, error) {
	out := make([]task.Task, len(lines))
	errs := make([]error, len(lines)/rowsPerGoroutine+1)
	var all sync.WaitGroup
	for part := range errs {
		all.Go(func() {
			for i := part * rowsPerGoroutine; i < min((part+1)*rowsPerGoroutine, len(lines)) && errs[part] == nil; i++ {
				if err := json.Unmarshal(lines[i].Body, &out[i]); err != nil {
					errs[part] = fmt.Errorf("task %s: %w", lines[i].Task, err)
				}
			}
		})
	}
	all.Wait()
	slices.SortFunc(out, func(a, b task.Task) int { return cmp.Or(a.AssignedAt.Compare(b.AssignedAt), cmp.Compare(a.ID, b.ID)) })
	return out, errors.Join(errs...)
}

// meetingsRunBy lists the meetings in which who is a secretary or chair.
func (h *Registry) meetingsRunBy(who roster.PersonID) (out []string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for id, s := range h.summaries {
		mine := s.body.People[string(who)]
		if slices.Contains(mine, string(meeting.Chair)) || slices.Contains(mine, string(meeting.Secretary)) {
			out = append(out, id)
		}
	}
	return out
}

// sourceFilter returns a predicate for the task sources that who may see in a meeting. It loads the meeting lazily, as
// most have no tasks.
func (h *Registry) sourceFilter(ctx context.Context, who roster.PersonID, id string) func(task.Source) bool {
	known := map[meeting.ItemID]bool{}
	return func(of task.Source) bool {
		sees, asked := known[of.Item]
		if !asked {
			sees = h.checkSourceVisible(ctx, who, task.Source{Meeting: id, Item: of.Item}) == nil
			known[of.Item] = sees
		}
		return sees
	}
}
