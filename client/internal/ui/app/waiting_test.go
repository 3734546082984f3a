package app_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/chairscreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
)

func TestChairSeesWhatWaitsOnEveryScreen(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Chair, meeting.EnableQuestions{On: true})
		people := []meeting.PersonID{apptest.ViceChair, apptest.Member, apptest.Reporter, apptest.Secretary}
		for _, person := range people {
			r.Do(person, meeting.RequestFloor{Item: apptest.BudgetItem, Type: floor.NewPoint})
		}
		for i, person := range people[:3] {
			id := floor.QuestionID(fmt.Sprint("q", i))
			r.Do(person, meeting.AskQuestion{Item: apptest.BudgetItem, Question: id, To: apptest.Chair, Text: "Nguồn vốn?"})
		}
		for _, person := range people[:2] {
			r.Do(person, meeting.RequestPresenter{Item: apptest.BudgetItem})
		}

		r.Do(apptest.Secretary, meeting.Announce{Notice: "n", To: apptest.Chair, Text: "Còn 5 phút"})
		prepareVote(r)
		r.Do(apptest.Chair, meeting.OpenVote{Item: apptest.BudgetItem, Vote: "v"})
		voteInFavour(r, apptest.Chair, apptest.Member)

		w := r.Open(apptest.Chair, apptest.Phone)
		w.OpenPlace(shell.PlaceHome)
		for _, page := range []route.Route{
			meetingPage,
			route.Reader{Meeting: apptest.MeetingID},
			route.Attendance{Meeting: apptest.MeetingID},
			route.Meeting{ID: apptest.MeetingID, Item: apptest.BudgetItem},
		} {
			w.Go(page)
			bars := slices.DeleteFunc(uitest.VisibleElements(w.Canvas), func(e uitest.Element) bool {
				return !strings.HasSuffix(e.Kind, "Bar") || !strings.Contains(e.Text, "2/4")
			})
			if len(bars) != 1 {
				r.T.Errorf("%T has %d bars among %q", page, len(bars), w.Texts())
				continue
			}

			for _, count := range []string{"4", "3", "2", "1"} {
				if !slices.Contains(strings.Fields(bars[0].Text), count) {
					r.T.Errorf("%T: the count %s is missing from %q", page, count, bars[0].Text)
				}
			}
		}

		w.ExpectSnapshot("waiting-item-phone")
		w.Act(func() { test.Tap(apptest.FindAll[*chairscreen.WaitingBar](w)[0]) })
		if page, ok := w.Shell.TopView().(*readerscreen.Page); !ok || !page.IsConsole() {
			r.T.Error("a tap does not open the console")
		}
	})
}

func TestOpenConclusionIsNotListedAsWaiting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		r.Do(apptest.Secretary, meeting.RecordConclusion{Item: apptest.BudgetItem, Text: "Thống nhất."})
		w := r.Open(apptest.Chair)
		w.OpenPlace(shell.PlaceHome)
		w.Go(meetingPage)
		w.Go(route.Conclusion{Meeting: apptest.MeetingID, Item: apptest.BudgetItem})
		if n := len(apptest.FindAll[*chairscreen.WaitingBar](w)); n != 0 {
			r.T.Errorf("%d bars for the draft that is open", n)
		}

		r.Do(apptest.Secretary, meeting.RecordConclusion{Item: apptest.ReportItem, Text: "Ghi nhận."})
		if n := len(apptest.FindAll[*chairscreen.WaitingBar](w)); n != 1 {
			r.T.Errorf("%d bars for another draft", n)
		}
	})
}
