package assigning

import (
	"slices"

	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/task"
)

// Past is a step of a task with the names of its people, as far as they are known.
type Past struct {
	task.Step
	By, For string
}

// Origin is what a task came from, as its person may know it.
type Origin struct {
	// Title is the meeting's, "" for who did not take part; Paper is how people name
	// the paper.
	Title, Paper string
	Meeting      string
	Item         meeting.ItemID
}

// TaskHistory lists the steps of a task, the latest first.
func (a *Assigning) TaskHistory(id task.ID) []Past {
	v := a.device.Seen()
	x, _ := v.Tasks.Task(id)
	out := make([]Past, 0, len(x.Steps))
	for _, s := range slices.Backward(x.Steps) {
		if s.Kind == (task.PersonRemoved{}).Kind() {
			s.To.Name = nameIn(v, x, s.To.Person)
		}
		out = append(out, Past{s, nameIn(v, x, s.By), nameIn(v, x, s.For)})
	}
	return out
}

// nameIn is what somebody is called: in the room, or in the task if he left it.
func nameIn(v session.View, x task.Task, who meeting.PersonID) string {
	if p, there := v.Roster.People[who]; there {
		return p.Name
	}
	for _, p := range append([]task.Party{x.Assigner, x.Assignee}, x.Helpers...) {
		if p.Person == who {
			return p.Name
		}
	}
	return ""
}

// TaskOrigin is what a task came from.
func (a *Assigning) TaskOrigin(id task.ID) Origin {
	v := a.device.Seen()
	x, _ := v.Tasks.Task(id)
	out := Origin{Paper: x.Source.Paper}
	at := slices.IndexFunc(v.List, func(m protocol.MeetingSummary) bool { return m.ID == x.Source.Meeting })
	if x.Source.Meeting != "" && at >= 0 {
		out.Title, out.Meeting, out.Item = v.List[at].Title, x.Source.Meeting, x.Source.Item
	}
	return out
}
