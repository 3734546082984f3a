package assigning

import (
	"cmp"
	"slices"

	"phonghop/shared/text"
)

// Stand says which tasks are asked for.
type Stand int

// The stands.
const (
	AnyStand Stand = iota // all that are not over
	LateOnes
	WaitingOnes // for a word of this person's
	OverOnes
)

// Order is how tasks are put together.
type Order int

// The orders.
const (
	ByDay Order = iota // in one list, the most urgent first
	ByUnit
	ByMeeting
)

// Asked is what somebody wants to see of the tasks that he gave.
type Asked struct {
	Stand Stand
	Order Order
	// Typed are words of the task or its people.
	Typed string
}

// Group are tasks that belong together. Name is the unit's or the meeting's; "" for
// those of none.
type Group struct {
	Name string
	Rows []Row
	Late int
}

// GivenTasks are the tasks that this person gave, also for somebody else. Groups with
// most that is late come first.
func (a *Assigning) GivenTasks(in Asked) []Group {
	rows := slices.DeleteFunc(slices.Clone(a.Tasks().Given), func(r Row) bool {
		switch in.Stand {
		case LateOnes:
			return !r.Late
		case WaitingOnes:
			return !r.Waits
		case OverOnes:
			return !r.IsFinished()
		}
		return r.IsFinished()
	})
	rows = text.FilterByName(rows, in.Typed, func(r Row) string {
		said := r.Description + " " + r.Assignee.Name + " " + r.Assignee.Unit + " " + r.Source.Paper
		for _, p := range r.Helpers {
			said += " " + p.Name + " " + p.Unit
		}
		return said
	})
	titles := map[string]string{}
	for _, m := range a.device.Seen().List {
		titles[m.ID] = m.Title
	}
	var out []Group
	for _, r := range rows {
		name := groupOf(r, in.Order, titles)
		at := slices.IndexFunc(out, func(g Group) bool { return g.Name == name })
		if at < 0 {
			at, out = len(out), append(out, Group{Name: name})
		}
		out[at].Rows = append(out[at].Rows, r)
		if r.Late {
			out[at].Late++
		}
	}
	slices.SortStableFunc(out, func(a, b Group) int { return cmp.Compare(b.Late, a.Late) })
	return out
}

func groupOf(r Row, by Order, titles map[string]string) string {
	switch by {
	case ByUnit:
		return cmp.Or(r.Assignee.Unit, r.Assignee.Name)
	case ByMeeting:
		return titles[r.Source.Meeting]
	}
	return ""
}
