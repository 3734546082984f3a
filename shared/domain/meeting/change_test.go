package meeting_test

import (
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
)

// The state records which changes were made after the meeting was published.
func TestChangesAfterPublication(t *testing.T) {
	w := newDraftMeeting(t)
	w.mustDo(t, secretary, meeting.Describe{Description: meeting.Description{Title: "Phiên họp", Starts: meetingStartTime, Place: "Phòng A"}})
	w.mustDo(t, secretary, meeting.Publish{})
	if w.state.Rescheduled != (meeting.RescheduleRecord{}) || !w.state.Items["alpha"].AddedAt.IsZero() {
		t.Fatalf("a draft has changed: %+v", w.state.Rescheduled)
	}
	w.mustDo(t, secretary, meeting.AddItem{ID: "delta", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Delta"}})
	if got := w.state.Items["delta"].AddedAt; !got.Equal(w.now) {
		t.Errorf("added at %v, want %v", got, w.now)
	}
	w.mustDo(t, secretary, meeting.Describe{Description: meeting.Description{Title: "Tên khác", Starts: meetingStartTime, Place: "Phòng A"}})
	if w.state.Rescheduled != (meeting.RescheduleRecord{}) {
		t.Errorf("another title is another time: %+v", w.state.Rescheduled)
	}
	w.mustDo(t, secretary, meeting.Describe{Description: meeting.Description{Title: "Tên khác", Starts: meetingStartTime.Add(time.Hour), Place: "Phòng A"}})
	if got := w.state.Rescheduled; !got.At.Equal(w.now) || !got.Starts.Equal(meetingStartTime) || got.Place != "Phòng A" {
		t.Errorf("another time: %+v", got)
	}
	w.mustDo(t, secretary, meeting.Describe{Description: meeting.Description{Title: "Tên khác", Starts: meetingStartTime.Add(time.Hour), Place: "Phòng B"}})
	if got := w.state.Rescheduled; !got.At.Equal(w.now) || !got.Starts.Equal(meetingStartTime.Add(time.Hour)) {
		t.Errorf("another place: %+v", got)
	}
}
