package agendascreen_test

import (
	"fmt"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// BenchmarkAgenda measures the update of an agenda of 200 items in which one has changed, and of an unchanged one.
func BenchmarkAgenda(b *testing.B) {
	room := servertest.New(b)
	do := func(b *testing.B, commands ...meeting.Command) {
		for _, command := range commands {
			if err := room.Execute(apptest.MeetingID, apptest.Secretary, command); err != nil {
				b.Fatal(err)
			}
		}
	}

	do(b,
		meeting.Create{Description: meeting.Description{Title: apptest.MeetingTitle, Starts: room.Now().UTC()}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Chair, Roles: []meeting.Role{meeting.Chair}}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.ViceChair}},
	)
	do(b, addLongItems(200)...)
	do(b, meeting.Publish{})

	w := apptest.OpenInRealTime(b, room, apptest.ViceChair)
	w.Shell.Go(meetingPage)
	hasTitle := func(title string) func() bool {
		return func() bool {
			return w.Controller.Device.SessionView().Meetings[apptest.MeetingID].ItemDetails(longItemID(3)).Title == title
		}
	}
	w.RunUntil(hasTitle(longItemTitle(3)))

	b.Run("changed", func(b *testing.B) {
		for n := 0; b.Loop(); n++ {
			b.StopTimer()
			title := fmt.Sprint("Tờ trình ", n)
			do(b, meeting.ChangeItem{ID: longItemID(3), Type: meeting.ItemReport, Details: meeting.ItemDetails{Title: title}})
			w.Await(hasTitle(title))
			b.StartTimer()

			w.Shell.Update()
		}
	})

	b.Run("unchanged", func(b *testing.B) {
		for b.Loop() {
			w.Shell.Update()
		}
	})
}
