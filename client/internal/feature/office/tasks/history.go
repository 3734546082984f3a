package tasks

import (
	"slices"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// HistoryEntry is one step in a task's history, with the names of the people involved if they are known.
type HistoryEntry struct {
	task.HistoryStep
	AuthorName, OnBehalfOfName string
}

// Origin describes the meeting or document from which a task came. It contains only what the user may see.
type Origin struct {
	// Title is the meeting's title, or "" if the user did not take part. Document is the source document's reference.
	Title, Document string
	Meeting         string
	Item            meeting.ItemID
}

// TaskHistory lists a task's steps, newest first.
func (svc *Service) TaskHistory(id task.ID) []HistoryEntry {
	v := svc.device.SessionView()
	x, _ := v.Tasks.Task(id)
	out := make([]HistoryEntry, 0, len(x.Steps))
	for _, s := range slices.Backward(x.Steps) {
		if s.Kind == (task.PersonRemoved{}).Kind() {
			s.To.Name = personName(v, x, s.To.Person)
		}
		out = append(out, HistoryEntry{
			HistoryStep:    s,
			AuthorName:     personName(v, x, s.By),
			OnBehalfOfName: personName(v, x, s.For),
		})
	}

	return out
}

// personName returns a person's name from the room's roster. If the person was removed from the roster, it returns the
// name stored in the task.
func personName(v session.View, t task.Task, person meeting.PersonID) string {
	if p, exists := v.Roster.People[person]; exists {
		return p.Name
	}

	for _, p := range append([]task.Party{t.Assigner, t.Assignee}, t.Helpers...) {
		if p.Person == person && person != "" {
			return p.Name
		}
	}

	return ""
}

// TaskOrigin returns the source of a task.
func (svc *Service) TaskOrigin(id task.ID) Origin {
	v := svc.device.SessionView()
	x, _ := v.Tasks.Task(id)
	out := Origin{Document: x.Source.Title}

	at := slices.IndexFunc(v.List.Meetings, func(m protocol.MeetingSummary) bool { return m.ID == x.Source.Meeting })
	if x.Source.Meeting != "" && at >= 0 {
		out.Title = v.List.Meetings[at].Title
		out.Meeting = x.Source.Meeting
		out.Item = x.Source.Item
	}

	return out
}
