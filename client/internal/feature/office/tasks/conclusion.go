package tasks

import (
	"cmp"
	"slices"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/task"
	"phonghop/shared/text"
)

// Conclusion is a text of an item's conclusion, with the tasks that mark its sentences.
type Conclusion struct {
	Sentences []task.Sentence
	Marks     []task.Mark
	// Suggested has the sentences that read as assignments and have no task. It is empty while the meeting's tasks are being fetched.
	Suggested []task.Sentence
	// IsIssued and IsNoticeIssued are as in meeting.State.IsConclusionIssued and IsNoticeIssued.
	IsIssued, IsNoticeIssued bool

	otherTasks int // of the item, that quote no sentence
}

type readingInput struct {
	Text, Day string
	Room      roster.State
	Item      meeting.AgendaItem
}

var readings = memo.New("read conclusion", func(in readingInput) task.Reading {
	return task.Read(in.Text, task.Candidates(in.Room, in.Item), in.Day)
})

func readConclusion(v session.View, meetingID string, item meeting.ItemID, text string) task.Reading {
	m := v.Meetings[meetingID]
	key := meetingID + "/" + string(item)
	if saved, _ := m.Contents[item].Conclusion(); saved.Text != text {
		key += "/typed"
	}
	return readings.Get(v.Memo, key, readingInput{Text: text, Day: m.DayOfItem(item), Room: v.Roster, Item: m.Items[item]})
}

// SavedConclusion returns the text of an item's conclusion without what is still being typed.
func (svc *Service) SavedConclusion(meetingID string, item meeting.ItemID) string {
	saved, _ := svc.device.SessionView().Meetings[meetingID].Contents[item].Conclusion()
	return saved.Text
}

// ReadConclusion finds an item's tasks in a text of its conclusion, which need not be saved yet.
func (svc *Service) ReadConclusion(meetingID string, item meeting.ItemID, text string) Conclusion {
	c, isLoaded := svc.readConclusion(meetingID, item, text)
	if !isLoaded && svc.device.SessionView().ConnState == session.ConnLive {
		c.Suggested = nil
	}
	return c
}

func (svc *Service) readConclusion(meetingID string, item meeting.ItemID, text string) (c Conclusion, isLoaded bool) {
	v := svc.device.SessionView()
	reading := readConclusion(v, meetingID, item, text)
	all, isLoaded := svc.tasksOfItem(meetingID, item)
	c = Conclusion{
		Sentences:      reading.Sentences,
		Marks:          reading.Marks(all...),
		IsIssued:       v.Meetings[meetingID].IsConclusionIssued(item),
		IsNoticeIssued: v.Meetings[meetingID].IsNoticeIssued(item),
	}

	c.Suggested = slices.DeleteFunc(slices.Clone(c.Sentences), func(s task.Sentence) bool {
		isMarked := slices.ContainsFunc(c.Marks, func(m task.Mark) bool { return m.Sentence.From <= s.From && s.From < m.Sentence.To })
		return isMarked || !s.IsAssignment
	})

	// The sentence of a task that was withdrawn, or that is no longer a mark, is not suggested again.
	for _, t := range slices.DeleteFunc(all, task.Task.IsMark) {
		before := len(c.Suggested)
		c.Suggested = slices.DeleteFunc(c.Suggested, func(s task.Sentence) bool { return IsSameSentence(s.Description, t.Description) })
		if len(c.Suggested) == before && t.Parent == "" {
			c.otherTasks++
		}
	}

	return c, isLoaded
}

// IsSameSentence reports whether two texts differ only in spaces, list numbers and final punctuation.
func IsSameSentence(a, b string) bool {
	return slices.Equal(task.PlainSentences(a), task.PlainSentences(b))
}

// SuggestConclusionTasks returns a draft for each sentence of an item's conclusion that reads as an assignment and has no task.
func (svc *Service) SuggestConclusionTasks(meetingID string, item meeting.ItemID) (drafts []TaskDraft) {
	c, _ := svc.readConclusion(meetingID, item, svc.SavedConclusion(meetingID, item))
	for _, s := range c.Suggested {
		drafts = append(drafts, svc.DraftOfSentence(meetingID, item, s))
	}
	return drafts
}

// HasUnassignedTasks reports whether an item's conclusion gives more tasks than were assigned from the item. A task in other words
// counts as assigned.
func (svc *Service) HasUnassignedTasks(meetingID string, item meeting.ItemID) bool {
	c, _ := svc.readConclusion(meetingID, item, svc.SavedConclusion(meetingID, item))
	return len(c.Suggested) > c.otherTasks
}

// HasOutdatedTasks reports whether any task of an item disagrees with its conclusion, before that is issued.
func (svc *Service) HasOutdatedTasks(meetingID string, item meeting.ItemID) bool {
	c, _ := svc.readConclusion(meetingID, item, svc.SavedConclusion(meetingID, item))
	return !c.IsIssued && slices.ContainsFunc(c.Marks, task.Mark.IsOutdated)
}

// StatesOtherDeadline reports whether a document is refused because an item's conclusion states another deadline than its task.
func (svc *Service) StatesOtherDeadline(meetingID string, kind official.Kind, item meeting.ItemID) bool {
	c, _ := svc.readConclusion(meetingID, item, svc.SavedConclusion(meetingID, item))
	state := svc.device.SessionView().Meetings[meetingID]
	return state.MustStateTaskDeadlines(kind, item) && slices.ContainsFunc(c.Marks, task.Mark.StatesOtherDue)
}

