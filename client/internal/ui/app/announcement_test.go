package app_test

import (
	"fmt"
	"testing"
	"time"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// Window.CheckLayouts does the same for a toast and for the loss of the connection.
func TestAnnouncementMovesAndCoversNoControl(t *testing.T) {
	uitest.RequireScreenshots(t)
	for person, pages := range map[meeting.PersonID][]route.Route{
		apptest.Member: {
			meetingPage,
			route.Meeting{ID: apptest.MeetingID, Item: apptest.BudgetItem},
			presentedPage,
			route.SearchResults{Meeting: apptest.MeetingID, Phrase: "ngân sách"},
			route.Notes{Meeting: apptest.MeetingID},
			route.Questions{Meeting: apptest.MeetingID},
			route.ServiceRequests{Meeting: apptest.MeetingID},
			route.Recusals{Meeting: apptest.MeetingID},
			route.Settings{},
			route.Help{},
		},
		apptest.Chair: {
			route.Attendance{Meeting: apptest.MeetingID},
			route.Conclusion{Meeting: apptest.MeetingID, Item: apptest.BudgetItem},
		},
	} {
		t.Run(string(person), func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				r.OpenSittingOn(servertest.PDFAbout("thu chi"), 1)
				r.Do(apptest.Chair, meeting.EnableQuestions{On: true})
				r.Do(apptest.Secretary, meeting.RecordConclusion{Item: apptest.BudgetItem, Text: "Thống nhất."})
				w := r.Open(person)
				w.LowerResolution()

				for _, page := range pages {
					w.OpenPlace(shell.PlaceHome)
					w.Go(meetingPage)
					if page != route.Route(meetingPage) {
						w.Go(page)
					}
					checkAnnouncement(w, fmt.Sprintf("%T", page))
				}
			})
		})
	}
}

func checkAnnouncement(w *apptest.Window, name string) {
	const text = "Kính mời các đại biểu ở lại chụp ảnh lưu niệm tại sảnh tầng 1."
	w.AdvanceClock(secretariat.RateLimitWindow)

	for _, size := range uitest.ReferenceSizes {
		w.Resize(size.Width, size.Height)
		id := secretariat.AnnouncementID(fmt.Sprint("n", time.Now().Unix()))
		announce := func() { w.Do(apptest.Secretary, meeting.Announce{Notice: id, Text: text}) }
		for _, problem := range uitest.MessageProblems(w.Canvas, announce) {
			w.T.Errorf("%s, %v: %s", name, size, problem)
		}

		apptest.ExpectEqual(w.Room, "the number of announcements", len(w.Controller.Requests.Announcements(apptest.MeetingID)), 1)
		w.Act(func() { w.Controller.Requests.DismissAnnouncement(apptest.MeetingID, id) })

		// MessageProblems also finds nothing if a message does not appear.
		w.Shell.ShowSuccess("Đã lưu.")
		withToast := uitest.CountMessages(w.Canvas)
		w.Shell.HideToast()
		if uitest.CountMessages(w.Canvas) != withToast-1 {
			w.T.Errorf("%s, %v: a toast does not appear", name, size)
		}
	}
}
