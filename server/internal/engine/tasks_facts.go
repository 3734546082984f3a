package engine

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"slices"

	"github.com/google/uuid"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
)

// taskResolver adds to a task command the facts that only the server may state.
type taskResolver struct {
	log     Log
	files   FileStore
	room    func() roster.State
	actors  *actorPool
	catalog *Catalog
}

func (r *taskResolver) standing(person roster.PersonID) roster.Standing {
	return r.room().StandingOn(person, org.DateOf(r.catalog.clock.Earliest()))
}

// taskActor returns a person's task permissions. Chairs and room secretaries may assign tasks on their own behalf. A
// meeting's secretary may assign tasks on behalf of that meeting's chairs.
func (r *taskResolver) taskActor(ctx context.Context, person roster.Person, c task.Command) (task.Actor, error) {
	a := task.Actor{Person: person.ID, IsRoomSecretary: person.IsSecretary(), MayAssign: person.IsSecretary()}
	a.HasLeft = r.standing(person.ID).HasLeft
	if c, ok := c.(task.EnterResult); ok {
		var err error
		a.MayAssignFor, err = r.assignerRepresentedBy(ctx, person.ID, c.Task)
		return a, err
	}

	assign, ok := c.(task.Assign)
	if !ok {
		return a, nil
	}

	for _, s := range r.catalog.all() {
		if !s.body.isMeeting() || s.body.IsUnitDraft {
			continue
		}

		ownRoles := s.body.RolesByPerson[string(person.ID)]
		a.MayAssign = a.MayAssign || slices.Contains(ownRoles, string(meeting.Chair))
		if !slices.Contains(ownRoles, string(meeting.Secretary)) {
			continue
		}

		for other, roles := range s.body.RolesByPerson {
			if slices.Contains(roles, string(meeting.Chair)) {
				a.MayAssignFor = append(a.MayAssignFor, roster.PersonID(other))
			}
		}
	}

	if assign.Excerpt != nil && !a.MayAssign {
		s, _ := r.actors.committedStateOf(ctx, assign.Source.Meeting) // checkTaskSourceVisible reports its error
		a.MayAssign = s.People[person.ID].Member
	}

	assigner := person.ID
	if !assign.Assigner.IsZero() {
		assigner = assign.Assigner.Person
	}

	open, err := r.log.Tasks(ctx, TaskFilter{Assigner: string(assigner), OnlyOpen: true})
	a.OpenTasks = len(open)
	return a, err
}

// assignerRepresentedBy returns the assigner of a top-level task, if that is a chair of the meeting that the task comes from, and
// person is a secretary of that meeting who sees the task's item. Otherwise it returns nobody.
func (r *taskResolver) assignerRepresentedBy(ctx context.Context, person roster.PersonID, id task.ID) ([]roster.PersonID, error) {
	if id == "" {
		return nil, nil // the filter would select all tasks
	}

	rows, err := r.log.Tasks(ctx, TaskFilter{Task: string(id)})
	if err != nil {
		return nil, err
	}

	found, err := DecodeTasks(rows)
	if err != nil || len(found) == 0 || found[0].Parent != "" || found[0].Source.Meeting == "" {
		return nil, err
	}

	t := found[0]
	s, err := r.actors.committedStateOf(ctx, t.Source.Meeting)
	isSecretary := s.People[person].HasRole(meeting.Secretary) && (t.Source.Item == "" || s.MaySeeItem(person, t.Source.Item))
	if err != nil || !isSecretary || s.IsUnitDraft || !s.People[t.Assigner.Person].HasRole(meeting.Chair) {
		return nil, err
	}
	return []roster.PersonID{t.Assigner.Person}, nil
}

// fillTrustedTaskFields overwrites the command fields for which the server does not trust the client's values. It takes
// names from the roster, and page counts and file sizes from files that the user uploaded. The user must be allowed to
// see the meeting or item that the task comes from.
func (r *taskResolver) fillTrustedTaskFields(ctx context.Context, person roster.Person, c task.Command) (task.Command, error) {
	var err error
	switch c := c.(type) {
	case task.Assign:
		if c.Assigner.IsZero() {
			c.Assigner.Person = person.ID
		}
		if err := cmp.Or(r.fillPartiesFromRoster("people", &c.Assigner), r.fillAssignee("people", &c.Assignee)); err != nil {
			return c, err
		}
		if c.Helpers, err = r.fillHelpersFromRoster(c.Helpers); err != nil {
			return c, err
		}
		return c, cmp.Or(r.checkPartiesInOffice(c), r.checkTaskSourceVisible(ctx, person.ID, c.Source))
	case task.Reassign:
		err = r.fillAssignee("to", &c.To)
		return c, cmp.Or(err, r.checkMayTakeWork("to", c.To))
	case task.Amend:
		c.Helpers, err = r.fillHelpersFromRoster(c.Helpers)
		return c, cmp.Or(err, r.checkNewHelpers(ctx, c))
	case task.TakeOver:
		c.By.Person = person.ID
		err = r.fillPartiesFromRoster("by", &c.By)
		return c, err
	case task.MessageCommand:
		files, err := r.fillTaskFileMetadata(ctx, person.ID, c.AttachedFiles())
		return c.WithFiles(files), err
	}

	return c, nil
}

