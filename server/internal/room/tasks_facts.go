package room

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"slices"

	"phonghop/shared/meeting"
	"phonghop/shared/roster"
	"phonghop/shared/task"
	"phonghop/shared/workday"
)

// taskActor says what somebody may do. In his own name gives tasks who chairs a
// meeting of the room, or prepares meetings; and a meeting's secretary in the
// names of those who chair it.
func (h *Hall) taskActor(ctx context.Context, who roster.Person, c task.Command) (task.Actor, error) {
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
		for other, functions := range s.body.People {
			if slices.Contains(functions, string(meeting.Chair)) {
				a.MayAssignFor = append(a.MayAssignFor, roster.PersonID(other))
			}
		}
	}
	h.mu.Unlock()
	giver := who.ID
	if !give.Assigner.IsZero() {
		giver = give.Assigner.Person
	}
	open, err := h.opt.Log.Tasks(ctx, TaskFilter{Giver: string(giver), Open: true})
	a.OpenTasks = len(open)
	return a, err
}

// taskFacts fills in what a client is not believed: names come from the roster,
// pages and bytes from uploaded files, which are his own. What a task comes from
// is something that he sees.
func (h *Hall) taskFacts(ctx context.Context, who roster.Person, c task.Command) (task.Command, error) {
	var err error
	switch c := c.(type) {
	case task.Assign:
		if c.Assigner.IsZero() {
			c.Assigner.Person = who.ID
		}
		if err = h.nameParties("people", &c.Assigner, &c.Assignee); err == nil {
			c.Helpers, err = h.nameHelpers(c.Helpers)
		}
		if err == nil {
			err = h.seesSource(ctx, who.ID, c.Source)
		}
		return c, err
	case task.Reassign:
		err = h.nameParties("to", &c.To)
		return c, err
	case task.Amend:
		c.Helpers, err = h.nameHelpers(c.Helpers)
		return c, err
	case task.TakeOver:
		c.By.Person = who.ID
		err = h.nameParties("by", &c.By)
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

// nameParties fills in what the roster knows of people. Big screens have no tasks.
func (h *Hall) nameParties(field string, all ...*task.Party) error {
	people := h.lobby.State().People
	for _, p := range all {
		r, there := people[p.Person]
		if !there || r.Kind == roster.KindProjector {
			return &meeting.Refusal{Code: meeting.NotFound, What: field}
		}
		*p = task.Party{Person: r.ID, Name: r.Name, Position: r.Position, Unit: r.Unit}
	}
	return nil
}

func (h *Hall) nameHelpers(all []task.Party) ([]task.Party, error) {
	if len(all) > task.MaxHelpers {
		return all, &meeting.Refusal{Code: meeting.TooMany, What: "helpers"}
	}
	all = slices.Clone(all)
	for i := range all {
		if err := h.nameParties("helpers", &all[i]); err != nil {
			return all, err
		}
	}
	return all, nil
}

// seesSource refuses a source that its giver does not see.
func (h *Hall) seesSource(ctx context.Context, who roster.PersonID, of task.Source) error {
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

// taskFiles fills in what is known of files. Whoever knows a hash does not have
// the file yet: he must have uploaded it.
func (h *Hall) taskFiles(ctx context.Context, who roster.PersonID, all []task.File) ([]task.File, error) {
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

// left notes on all open tasks of somebody that he has left the room, while
// everybody goes on. What is not done when the room closes is done at the next
// start.
func (t *Tasks) left(who roster.PersonID) {
	t.later(func() {
		lines, err := t.hall.opt.Log.Tasks(context.Background(), TaskFilter{Person: string(who), Open: true})
		for _, line := range lines {
			if err == nil {
				err = t.leave(task.RemovePerson{Ref: task.Ref{Task: task.ID(line.Task)}, Person: who})
			}
		}
		if err != nil && !errors.Is(err, ErrClosed) {
			slog.Warn("tasks do not know yet who has left the room", "err", err)
		}
	})
}

// later runs what nobody waits for but the room's end; after that not at all.
func (t *Tasks) later(f func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.closed {
		t.behind.Go(f)
	}
}

func (t *Tasks) leave(c task.RemovePerson) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.closed {
		return ErrClosed
	}
	_, err := t.carryOut(context.Background(), Key{}, taskOrder{actor: task.Actor{Server: true}, raw: c, wish: c})
	return err
}

// lookForLeft finds out who left the room while nobody could be told: the server
// went down in between.
func (t *Tasks) lookForLeft() {
	t.later(func() {
		lines, err := t.hall.opt.Log.Tasks(context.Background(), TaskFilter{Open: true})
		if err != nil {
			slog.Warn("tasks are not looked at", "err", err)
			return
		}
		people, gone := t.hall.lobby.State().People, map[roster.PersonID]bool{}
		for _, line := range lines {
			for _, id := range line.People {
				if _, there := people[roster.PersonID(id)]; !there && unaware(line, roster.PersonID(id)) {
					gone[roster.PersonID(id)] = true
				}
			}
		}
		for who := range gone {
			t.left(who)
		}
	})
}

// unaware reports whether a task still counts on somebody.
func unaware(line TaskLine, who roster.PersonID) bool {
	var x task.Task
	if err := json.Unmarshal(line.Body, &x); err != nil {
		return false
	}
	counts := func(p task.Party) bool { return p.Person == who && p.RemovedAt.IsZero() }
	return counts(x.Assigner) || counts(x.Assignee) || x.IsHelper(who) || x.Clerk == who
}

// Open lists the tasks that are not over, without their steps.
func (t *Tasks) Open(ctx context.Context) ([]task.Task, error) {
	lines, err := t.hall.opt.Log.Tasks(ctx, TaskFilter{Open: true})
	if err != nil {
		return nil, err
	}
	return TasksOf(lines)
}

// DaysOff are the room's yearly notices, by which working days are counted.
func (t *Tasks) DaysOff() workday.Calendar { return t.hall.lobby.State().DaysOff }
