package screentest

import (
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/office/tasks"
	"phonghop/client/internal/ui/display"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

func (f *Fake) Subtasks(id task.ID) []tasks.TaskRow {
	return slices.DeleteFunc(
		slices.Concat(f.TaskBoard.AssignedToUser, f.TaskBoard.AssignedByUser),
		func(r tasks.TaskRow) bool { return r.Parent != id },
	)
}

// SubtaskAssignOptions returns the possible assignees of a subtask: everybody except the parent task's assigner and the
// user.
func (f *Fake) SubtaskAssignOptions(task.ID) tasks.AssignOptions {
	no := func(p device.PersonRow) bool { return p.ID == "khoi" || p.ID == SampleUser.ID || p.IsProjector }
	return tasks.AssignOptions{
		CanAssign:          true,
		CanAssignInOwnName: true,
		People:             slices.DeleteFunc(SamplePeople(), no),
		RecentAssignees:    SamplePeople()[2:3],
	}
}

func (f *Fake) NewSubtask(parent task.ID) tasks.TaskDraft {
	r, _ := f.Task(parent)
	return tasks.TaskDraft{Parent: parent, DueDate: r.Due}
}

// FakeTasks holds the task data of a fake.
type FakeTasks struct {
	TaskBoard             tasks.Board
	OthersTasks           []tasks.TaskRow
	MayAssign             bool
	ItemWithOutdatedTasks meeting.ItemID
	SuggestedDrafts       []tasks.TaskDraft // parsed from the conclusion
	AssignedDrafts        []tasks.TaskDraft
	History               []tasks.HistoryEntry
	Attachments           tasks.Attachments
	Alerts                tasks.Alerts
	Query                 tasks.AssignedTaskQuery
	SendAfterUploads      func([]task.File) error // the step that waits for its uploads
	Origin                tasks.Origin
	// CalendarPath is the path of the calendar feed, which has been replaced calendarRenewalCount times.
	CalendarPath         string
	calendarRenewalCount int
}

func (f *Fake) Board() tasks.Board { return f.TaskBoard }

func (f *Fake) RemovedTasks() []task.Task { return f.Alerts.RemovedTasks }

func (f *Fake) DismissRemovedTask(id task.ID) { f.record("dismiss %s", id) }

func (f *Fake) TakeTaskAlerts() tasks.Alerts {
	w := f.Alerts
	f.Alerts = tasks.Alerts{}
	return w
}

func (f *Fake) AssignedTasks(query tasks.AssignedTaskQuery) []tasks.TaskGroup {
	f.Query = query
	if query.GroupBy == tasks.ByUnit {
		return []tasks.TaskGroup{{Name: "Sở Tài chính", Rows: f.TaskBoard.AssignedByUser, OverdueCount: 1}}
	}
	return []tasks.TaskGroup{{Rows: f.TaskBoard.AssignedByUser}}
}

func (f *Fake) CanAssignTasks() bool { return f.MayAssign }

func (f *Fake) TaskHistory(task.ID) []tasks.HistoryEntry { return f.History }

func (f *Fake) TaskOrigin(task.ID) tasks.Origin { return f.Origin }

func (f *Fake) Task(id task.ID) (tasks.TaskRow, bool) {
	all := slices.Concat(f.TaskBoard.AssignedToUser, f.TaskBoard.AssignedByUser)
	at := slices.IndexFunc(all, func(r tasks.TaskRow) bool { return r.ID == id })
	if at < 0 {
		return tasks.TaskRow{}, false
	}
	return all[at], true
}

func (f *Fake) MarkTaskSeen(id task.ID) {
	f.record("saw task %s", id)
	for i := range f.TaskBoard.AssignedToUser {
		f.TaskBoard.AssignedToUser[i].HasUnseenChange = f.TaskBoard.AssignedToUser[i].HasUnseenChange &&
			f.TaskBoard.AssignedToUser[i].ID != id
	}
}

func (f *Fake) TaskAssignOptions() tasks.AssignOptions {
	return tasks.AssignOptions{
		CanAssign:          f.MayAssign,
		CanAssignInOwnName: f.MayAssign,
		People:             SamplePeople(),
		RecentAssignees:    SamplePeople()[2:3],
	}
}

func (f *Fake) TaskMonthCalendar(month time.Time) tasks.MonthCalendar {
	d := tasks.MonthCalendar{TodayDate: SampleMeetingTime.Format(time.DateOnly)}
	for day := month; !month.IsZero() && day.Month() == month.Month(); day = day.AddDate(0, 0, 1) {
		d.DaysOff = append(d.DaysOff, day.Weekday() == time.Saturday || day.Weekday() == time.Sunday)
	}
	return d
}

func (f *Fake) AssignTask(draft tasks.TaskDraft) (task.ID, error) {
	f.AssignedDrafts = append(f.AssignedDrafts, draft)
	return "t", f.CommandErr
}

// ParseTaskSentence recognizes one name and one date.
func (f *Fake) ParseTaskSentence(sentence string, _ task.Source) (assignee meeting.PersonID, helpers []meeting.PersonID, dueDate string) {
	if strings.Contains(sentence, "Sở Tài chính") {
		assignee = "ha"
	}
	if strings.Contains(sentence, "15/12") {
		dueDate = "2026-12-15"
	}
	return assignee, nil, dueDate
}

func (f *Fake) SuggestConclusionTasks(string, meeting.ItemID) []tasks.TaskDraft {
	return f.SuggestedDrafts
}

func (f *Fake) HasUnassignedTasks(string, meeting.ItemID) bool { return len(f.SuggestedDrafts) > 0 }

func (f *Fake) NewConclusionTask(id string, item meeting.ItemID) tasks.TaskDraft {
	return tasks.TaskDraft{Assigner: "khoi", Source: task.Source{Meeting: id, Item: item, Conclusion: 2}}
}

func (f *Fake) AttachToStep(_ string, file desk.File) {
	f.Attachments.Files = append(f.Attachments.Files, desk.Upload{
		ID:         file.Name,
		Name:       file.Name,
		TotalBytes: 4_000_000,
		SentBytes:  2_000_000,
		Stage:      desk.UploadSending,
	})
}

func (f *Fake) DetachFromStep(_, uploadID string) {
	f.Attachments.Files = slices.DeleteFunc(f.Attachments.Files, func(u desk.Upload) bool { return u.ID == uploadID })
}

func (f *Fake) StepAttachments(string) tasks.Attachments {
	return tasks.Attachments{Files: slices.Clone(f.Attachments.Files), SendPending: f.Attachments.SendPending}
}

func (f *Fake) HasWaitingStep() bool { return f.Attachments.SendPending }

func (f *Fake) CancelSendStep(string) {
	f.Attachments.SendPending = false
	f.SendAfterUploads = nil
}

func (f *Fake) SendStep(_ string, send func([]task.File) error) (bool, error) {
	if slices.ContainsFunc(f.Attachments.Files, func(u desk.Upload) bool { return u.Stage != desk.UploadDone }) {
		f.Attachments.SendPending = true
		f.SendAfterUploads = send
		return true, nil
	}
	return false, send(make([]task.File, len(f.Attachments.Files)))
}

func (f *Fake) TaskDocument(_ task.ID, hash string) (display.Document, error) {
	return f.Document("", "", hash)
}

func (f *Fake) SetTaskDeadline(id task.ID, dueDate, text string) error {
	return f.recordCommand("due of %s: %s, %s", id, dueDate, text)
}

func (f *Fake) SubmitTaskResult(id task.ID, text string, files ...task.File) error {
	return f.recordCommand("hand in %s: %s, %d files", id, text, len(files))
}

func (f *Fake) ConfirmTaskComplete(r tasks.TaskRow) error {
	return f.recordCommand("confirm %s of %s", r.Result.ID, r.ID)
}

// MeetingTasks returns OthersTasks.
func (f *Fake) MeetingTasks(string) ([]tasks.TaskRow, bool) { return f.OthersTasks, true }

func (f *Fake) HasOutdatedTasks(_ string, item meeting.ItemID) bool {
	return item == f.ItemWithOutdatedTasks
}

func (f *Fake) RevisionOf(t task.Task) tasks.TaskDraft {
	return tasks.TaskDraft{
		Revises:     t.ID,
		Description: t.Description,
		Assignee:    t.Assignee.Person,
		DueDate:     t.Due,
		Source:      t.Source,
	}
}