// isOutdated is HasOutdatedTasks for one task. It is false while the task's item is not loaded.
func isOutdated(v session.View, t task.Task) bool {
	m := v.Meetings[t.Source.Meeting]
	content := m.Contents[t.Source.Item]
	if !t.IsMark() || len(content.Conclusions) == 0 || m.IsConclusionIssued(t.Source.Item) {
		return false
	}

	saved, _ := content.Conclusion()
	return readConclusion(v, t.Source.Meeting, t.Source.Item, saved.Text).Marks(t)[0].IsOutdated()
}

// DraftOfSentence returns the draft of a task that marks a sentence of an item's conclusion.
func (svc *Service) DraftOfSentence(meetingID string, item meeting.ItemID, s task.Sentence) TaskDraft {
	d := svc.NewItemTask(meetingID, item)
	d.Description = s.Description
	d.DueDate = s.Due
	d.Assignee = s.Assignee
	d.Helpers = slices.Clone(s.Helpers)
	d.Source.Conclusion = svc.conclusionNumber(d.Source)
	return d
}

// conclusionNumber is at least 1, because the first revision may still be on its way.
func (svc *Service) conclusionNumber(source task.Source) int {
	_, number := svc.device.SessionView().Meetings[source.Meeting].Contents[source.Item].Conclusion()
	return max(number, 1)
}

// RevisionOf returns the draft that brings a task in line with the saved conclusion. See RevisionOfMark.
func (svc *Service) RevisionOf(t task.Task) TaskDraft {
	c, _ := svc.readConclusion(t.Source.Meeting, t.Source.Item, svc.SavedConclusion(t.Source.Meeting, t.Source.Item))
	at := slices.IndexFunc(c.Marks, func(m task.Mark) bool { return m.Task.ID == t.ID })
	if at < 0 {
		return UnmarkedDraft(t)
	}
	return svc.RevisionOfMark(c.Marks[at])
}

// RevisionOfMark returns the draft that brings a task in line with its sentence. It keeps what the sentence does not contradict.
// If the sentence is gone, that is UnmarkedDraft.
func (svc *Service) RevisionOfMark(m task.Mark) TaskDraft {
	d := UnmarkedDraft(m.Task)
	if m.IsGone {
		return d
	}

	d.Source.Conclusion = svc.conclusionNumber(d.Source)
	if m.HasOtherDue {
		d.DueDate = m.Sentence.Due
	}
	if m.HasOtherAssignee {
		d.Assignee = cmp.Or(m.Sentence.Assignee, d.Assignee)
	}

	if m.IsReworded {
		d.Description = m.Sentence.Description
		if _, before, _ := svc.ParseTaskSentence(m.Task.Description, d.Source); !slices.Equal(before, m.Sentence.Helpers) {
			d.Helpers = slices.Clone(m.Sentence.Helpers)
		}
	}

	d.Helpers = slices.DeleteFunc(d.Helpers, func(h meeting.PersonID) bool { return h == d.Assignee })
	return d
}

// UnmarkedDraft returns the draft that keeps a task as it is, but no longer as a mark.
func UnmarkedDraft(t task.Task) TaskDraft {
	d := TaskDraft{Revises: t.ID, Description: t.Description, DueDate: t.Due, Assignee: t.Assignee.Person, Source: t.Source}
	d.Replaces = text.BaseOf(t.Description)
	d.Source.Conclusion = 0
	for _, h := range t.Helpers {
		d.Helpers = append(d.Helpers, h.Person)
	}
	return d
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

	if draft.Assignee != "" && draft.Assignee != old.Assignee.Person {
		if err := svc.device.SubmitTask(task.Reassign{Ref: ref, Step: NewStepID(), To: task.Party{Person: draft.Assignee}}); err != nil {
			return err
		}
	}

	return svc.device.SubmitTask(task.Amend{
		Ref:         ref,
		Description: draft.Description,
		Helpers:     Parties(draft.Helpers),
		Conclusion:  draft.Source.Conclusion,
		Unmark:      draft.Source.Conclusion == 0,
		Replaces:    draft.Replaces,
	})
}

// TasksOfNotice returns a draft for each assignment in the text of a notice that has no task yet, and the tasks that it has. blank is the
// draft of a task from that notice. Nothing is suggested while the meeting's tasks are being fetched.
func (svc *Service) TasksOfNotice(blank TaskDraft, text string) (suggested []TaskDraft, assigned []TaskRow) {
	all, isLoaded := svc.MeetingTasks(blank.Source.Meeting)
	if !isLoaded {
		return nil, nil
	}

	v := svc.device.SessionView()
	reading := readings.Get(v.Memo, blank.Source.Meeting+"/notice", readingInput{
		Text: text,
		Day:  svc.today(),
		Room: v.Roster,
		Item: v.Meetings[blank.Source.Meeting].Items[blank.Source.Item],
	})
	for _, s := range reading.Sentences {
		hasTask := slices.ContainsFunc(all, func(r TaskRow) bool { return IsSameSentence(s.Description, r.Description) })
		if s.IsAssignment && !hasTask {
			d := blank
			d.Description = s.Description
			d.DueDate = s.Due
			d.Assignee = s.Assignee
			d.Helpers = slices.Clone(s.Helpers)
			suggested = append(suggested, d)
		}
	}

	return suggested, slices.DeleteFunc(slices.Clone(all), func(r TaskRow) bool { return r.Source != blank.Source })
}
