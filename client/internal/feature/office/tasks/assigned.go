package tasks

import (
	"cmp"
	"slices"

	"phonghop/shared/text"
)

// StatusFilter selects tasks by status.
type StatusFilter int

// Status filters.
const (
	FilterOpen StatusFilter = iota // all unfinished tasks
	FilterLate
	FilterNeedsAction // waiting for the user's response
	FilterFinished
)

// Grouping is how tasks are grouped.
type Grouping int

// Ways to group tasks.
const (
	GroupByDeadline Grouping = iota // a single list, most urgent first
	ByUnit
	ByMeeting
)

// AssignedTaskQuery filters and groups the tasks that the user assigned.
type AssignedTaskQuery struct {
	Status  StatusFilter
	GroupBy Grouping
	// Search matches the task's text and people.
	Search string
}

// TaskGroup is a group of tasks. Name is the name of the organisational unit or meeting that the tasks share, or ""
// for tasks without one.
type TaskGroup struct {
	Name         string
	Rows         []TaskRow
	OverdueCount int
}

// AssignedTasks returns the tasks that the user assigned, including on behalf of others. Groups with the most late
// tasks come first.
func (svc *Service) AssignedTasks(query AssignedTaskQuery) []TaskGroup {
	rows := slices.Clone(text.FilterByName(svc.Board().AssignedByUser, query.Search, searchText))
	if query.GroupBy != ByUnit {
		rows = JoinGroups(rows)
	}

	rows = slices.DeleteFunc(rows, func(r TaskRow) bool {
		switch query.Status {
		case FilterLate:
			return !r.Overdue
		case FilterNeedsAction:
			return !r.NeedsAction
		case FilterFinished:
			return !r.IsFinished()
		}
		return r.IsFinished()
	})

	titles := map[string]string{}
	for _, m := range svc.device.SessionView().List.Meetings {
		titles[m.ID] = m.Title
	}

	var out []TaskGroup
	for _, r := range rows {
		name := groupNameOf(r, query.GroupBy, titles)
		at := slices.IndexFunc(out, func(g TaskGroup) bool { return g.Name == name })
		if at < 0 {
			at = len(out)
			out = append(out, TaskGroup{Name: name})
		}
		out[at].Rows = append(out[at].Rows, r)
		if r.Overdue {
			out[at].OverdueCount++
		}
	}

	slices.SortStableFunc(out, func(a, b TaskGroup) int { return cmp.Compare(b.OverdueCount, a.OverdueCount) })
	return out
}

func groupNameOf(r TaskRow, grouping Grouping, titles map[string]string) string {
	switch grouping {
	case ByUnit:
		return cmp.Or(r.Assignee.Unit, r.Assignee.Name)
	case ByMeeting:
		return titles[r.Source.Meeting]
	}
	return ""
}

// Find returns the tasks whose text or people match a query, ignoring accents.
func (b Board) Find(query string) []TaskRow {
	found := text.FilterByName(slices.Concat(b.AssignedToUser, b.AssignedByUser), query, searchText)
	q, _ := text.ParseQuery(query)
	if !q.HasQuotation() {
		return JoinGroups(found)
	}
	lacksPhrase := func(r TaskRow) bool { return !q.UpTo(text.WordsFit).Matches(text.SearchableForms(searchText(r))) }
	return JoinGroups(slices.DeleteFunc(found, lacksPhrase))
}

func searchText(r TaskRow) string {
	said := r.Description + " " + r.Assignee.Name + " " + r.Assignee.Unit + " " + r.Source.Title
	for _, p := range r.Helpers {
		said += " " + p.Name + " " + p.Unit
	}
	return said
}
