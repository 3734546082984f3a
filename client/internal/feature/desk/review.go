package desk

import (
	"bytes"
	"context"
	"io"
	"slices"
	"strings"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// TasksToReview returns the request for the counts of the tasks that a meeting may review openly.
func (svc *MeetingService) TasksToReview(meetingID string) protocol.Request[protocol.TaskStats] {
	return forReviewAt(svc.device.SessionView().Meetings[meetingID], protocol.GetTaskStats.At())
}

// forReviewAt selects the tasks from meetings of m's kind, and those that its chairs assigned outside any meeting. See [Z8].
func forReviewAt[Reply any](m meeting.State, request protocol.Request[Reply]) protocol.Request[Reply] {
	var chairs []string
	for id, p := range m.People {
		if p.HasRole(meeting.Chair) {
			chairs = append(chairs, string(id))
		}
	}
	slices.Sort(chairs)
	return request.Flag("review", true).Query("kind", m.Kind).Query("chairs", strings.Join(chairs, ","))
}

// AddTaskReviewItem adds an item at the start of the agenda for reviewing earlier tasks. It attaches a PDF that lists
// the tasks of TasksToReview, with their progress. A second call updates the PDF. The
// done callback is called once, on any goroutine; the PDF then appears among the uploads.
func (svc *MeetingService) AddTaskReviewItem(meetingID string, done func(item meeting.ItemID, err error)) {
	request := forReviewAt(svc.device.SessionView().Meetings[meetingID], protocol.ExportTasks.At().Query("format", "pdf"))
	svc.device.RunRequest(func(ctx context.Context, s *session.Server) {
		list, err := session.Fetch(ctx, s, request)
		if err != nil {
			done("", err)
			return
		}

		done(svc.attachTaskReview(meetingID, File{
			Name:  task.TaskReviewItemTitle + ".pdf",
			Title: task.TaskReviewItemTitle,
			Size:  int64(len(list.Data)),
			Open:  func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(list.Data)), nil },
		}))
	}, func(err error) { done("", err) })
}

// attachTaskReview attaches the task list to the review item, creating the item or replacing the old list as needed.
func (svc *MeetingService) attachTaskReview(meetingID string, taskList File) (item meeting.ItemID, err error) {
	for _, u := range svc.uploadsOf(meetingID, false) { // check uploads first: a finished one is already in the agenda
		if u.Name != taskList.Name {
			continue
		}
		if u.Stage == UploadSending || u.Stage == UploadProcessing {
			return u.Item, nil // the running upload is recent, so do not start another
		}
		svc.CancelUpload(u.ID)
	}

	state := svc.device.SessionView().Meetings[meetingID]
	for _, at := range state.Agenda {
		if state.Contents[at].Details.Title != task.TaskReviewItemTitle {
			continue
		}

		for _, doc := range state.Contents[at].Documents {
			if doc.Title == task.TaskReviewItemTitle {
				svc.ReplaceFile(meetingID, at, doc.ID, taskList)
				return at, nil
			}
		}

		svc.AttachFile(meetingID, at, taskList)
		return at, nil
	}

	first := meeting.ItemID("")
	if len(state.Agenda) > 0 && (state.Phase == meeting.Draft || state.Phase == meeting.Published) {
		first = state.Agenda[0]
	}
	if item, err = svc.AddItem(meetingID, ItemForm{Title: task.TaskReviewItemTitle, Kind: meeting.ItemReport}, first); err == nil {
		svc.AttachFile(meetingID, item, taskList)
	}

	return item, err
}
