package homescreen_test

import (
	"maps"
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func queryField(w *apptest.Window) *input.TextField { return apptest.FindAll[*input.TextField](w)[0] }

func search(w *apptest.Window, phrase string) {
	w.OpenPlace(shell.PlaceSearch)
	w.Act(func() { queryField(w).SetText(phrase) })
}

func TestTypingAtHomeSearchesWithFilters(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addPastMeetings(r, 24)
		w := r.Open(apptest.Member)
		w.Type("h")
		if field := queryField(w); w.Canvas.Focused() != field.Focusable() || field.Text() != "h" {
			r.T.Fatal("typing does not search")
		}

		w.Type("ọp")
		firstPage := len(cardTitles(w))
		w.Tap(i18n.T("search_meetings.more"))
		if n := len(cardTitles(w)); n <= firstPage {
			r.T.Errorf("%d meetings on one page, and %d on two", firstPage, n)
		}

		w.Tap("2025")
		w.Tap(thematicKind)
		want := []string{"Đi đến Phiên họp", "Họp về ngân sách số 18", "Họp về ngân sách số 21", "Họp về ngân sách số 24"}
		if got := cardTitles(w); !slices.Equal(got, want) {
			r.T.Errorf("the filtered search finds %q", got)
		}

		w.PressKey(fyne.KeyEscape)
		expectPage(w, i18n.T("place.home"))
		w.Tap(i18n.T("common.search"))
		w.ExpectText(i18n.T("search_meetings.help"))
		if field := queryField(w); w.Canvas.Focused() != field.Focusable() || field.Text() != "" {
			r.T.Errorf("a new search has the text %q, and %T has the focus", field.Text(), w.Canvas.Focused())
		}
	})
}

// Filtering by unit needs no search text.
func TestMeetingSearchByUnit(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addPastMeetings(r, 1)
		w := r.Open(apptest.Member)
		w.CheckLayouts("finding-units", func() {
			w.PressShortcut(fyne.KeyF, fyne.KeyModifierShortcutDefault)
			w.Tap(i18n.T("search_meetings.any_unit"))
		})

		w.Tap("Sở Xây dựng")
		w.ExpectText("Phiên họp số 1")

		w.Tap("Sở Xây dựng")
		w.Tap("Sở Tài chính")
		w.ExpectText(i18n.T("search_meetings.none"))
		w.ExpectNoText(i18n.T("search_meetings.help"))

		w.Tap("Sở Tài chính")
		w.Tap(i18n.T("search_meetings.any_unit"))
		w.ExpectText(i18n.T("search_meetings.help"))
	})
}

func TestSearchResults(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		closeSampleMeeting(r)
		w := r.Open(apptest.Member)
		w.CheckLayouts("finding", func() { search(w, "dự toán") })
		w.ExpectSnapshot("finding-vi")
	})
}

func TestSearchMarksWordsInAnyOrder(t *testing.T) { // [H24]
	apptest.Run(t, func(r *apptest.Room) {
		closeSampleMeeting(r)
		w := r.Open(apptest.Member)
		search(w, "2027 du toan")
		w.ExpectText(i18n.T("search.words"))
		w.ExpectSnapshot("words")

		search(w, `"2027 du toan"`)
		w.ExpectNoText(i18n.T("search.words"))
	})
}

func TestSearchOpensTasksAndPolls(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		assignTask(r, "a", "Rà soát nguồn dự phòng", "")
		assignTask(r, "b", "Lập dự toán", "")
		r.SendConsultation("p", pollTitle)

		w := r.Open(apptest.Member)
		search(w, "du phong")
		w.ExpectNoText("Lập dự toán")

		w.Act(func() { test.Tap(apptest.FindAll[*widget.ExcerptRow](w)[0]) })
		w.ExpectText("Thông qua dự thảo Kế hoạch")
		if w.PageCount() != 3 {
			r.T.Errorf("the poll is page %d", w.PageCount())
		}

		w.Back()
		w.Tap("Rà soát nguồn dự phòng")
		w.ExpectText("Người giao")
	})
}

func TestReceivedDocumentIsFoundByItsTextAndItsNumber(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.AddPerson(roster.Person{ID: "recipient", Name: "Ngô Quang Huy"})
		body := r.Roster().Org.Bodies[official.CommitteeBody]
		body.Documents = maps.Clone(body.Documents)
		issuing := body.Documents[org.DocumentKind(official.Notice)]
		issuing.Recipients = []org.Recipient{{Person: "recipient"}}
		body.Documents[org.DocumentKind(official.Notice)] = issuing
		r.ChangeRoster(roster.ChangeOrg{Change: org.Change{Bodies: []org.Body{body}}})

		closeSampleMeeting(r)
		notice := r.Official(official.Notice)
		notice.IssueOnPaper()
		number := notice.Latest().NumberText()

		w := r.Open("recipient", apptest.Mouse, apptest.Size(1366, 768))
		search(w, "paper") // the text that the test renderer finds in a generated file
		w.Act(func() { test.Tap(apptest.FindAll[*widget.ExcerptRow](w)[0]) })
		expectPage(w, "Thông báo kết luận")
		if w.PageCount() != 3 {
			r.T.Errorf("the document is page %d", w.PageCount())
		}

		search(w, "1/tb")
		w.Tap(number + " · Thông báo kết luận")
		expectPage(w, "Thông báo kết luận")
	})
}

func TestCtrlKGoesAnywhere(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		ctrlK := &desktop.CustomShortcut{KeyName: fyne.KeyK, Modifier: fyne.KeyModifierShortcutDefault}
		w := r.Open(apptest.Member, apptest.Mouse, apptest.Size(1366, 768))
		w.OpenPlace(shell.PlaceTasks)
		w.Shortcut(ctrlK)
		w.Type("abc")
		w.Act(func() { w.Canvas.Focused().(fyne.Shortcutable).TypedShortcut(ctrlK) }) // as Fyne does while a text field has the focus
		if got := queryField(w).Text(); got != "" {
			r.T.Fatalf("Ctrl+K in a text field leaves %q", got)
		}

		w.Type("thu vi")
		w.ExpectText("Đi đến Thư viện")
		w.PressKey(fyne.KeyReturn)
		if got := w.Shell.CurrentPlace(); got != shell.PlaceLibrary {
			r.T.Errorf("Enter leads to %s", got)
		}

		w.Shortcut(ctrlK)
		w.Type("thống kê") // a place that a member does not have
		w.ExpectNoText("Đi đến")

		w = r.Open(apptest.Projector)
		w.Shortcut(ctrlK)
		if w.PageCount() != 1 {
			r.T.Error("a projector can search")
		}
	})
}
