package app_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/shell"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// noticeableDelay is how long the UI may block before a user notices.
const noticeableDelay = 50 * time.Millisecond

func execute(b *testing.B, room *servertest.Room, meetingID string, commands ...meeting.Command) {
	b.Helper()
	for _, command := range commands {
		if err := room.Execute(meetingID, apptest.Secretary, command); err != nil {
			b.Fatal(err)
		}
	}
}

// newHugeRoom returns a room with 300 past meetings, and a coming one with 200 items of 500 characters and 1,000 documents.
func newHugeRoom(b *testing.B) *servertest.Room {
	room := servertest.New(b)
	publish := func(id string, starts time.Time) {
		execute(b, room, id,
			meeting.Create{Description: meeting.Description{Title: "Phiên họp thường kỳ " + id, Place: "Phòng họp A", Starts: starts}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Chair, Roles: []meeting.Role{meeting.Chair}}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.ViceChair}},
			meeting.AddItem{ID: "first", Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: "Báo cáo"}},
			meeting.Publish{},
		)
	}

	for i := range 300 {
		publish(fmt.Sprint("p", i), room.Now().UTC().AddDate(0, 0, -7-i))
	}
	publish(apptest.MeetingID, room.Now().UTC())

	hash := room.Upload(apptest.Secretary, "a.pdf", servertest.PDF("Phụ lục", 10))
	details := meeting.ItemDetails{Title: longText(meeting.MaxTitle), Unit: "Sở Tài chính"}
	for i := range 200 {
		item := meeting.ItemID(fmt.Sprint("i", i))
		execute(b, room, apptest.MeetingID, meeting.AddItem{ID: item, Type: meeting.ItemReport, Details: details})
		for d := range 5 {
			id := meeting.DocumentID(fmt.Sprint(item, "-", d))
			attach := meeting.AttachDocument{Item: item, Document: id, Title: "Phụ lục", Hash: hash, Name: "a.pdf"}
			execute(b, room, apptest.MeetingID, attach)
		}
	}

	return room
}

// BenchmarkScreensWithHugeData measures how long a participant's screens block the UI when the data is unrealistically
// large. It reports the time in 60 Hz frames and compares it with the 50 ms limit. Painting is not included.
func BenchmarkScreensWithHugeData(b *testing.B) {
	room := newHugeRoom(b)
	w := apptest.OpenInRealTime(b, room, apptest.ViceChair)
	w.RunUntil(func() bool {
		status := w.Controller.Agenda.Meeting(apptest.MeetingID).Status
		return status.TotalDocuments > 0 && status.CachedDocuments == status.TotalDocuments
	})

	// prepare, unless it is nil, is not part of the reported metrics.
	measure := func(name string, prepare func(b *testing.B, n int), step func()) {
		b.Run(name, func(b *testing.B) {
			var all []time.Duration
			for n := 0; b.Loop(); n++ {
				if prepare != nil {
					prepare(b, n)
				}
				at := time.Now()
				step()
				all = append(all, time.Since(at))
			}

			slices.Sort(all)
			median := float64(all[len(all)/2])
			b.ReportMetric(median/(float64(time.Second)/60), "frames")
			b.ReportMetric(median/float64(noticeableDelay), "of-limit")
		})
	}

	measure("my meetings", nil, func() { w.Shell.OpenPlace(shell.PlaceHome) })
	measure("agenda", nil, func() {
		w.Shell.Go(meetingPage)
		w.Shell.GoBack()
	})

	w.Shell.Go(meetingPage)
	measure("another's title", func(b *testing.B, n int) {
		details := meeting.ItemDetails{Title: fmt.Sprint("Tờ trình ", n)}
		execute(b, room, apptest.MeetingID, meeting.ChangeItem{ID: "i3", Type: meeting.ItemReport, Details: details})
		w.Await(func() bool {
			return w.Controller.Device.SessionView().Meetings[apptest.MeetingID].ItemDetails("i3") == details
		})
	}, w.Shell.Update)
	measure("nothing new", nil, w.Shell.Update)
}
