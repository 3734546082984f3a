package engine

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// taskActor returns a person's task permissions. Chairs and administrators may assign tasks in their own name, and a
// meeting's secretary in the name of its chairs.
func (h *Registry) taskActor(ctx context.Context, who roster.Person, c task.Command) (task.Actor, error) {
	a := task.Actor{Person: who.ID, Admin: who.Admin, MayAssign: who.Admin}
	give, ok := c.(task.Assign)
	if !ok {
		return a, nil
	}
	h.mu.Lock()
	for _, s := range h.summaries {
		mine := s.body.People[string(who.ID)]
		a.MayAssign = a.MayAssign || slices.Contains(mine, string(meeting.Chair))
		if !slices.Contains(mine, string(meeting.Secretary)) {
			continue
		}
		for other, roles := range s.body.People {
			if slices.Contains(roles, string(meeting.Chair)) {
				a.MayAssignFor = append(a.MayAssignFor, roster.PersonID(other))
			}
		}
	}
	h.mu.Unlock()
	giver := who.ID
	if !give.Assigner.IsZero() {
		giver = give.Assigner.Person
	}
	open, err := h.opt.Log.Tasks(ctx, TaskFilter{Assigner: string(giver), Open: true})
	a.OpenTasks = len(open)
	return a, err
}

// taskFacts overwrites the fields that clients are not trusted with: names come from the roster, page and byte counts
// from the user's own uploads. The user must be able to see the task's source.
func (h *Registry) taskFacts(ctx context.Context, who roster.Person, c task.Command) (task.Command, error) {
	var err error
	switch c := c.(type) {
	case task.Assign:
		if c.Assigner.IsZero() {
			c.Assigner.Person = who.ID
		}
		if err = h.resolveParties("people", &c.Assigner, &c.Assignee); err == nil {
			c.Helpers, err = h.resolveHelpers(c.Helpers)
		}
		if err == nil {
			err = h.checkSourceVisible(ctx, who.ID, c.Source)
		}
		return c, err
	case task.Reassign:
		err = h.resolveParties("to", &c.To)
		return c, err
	case task.Amend:
		c.Helpers, err = h.resolveHelpers(c.Helpers)
		return c, err
	case task.TakeOver:
		c.By.Person = who.ID
		err = h.resolveParties("by", &c.By)
		return c, err
	case task.Report:
		c.Files, err = h.taskFiles(ctx, who.ID, c.Files)
		return c, err
	case task.Ask:
		c.Files, err = h.taskFiles(ctx, who.ID, c.Files)
		return c, err
	case task.Answer:
		c.Files, err = h.taskFiles(ctx, who.ID, c.Files)
		return c, err
	case task.Submit:
		c.Files, err = h.taskFiles(ctx, who.ID, c.Files)
		return c, err
	}
	return c, nil
}

// resolveParties fills in people's details from the roster. It refuses projectors.
func (h *Registry) resolveParties(field string, all ...*task.Party) error {
	people := h.rosterActor.State().People
	for _, p := range all {
		r, there := people[p.Person]
		if !there || r.Kind == roster.KindProjector {
			return &meeting.Refusal{Code: meeting.NotFound, What: field}
		}
		*p = task.Party{Person: r.ID, Name: r.Name, Position: r.Position, Unit: r.Unit}
	}
	return nil
}

func (h *Registry) resolveHelpers(all []task.Party) ([]task.Party, error) {
	if len(all) > task.MaxHelpers {
		return all, &meeting.Refusal{Code: meeting.TooMany, What: "helpers"}
	}
	all = slices.Clone(all)
	for i := range all {
		if err := h.resolveParties("helpers", &all[i]); err != nil {
			return all, err
		}
	}
	return all, nil
}

// checkSourceVisible refuses a task source that who may not see.
func (h *Registry) checkSourceVisible(ctx context.Context, who roster.PersonID, of task.Source) error {
	if of.Meeting == "" {
		return nil
	}
	s, err := h.state(ctx, of.Meeting)
	sees := s.MaySeeMeeting(who) && (of.Item == "" || s.MaySee(who, of.Item))
	if err == nil && !sees {
		err = &meeting.Refusal{Code: meeting.NotFound, What: "source"}
	}
	return err
}

