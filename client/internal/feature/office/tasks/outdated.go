package tasks

import (
	"slices"
	"strings"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/task"
	"phonghop/shared/text"
)

// HasOutdatedTasks reports whether any task of an item is outdated. See task.Task.IsOutdated.
func (svc *Service) HasOutdatedTasks(meetingID string, item meeting.ItemID) bool {
	return len(svc.outdatedTasks(meetingID, item)) > 0
}

func (svc *Service) outdatedTasks(meetingID string, item meeting.ItemID) []task.Task {
	revisions := svc.device.SessionView().Meetings[meetingID].Contents[item].Conclusions
	if len(revisions) < 2 {
		return nil
	}
	return slices.DeleteFunc(svc.tasksOfItem(meetingID, item), func(t task.Task) bool { return !t.IsOutdated(revisions) })
}

// RevisionOf returns the draft that brings an outdated task in line with its conclusion. Its description is the changed
// sentence, or the task's own if none resembles the old one.
func (svc *Service) RevisionOf(t task.Task) TaskDraft {
	parse := func(sentence string, source task.Source) (meeting.PersonID, []meeting.PersonID, string) {
		assignee, helpers, _ := svc.ParseTaskSentence(sentence, source)
		return assignee, helpers, task.ParseDueDate(sentence, string(org.DateOf(t.AssignedAt))) // "within 5 days" counts from then
	}
	return revisionOf(t, svc.device.SessionView().Meetings[t.Source.Meeting].Contents[t.Source.Item].Conclusions, parse)
}

func revisionOf(t task.Task, revisions []meeting.Conclusion, parse sentenceParser) TaskDraft {
	d := TaskDraft{Revises: t.ID, Description: t.Description, Source: t.Source}
	if t.IsOutdated(revisions) {
		d.Source.Conclusion = len(revisions)
		before := task.Sentences(revisions[t.Source.Conclusion-1].Text)
		after := task.Sentences(revisions[len(revisions)-1].Text)
		origin := mostSimilar(before, t.Description, 0.2)
		revised := mostSimilar(after, origin, 0.5)
		if revised != "" && mostSimilar(before, revised, 0.5) == origin && revised != origin && len(task.Sentences(t.Description)) == 1 {
			t.Description = origin
			d.Description = revised
		}
	}

	d.Assignee, d.Helpers, d.DueDate = parse(d.Description, d.Source)
	d.keepUnchangedFields(t, parse)
	if today := string(org.DateOf(t.AssignedAt)); d.Source.Conclusion != t.Source.Conclusion {
		before := proposedDue(revisions[t.Source.Conclusion-1].Text, t.Description, today)
		if after := proposedDue(revisions[len(revisions)-1].Text, d.Description, today); after != "" && after != before {
			d.DueDate = after
		}
	}

	return d
}

// proposedDue returns the deadline that a conclusion states in the clause after one of its sentences, or "".
func proposedDue(conclusion, sentence, today string) string {
	for _, p := range task.ProposeFromConclusion(conclusion, nil, today) {
		if strings.HasPrefix(p.Description, sentence) && task.ParseDueDate(p.Description, today) == "" {
			return p.Due
		}
	}
	return ""
}

// mostSimilar returns the sentence with the highest wordSimilarity to another, or "" if that is below the minimum.
func mostSimilar(sentences []string, to string, minimum float64) (out string) {
	for _, s := range sentences {
		if similarity := wordSimilarity(s, to); similarity >= minimum {
			out = s
			minimum = similarity
		}
	}
	return out
}

// sentenceParser is the type of Service.ParseTaskSentence.
type sentenceParser func(string, task.Source) (assignee meeting.PersonID, helpers []meeting.PersonID, due string)

// keepUnchangedFields takes the task's values where its sentence and the draft's agree, because a person may have changed them.
func (d *TaskDraft) keepUnchangedFields(t task.Task, parse sentenceParser) {
	assignee, helpers, due := parse(t.Description, t.Source)
	if d.Assignee == assignee {
		d.Assignee = t.Assignee.Person
	}
	if d.DueDate == due {
		d.DueDate = t.Due
	}

	if slices.Equal(d.Helpers, helpers) {
		d.Helpers = nil
		for _, h := range t.Helpers {
			d.Helpers = append(d.Helpers, h.Person)
		}
	}

	d.Helpers = slices.DeleteFunc(d.Helpers, func(h meeting.PersonID) bool { return h == d.Assignee })
}

// wordSimilarity returns the Jaccard index, from 0 to 1, of the words of two texts.
func wordSimilarity(a, b string) float64 {
	count := func(s string) int {
		words := text.Tokens(text.LowerWithAccents(s))
		slices.Sort(words)
		return len(slices.Compact(words))
	}
	union := count(a + " " + b)
	return float64(count(a)+count(b)-union) / float64(max(union, 1))
}

// reviseTask changes what differs from the draft. The deadline comes first, because it is the most likely to be refused.
func (svc *Service) reviseTask(draft TaskDraft) error {
	old, _ := svc.Task(draft.Revises)
	if !old.IsApprover { // an assignee's commands would be requests
		return device.NewError(meeting.NotAllowed)
	}

	ref := task.Ref{Task: old.ID}
	if draft.DueDate != old.Due {
		if err := svc.SetTaskDeadline(old.ID, draft.DueDate, ""); err != nil {
			return err
		}
	}

	if draft.Assignee != old.Assignee.Person {
		if err := svc.device.SubmitTask(task.Reassign{Ref: ref, Step: NewStepID(), To: task.Party{Person: draft.Assignee}}); err != nil {
			return err
		}
	}

	return svc.device.SubmitTask(task.Amend{
		Ref:         ref,
		Description: draft.Description,
		Helpers:     Parties(draft.Helpers),
		Conclusion:  draft.Source.Conclusion,
	})
}
