package officialscreen_test

import (
	"fmt"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/textedit"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
)

// newClosedMeeting returns a room whose meeting is closed and has one item with noteCount notes.
func newClosedMeeting(b *testing.B, noteCount int) *servertest.Room {
	room := servertest.New(b)
	do := func(by meeting.PersonID, commands ...meeting.Command) {
		for _, command := range commands {
			if err := room.Execute(apptest.MeetingID, by, command); err != nil {
				b.Fatal(err)
			}
		}
	}

	do(apptest.Secretary,
		meeting.Create{Description: meeting.Description{Title: apptest.MeetingTitle}},
		meeting.AddItem{ID: apptest.BudgetItem, Type: meeting.ItemDiscuss, Details: meeting.ItemDetails{Title: budgetTitle}},
		meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Chair, Roles: []meeting.Role{meeting.Chair}}},
		meeting.Publish{},
	)
	do(apptest.Chair, meeting.OpenSitting{}, meeting.SetItemState{Item: apptest.BudgetItem, To: meeting.Running})
	for i := range noteCount {
		do(apptest.Secretary, numberedNote(i))
	}
	do(apptest.Chair, meeting.Close{})

	return room
}

// BenchmarkKeystroke measures typing in short and in long minutes. The time of opening includes the requests to the server.
func BenchmarkKeystroke(b *testing.B) {
	for _, noteCount := range []int{1, 500} {
		b.Run(fmt.Sprint(noteCount, " notes"), func(b *testing.B) {
			w := apptest.OpenInRealTime(b, newClosedMeeting(b, noteCount), apptest.Secretary)
			window := &apptest.Window{Canvas: w.Shell.Window.Canvas()}

			var editors []*textedit.Editor
			start := time.Now()
			w.Shell.Go(minutesRoute)
			w.RunUntil(func() bool {
				editors = apptest.FindAll[*textedit.Editor](window)
				return len(editors) > 0
			})
			opening := time.Since(start)

			window.Canvas.Focus(editors[0])
			for b.Loop() {
				window.Canvas.Focused().TypedRune('a')
				window.Canvas.Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyBackspace})
			}

			b.ReportMetric(b.Elapsed().Seconds()*1000/float64(2*b.N), "ms/key")
			b.ReportMetric(opening.Seconds()*1000, "ms/open")
		})
	}
}
