package assigning

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/task"
	"phonghop/shared/workday"
)

// usualPeople are as many as one sees at a glance.
const usualPeople = 4

// Giving is what somebody gives tasks with.
type Giving struct {
	// May is whether he gives any.
	May bool
	// Own: in his own name. Names are in whose names besides: of those who may chair
	// the meetings at hand of which he is a secretary.
	Own   bool
	Names []device.PersonRow
	// People are the room's, by precedence; Usual those to whom he gave tasks last.
	People, Usual []device.PersonRow
}

// MayGiveTasks tells whether this person gives tasks to others.
func (a *Assigning) MayGiveTasks() bool {
	v := a.device.Seen()
	return ownName(v) || len(othersNames(v)) > 0
}

// GivingTasks is what this person gives tasks with.
func (a *Assigning) GivingTasks() Giving {
	v := a.device.Seen()
	g := Giving{Own: ownName(v), Names: othersNames(v)}
	g.May = g.Own || len(g.Names) > 0
	for _, p := range v.Roster.Sorted() {
		if p.Kind != roster.KindProjector {
			g.People = append(g.People, device.PersonOf(p))
		}
	}
	all := v.Tasks.All()
	for i := len(all) - 1; i >= 0 && len(g.Usual) < usualPeople; i-- {
		who := all[i].Assignee.Person
		p, there := v.Roster.People[who]
		if there && all[i].MayActAsAssigner(v.Me.ID) && who != v.Me.ID && !slices.ContainsFunc(g.Usual, func(u device.PersonRow) bool { return u.ID == who }) {
			g.Usual = append(g.Usual, device.PersonOf(p))
		}
	}
	return g
}

// ownName reports what the server decides by: who chairs a meeting of the room, or
// prepares meetings.
func ownName(v session.View) bool {
	return v.Me.Admin || slices.ContainsFunc(v.List, func(m protocol.MeetingSummary) bool { return slices.Contains(m.Roles, string(meeting.Chair)) })
}

func othersNames(v session.View) (out []device.PersonRow) {
	for _, m := range v.Meetings {
		if !m.People[v.Me.ID].Has(meeting.Secretary) {
			continue
		}
		for _, p := range m.People {
			who, there := v.Roster.People[p.Person]
			if there && p.Has(meeting.Chair) && p.Person != v.Me.ID && !slices.ContainsFunc(out, func(o device.PersonRow) bool { return o.ID == p.Person }) {
				out = append(out, device.PersonOf(who))
			}
		}
	}
	slices.SortFunc(out, func(a, b device.PersonRow) int {
		return cmp.Or(cmp.Compare(a.Order, b.Order), strings.Compare(string(a.ID), string(b.ID)))
	})
	return out
}

// Days are those of a month, for choosing a last one.
type Days struct {
	Today string // 2006-01-02
	Off   []bool // of each day, whether it is no working day
}

// TaskDays are the days of the month of a moment.
func (a *Assigning) TaskDays(month time.Time) Days {
	off := a.device.Seen().Roster.DaysOff
	d := Days{Today: a.today()}
	first := time.Date(month.Year(), month.Month(), 1, 12, 0, 0, 0, workday.Zone)
	for day := first; day.Month() == first.Month(); day = day.AddDate(0, 0, 1) {
		d.Off = append(d.Off, !off.Is(day))
	}
	return d
}

// knowing are the people to whom a task is proposed by itself: the room's, but of a
// restricted item only those who may know it. To others a person gives it, who has
// read what he writes.
func knowing(v session.View, of task.Source) []roster.Person {
	item := v.Meetings[of.Meeting].Items[of.Item]
	return slices.DeleteFunc(v.Roster.Sorted(), func(p roster.Person) bool { return item.Restricted && !slices.Contains(item.Audience, p.ID) })
}

// ReadTask reads who is to do something, and until when, out of a sentence under
// way on what a task comes from. What it does not say is empty.
func (a *Assigning) ReadTask(sentence string, of task.Source) (lead meeting.PersonID, helpers []meeting.PersonID, due string) {
	v, today := a.device.Seen(), a.today()
	if all := task.Propose(sentence, knowing(v, of), today); len(all) > 0 {
		return all[0].Assignee, all[0].Helpers, all[0].Due
	}
	return "", nil, task.ParseDueDate(sentence, today)
}

// ConclusionTask is a task to be given for an item's conclusion, in the name of who
// presides.
func (a *Assigning) ConclusionTask(id string, item meeting.ItemID) Wish {
	v := a.device.Seen()
	m := v.Meetings[id]
	_, number := m.Contents[item].Conclusion()
	w := Wish{Giver: presides(m), Source: task.Source{Meeting: id, Item: item, Conclusion: number}}
	if w.Giver == v.Me.ID {
		w.Giver = ""
	}
	return w
}
