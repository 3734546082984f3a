package app_test

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var meetingPage = route.Meeting{ID: apptest.MeetingID}

const (
	budgetDocument = "Tờ trình về dự toán ngân sách năm 2027"
	pastDocument   = "Kế hoạch đầu tư công"
)

// expectPage fails the test unless the title of the page contains text.
func expectPage(w *apptest.Window, text string) {
	w.T.Helper()
	if title := w.Shell.TopView().Title(); !strings.Contains(title, text) {
		w.T.Errorf("the page is %q, want %q; it shows %q", title, text, w.Texts())
	}
}

func TestDeskOpensADocumentInTheReader(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		w := r.Open(apptest.Secretary, apptest.Mouse, apptest.Size(1366, 768))
		w.Go(meetingPage)

		w.Act(func() {
			apptest.FindAll[*table.Table](w)[0].OnDoubleClick(string(apptest.BudgetItem) + "/" + string(apptest.Budget))
		})
		expectPage(w, budgetDocument)
	})
}

// searchPastMeeting returns the search page with hits in the conclusion, and then in the document, of a meeting that is not loaded.
func searchPastMeeting(r *apptest.Room, h *apptest.History) *apptest.Window {
	holdPastMeeting(r)
	w := r.Open(apptest.Member, apptest.InBrowser(h))
	w.OpenPlace(shell.PlaceSearch)
	w.Act(func() { apptest.FindAll[*input.TextField](w)[0].SetText("đầu tư") })

	return w
}

// tapHit taps a hit. A negative index counts from the end.
func tapHit(w *apptest.Window, index int) {
	w.T.Helper()
	hits := apptest.FindAll[*widget.ExcerptRow](w)
	if len(hits) < 3 {
		w.T.Fatalf("%d hits among %q", len(hits), w.Texts())
	}
	w.Act(func() { test.Tap(hits[(index+len(hits))%len(hits)]) })
}

func TestSearchHitOpensItsPageOnceTheMeetingHasLoaded(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		h := &apptest.History{}
		w := searchPastMeeting(r, h)

		r.Stall()
		tapHit(w, -1)
		expectAddress(w, h, 3, "/meeting/past")

		r.Reconnect()
		expectAddress(w, h, 4, "/meeting/past/item/i1/document/d/page/3")
		if got := w.Controller.Reader.SearchResults("past").Phrase; got != "đầu tư" {
			r.T.Errorf("the reader highlights %q", got)
		}

		w.Shell.Pop()
		w.Back()
		tapHit(w, 1) // after the document's title
		expectAddress(w, h, 3, "/meeting/past")
		w.ExpectText("Thống nhất phương án đầu tư.")

		w.Back()
		w.Tap(i18n.N("search_meetings.pages", 14))
		expectPage(w, i18n.T("search.title"))
		w.ExpectText(pastDocument)
	})
}

func TestLeavingBeforeASearchHitHasLoadedCancelsIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		h := &apptest.History{}
		w := searchPastMeeting(r, h)

		r.Stall()
		tapHit(w, -1)
		w.Back()
		r.Reconnect()
		expectAddress(w, h, 2, "/search")

		w.Tap("Phiên họp tháng 10")
		expectAddress(w, h, 3, "/meeting/past")
	})
}

func TestEachSignInStageShowsItsScreen(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		w := r.Show(r.NewDevice(nil))
		w.Fill(i18n.T("join.address"), r.URL)
		w.Tap(i18n.T("join.enter"))
		w.Tap(i18n.T("join.fingerprint_same"))

		w.Tap("Phạm Văn Bình")
		w.Tap(i18n.T("signin.own"))
		w.Type(servertest.PIN)
		w.PressKey(fyne.KeyReturn)
		expectPage(w, apptest.MeetingTitle)
		isDisplayed := func() bool { return w.Controller.Device.CurrentLogin().IsMeetingDisplayed(apptest.MeetingID) }
		apptest.ExpectEqual(r, "whether the device has the meeting open", isDisplayed(), true)

		w.PressKey(fyne.KeyEscape)
		apptest.ExpectEqual(r, "whether it has the meeting open after leaving", isDisplayed(), false)
		r.Do(apptest.Chair, meeting.PauseSitting{})
		expectPage(w, i18n.T("place.home"))

		w.Tap("Bình")
		w.Tap(i18n.T("join.other_room"))
		expectPage(w, i18n.T("join.title"))
	})
}

func TestLeavingAMeetingThatBeganMeanwhileStopsAtHome(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		w := r.Open(apptest.Member)
		w.Go(meetingPage)
		r.Do(apptest.Chair, meeting.OpenSitting{})

		w.OpenPlace(shell.PlaceHome)
		expectPage(w, i18n.T("place.home"))
	})
}

func isConnectedTo(r *apptest.Room, meetingID string) bool {
	return slices.Contains(apptest.Fetch(r, apptest.Secretary, protocol.ListConnectedPeople.At(meetingID)).People, apptest.Member)
}

func TestDeviceFollowsAPastMeetingOnlyWhileItIsOpen(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		holdPastMeeting(r)
		w := r.Open(apptest.Member)
		apptest.ExpectEqual(r, "the subscription at home", isConnectedTo(r, "past"), false)

		w.Go(route.Meeting{ID: "past"})
		apptest.ExpectEqual(r, "the subscription on the meeting's page", isConnectedTo(r, "past"), true)

		w.PressKey(fyne.KeyEscape)
		apptest.ExpectEqual(r, "the subscription after leaving", isConnectedTo(r, "past"), false)
	})
}

func TestLeavingAMeetingMarksItAsSeenOnTheServer(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		w := r.Open(apptest.Member)
		isSeen := func() bool {
			own, err := r.Services().Notes.Notes(t.Context(), apptest.Member, apptest.MeetingID)
			r.Must(err)
			return !own.LastSeenAt().IsZero()
		}

		w.Go(meetingPage)
		apptest.ExpectEqual(r, "the mark while the page is open", isSeen(), false)
		w.PressKey(fyne.KeyEscape)
		apptest.ExpectEqual(r, "the mark after leaving", isSeen(), true)
	})
}