// taskFiles fills in file metadata. Knowing a hash is not enough: who must have uploaded the file.
func (h *Registry) taskFiles(ctx context.Context, who roster.PersonID, all []task.File) ([]task.File, error) {
	if len(all) > task.MaxFiles {
		return all, &meeting.Refusal{Code: meeting.TooMany, What: "files"}
	}
	all = slices.Clone(all)
	for i := range all {
		f, err := h.file(ctx, all[i].Hash)
		if err != nil {
			return all, err
		}
		sent, err := h.opt.Files.HasSent(ctx, all[i].Hash, string(who))
		if err == nil && !sent {
			err = &meeting.Refusal{Code: meeting.NotFound, What: "hash"}
		}
		if err != nil {
			return all, err
		}
		all[i].Pages, all[i].Bytes = f.Pages, f.Bytes
	}
	return all, nil
}

// onPersonRemoved records in the background, on all of a person's open tasks, that they were removed from the roster.
// Work interrupted by shutdown resumes at the next start.
func (t *Tasks) onPersonRemoved(who roster.PersonID) {
	t.goBackground(func() {
		lines, err := t.registry.opt.Log.Tasks(context.Background(), TaskFilter{Person: string(who), Open: true})
		for _, line := range lines {
			if err == nil {
				err = t.leave(task.RemovePerson{Ref: task.Ref{Task: task.ID(line.Task)}, Person: who})
			}
		}
		if err != nil && !errors.Is(err, ErrClosed) {
			slog.Warn("cannot update the tasks of a person removed from the room", "err", err)
		}
	})
}

// goBackground runs f in a goroutine that close waits for. It does nothing after close.
func (t *Tasks) goBackground(f func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.closed {
		t.background.Go(f)
	}
}

func (t *Tasks) leave(c task.RemovePerson) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		return ErrClosed
	}
	_, err := t.execute(context.Background(), CommandKey{}, resolvedTaskCommand{actor: task.Actor{Server: true}, raw: c, resolved: c})
	return err
}

// reconcileRemovedPeople updates the tasks of people whose removal was interrupted by a shutdown.
func (t *Tasks) reconcileRemovedPeople() {
	t.goBackground(func() {
		lines, err := t.registry.opt.Log.Tasks(context.Background(), TaskFilter{Open: true})
		if err != nil {
			slog.Warn("cannot list open tasks", "err", err)
			return
		}
		people, gone := t.registry.rosterActor.State().People, map[roster.PersonID]bool{}
		for _, line := range lines {
			for _, id := range line.People {
				if _, there := people[roster.PersonID(id)]; !there && stillInvolves(line, roster.PersonID(id)) {
					gone[roster.PersonID(id)] = true
				}
			}
		}
		for who := range gone {
			t.onPersonRemoved(who)
		}
	})
}

// stillInvolves reports whether a task still has who in an active role.
func stillInvolves(line TaskRow, who roster.PersonID) bool {
	var x task.Task
	if err := json.Unmarshal(line.Body, &x); err != nil {
		return false
	}
	counts := func(p task.Party) bool { return p.Person == who && p.RemovedAt.IsZero() }
	return counts(x.Assigner) || counts(x.Assignee) || x.IsHelper(who) || x.Clerk == who
}

// ListOpen returns all unfinished tasks, without their steps.
func (t *Tasks) ListOpen(ctx context.Context) ([]task.Task, error) {
	lines, err := t.registry.opt.Log.Tasks(ctx, TaskFilter{Open: true})
	if err != nil {
		return nil, err
	}
	return DecodeTasks(lines)
}

// DaysOff returns the room's holiday calendar, used to count working days.
func (t *Tasks) DaysOff() workday.Calendar { return t.registry.rosterActor.State().DaysOff }
