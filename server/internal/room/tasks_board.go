package room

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

	"phonghop/shared/meeting"
	"phonghop/shared/roster"
	"phonghop/shared/task"
)

// Look is what somebody wants to look through of the tasks.
type Look struct {
	Meeting string // out of which they came; "": of all, and of none
	Over    bool   // those that are over, too
	Own     bool   // only those that concern him
	// Review is what a meeting of a Kind goes through before everybody: whole tasks
	// that came out of meetings of the same kind, which are those of the same people,
	// of items that were not restricted, with those that were done lately.
	Review bool
	Kind   string
}

// lately is how long after its end a task is still gone through.
const lately = 40 * 24 * time.Hour

// Board lists the tasks that somebody may look through, without their steps, as
// they were given: those that concern him, and those that came out of meetings
// that he prepares or may preside over, of the items that he sees.
func (t *Tasks) Board(ctx context.Context, who roster.PersonID, look Look) ([]task.Task, error) {
	look.Over = look.Over || look.Review
	found := map[string]TaskLine{}
	add := func(f TaskFilter, keep func(task.Source) bool) error {
		lines, err := t.hall.opt.Log.Tasks(ctx, f)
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
	if err := add(TaskFilter{Person: string(who), Meeting: look.Meeting, Open: !look.Over}, nil); err != nil {
		return nil, err
	}
	for _, id := range t.hall.runs(who) {
		if look.Own || look.Meeting != "" && id != look.Meeting {
			continue
		}
		if err := add(TaskFilter{Meeting: id, Open: !look.Over}, t.hall.seer(ctx, who, id)); err != nil {
			return nil, err
		}
	}
	all, err := TasksOf(slices.Collect(maps.Values(found)))
	if look.Review {
		since := t.hall.Now().Add(-lately)
		all = slices.DeleteFunc(all, func(x task.Task) bool {
			old := x.IsFinished() && (x.State == task.Withdrawn || x.Since.Before(since))
			return old || x.Parent != "" || !t.hall.public(ctx, x.Source, look.Kind)
		})
	}
	return all, err
}

// public reports whether something came out of what everybody in a meeting of this
// kind saw.
func (h *Hall) public(ctx context.Context, of task.Source, kind string) bool {
	if of.Meeting == "" {
		return false
	}
	s, err := h.state(ctx, of.Meeting)
	item, there := s.Items[of.Item]
	return err == nil && s.Exists() && s.Kind == kind && (of.Item == "" || there && !item.Restricted)
}

// readAtOnce is how many lines one goroutine reads: those of a whole city are many.
const readAtOnce = 1000

// TasksOf reads what lines have of their tasks, in the order in which they were
// given.
func TasksOf(lines []TaskLine) ([]task.Task, error) {
	out := make([]task.Task, len(lines))
	errs := make([]error, len(lines)/readAtOnce+1)
	var all sync.WaitGroup
	for part := range errs {
		all.Go(func() {
			for i := part * readAtOnce; i < min((part+1)*readAtOnce, len(lines)) && errs[part] == nil; i++ {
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

// runs lists the meetings that somebody prepares, or may preside over.
func (h *Hall) runs(who roster.PersonID) (out []string) {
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

// seer tells which sources in a meeting somebody sees. The meeting is read when
// the first is asked for: most have no tasks.
func (h *Hall) seer(ctx context.Context, who roster.PersonID, id string) func(task.Source) bool {
	known := map[meeting.ItemID]bool{}
	return func(of task.Source) bool {
		sees, asked := known[of.Item]
		if !asked {
			sees = h.seesSource(ctx, who, task.Source{Meeting: id, Item: of.Item}) == nil
			known[of.Item] = sees
		}
		return sees
	}
}
