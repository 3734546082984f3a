package preparing

import (
	"bytes"
	"context"
	"io"

	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/task"
)

// ReviewTasks puts what came of the conclusions of earlier meetings of the same kind
// at the beginning of a meeting's agenda, with a list of the open tasks and how far each has come, which every
// screen can show. Once more it brings the list up to date. done is called once, on
// any goroutine; the list then shows among the uploads, as every file does.
func (c *Preparing) ReviewTasks(id string, done func(item meeting.ItemID, code string)) {
	kind := c.device.Seen().Meetings[id].Kind
	c.device.Background(func(ctx context.Context, s *session.Server) {
		data, err := s.TaskList(ctx, "pdf", session.TaskLook{Review: true, Kind: kind})
		if err != nil {
			done("", device.Code(err))
			return
		}
		done(c.review(id, File{
			Name: task.ReviewTitle + ".pdf", Title: task.ReviewTitle, Size: int64(len(data)),
			Open: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil },
		}))
	}, func(code string) { done("", code) })
}

// review adds the list to the item, or takes the place of that which it has.
func (c *Preparing) review(id string, list File) (item meeting.ItemID, code string) {
	for _, u := range c.uploadsOf(id, false) { // before the agenda: what has left this list is there
		switch {
		case u.Name != list.Name:
		case u.Stage == UploadSending, u.Stage == UploadReading:
			return u.Item, "" // it is seconds old
		default:
			c.CancelUpload(u.ID)
		}
	}
	state := c.device.Seen().Meetings[id]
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
