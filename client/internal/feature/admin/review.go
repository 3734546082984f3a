package admin

import (
	"bytes"
	"context"
	"io"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

// AddTaskReviewItem adds an item at the start of the agenda that reviews tasks from earlier meetings of the same kind,
// with a PDF of the open tasks and their progress. Calling it again updates the PDF. done is called once, on any
// goroutine; the PDF then appears among the uploads.
func (c *MeetingAdminService) AddTaskReviewItem(id string, done func(item meeting.ItemID, code string)) {
	kind := c.device.SessionView().Meetings[id].Kind
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		data, err := s.TaskList(ctx, "pdf", session.TaskFilter{Review: true, Kind: kind})
		if err != nil {
			done("", device.ErrorCode(err))
			return
		}
		done(c.attachTaskReview(id, File{
			Name: task.ReviewTitle + ".pdf", Title: task.ReviewTitle, Size: int64(len(data)),
			Open: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil },
		}))
	}, func(code string) { done("", code) })
}

// attachTaskReview attaches the task list to the review item, creating the item or replacing the old list as needed.
func (c *MeetingAdminService) attachTaskReview(id string, list File) (item meeting.ItemID, code string) {
	for _, u := range c.uploadsOf(id, false) { // check uploads first: a finished one is already in the agenda
		switch {
		case u.Name != list.Name:
		case u.Stage == UploadSending, u.Stage == UploadProcessing:
			return u.Item, "" // only seconds old
		default:
			c.CancelUpload(u.ID)
		}
	}
	state := c.device.SessionView().Meetings[id]
	for _, at := range state.Agenda {
		if state.Contents[at].Details.Title != task.ReviewTitle {
			continue
		}
		for _, doc := range state.Contents[at].Documents {
			if doc.Title == task.ReviewTitle {
				c.ReplaceFile(id, at, doc.ID, list)
				return at, ""
			}
		}
		c.AttachFile(id, at, list)
		return at, ""
	}
	first := meeting.ItemID("")
	if len(state.Agenda) > 0 && (state.Phase == meeting.Draft || state.Phase == meeting.Published) {
		first = state.Agenda[0]
	}
	if item, code = c.AddItem(id, ItemForm{Title: task.ReviewTitle, Kind: meeting.ItemReport}, first); code == "" {
		c.AttachFile(id, item, list)
	}
	return item, code
}
