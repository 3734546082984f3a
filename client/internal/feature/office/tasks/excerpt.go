package tasks

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/notesummary"
	"phonghop/shared/protocol"
)

// defaultExcerptWorkdays is the time that the form proposes for an instruction whose note has no deadline.
const defaultExcerptWorkdays = 5

// NewExcerptTask returns the draft for passing on a mark, which has at least one stroke. Its description is the mark's typed note. It is
// for information if the user may not assign tasks. choices has everyone to whom it can go, the likely ones first. chosen is the index of
// the one that the note names, or -1.
func (svc *Service) NewExcerptTask(
	meetingID string,
	at agenda.Position,
	mark []ink.Stroke,
) (draft TaskDraft, choices []Choice, chosen int) {
	box := notesummary.PlaceOf(mark)
	draft.Excerpt = &task.Excerpt{Box: [4]float64{box.MinX, box.MinY, box.MaxX, box.MaxY}}
	draft.Source = task.Source{
		Meeting:  meetingID,
		Item:     at.Item,
		Document: at.Place.Document,
		Version:  at.Place.Version,
		Page:     at.Place.Page,
	}
	for _, s := range mark {
		if s.Tool != ink.Note {
			draft.Excerpt.Strokes = append(draft.Excerpt.Strokes, s)
		} else if !notesummary.IsWarningNote(s) {
			draft.Description = strings.TrimSpace(draft.Description + "\n" + s.Text)
		}
	}

	v := svc.device.SessionView()
	options := svc.TaskAssignOptions()
	named, _, due := svc.ParseTaskSentence(draft.Description, draft.Source)
	draft.IsForInformation = !options.CanAssignInOwnName && !v.Meetings[meetingID].People[v.Me.ID].Member
	draft.DueDate = due
	if due == "" {
		draft.DueDate = v.Roster.DaysOff.AddWorkdays(svc.now(), defaultExcerptWorkdays).In(workday.VietnamTimeZone).Format(time.DateOnly)
	}

	m := v.Meetings[meetingID]
	likely := []meeting.PersonID{named, m.ItemDetails(at.Item).Reporter}
	for _, p := range options.RecentAssignees {
		likely = append(likely, p.ID)
	}
	isOutside := func(who meeting.PersonID) bool { return !m.MaySeeItem(who, at.Item) }
	likely = append(likely, slices.DeleteFunc(m.PeopleByPrecedence(), isOutside)...)
	rank := func(c Choice) int {
		if i := slices.Index(likely, c.Parties[0].Person); i >= 0 && c.Unit == "" {
			return i
		}
		return len(likely)
	}

	all := svc.AssigneeChoices(slices.DeleteFunc(options.People, func(p device.PersonRow) bool { return p.IsOutsider }))
	choices = slices.DeleteFunc(slices.Concat(all.Units, all.People), func(c Choice) bool { return c.Parties[0].Person == v.Me.ID })
	slices.SortStableFunc(choices, func(a, b Choice) int { return rank(a) - rank(b) })
	return draft, choices, slices.IndexFunc(choices, func(c Choice) bool { return named != "" && c.Parties[0].Person == named })
}

// DefaultExcerptText returns the description of a draft from NewExcerptTask that has no typed words. It names no document, because the
// assignee may not see that.
func (svc *Service) DefaultExcerptText(draft TaskDraft) string {
	action := "Thực hiện ý kiến ghi ở trang "
	if draft.IsForInformation {
		action = "Xem đoạn đánh dấu ở trang "
	} else if !slices.ContainsFunc(draft.Excerpt.Strokes, func(s ink.Stroke) bool { return s.Tool == ink.Pen }) {
		action = "Xem xét, xử lý đoạn đánh dấu ở trang "
	}
	return action + strconv.Itoa(draft.Source.Page) + " của tài liệu"
}

// ExcerptPage is the page of a task's excerpt, as far as one person may know it.
type ExcerptPage struct {
	// Hash and Title are those of the document's version. Both are "" if the person may not read it, or it was removed.
	Hash, Title     string
	HasLaterVersion bool
	// IsLoading means that the user takes part in the meeting, but the device does not have it yet.
	IsLoading bool
}

// ExcerptPage returns what a person gets of the page of a source, by the user's state of its meeting.
func (svc *Service) ExcerptPage(source task.Source, reader meeting.PersonID) ExcerptPage {
	v := svc.device.SessionView()
	m := v.Meetings[source.Meeting]
	if !m.Exists() {
		isSource := func(listed protocol.MeetingSummary) bool { return listed.ID == source.Meeting }
		return ExcerptPage{IsLoading: slices.ContainsFunc(v.List.Meetings, isSource) || slices.ContainsFunc(v.List.NonMeetings, isSource)}
	}

	d, _ := m.Contents[source.Item].Document(source.Document)
	version, exists := d.Version(source.Version)
	if !exists || !m.MaySeeItem(reader, source.Item) {
		return ExcerptPage{}
	}
	return ExcerptPage{Hash: version.Hash, Title: d.Title, HasLaterVersion: version.Number < d.LatestVersion().Number}
}