// checkPartiesInOffice admits an assigner who has left only for a task of a meeting, which they gave while they presided.
func (r *taskResolver) checkPartiesInOffice(c task.Assign) error {
	if c.Source.Meeting == "" && r.standing(c.Assigner.Person).HasLeft {
		return &meeting.Refusal{Code: meeting.OutOfOffice, What: "assigner"}
	}
	return r.checkMayTakeWork("people", append([]task.Party{c.Assignee}, c.Helpers...)...)
}

func (r *taskResolver) checkMayTakeWork(field string, parties ...task.Party) error {
	if slices.ContainsFunc(parties, func(p task.Party) bool { return p.Person != "" && !r.standing(p.Person).MayTakeWork() }) {
		return &meeting.Refusal{Code: meeting.OutOfOffice, What: field}
	}
	return nil
}

// checkNewHelpers lets a task keep a helper who has left, so that its description can still be changed.
func (r *taskResolver) checkNewHelpers(ctx context.Context, c task.Amend) error {
	if c.Task == "" || r.checkMayTakeWork("helpers", c.Helpers...) == nil {
		return nil
	}

	rows, err := r.log.Tasks(ctx, TaskFilter{Task: string(c.Task)})
	if err != nil || len(rows) == 0 {
		return err
	}

	isInvolved := func(p task.Party) bool { return slices.Contains(rows[0].People, string(p.Person)) }
	return r.checkMayTakeWork("helpers", slices.DeleteFunc(slices.Clone(c.Helpers), isInvolved)...)
}

// filesOf returns the files that a command adds to a task.
func filesOf(c task.Command) []task.File {
	if c, ok := c.(task.MessageCommand); ok {
		return c.AttachedFiles()
	}
	return nil
}

// fillPartiesFromRoster fills in people's details from the roster. It returns an error for a projector or an outsider.
func (r *taskResolver) fillPartiesFromRoster(field string, parties ...*task.Party) error {
	room := r.room()
	for _, p := range parties {
		person, inRoster := room.People[p.Person]
		if !inRoster || person.Kind == roster.KindProjector || person.IsOutsider() {
			return &meeting.Refusal{Code: meeting.NotFound, What: field}
		}
		*p = task.PartyOf(room, person.ID)
	}

	return nil
}

// fillAssignee is like fillPartiesFromRoster, and also accepts a unit or a name.
func (r *taskResolver) fillAssignee(field string, p *task.Party) error {
	if p.Person != "" {
		return r.fillPartiesFromRoster(field, p)
	}

	complete, ok := task.CompleteAssignee(r.room(), *p)
	if !ok {
		return &meeting.Refusal{Code: meeting.NotFound, What: field}
	}
	*p = complete
	return nil
}

func (r *taskResolver) fillHelpersFromRoster(helpers []task.Party) ([]task.Party, error) {
	if len(helpers) > task.MaxHelpers {
		return helpers, &meeting.Refusal{Code: meeting.TooMany, What: "helpers"}
	}

	helpers = slices.Clone(helpers)
	for i := range helpers {
		if err := r.fillPartiesFromRoster("helpers", &helpers[i]); err != nil {
			return helpers, err
		}
	}

	return helpers, nil
}

// checkTaskSourceVisible returns an error if person may not see the meeting or item that a task comes from.
func (r *taskResolver) checkTaskSourceVisible(ctx context.Context, person roster.PersonID, source task.Source) error {
	if source.Meeting == "" {
		return nil
	}

	s, err := r.actors.committedStateOf(ctx, source.Meeting)
	visible := s.MaySeeMeeting(person) && (source.Item == "" || s.MaySeeItem(person, source.Item))
	if err == nil && !visible {
		err = &meeting.Refusal{Code: meeting.NotFound, What: "source"}
	}

	return err
}

// fillTaskFileMetadata fills in file metadata. Knowing a hash is not enough: person must have uploaded the file.
func (r *taskResolver) fillTaskFileMetadata(ctx context.Context, person roster.PersonID, files []task.File) ([]task.File, error) {
	if len(files) > task.MaxFiles {
		return files, &meeting.Refusal{Code: meeting.TooMany, What: "files"}
	}

	files = slices.Clone(files)
	for i := range files {
		f, err := lookUpFileInfo(ctx, r.files, files[i].Hash)
		if err != nil {
			return files, err
		}

		sent, err := r.files.WasUploadedBy(ctx, files[i].Hash, string(person))
		if err == nil && !sent {
			err = &meeting.Refusal{Code: meeting.NotFound, What: "hash"}
		}
		if err != nil {
			return files, err
		}

		files[i].Pages = f.PageCount
		files[i].Bytes = f.SizeBytes
	}

	return files, nil
}

