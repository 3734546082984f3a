package controller

import (
	"testing"

	"phonghop/client/internal/feature/reader"
	"phonghop/server/servertest"
	"phonghop/shared/domain/notes"
	"phonghop/shared/notesummary"
)

// annotatedPages returns the pages in the summary of the user's notes.
func (d *testDevice) annotatedPages(meetingID string) (out []notesummary.Page) {
	for _, item := range d.Annotations.Summary(meetingID).Items {
		for _, doc := range item.Documents {
			out = append(out, doc.Pages...)
		}
	}
	return out
}

func TestPointWrittenOfflineIsFoundAndSurvivesARestore(t *testing.T) {
	const text = "Đề nghị sửa chữa trạm y tế"
	b := newInkFixtureIn(t, servertest.New(t))
	d := b.reader
	id := b.meeting.id
	item := b.meeting.item
	backup := b.room.Backup()
	isOnServer := func() bool {
		own, _ := b.room.Services().Notes.Notes(t.Context(), servertest.Delegate, id)
		return own.TextOfPoints(item) == text && d.Device.SessionView().PendingCommandCount == 0
	}
	b.room.Stop()
	d.mustSucceed(d.Annotations.SetPoint(id, item, notes.Point{ID: "p", Text: text}, ""))
	d.waitFor("the note", func() bool { return len(d.Annotations.Points(id, item).Points) == 1 })
	b.room.Start()
	d.waitFor("the note on the server", isOnServer)

	for who, want := range map[*testDevice]int{d: 1, b.secretary: 0} {
		if v := who.findMeetingsAndWait(reader.MeetingFilter{}, "tram y te"); len(v.Meetings) != want {
			t.Errorf("search = %+v, want %d meetings", v, want)
		}
	}

	b.room.RestoreBackup(backup)
	d.signInAgain(servertest.Delegate, false)
	d.Device.OpenMeeting(id)
	d.waitFor("the restored note", isOnServer)
}
