package agendascreen_test

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var meetingPage = route.Meeting{ID: apptest.MeetingID}

const (
	reportTitle = "Báo cáo tình hình kinh tế - xã hội tháng 11"
	budgetTitle = "Dự toán ngân sách nhà nước năm 2027"
)

// openMeeting shows the sample meeting. During a sitting it has opened by itself.
func openMeeting(r *apptest.Room, person meeting.PersonID, options ...apptest.Option) *apptest.Window {
	w := r.Open(person, options...)
	goToMeeting(w)
	return w
}

func goToMeeting(w *apptest.Window) {
	if _, isOpen := w.Shell.TopView().(*agendascreen.Page); !isOpen {
		w.Go(meetingPage)
	}
}

func topPage(w *apptest.Window) *agendascreen.Page {
	w.T.Helper()
	page, ok := w.Shell.TopView().(*agendascreen.Page)
	if !ok {
		w.T.Fatalf("the page is %q", w.Shell.TopView().Title())
	}
	return page
}

func findCard(w *apptest.Window, titlePrefix string) *widget.Card {
	w.T.Helper()
	for _, card := range apptest.FindAll[*widget.Card](w) {
		if strings.HasPrefix(card.Data().Title, titlePrefix) {
			return card
		}
	}

	w.T.Fatalf("no card %q among %q", titlePrefix, w.Texts())
	return nil
}

// firstTab returns an object that each redraw replaces.
func firstTab(w *apptest.Window) *widget.Tab { return apptest.FindAll[*widget.Tab](w)[0] }

// itemList returns the scrolling list of the agenda's items.
func itemList(w *apptest.Window) *widget.Scroll { return apptest.FindAll[*widget.Scroll](w)[0] }

func longItemID(n int) meeting.ItemID { return meeting.ItemID(fmt.Sprint("long", n)) }

func longItemTitle(n int) string {
	return fmt.Sprint("Số ", n, ": ", strings.Repeat("Tờ trình dự thảo Nghị quyết ", 4), "mới")
}

// addLongItems returns the commands that append n items with long titles.
func addLongItems(n int) (commands []meeting.Command) {
	for i := range n {
		details := meeting.ItemDetails{Title: longItemTitle(i), Unit: "Sở Tài chính"}
		commands = append(commands, meeting.AddItem{ID: longItemID(i), Type: meeting.ItemReport, Details: details})
	}
	return commands
}

func renameReport(title string) meeting.Command {
	return meeting.ChangeItem{ID: apptest.ReportItem, Type: meeting.ItemReport, Minutes: 40, Details: meeting.ItemDetails{Title: title}}
}

func TestAgendaRebuildsOnlyChangedItem(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := openMeeting(r, apptest.Member)
		budget := findCard(w, budgetTitle)

		r.Do(apptest.Secretary, renameReport("Tên khác"))
		findCard(w, "Tên khác")
		if findCard(w, budgetTitle) != budget {
			r.T.Error("the card of another item was rebuilt")
		}

		w.Act(func() { i18n.SetLanguage(i18n.English) })
		if got := findCard(w, budgetTitle).Data().Subtitle; got == budget.Data().Subtitle {
			r.T.Errorf("the subtitle is still %q after a language change", got)
		}
	})
}

func TestRunningTimeRedrawsOnlyOnceAMinute(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openMeeting(r, apptest.Member)
		r.Wait(10 * time.Second)
		w.ExpectText(i18n.T("overview.left", 30, 30))

		before := firstTab(w)
		r.Wait(time.Second)
		w.Shell.Update()
		if firstTab(w) != before {
			r.T.Error("an invisible change of one second caused a redraw")
		}

		r.Wait(time.Minute)
		w.ExpectText(i18n.T("overview.left", 29, 30))
	})
}

func TestPageDownloadProgressDoesNotRedraw(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		const pages = 100
		r.PublishMeeting()
		w := openMeeting(r, apptest.Member)
		r.Intercept(protocol.GetPageImage, func(rw http.ResponseWriter, request *http.Request) { // a slow link
			time.Sleep(time.Second)
			query := request.URL.Query()
			query.Set("width", strconv.Itoa(protocol.WidthThumb)) // larger images would take seconds to encode
			request.URL.RawQuery = query.Encode()
			r.Handler().ServeHTTP(rw, request)
		})
		r.Do(apptest.Secretary, r.NewDocument(apptest.BudgetItem, "long", "Phụ lục 2", pages))

		redraws := 0
		for step := 0; step < 100*pages && w.Shows(i18n.T("state.loading_of", 4, 4)); step++ {
			before := firstTab(w)
			r.Wait(time.Second)
			if firstTab(w) != before {
				redraws++
			}
		}

		if redraws < 1 || redraws > 5 {
			r.T.Errorf("redrawn %d times while %d pages loaded", redraws, pages)
		}
	})
}