// onPersonRemoved is called when a person is removed from the roster. It records the removal on each of the person's
// open tasks, in the background. If a shutdown interrupts this work, the work resumes at the next start.
func (t *Tasks) onPersonRemoved(person roster.PersonID) {
	t.runInBackground(func() {
		err := t.markPersonRemovedInOpenTasks(person)
		if err != nil && !errors.Is(err, ErrClosed) {
			slog.Warn("cannot update the tasks of a person removed from the room", "err", err)
		}
	})
}

// markPersonRemovedInOpenTasks stops at the first task that cannot be updated.
func (t *Tasks) markPersonRemovedInOpenTasks(person roster.PersonID) error {
	rows, err := t.log.Tasks(context.Background(), TaskFilter{Person: string(person), OnlyOpen: true})
	if err != nil {
		return err
	}

	for _, row := range rows {
		removal := task.RemovePerson{Ref: task.Ref{Task: task.ID(row.TaskID)}, Person: person}
		if err := t.executeByServer(context.Background(), task.Actor{}, removal); err != nil {
			return err
		}
	}

	return nil
}

// runInBackground runs f in a goroutine that close waits for. It does nothing after close.
func (t *Tasks) runInBackground(f func()) {
	_ = t.store.exclusively(context.Background(), func() error {
		t.background.Go(f)
		return nil
	})
}

// executeByServer executes one of the server's own commands for an actor, who may be zero. A refusal is a *meeting.Refusal.
func (t *Tasks) executeByServer(ctx context.Context, actor task.Actor, c task.Command) error {
	actor.IsServer = true
	cmd := resolvedTaskCommand{actor: actor, commandAsReceived: c, commandWithServerData: c}
	return t.store.exclusively(ctx, func() error {
		r, err := t.execute(ctx, CommandKey{}, cmd)
		if err == nil && r.Code != "" {
			err = &meeting.Refusal{Code: meeting.Code(r.Code), What: r.RefusalSubject}
		}
		return err
	})
}

// reconcileRemovedPeople finds people who were removed from the roster but whose tasks were not updated before a
// shutdown. It records the removal on those tasks.
func (t *Tasks) reconcileRemovedPeople() {
	t.runInBackground(func() {
		rows, err := t.log.Tasks(context.Background(), TaskFilter{OnlyOpen: true})
		if err != nil {
			slog.Warn("cannot list open tasks", "err", err)
			return
		}

		people := t.room().People
		removed := map[roster.PersonID]bool{}
		for _, row := range rows {
			for _, id := range row.People {
				if _, ok := people[roster.PersonID(id)]; !ok && hasActiveRoleInTask(row, roster.PersonID(id)) {
					removed[roster.PersonID(id)] = true
				}
			}
		}

		for who := range removed {
			t.onPersonRemoved(who)
		}
	})
}

// hasActiveRoleInTask reports whether a task still has person in an active role.
func hasActiveRoleInTask(row TaskRow, person roster.PersonID) bool {
	var t task.Task
	if err := json.Unmarshal(row.Body, &t); err != nil {
		return false
	}
	isActive := func(p task.Party) bool { return p.Person == person && p.RemovedAt.IsZero() }
	return isActive(t.Assigner) || isActive(t.Assignee) || t.IsHelper(person) || t.Clerk == person
}

// ListOpen returns all unfinished tasks, without their steps, as task.Task.AsOf gives them today.
func (t *Tasks) ListOpen(ctx context.Context) ([]task.Task, error) {
	rows, err := t.log.Tasks(ctx, TaskFilter{OnlyOpen: true})
	if err != nil {
		return nil, err
	}

	open, err := DecodeTasks(rows)
	for i := range open {
		open[i] = open[i].AsOf(t.room(), org.DateOf(t.clock.Earliest()))
	}

	return open, err
}

// Recur creates the task of the current period for each series whose latest task has passed its period (SPEC [Z14]). It must not be
// called concurrently.
func (t *Tasks) Recur(ctx context.Context) error {
	rows, err := t.log.Tasks(ctx, TaskFilter{})
	if err != nil {
		return err
	}

	openByAssigner := map[task.PersonID]int{}
	for _, row := range rows {
		if !row.Finished {
			openByAssigner[task.PersonID(row.AssignerID)]++
		}
	}

	repeating, err := DecodeTasks(slices.DeleteFunc(rows, func(row TaskRow) bool { return !bytes.Contains(row.Body, []byte(`"repeat":`)) }))
	if err != nil {
		return err
	}

	due := task.DueRecurrences(repeating, t.DaysOff(), t.clock.Earliest())
	if len(due) > 0 {
		defer t.reconcileRemovedPeople() // a finished task does not know of removals
	}

	for _, c := range due {
		c.Task = task.ID(uuid.NewString())
		actor := task.Actor{OpenTasks: openByAssigner[c.Previous.Assigner.Person]}
		err := t.executeByServer(ctx, actor, c)
		if _, isRefused := errors.AsType[*meeting.Refusal](err); isRefused {
			slog.Warn("a repeating task is not assigned again, because its assigner has too many unfinished tasks", "task", c.Previous.ID)
		} else if err != nil {
			return err
		}
	}

	return nil
}

// DaysOff returns the room's holiday calendar, used to count working days.
func (t *Tasks) DaysOff() workday.Calendar { return t.room().DaysOff }
