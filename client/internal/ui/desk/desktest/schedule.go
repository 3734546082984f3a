package desktest

import (
	"time"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// PreviewCopy returns a fixed summary with the fake's UnfinishedItems.
func (r *Fake) PreviewCopy(string) (desk.CopySummary, bool) {
	return desk.CopySummary{
		Unfinished:    r.UnfinishedItems,
		PersonCount:   6,
		ItemCount:     5,
		DocumentCount: 4,
		SkippedCount:  1,
		HasSeatPlan:   true,
	}, r.View.Exists
}

// CopyMeeting records the call.
func (r *Fake) CopyMeeting(sourceID string, f desk.MeetingForm, options desk.CopyOptions) (id string, err error) {
	return "new", r.recordCommand("copy %s as %s|%s|%s|%v", sourceID, f.Title, f.Kind, i18n.FormatTimeRange(f.Starts, f.Ends), options)
}

// ScheduleConflicts returns the fake's Bookings that need the form's place.
func (r *Fake) ScheduleConflicts(meetingID, _ string, f desk.MeetingForm) (out []desk.ScheduleConflict) {
	for _, other := range r.Bookings {
		samePlace, _ := other.ConflictWith(protocol.Booking{
			Meeting: meetingID,
			Place:   f.Place,
			Starts:  f.Starts,
			Ends:    f.Ends,
		})
		if samePlace {
			out = append(out, desk.ScheduleConflict{Other: other, SamePlace: true})
		}
	}

	return out
}

// SampleUnfinishedItems returns two postponed items.
func SampleUnfinishedItems() []desk.UnfinishedItem {
	return []desk.UnfinishedItem{
		{ID: "land", Title: "Phương án bồi thường, hỗ trợ, tái định cư dự án đường ven sông giai đoạn 2", DocumentCount: 3},
		{ID: "market", Title: "Sắp xếp chợ trung tâm"},
	}
}

// SampleBooking returns another meeting in the hall, one week after the sample meeting.
func SampleBooking() protocol.Booking {
	starts := SampleMeetingStartTime.AddDate(0, 0, 7)
	return protocol.Booking{
		Meeting: "other",
		Title:   "Họp Ban Chỉ đạo chuyển đổi số",
		Place:   "Hội trường",
		Starts:  starts,
		Ends:    starts.Add(2 * time.Hour),
	}
}

// ReschedulableMeetingView returns a published meeting that can be rescheduled and cancelled.
func ReschedulableMeetingView() desk.MeetingEditorView {
	v := PublishedMeetingView()
	v.CanCancel = true
	v.CanReschedule = true
	return v
}

// CancelledMeetingView returns a meeting that was called off.
func CancelledMeetingView() desk.MeetingEditorView {
	v := PublishedMeetingView()
	v.IsSecretary = true
	v.CanEdit = false
	v.CanAttachDocuments = false
	v.Phase = meeting.Closed
	v.PhaseTranslationKey = "meetings.cancelled"
	v.CancellationReason = "Tập trung ứng phó bão số 9"
	return v
}