func TestLongAgendaScrollsAndKeepsItsOffset(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		r.Do(apptest.Secretary, addLongItems(40)...)
		w := openMeeting(r, apptest.Member)
		if height := itemList(w).Content.MinSize().Height; height < 40*72 {
			r.T.Errorf("40 items are only %.0f high, so some are clipped", height)
		}

		itemList(w).ScrollToOffset(fyne.NewPos(0, 600))
		r.Do(apptest.Secretary, meeting.MoveItem{ID: longItemID(30)})
		if y := itemList(w).Offset.Y; y != 600 {
			r.T.Errorf("scrolled to %v after a change elsewhere", y)
		}
	})
}

func TestConsoleButtonHasPrimaryStyleBeforeMeetingOpens(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		withoutDesk := func(s *apptest.Setup) { s.LoadDesk = func(string) {} }

		for _, size := range []apptest.Option{apptest.Size(1280, 800), apptest.Phone} {
			w := openMeeting(r, apptest.Chair, size)
			if b := w.Button(i18n.T("chair.title")); b == nil || b.Kind() != widget.ButtonFilled {
				r.T.Errorf("the chair has no filled button among %q", w.Texts())
			}

			w = openMeeting(r, apptest.Secretary, size, withoutDesk)
			if b := w.Button(i18n.T("desk.title")); b == nil || b.Kind() != widget.ButtonTinted {
				r.T.Errorf("the secretary has no tinted button among %q", w.Texts())
			}
		}
	})
}

func TestAgendaShowsBreakEndTime(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openMeeting(r, apptest.Member)
		r.Do(apptest.Chair, meeting.PauseSitting{})
		w.ExpectText(i18n.T("meetings.paused"))

		r.Do(apptest.Chair, meeting.ResumeSitting{}, meeting.PauseSitting{Until: apptest.StartTime.Add(15 * time.Minute).UTC()})
		w.ExpectText(i18n.T("meetings.paused_until", "08:15"))
	})
}

func TestAgendaMarksWhatIsNew(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := openMeeting(r, apptest.Member)
		w.Go(route.DocumentInAgenda{Meeting: apptest.MeetingID, Item: apptest.ReportItem, Document: apptest.Report})
		r.Wait(10 * time.Second)
		w.Restart()

		next := r.NewDocument(apptest.ReportItem, "next", "Báo cáo đã sửa", 3)
		replace := meeting.ReplaceDocument{Item: apptest.ReportItem, Document: apptest.Report, Hash: next.Hash, Name: next.Name}
		r.Do(apptest.Secretary, replace)
		r.Do(apptest.Secretary, addLongItems(1)...)
		w.CheckLayouts("agenda-news", func() { goToMeeting(w) })

		goToMeeting(w)

		chips := findCard(w, reportTitle).Data().Chips
		if len(chips) != 1 || chips[0].Name() != i18n.T("reading_list.version") {
			r.T.Errorf("the replaced document is not marked: %q", w.Texts())
		}
	})
}

func TestAgendaDuringTheSitting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Secretary, meeting.AddItem{
			ID:      "part",
			Parent:  apptest.BudgetItem,
			Type:    meeting.ItemVote,
			Minutes: 20,
			Details: meeting.ItemDetails{Title: "Tờ trình về việc ban hành Nghị quyết quy định mức chi hỗ trợ chuyển đổi số"},
		})
		r.Do(apptest.Secretary, addLongItems(1)...)
		r.Do(apptest.Chair, meeting.SetItemState{Item: longItemID(0), To: meeting.Postponed, Reason: "Chờ ý kiến của Bộ"})

		w := openMeeting(r, apptest.Member)
		w.ExpectSnapshot("agenda-vi")

		w.Restart(func(s *apptest.Setup) {
			s.Preferences.Mode = theme.Dark
			s.Preferences.Contrast = true
		})
		w.ExpectSnapshot("agenda-contrast-vi-dark")

		w.Restart(func(s *apptest.Setup) { s.Preferences.LeftHand = true })
		w.CheckLayouts("agenda-left-hand", func() {})
	})
}

func TestLayoutsDuringTheSitting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := openMeeting(r, apptest.Member)
		w.CheckLayouts("agenda", func() {})
		w.CheckLayouts("item", func() { w.Tap(budgetTitle) })
	})
}

func TestOfflineAgendaCountsUnsentCommandsAndHidesARestrictedItem(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		r.Do(apptest.Chair,
			meeting.SetItemState{Item: apptest.BudgetItem, To: meeting.Done},
			meeting.SetItemState{Item: apptest.RestrictedItem, To: meeting.Running},
		)
		w := openMeeting(r, apptest.Member)
		w.ExpectText(i18n.T("state.restricted_now"))
		w.ExpectNoText("Công tác cán bộ")

		r.Disconnect()
		w.TapInMenu(i18n.T("service.title"))
		w.Tap(i18n.T("service.kind.pen"))
		w.Back()
		w.ExpectText(i18n.T("state.offline_reading") + " " + i18n.N("state.pending", 1))
		w.CheckLayouts("agenda-offline", func() {})
	})
}

func TestLayoutsForTheChair(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSitting()
		w := r.Open(apptest.Chair)
		w.CheckLayouts("agenda-chair", func() { goToMeeting(w) })
	})
}
