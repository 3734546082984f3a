package tasks

import (
	"slices"

	"phonghop/shared/domain/task"
)

// HasGroupPage reports whether the task has a group whose other tasks the user sees too.
func (r TaskRow) HasGroupPage() bool { return r.Group != "" && (r.IsApprover || r.IsReadOnly) }

// JoinGroups returns the rows with one row for each group that the user oversees. It is the most urgent of the group's rows, in the place
// of the first, and has the warnings of all. The user's own task stays a row of its own.
func JoinGroups(rows []TaskRow) (out []TaskRow) {
	places := map[string]int{}
	for _, r := range rows {
		r.IsGroup = r.HasGroupPage() && !r.IsAssignee
		at, isListed := places[r.GroupKey()]
		if !r.IsGroup || !isListed {
			if r.IsGroup {
				places[r.GroupKey()] = len(out)
			}
			out = append(out, r)
			continue
		}

		other := out[at]
		if r.State == task.Withdrawn || (other.State != task.Withdrawn && compareUrgency(other, r) <= 0) {
			r, other = other, r
		}
		r.Overdue = r.Overdue || other.Overdue
		r.NeedsAction = r.NeedsAction || other.NeedsAction
		r.HasUnseenChange = r.HasUnseenChange || other.HasUnseenChange
		r.HasUnsentCommand = r.HasUnsentCommand || other.HasUnsentCommand
		out[at] = r
	}
	return out
}

// Group returns the tasks that the user sees of a task's group, most urgent first. It returns none for a task without a group.
func (svc *Service) Group(id task.ID) (members []TaskRow) {
	one, _ := svc.Task(id)
	if one.Group == "" {
		return nil
	}

	board := svc.Board()
	members = slices.Concat(board.AssignedByUser, board.AssignedToUser)
	if one.IsReadOnly {
		others, _ := svc.MeetingTasks("")
		members = append(members, others...)
	}

	members = slices.DeleteFunc(members, func(r TaskRow) bool { return r.GroupKey() != one.GroupKey() })
	slices.SortStableFunc(members, compareUrgency)
	return members
}

// StopRepeating ends the series of a task, if it has one. It uses the latest task, which everybody in the series still has.
func (svc *Service) StopRepeating(t task.Task) error {
	latest, repeats := task.LatestOfSeries(svc.device.SessionView().Tasks.All())[t.Repeat.Series]
	if !repeats {
		return nil
	}
	return svc.device.SubmitTask(task.StopRepeating{Ref: task.Ref{Task: latest.ID}})
}

// DistinctParties returns the parties without repetitions.
func DistinctParties(parties []task.Party) (out []task.Party) {
	for _, p := range parties {
		if !slices.ContainsFunc(out, p.Is) {
			out = append(out, p)
		}
	}
	return out
}
