//go:build !js

package desk

import (
	"testing"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
)

func TestTaskReviewIsUploadedOnce(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.AddItem{ID: "1", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: task.TaskReviewItemTitle}})

	c := NewMeetingService(devicetest.New(t, m.View("van"), agendatest.CommandTime))
	list := File{Name: task.TaskReviewItemTitle + ".pdf", Title: task.TaskReviewItemTitle}
	last := ""
	for _, x := range []struct {
		before UploadStage
		again  bool // replaced by a new upload
	}{{UploadWaiting, true}, {UploadWaiting, true}, {UploadSending, false}, {UploadProcessing, false}, {UploadFailed, true}} {
		if len(c.uploads) > 0 {
			c.uploads[0].Stage = x.before
		}
		if item, err := c.attachTaskReview("m", list); item != "1" || err != nil {
			t.Fatalf("%s: on item %q, %s", x.before, item, err)
		}

		all := c.uploadsOf("m", false)
		if len(all) != 1 || (all[0].ID != last) != x.again {
			t.Fatalf("after one that is %s: %+v", x.before, all)
		}

		last = all[0].ID
	}
}
